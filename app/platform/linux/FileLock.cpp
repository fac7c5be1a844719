// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/FileLock.h"

#include <QDeadlineTimer>
#include <QFile>
#include <cerrno>
#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int BetweenAttemptsMs = 5;

/// Whether the path no longer leads to the open file.
bool wasRemoved(int descriptor, const QByteArray &path)
{
    struct stat opened = {};
    struct stat named = {};
    return ::fstat(descriptor, &opened) != 0 || ::lstat(path.constData(), &named) != 0 ||
           opened.st_dev != named.st_dev || opened.st_ino != named.st_ino;
}

Error unavailable(int reason)
{
    return Error{u"lock.unavailable"_s, qt_error_string(reason)};
}

} // namespace

Result<std::unique_ptr<FileLock>> FileLock::take(const QString &path, std::chrono::milliseconds patience)
{
    const QByteArray name = QFile::encodeName(path);
    const QDeadlineTimer deadline(patience);
    for (bool isFirst = true;; isFirst = false) {
        const int descriptor = ::open(name.constData(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
        if (descriptor < 0)
            return unavailable(errno);
        const int refusal = ::flock(descriptor, LOCK_EX | LOCK_NB) == 0 ? 0 : errno;
        // The last holder may have removed the file since we opened it; a lock on that file would exclude nobody.
        if (refusal == 0 && !wasRemoved(descriptor, name))
            return std::unique_ptr<FileLock>(new FileLock(name, descriptor));
        ::close(descriptor);
        if (refusal != 0 && refusal != EWOULDBLOCK)
            return unavailable(refusal);
        if (refusal == 0 && isFirst)
            continue; // it has just become free
        if (deadline.hasExpired())
            return Error{Held, u"it is locked"_s};
        ::poll(nullptr, 0, BetweenAttemptsMs);
    }
}

bool FileLock::isHeld() const
{
    return !wasRemoved(m_descriptor, m_path);
}

FileLock::~FileLock()
{
    // While it is still locked, or this could remove the next holder's file.
    if (!wasRemoved(m_descriptor, m_path))
        ::unlink(m_path.constData());
    ::close(m_descriptor);
}

} // namespace rollcall
