// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/SavedFile.h"

#include "platform/ProcessPrivacy.h"

#include <QFile>
#include <QSaveFile>
#include <sys/stat.h>

namespace rollcall {

Result<void> saveFile(const QString &path, const QByteArray &content)
{
    const bool isNew = !QFile::exists(path);
    QSaveFile file(path);
    if (!file.open(QFile::WriteOnly) || file.write(content) != content.size() || !file.commit())
        return Error{QStringLiteral("file.unwritable"), file.errorString()};
    if (isNew)
        ::chmod(QFile::encodeName(path).constData(), 0666 & ~inheritedMask());
    return {};
}

} // namespace rollcall
