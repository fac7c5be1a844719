// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/PrivateFolder.h"

#include <QDir>
#include <QFile>
#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <future>
#include <mutex>
#include <shared_mutex>
#include <sys/file.h>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

struct Lock
{
    int descriptor = -1;
    bool isOurs = false;  ///< nobody else uses the folder, and it still exists
    bool isKnown = false; ///< false where the file system has no such locks
};

Lock lock(const QByteArray &folder)
{
    Lock result;
    result.descriptor = ::open(folder.constData(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (result.descriptor < 0)
        return result;
    const bool isLocked = ::flock(result.descriptor, LOCK_EX | LOCK_NB) == 0;
    result.isKnown = isLocked || errno == EWOULDBLOCK;
    struct stat opened = {};
    struct stat named = {};
    result.isOurs = isLocked && ::fstat(result.descriptor, &opened) == 0 && ::lstat(folder.constData(), &named) == 0 &&
                    opened.st_ino == named.st_ino && opened.st_dev == named.st_dev && opened.st_uid == ::geteuid();
    return result;
}

struct OwnFolders
{
    std::shared_mutex making; ///< shared from before a folder exists until it is in `paths`
    std::mutex mutex;         ///< for `paths`
    QStringList paths;
};

OwnFolders &ownFolders()
{
    static OwnFolders &folders = *new OwnFolders; // never destroyed: a thread may still end one while the program ends
    return folders;
}

} // namespace

PrivateFolder::PrivateFolder(QString path, int lock) : m_path(std::move(path)), m_lock(lock)
{
    const std::lock_guard guard(ownFolders().mutex);
    ownFolders().paths.append(m_path);
}

Result<std::unique_ptr<PrivateFolder>> PrivateFolder::make(const QString &parent, const QString &name)
{
    removeLeftovers(QDir(parent), name);
    const std::shared_lock making(ownFolders().making);
    // Another process may take a folder for a leftover before it is locked.
    for (int attempt = 0; attempt < 10; ++attempt) {
        QByteArray path = QFile::encodeName(QDir(parent).absoluteFilePath(name + u"-XXXXXX"_s));
        if (::mkdtemp(path.data()) == nullptr) {
            return Error{u"bundle.unwritable"_s, u"%1: no folder can be created there: %2"_s.arg(
                                                     parent, QString::fromLocal8Bit(::strerror(errno)))};
        }
        const Lock taken = lock(path);
        if (taken.isOurs || (taken.descriptor >= 0 && !taken.isKnown))
            return std::unique_ptr<PrivateFolder>(new PrivateFolder(QFile::decodeName(path), taken.descriptor));
        if (taken.descriptor >= 0)
            ::close(taken.descriptor);
    }
    return Error{u"bundle.unwritable"_s, u"%1: another program deletes new folders there"_s.arg(parent)};
}

void PrivateFolder::removeLeftovers(const QDir &parent, const QString &name)
{
    const QStringList folders = parent.entryList({name + u"-??????"_s}, QDir::Dirs | QDir::Hidden | QDir::NoSymLinks);
    for (const QString &folder : folders) {
        const QString path = parent.filePath(folder);
        const Lock leftover = lock(QFile::encodeName(path));
        if (leftover.isOurs)
            QDir(path).removeRecursively();
        if (leftover.descriptor >= 0)
            ::close(leftover.descriptor);
    }
}

PrivateFolder::~PrivateFolder()
{
    QDir(m_path).removeRecursively();
    if (m_lock >= 0)
        ::close(m_lock);
    const std::lock_guard guard(ownFolders().mutex);
    ownFolders().paths.removeOne(m_path);
}

void PrivateFolder::removeAll()
{
    std::packaged_task<void()> removal([] {
        ownFolders().making.lock(); // for good
        const std::lock_guard guard(ownFolders().mutex);
        for (const QString &path : std::as_const(ownFolders().paths)) {
            // Other threads may still add files.
            for (int attempt = 0; attempt < 10 && QDir(path).exists(); ++attempt)
                QDir(path).removeRecursively();
        }
    });
    const std::future<void> removed = removal.get_future();
    std::thread(std::move(removal)).detach();
    removed.wait_for(std::chrono::seconds(1));
}

} // namespace rollcall
