// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ReleasedFiles.h"

#include "cluster/ClusterFile.h"
#include "support/FakeClock.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace rollcall::test {

inline QDateTime timeOf(const QString &text)
{
    return QDateTime::fromString(text, Qt::ISODateWithMs);
}

/// The files of a release, and a clock that shows their time.
class StoredFixture : public testing::TestWithParam<Release>
{
protected:
    StoredFixture() { clock.sleep(Milliseconds(clock.utc().msecsTo(timeOf(QString::fromLatin1(release.madeAt))))); }

    ClusterFile cluster(const QString &name = QStringLiteral("production.json")) const
    {
        const Result<ClusterFile> file = ClusterFile::load(files.copy(name));
        EXPECT_TRUE(file.ok()) << file.error().message.toStdString();
        return file ? file.value() : ClusterFile();
    }
    QJsonObject stored(const QString &name) const { return QJsonDocument::fromJson(files.read(name)).object(); }
    bool isFirstRelease() const { return qstrcmp(release.version, releases().front().version) == 0; }

    const Release &release = GetParam();
    ReleasedFiles files{release};
    FakeClock clock;
};

} // namespace rollcall::test
