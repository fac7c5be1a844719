// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/SavedFile.h"

#include "platform/OpenFile.h"
#include "platform/ProcessPrivacy.h"

#include <QDir>
#include <QFile>
#include <QRandomGenerator>
#include <cerrno>
#include <cstdio>
#include <sys/stat.h>
#include <tuple>
#include <unistd.h>

namespace rollcall {

namespace {

Error unwritable(int number = errno)
{
    return {QStringLiteral("file.unwritable"), qt_error_string(number)};
}

QString behindLinks(const QString &path)
{
    const QFileInfo info(path);
    if (!info.isSymLink())
        return path;
    return info.exists() ? info.canonicalFilePath() : info.symLinkTarget();
}

/// Not QSaveFile: in Qt 6.4 it ignores a failed flush, and replaces the file by an empty one.
Result<void> writeThroughDraft(const QString &name, const QByteArray &content, bool isPrivate)
{
    if (Result<void> allowed = checkSavable(name); !allowed)
        return allowed;
    const QString path = behindLinks(name);
    const QString draft =
        QFileInfo(path).dir().filePath(QStringLiteral(".rollcall-%1").arg(QRandomGenerator::system()->generate64()));
    const OpenFile file = OpenFile::createPrivate(draft);
    if (!file)
        return unwritable();
    struct stat old = {};
    const bool exists = ::stat(QFile::encodeName(path).constData(), &old) == 0;
    // Each may fail: only root gives files away, and some file systems know neither owners nor permissions.
    if (!isPrivate) {
        if (exists && ::fchown(file.descriptor(), old.st_uid, old.st_gid) != 0)
            std::ignore = ::fchown(file.descriptor(), ::geteuid(), old.st_gid);
        ::fchmod(file.descriptor(), exists ? old.st_mode & 0777U : 0666U & ~inheritedMask());
    }
    Result<void> saved = file.writeAll(content) ? commitFile(draft, path) : unwritable();
    if (!saved)
        QFile::remove(draft);
    return saved;
}

} // namespace

Result<void> checkSavable(const QString &path)
{
    const auto isWritable = [](const QString &name) {
        return ::access(QFile::encodeName(name).constData(), W_OK) == 0;
    };
    const std::optional<FileStatus> old = fileStatus(path, Links::Followed);
    if (old && !old->isRegular)
        return unwritable(old->isFolder ? EISDIR : ENOTSUP);
    if ((old ? !isWritable(path) : errno != ENOENT) || !isWritable(QFileInfo(behindLinks(path)).path()))
        return unwritable();
    return {};
}

Result<void> saveFile(const QString &path, const QByteArray &content)
{
    return writeThroughDraft(path, content, false);
}

Result<void> savePrivateFile(const QString &path, const QByteArray &content)
{
    return writeThroughDraft(path, content, true);
}

Result<void> commitFile(const QString &draft, const QString &path)
{
    const OpenFile file = OpenFile::forReading(draft, Links::Refused);
    if (!file || !file.sync() ||
        ::rename(QFile::encodeName(draft).constData(), QFile::encodeName(path).constData()) != 0)
        return unwritable();
    syncFolderOf(path);
    return {};
}

} // namespace rollcall
