// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/SavedFile.h"

#include "platform/OpenFile.h"
#include "platform/ProcessPrivacy.h"

#include <QDir>
#include <QFile>
#include <QRandomGenerator>
#include <cerrno>
#include <sys/stat.h>
#include <tuple>
#include <unistd.h>

namespace rollcall {

namespace {

Error unwritable(int number = errno)
{
    return {QStringLiteral("file.unwritable"), qt_error_string(number)};
}

/// Not QSaveFile: in Qt 6.4 it ignores a failed flush, and replaces the file by an empty one.
Result<void> writeThroughDraft(const QString &path, const QByteArray &content, mode_t mode,
                               const struct stat *replaced = nullptr)
{
    const QString draft =
        QFileInfo(path).dir().filePath(QStringLiteral(".rollcall-%1").arg(QRandomGenerator::system()->generate64()));
    const OpenFile file = OpenFile::createPrivate(draft);
    if (!file)
        return unwritable();
    // Each may fail: only root gives files away, and some file systems know neither owners nor permissions.
    if (replaced != nullptr && ::fchown(file.descriptor(), replaced->st_uid, replaced->st_gid) != 0)
        std::ignore = ::fchown(file.descriptor(), ::geteuid(), replaced->st_gid);
    ::fchmod(file.descriptor(), mode);
    Result<void> saved = file.writeAll(content) ? commitFile(draft, path) : unwritable();
    if (!saved)
        QFile::remove(draft);
    return saved;
}

} // namespace

Result<void> saveFile(const QString &path, const QByteArray &content)
{
    const QByteArray name = QFile::encodeName(path);
    struct stat old = {};
    const bool exists = ::stat(name.constData(), &old) == 0;
    if (exists ? ::access(name.constData(), W_OK) != 0 : errno != ENOENT)
        return unwritable();
    if (exists && !S_ISREG(old.st_mode))
        return unwritable(S_ISDIR(old.st_mode) ? EISDIR : ENOTSUP);
    if (exists)
        return writeThroughDraft(QFileInfo(path).canonicalFilePath(), content, old.st_mode & 0777U, &old);
    const QString linked = QFileInfo(path).symLinkTarget();
    return writeThroughDraft(linked.isEmpty() ? path : linked, content, 0666U & ~inheritedMask());
}

Result<void> savePrivateFile(const QString &path, const QByteArray &content)
{
    return writeThroughDraft(path, content, 0600);
}

Result<void> commitFile(const QString &draft, const QString &path)
{
    const OpenFile file = OpenFile::forReading(draft, Links::Refused);
    if (!file || !file.sync() || !replaceFile(draft, path))
        return unwritable();
    syncFolderOf(path);
    return {};
}

} // namespace rollcall
