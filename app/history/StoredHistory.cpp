// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/StoredHistory.h"

#include "history/samples/SampleFile.h"

namespace rollcall::storedhistory {

using namespace Qt::StringLiterals;

QString samplesIn(const QString &folder)
{
    return folder % u"/samples.sqlite"_s;
}

QString incidentsIn(const QString &folder)
{
    return folder % u"/incidents.sqlite"_s;
}

QString recordingIn(const QString &folder)
{
    return folder % u"/recording.sqlite"_s;
}

Result<SeriesAnswer> trends(const QString &folder, qint64 from, qint64 to, int columns)
{
    const auto file = SampleFile::open(samplesIn(folder), {}, {}, Database::Mode::ReadOnly);
    if (!file)
        return file.error();
    SeriesQuery query{.keys = {}, .from = from, .to = to, .columns = columns};
    for (const SeriesInfo &series : file.value()->catalogue())
        query.keys.push_back(series.key);
    return file.value()->read(query, {}, {});
}

} // namespace rollcall::storedhistory
