// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <functional>
#include <memory>

namespace rollcall {

/// Work that somebody waits for. Dropping or replacing the job cancels the work and its reply, and never waits.
class [[nodiscard]] Job
{
    struct Shared;
    class Receiver;

public:
    /// The work's side of a job. It may outlive the job, on any thread.
    class Link
    {
    public:
        /// Finished or cancelled.
        bool isOver() const;
        /// Runs `call` on the thread that started the job, unless the job is over by then.
        void post(std::function<void()> call) const;
        /// Lets `part` run as long as this job does. Only on the job's thread.
        void await(Job part) const;

    protected:
        void finish() const;

    private:
        friend class Job;
        std::shared_ptr<Shared> m_shared;
    };

    template <class Answer>
    class Reply : public Link
    {
    public:
        /// Ends the job with this answer, at once. Only on the job's thread.
        void deliver(Answer answer) const
        {
            if (isOver())
                return;
            const auto done = m_done.lock();
            finish();
            (*done)(std::move(answer));
        }
        /// The same from any thread, through the event loop.
        void send(Answer answer) const
        {
            post([*this, kept = std::make_shared<Answer>(std::move(answer))] { deliver(std::move(*kept)); });
        }

    private:
        friend class Job;
        std::weak_ptr<std::function<void(Answer &&)>> m_done;
    };

    Job() = default;
    Job(Job &&other) noexcept = default;
    Job &operator=(Job &&other) noexcept;
    ~Job();

    /// False from the moment that its answer is delivered.
    bool isRunning() const { return !m_link.isOver(); }
    /// Hands the job to `owner`, for those who never replace it.
    void keepIn(const QObject *owner) &&;
    /// `stop` tells work that has already begun of the cancellation.
    void onCancel(std::function<void()> stop);

    /// For those who do the work. The job is also cancelled when `source` is destroyed, which may be null.
    static Job start(QObject *source);
    const Link &link() const { return m_link; }
    /// Call once. `done` stays on the job's thread, and is destroyed when the job is over.
    template <class Answer>
    Reply<Answer> replyTo(std::function<void(Answer &&)> done)
    {
        const auto kept = std::make_shared<decltype(done)>(std::move(done));
        hold(kept);
        Reply<Answer> reply;
        reply.m_shared = m_link.m_shared;
        reply.m_done = kept;
        return reply;
    }

private:
    void hold(std::shared_ptr<void> done);

    Link m_link;
};

} // namespace rollcall
