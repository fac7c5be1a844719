// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/WindowHistory.h"
#include "history/HistoryFolders.h"
#include <QFileInfo>
#include <QStandardPaths>
#include <QStringBuilder>

using namespace Qt::StringLiterals;

namespace rollcall {

QString historyRoot()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) % u"/rollcall/rollcall/history"_s;
}

QString historyOf(const QString &path, const ClusterFile &file)
{
    if (path.isEmpty())
        return {};
    return historyfolders::existingOfFile(historyRoot(), file, QFileInfo(path).canonicalFilePath());
}

} // namespace rollcall
