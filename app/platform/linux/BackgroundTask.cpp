// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/BackgroundTask.h"

#include "platform/PrivateFolder.h"

#include <QFile>
#include <QMutex>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <mutex>
#include <thread>
#include <unistd.h>

namespace rollcall {

namespace {

/// Delivers a result to the context's thread. Deleted with its context, or once the result is delivered.
class Receiver final : public QObject
{
public:
    struct Place
    {
        QMutex mutex;
        Receiver *receiver = nullptr; ///< null once the context is gone
    };

    Receiver(QObject *context, std::function<void()> done)
        : QObject(context), m_done(std::move(done)), m_place(std::make_shared<Place>())
    {
        m_place->receiver = this;
    }
    ~Receiver() override
    {
        const QMutexLocker lock(&m_place->mutex);
        m_place->receiver = nullptr;
    }

    std::shared_ptr<Place> place() const { return m_place; }
    void finish()
    {
        const std::function<void()> done = std::move(m_done);
        deleteLater();
        done(); // may destroy the context, and this object with it
    }

private:
    std::function<void()> m_done;
    std::shared_ptr<Place> m_place;
};

/// A pool of detached threads: unlike QThreadPool, it does not wait for them when the program ends.
class Lanes
{
public:
    void run(std::function<void()> work)
    {
        const QMutexLocker lock(&m_mutex);
        if (m_running == Most) {
            m_waiting.push_back(std::move(work));
            return;
        }
        ++m_running;
        std::thread([this, work = std::move(work)]() mutable {
            while (work) {
                work();
                work = next();
            }
        }).detach();
    }

private:
    static constexpr int Most = 16;

    /// Empty: no work is left, and the thread ends.
    std::function<void()> next()
    {
        const QMutexLocker lock(&m_mutex);
        if (m_waiting.empty()) {
            --m_running;
            return {};
        }
        std::function<void()> work = std::move(m_waiting.front());
        m_waiting.pop_front();
        return work;
    }

    QMutex m_mutex;
    std::deque<std::function<void()>> m_waiting;
    int m_running = 0;
};

constexpr std::chrono::milliseconds Look{20};

std::atomic<bool> g_isOver = false;
std::atomic<int> g_hanging = 0;
std::atomic<int> g_unfinished = 0;

/// A task that a caller is waiting for.
struct Awaited
{
    std::mutex mutex;
    std::condition_variable finished;
    bool isDone = false;
    bool isGivenUp = false;
    pid_t thread = 0; ///< 0: not started yet
};

/// Whether the thread is blocked on something other than CPU time.
bool isAsleep(pid_t thread)
{
    QFile file(QStringLiteral("/proc/self/task/%1/stat").arg(thread));
    if (thread == 0 || !file.open(QFile::ReadOnly))
        return false;
    const QByteArray stat = file.readAll();
    const char state = stat.mid(stat.lastIndexOf(')') + 2, 1).append(' ').at(0);
    return state == 'D' || state == 'S';
}

} // namespace

bool runWithTimeout(std::function<void()> work, std::chrono::milliseconds patience)
{
    const auto awaited = std::make_shared<Awaited>();
    std::thread([awaited, work = std::move(work)]() mutable {
        {
            const std::lock_guard lock(awaited->mutex);
            awaited->thread = ::gettid();
        }
        work();
        work = {};
        const std::lock_guard lock(awaited->mutex);
        awaited->isDone = true;
        if (awaited->isGivenUp)
            --g_hanging;
        awaited->finished.notify_one();
    }).detach();
    const std::chrono::milliseconds bearable = g_hanging > 0 ? std::min(patience, AtOnce) : patience;
    std::chrono::milliseconds asleep{0};
    std::unique_lock lock(awaited->mutex);
    while (!awaited->finished.wait_for(lock, Look, [&] { return awaited->isDone; })) {
        if (isAsleep(awaited->thread))
            asleep += Look;
        if (asleep >= bearable || g_isOver) {
            awaited->isGivenUp = true;
            ++g_hanging;
            return false;
        }
    }
    return true;
}

void giveUpWaiting()
{
    g_isOver = true;
}

int exitIfWorkRuns(int status)
{
    if (g_unfinished == 0 && g_hanging == 0)
        return status;
    PrivateFolder::removeAll();
    std::fflush(nullptr);
    std::_Exit(status);
}

void runInBackground(QObject *context, std::function<void()> work, std::function<void()> done)
{
    static Lanes &lanes = *new Lanes; // never destroyed: a thread may still return while the program ends
    const auto *receiver = new Receiver(context, std::move(done));
    ++g_unfinished;
    lanes.run([work = std::move(work), place = receiver->place()]() mutable {
        work();
        work = {}; // destroyed before the caller is notified
        --g_unfinished;
        const QMutexLocker lock(&place->mutex);
        if (Receiver *waiting = place->receiver)
            QMetaObject::invokeMethod(
                waiting, [waiting] { waiting->finish(); }, Qt::QueuedConnection);
    });
}

} // namespace rollcall
