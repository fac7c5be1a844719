// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/OutputQueue.h"

#include "platform/Interrupt.h"
#include "platform/Streams.h"

#include <cerrno>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

namespace rollcall {

using namespace std::chrono_literals;

struct OutputQueue::Backlog
{
    using Steady = std::chrono::steady_clock;

    std::mutex mutex;
    std::condition_variable changed;
    std::deque<QByteArray> waiting;
    qsizetype bytes = 0;
    qsizetype droppedLines = 0;
    Steady::duration patience{}; ///< what add() may still wait until `renewsAt`
    Steady::time_point renewsAt;
    int failure = 0;
    bool isWriting = false;
    bool hasWritten = false;
    bool isClosed = false;

    bool isSettled() const { return failure != 0 || (waiting.empty() && !isWriting); }

    QByteArray takeOldest()
    {
        QByteArray oldest = std::move(waiting.front());
        waiting.pop_front();
        bytes -= oldest.size();
        return oldest;
    }

    void drain(int descriptor, int notes)
    {
        std::unique_lock lock(mutex);
        while (failure == 0) {
            changed.wait(lock, [this] { return isClosed || !waiting.empty(); });
            if (isClosed)
                return;
            const QByteArray next = takeOldest();
            const qsizetype gap = std::exchange(droppedLines, 0);
            isWriting = true;
            lock.unlock();
            if (gap > 0)
                streams::writeAll(
                    notes, "rollcall: lines left out while the output was blocked: " + QByteArray::number(gap) + '\n',
                    nullptr);
            const int reason = streams::writeAll(descriptor, next, nullptr);
            lock.lock();
            isWriting = false;
            hasWritten = hasWritten || reason == 0;
            failure = failure != 0 ? failure : reason;
            changed.notify_all();
        }
    }
};

OutputQueue::OutputQueue(int descriptor, int notes) : m_backlog(std::make_shared<Backlog>())
{
    std::thread(&Backlog::drain, m_backlog, descriptor, notes).detach();
}

OutputQueue::~OutputQueue()
{
    const std::lock_guard lock(m_backlog->mutex);
    m_backlog->isClosed = true;
    m_backlog->changed.notify_all();
}

void OutputQueue::add(const QByteArray &bytes)
{
    Backlog &backlog = *m_backlog;
    std::unique_lock lock(backlog.mutex);
    if (backlog.failure != 0 || bytes.isEmpty())
        return;
    const bool hasKeptUp = backlog.isSettled();
    backlog.waiting.push_back(bytes);
    backlog.bytes += bytes.size();
    while (backlog.bytes - backlog.waiting.front().size() > MostBytes)
        backlog.droppedLines += backlog.takeOldest().count('\n');
    backlog.changed.notify_all();
    if (!hasKeptUp)
        return;
    // One allowance for many writes, so that a slow reader cannot hold up each of them.
    const auto begin = Backlog::Steady::now();
    if (begin >= backlog.renewsAt) {
        backlog.renewsAt = begin + 1s;
        backlog.patience = 100ms;
    }
    backlog.changed.wait_until(lock, begin + backlog.patience, [&backlog] { return backlog.isSettled(); });
    backlog.patience -= Backlog::Steady::now() - begin;
}

void OutputQueue::flush(const Interrupt *interrupt)
{
    Backlog &backlog = *m_backlog;
    std::unique_lock lock(backlog.mutex);
    while (!backlog.changed.wait_for(lock, 250ms, [&backlog] { return backlog.isSettled(); })) {
        if (interrupt && interrupt->isRaised() &&
            !backlog.changed.wait_for(lock, 250ms, [&backlog] { return backlog.isSettled(); }))
            backlog.failure = EPIPE;
    }
}

int OutputQueue::failure() const
{
    const std::lock_guard lock(m_backlog->mutex);
    return m_backlog->failure;
}

bool OutputQueue::hasWritten() const
{
    const std::lock_guard lock(m_backlog->mutex);
    return m_backlog->hasWritten;
}

} // namespace rollcall
