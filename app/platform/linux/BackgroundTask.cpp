// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/BackgroundTask.h"

#include <QFile>
#include <QMutex>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <unistd.h>

namespace rollcall {

namespace {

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

/// The CPU time that the thread has used, if it is blocked on something else; otherwise nothing.
std::optional<qint64> asleepAfter(pid_t thread)
{
    QFile file(QStringLiteral("/proc/self/task/%1/stat").arg(thread));
    if (thread == 0 || !file.open(QFile::ReadOnly))
        return std::nullopt;
    const QByteArray stat = file.readAll();
    const QByteArrayList fields = stat.mid(stat.lastIndexOf(')') + 2).split(' ');
    if (fields.value(0) != "D" && fields.value(0) != "S")
        return std::nullopt;
    return fields.value(11).toLongLong() + fields.value(12).toLongLong();
}

Job startInLane(std::function<void()> work, std::function<void()> done, bool mustRun)
{
    static Lanes &lanes = *new Lanes; // never destroyed: a thread may still return while the program ends
    Job job = Job::start(nullptr);
    const auto reply = job.replyTo<bool>([done = std::move(done)](bool) { done(); });
    ++g_unfinished;
    lanes.run([work = std::move(work), reply, mustRun]() mutable {
        if (mustRun || !reply.isOver())
            work();
        work = {}; // destroyed before the caller is notified
        --g_unfinished;
        reply.send(true);
    });
    return job;
}

} // namespace

struct DetachedThread::Awaited
{
    std::mutex mutex;
    std::condition_variable finished;
    bool isDone = false;
    bool isGivenUp = false; ///< by runWithTimeout()
    pid_t thread = 0;       ///< 0: not started yet
    std::thread handle;

    ~Awaited()
    {
        if (handle.joinable())
            handle.detach();
    }
};

DetachedThread::DetachedThread(std::function<void()> work) : m_awaited(std::make_shared<Awaited>())
{
    ++g_unfinished;
    m_awaited->handle = std::thread([awaited = m_awaited, work = std::move(work)]() mutable {
        {
            const std::lock_guard lock(awaited->mutex);
            awaited->thread = ::gettid();
        }
        work();
        work = {};
        const std::lock_guard lock(awaited->mutex);
        awaited->isDone = true;
        --g_unfinished;
        if (awaited->isGivenUp)
            --g_hanging;
        awaited->finished.notify_one();
    });
}

bool DetachedThread::isDone() const
{
    if (!m_awaited)
        return true;
    const std::lock_guard lock(m_awaited->mutex);
    return m_awaited->isDone;
}

bool DetachedThread::wait(std::chrono::milliseconds patience) const
{
    if (!m_awaited)
        return true;
    std::optional<qint64> before;
    std::chrono::milliseconds stuck{0};
    std::unique_lock lock(m_awaited->mutex);
    while (!m_awaited->finished.wait_for(lock, Look, [this] { return m_awaited->isDone; })) {
        const std::optional<qint64> used = asleepAfter(m_awaited->thread);
        stuck = std::exchange(before, used) == used && used ? stuck + Look : std::chrono::milliseconds(0);
        if (stuck >= patience)
            return false;
    }
    if (m_awaited->handle.joinable())
        m_awaited->handle.join(); // its thread-local objects must be gone before the static ones
    return true;
}

bool runWithTimeout(std::function<void()> work, std::chrono::milliseconds patience)
{
    const auto awaited = DetachedThread(std::move(work)).m_awaited;
    // Work that begins after a signal belongs to the exit, such as a last alert, and gets a moment.
    const bool isOfExit = g_isOver;
    const std::chrono::milliseconds bearable = g_hanging > 0 || isOfExit ? std::min(patience, AtOnce) : patience;
    const auto last = std::chrono::steady_clock::now() + std::chrono::seconds(isOfExit ? 1 : 0);
    std::chrono::milliseconds asleep{0};
    std::unique_lock lock(awaited->mutex);
    while (!awaited->finished.wait_for(lock, Look, [&] { return awaited->isDone; })) {
        if (asleepAfter(awaited->thread))
            asleep += Look;
        if (asleep >= bearable || (g_isOver && std::chrono::steady_clock::now() >= last)) {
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

bool isWorkRunning()
{
    return g_unfinished > 0;
}

Job runInBackground(std::function<void()> work, std::function<void()> done)
{
    return startInLane(std::move(work), std::move(done), false);
}

void runInBackground(QObject *context, std::function<void()> work, std::function<void()> done)
{
    startInLane(std::move(work), std::move(done), true).keepIn(context);
}

} // namespace rollcall
