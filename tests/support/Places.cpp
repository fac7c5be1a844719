// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/Places.h"

#include <QDir>

namespace rollcall::test {

QString sourcePath(const char *name)
{
    return QDir(QStringLiteral(ROLLCALL_SOURCE_DIR)).filePath(QString::fromUtf8(name));
}

QString dataPath(const QString &name)
{
    return QDir(sourcePath("tests/data")).filePath(name);
}

QString programPath()
{
    return QStringLiteral(ROLLCALL_PROGRAM);
}

} // namespace rollcall::test
