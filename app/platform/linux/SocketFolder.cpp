// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/SocketFolder.h"

#include <QDir>
#include <QFile>
#include <algorithm>
#include <cstdlib>
#include <fcntl.h>
#include <optional>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto Prefix = "rollcall-ssh."_L1;
constexpr auto Unique = "XXXXXX"_L1; ///< replaced by mkdtemp()
constexpr auto Socket = "/socks"_L1;
constexpr qsizetype MostLeftOvers = 100; ///< checked per call

/// The canonical path of a folder in which only this user and root can rename or replace our files: they own it and all
/// its parents, and where others may write, the sticky bit is set. Otherwise empty.
QByteArray safePlace(const QString &folder)
{
    const QString real = folder.isEmpty() ? QString() : QFileInfo(folder).canonicalFilePath();
    for (QString path = real; !path.isEmpty(); path = path == "/"_L1 ? QString() : QFileInfo(path).path()) {
        struct stat about = {};
        if (::lstat(QFile::encodeName(path).constData(), &about) != 0 || !S_ISDIR(about.st_mode) ||
            (about.st_uid != 0 && about.st_uid != ::geteuid()) ||
            ((about.st_mode & (S_IWGRP | S_IWOTH)) != 0 && (about.st_mode & S_ISVTX) == 0))
            return {};
    }
    return QFile::encodeName(real);
}

/// Opens and locks the folder. Returns -1 if it does not belong to this user or another program holds the lock.
int lockFolder(const QByteArray &path)
{
    const int folder = ::open(path.constData(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    struct stat about = {};
    // Checked after locking, because another cleanup may have removed it until then.
    if (folder >= 0 && ::flock(folder, LOCK_EX | LOCK_NB) == 0 && ::fstat(folder, &about) == 0 &&
        about.st_uid == ::geteuid() && about.st_nlink > 0)
        return folder;
    if (folder >= 0)
        ::close(folder);
    return -1;
}

void removeFolder(const QByteArray &path)
{
    const QByteArray socket = path + Socket.data();
    ::unlink(socket.constData());
    ::rmdir(path.constData());
}

/// Removes folders whose program was killed: their lock is gone.
void removeLeftOvers(const QByteArray &place)
{
    const QStringList names =
        QDir(QFile::decodeName(place)).entryList({QString(Prefix + u'*')}, QDir::Dirs | QDir::NoSymLinks);
    for (const QString &name : names.mid(0, MostLeftOvers)) {
        const QByteArray path = place + '/' + QFile::encodeName(name);
        if (const int folder = lockFolder(path); folder >= 0) {
            removeFolder(path);
            ::close(folder);
        }
    }
}

std::optional<sockaddr_un> addressOf(const QByteArray &path)
{
    sockaddr_un address = {};
    if (path.size() >= qsizetype(sizeof(address.sun_path)))
        return {};
    address.sun_family = AF_UNIX;
    std::copy(path.begin(), path.end(), std::begin(address.sun_path));
    return address;
}

} // namespace

Result<std::unique_ptr<SocketFolder>> SocketFolder::make()
{
    for (const QString &wish : {qEnvironmentVariable("XDG_RUNTIME_DIR"), QDir::tempPath(), u"/tmp"_s}) {
        const QByteArray place = safePlace(wish);
        QByteArray path = place + '/' + Prefix.data() + Unique.data();
        if (place.isEmpty() || !addressOf(path + Socket.data()))
            continue;
        removeLeftOvers(place);
        if (!::mkdtemp(path.data())) // mode 0700
            continue;
        if (const int folder = lockFolder(path); folder >= 0)
            return std::unique_ptr<SocketFolder>(new SocketFolder(path, folder));
    }
    return Error{u"socket_folder"_s,
                 u"there is no folder that only this user can change: set XDG_RUNTIME_DIR or TMPDIR to one"_s};
}

SocketFolder::~SocketFolder()
{
    removeFolder(m_path);
    ::close(m_lock);
}

QByteArray SocketFolder::socketPath() const
{
    return m_path + Socket.data();
}

bool SocketFolder::isListening() const
{
    const std::optional<sockaddr_un> address = addressOf(socketPath());
    const int socket = ::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (socket < 0)
        return false;
    ucred peer = {};
    socklen_t size = sizeof(peer);
    const bool isOurs = ::connect(socket, reinterpret_cast<const sockaddr *>(&*address), sizeof(*address)) == 0 &&
                        ::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 && peer.uid == ::geteuid();
    ::close(socket);
    return isOurs;
}

bool SocketFolder::hasSocket() const
{
    return ::access(socketPath().constData(), F_OK) == 0;
}

} // namespace rollcall
