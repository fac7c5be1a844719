// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/Streams.h"

#include <QDeadlineTimer>
#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

namespace rollcall::streams {

using namespace std::chrono_literals;

namespace {

/// PIPE_BUF: poll() only reports a pipe as writable if this much can be written without blocking.
constexpr qsizetype Piece = 4096;

} // namespace

void occupyClosed()
{
    for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
        if (fcntl(descriptor, F_GETFD) == -1)
            open("/dev/null", O_RDONLY); // the lowest free number: this one
    }
}

bool isTerminal(int descriptor)
{
    return ::isatty(descriptor) == 1;
}

bool isInForeground()
{
    return ::tcgetpgrp(STDIN_FILENO) == ::getpgrp();
}

std::optional<QByteArray> readSome(int descriptor, qsizetype most)
{
    QByteArray bytes(most, Qt::Uninitialized);
    const ssize_t count = ::read(descriptor, bytes.data(), static_cast<std::size_t>(most));
    if (count < 0 && (errno == EINTR || errno == EAGAIN))
        return std::nullopt;
    bytes.truncate(std::max<qsizetype>(count, 0));
    return bytes;
}

int writeAll(int descriptor, const QByteArray &bytes, const Interrupt *interrupt)
{
    qsizetype done = 0;
    QDeadlineTimer patience(QDeadlineTimer::Forever);
    while (done < bytes.size()) {
        if (interrupt && interrupt->isRaised() && patience.isForever())
            patience.setRemainingTime(500ms); // finish the current line if the reader is still reading
        if (patience.hasExpired())
            return EPIPE;
        std::array<pollfd, 2> waits{pollfd{descriptor, POLLOUT, 0},
                                    pollfd{interrupt ? interrupt->descriptor() : -1, POLLIN, 0}};
        // After an interrupt, its pipe is always readable, so polling it would cause a busy loop.
        const bool watchesInterrupt = interrupt && patience.isForever();
        const int timeout = patience.isForever() ? -1 : static_cast<int>(patience.remainingTime());
        if (poll(waits.data(), watchesInterrupt ? 2 : 1, timeout) < 0 && errno != EINTR)
            return errno;
        if (waits[0].revents == 0)
            continue;
        const ssize_t written = ::write(descriptor, bytes.constData() + done,
                                        static_cast<std::size_t>(std::min(Piece, bytes.size() - done)));
        if (written >= 0)
            done += written;
        else if (errno != EINTR && errno != EAGAIN)
            return errno;
    }
    return 0;
}

bool isReaderGone(int descriptor)
{
    pollfd wait{descriptor, 0, 0};
    return poll(&wait, 1, 0) > 0 && (wait.revents & (POLLERR | POLLHUP | POLLNVAL)) != 0;
}

int lateError(int descriptor)
{
    const int copy = ::dup(descriptor);
    return copy >= 0 && ::close(copy) != 0 ? errno : 0;
}

} // namespace rollcall::streams
