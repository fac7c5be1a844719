// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/StoreThread.h"

#include <condition_variable>
#include <deque>
#include <mutex>

namespace rollcall {

struct StoreThread::Queue
{
    std::mutex mutex;
    std::condition_variable changed;
    std::deque<std::function<void()>> waiting;
    bool isClosed = false;
    std::shared_ptr<void> worker;

    /// Empty: it is closed, and all is done.
    std::function<void()> next()
    {
        std::unique_lock lock(mutex);
        changed.wait(lock, [this] { return isClosed || !waiting.empty(); });
        if (waiting.empty())
            return {};
        std::function<void()> work = std::move(waiting.front());
        waiting.pop_front();
        return work;
    }

    void run()
    {
        while (const std::function<void()> work = next())
            work();
        worker.reset();
    }
};

StoreThread::StoreThread() : m_queue(std::make_shared<Queue>()), m_thread([queue = m_queue] { queue->run(); }) {}

StoreThread::~StoreThread()
{
    m_jobs.reset();
    {
        const std::lock_guard lock(m_queue->mutex);
        m_queue->isClosed = true;
    }
    m_queue->changed.notify_one();
    // The stores share a disk, so only the first one that hangs gets the full patience.
    thread_local DetachedThread hanging;
    if (!m_thread.wait(hanging.isDone() ? Patience : AtOnce))
        hanging = m_thread;
}

StoreThread::Post StoreThread::poster() const
{
    return [queue = m_queue](std::function<void()> work) {
        const std::lock_guard lock(queue->mutex);
        if (!queue->isClosed)
            queue->waiting.push_back(std::move(work));
        queue->changed.notify_one();
    };
}

void StoreThread::keep(std::shared_ptr<void> worker)
{
    m_queue->worker = std::move(worker);
}

} // namespace rollcall
