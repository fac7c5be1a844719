// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/OpenFile.h"

#include <QFile>
#include <QFileInfo>
#include <cerrno>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

FileStatus portableStatus(const struct stat &status)
{
    return {.isRegular = S_ISREG(status.st_mode),
            .isFolder = S_ISDIR(status.st_mode),
            .isOwn = status.st_uid == ::geteuid(),
            .isRemoved = status.st_nlink == 0,
            .permissions = status.st_mode & 07777U,
            .size = status.st_size};
}

} // namespace

std::optional<FileStatus> fileStatus(const QString &path, Links links)
{
    struct stat status = {};
    if (::fstatat(AT_FDCWD, QFile::encodeName(path).constData(), &status,
                  links == Links::Refused ? AT_SYMLINK_NOFOLLOW : 0) != 0)
        return std::nullopt;
    return portableStatus(status);
}

std::optional<FileStatus> fileStatus(int descriptor)
{
    struct stat status = {};
    return ::fstat(descriptor, &status) == 0 ? std::optional(portableStatus(status)) : std::nullopt;
}

bool tryLock(int descriptor)
{
    return ::flock(descriptor, LOCK_EX | LOCK_NB) == 0;
}

bool isLockedElsewhere(int descriptor)
{
    return ::flock(descriptor, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
}

QString pathOfDescriptor(int descriptor)
{
    return u"/proc/self/fd/%1"_s.arg(descriptor);
}

void syncFolderOf(const QString &path)
{
    if (const OpenFile folder = OpenFile::forReading(QFileInfo(path).absolutePath()))
        folder.sync();
}

bool ensureFolder(const QString &path)
{
    return ::mkdir(QFile::encodeName(path).constData(), 0700) == 0 || errno == EEXIST;
}

OpenFile OpenFile::createPrivate(const QString &path)
{
    return OpenFile(
        ::open(QFile::encodeName(path).constData(), O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600));
}

OpenFile OpenFile::forReading(const QString &path, Links links)
{
    // NOCTTY, so that a terminal cannot become the controlling terminal of this process.
    const int flags = O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC | (links == Links::Refused ? O_NOFOLLOW : 0);
    return OpenFile(::open(QFile::encodeName(path).constData(), flags));
}

OpenFile OpenFile::forUpdate(const QString &path)
{
    return OpenFile(::open(QFile::encodeName(path).constData(), O_RDWR | O_NONBLOCK | O_NOCTTY | O_CLOEXEC));
}

OpenFile &OpenFile::operator=(OpenFile &&other) noexcept
{
    std::swap(m_descriptor, other.m_descriptor);
    return *this;
}

OpenFile::~OpenFile()
{
    if (m_descriptor >= 0)
        ::close(m_descriptor);
}

bool OpenFile::writeAll(QByteArrayView bytes) const
{
    while (!bytes.isEmpty()) {
        const ssize_t written = ::write(m_descriptor, bytes.data(), static_cast<std::size_t>(bytes.size()));
        if (written < 0 && errno == EINTR)
            continue;
        if (written <= 0)
            return false;
        bytes = bytes.sliced(written);
    }
    return true;
}

bool OpenFile::truncate(qint64 size) const
{
    return ::ftruncate(m_descriptor, size) == 0 && ::lseek(m_descriptor, size, SEEK_SET) >= 0;
}

bool OpenFile::sync() const
{
    return ::fsync(m_descriptor) == 0;
}

bool OpenFile::restrictToOwner() const
{
    return ::fchmod(m_descriptor, 0600) == 0;
}

} // namespace rollcall
