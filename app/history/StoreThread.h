// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/BackgroundTask.h"

namespace rollcall {

/// The thread of one store, which does its work in order. On a disk that hangs it outlives this object, so the work
/// must own what it touches, and reach the store only through owner().
class StoreThread
{
public:
    /// Adds work, from any thread. Once the store is gone, nothing is added.
    using Post = std::function<void(std::function<void()>)>;

    StoreThread();
    /// Cancels all jobs, and waits for the other work unless the disk hangs.
    ~StoreThread();
    StoreThread(const StoreThread &) = delete;
    StoreThread &operator=(const StoreThread &) = delete;

    /// Makes the one object that the work uses. The thread destroys it last, because SQLite's connections must be
    /// closed where they were opened.
    template <class Worker, class... Arguments>
    Worker *make(Arguments &&...arguments)
    {
        const auto worker = std::make_shared<Worker>(std::forward<Arguments>(arguments)...);
        keep(worker);
        return worker.get();
    }

    void post(std::function<void()> work) const { poster()(std::move(work)); }
    Post poster() const;
    const Job::Link &owner() const { return m_owner.link(); }

    /// A job that ends with this object at the latest.
    Job startJob() { return Job::start(m_jobs.get()); }
    template <class Answer>
    Job ask(std::function<Answer()> work, std::function<void(Answer &&)> done)
    {
        Job job = startJob();
        post([work = std::move(work), reply = job.replyTo(std::move(done))] {
            if (!reply.isOver())
                reply.send(work());
        });
        return job;
    }

private:
    struct Queue;
    void keep(std::shared_ptr<void> worker);

    std::unique_ptr<QObject> m_jobs = std::make_unique<QObject>();
    Job m_owner = startJob();
    std::shared_ptr<Queue> m_queue;
    DetachedThread m_thread;
};

} // namespace rollcall
