// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/PipedFile.h"

#include "platform/BackgroundTask.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QRegularExpression>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Enough for a command that fetches or decrypts the file first.
constexpr std::chrono::milliseconds Limit = 10s;

/// The descriptor that a path such as /dev/fd/63 stands for; -1 for any other path.
int ownDescriptor(const QString &path)
{
    if (path == "/dev/stdin"_L1)
        return STDIN_FILENO;
    static const QRegularExpression form(u"\\A/(?:dev|proc/self)/fd/([0-9]{1,7})\\z"_s);
    const auto match = form.match(path);
    return match.hasMatch() ? match.captured(1).toInt() : -1;
}

Error unreadable(int reason)
{
    return {u"file.unreadable"_s, u"cannot be read: "_s + qt_error_string(reason)};
}

Result<QByteArray> readToEnd(int descriptor, qint64 largest)
{
    const QDeadlineTimer deadline(Limit);
    QByteArray content;
    std::array<char, 65536> piece{};
    while (!deadline.hasExpired()) {
        // Even a descriptor that blocks does not block after this. A pipe without a writer so far is not ready.
        pollfd wait{descriptor, POLLIN, 0};
        if (poll(&wait, 1, static_cast<int>(deadline.remainingTime())) <= 0)
            continue;
        const ssize_t count = ::read(descriptor, piece.data(), piece.size());
        if (count == 0)
            return content;
        if (count < 0 && errno != EINTR && errno != EAGAIN)
            return unreadable(errno);
        content.append(piece.data(), std::max<ssize_t>(count, 0));
        if (content.size() > largest)
            return Error{u"file.too_large"_s, u"is larger than %1 MiB"_s.arg(largest / 1024 / 1024)};
    }
    return Error{u"file.silent"_s, u"did not end within %1 seconds"_s.arg(Limit / 1s)};
}

} // namespace

bool isPiped(const QString &path)
{
    const std::optional<bool> isOne = runWithTimeout<bool>([path] {
        struct stat status = {};
        if (::stat(QFile::encodeName(path).constData(), &status) != 0)
            return false;
        // Other devices are not opened: that alone may do something.
        return S_ISFIFO(status.st_mode) ||
               (ownDescriptor(path) >= 0 && (S_ISSOCK(status.st_mode) || S_ISCHR(status.st_mode)));
    });
    return isOne.value_or(false);
}

Result<QByteArray> readPiped(const QString &path, qint64 largest)
{
    // Copied rather than opened again, which a socket does not allow.
    const int own = ownDescriptor(path);
    const int descriptor = own >= 0 ? fcntl(own, F_DUPFD_CLOEXEC, 3)
                                    : ::open(QFile::encodeName(path).constData(), O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (descriptor < 0)
        return unreadable(errno);
    std::optional<Result<QByteArray>> content = runWithTimeout<Result<QByteArray>>(
        [descriptor, largest] {
            Result<QByteArray> read = readToEnd(descriptor, largest);
            ::close(descriptor);
            return read;
        },
        Limit + 1s);
    return content ? *std::move(content) : Error{u"file.silent"_s, u"was not read to its end"_s};
}

} // namespace rollcall
