// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractEventDispatcher>
#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QDir>
#include <QFile>
#include <algorithm>
#include <poll.h>
#include <unistd.h>

namespace rollcall::test {

/// Whether another thread of this process computes, or waits for a core or a disk.
inline bool isAnotherThreadBusy()
{
    const QDir threads(QStringLiteral("/proc/self/task"));
    return std::ranges::any_of(threads.entryList(QDir::Dirs | QDir::NoDotAndDotDot), [&threads](const QString &id) {
        QFile file(threads.filePath(id + QStringLiteral("/stat")));
        if (id.toInt() == ::gettid() || !file.open(QFile::ReadOnly))
            return false;
        const QByteArray stat = file.readAll();
        const QByteArray state = stat.mid(stat.lastIndexOf(')') + 2, 1);
        return state == "R" || state == "D";
    });
}

/// Lets all that was begun take effect: events, layouts, and the replies of stores and other background work, however
/// late their threads get a core. For timers, sockets and other processes, use waitFor().
inline void settle()
{
    constexpr int MostRounds = 100; // a quick timer has something to do in each
    const QDeadlineTimer deadline(std::chrono::seconds(60));
    for (int round = 0, idle = 0; round < MostRounds && idle < 3; ++round) {
        while (isAnotherThreadBusy()) {
            if (deadline.hasExpired())
                qFatal("settle(): a thread does not come to rest");
            ::poll(nullptr, 0, 1);
        }
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        idle = QAbstractEventDispatcher::instance()->processEvents(QEventLoop::AllEvents) ? 0 : idle + 1;
    }
}

} // namespace rollcall::test
