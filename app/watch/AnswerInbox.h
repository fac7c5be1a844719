// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/AnswerRedaction.h"
#include "watch/SnapshotPublisher.h"

#include <QThreadPool>

namespace rollcall {

/// Answers wait here, so that no event has to process too many. Their product parses them, large ones on another
/// thread.
class AnswerInbox
{
public:
    struct Calls
    {
        std::function<const Product *(Answer &)> admit; ///< who parses it; null: it is outdated
        std::function<void(const Observation &, Answer &&)> take;
        std::function<void()> sliceTaken; ///< may destroy the inbox
    };

    AnswerInbox(Clock &clock, AnswerRedaction &redaction, SnapshotPublisher &snapshots, bool parsesInPlace,
                Calls calls);
    ~AnswerInbox();
    AnswerInbox(const AnswerInbox &) = delete;
    AnswerInbox &operator=(const AnswerInbox &) = delete;

    void receive(Answer &&answer);
    /// Runs a slice soon, even if nothing waits.
    void wake();
    void dropAnswers();
    bool hasWaiting() const { return m_inboxBegin < m_inbox.size(); }
    bool isIdle() const { return !hasWaiting() && m_beingRead.empty(); }
    /// Changes with each dropAnswers().
    unsigned generation() const { return m_generation; }

private:
    void drainInbox();
    void read(Answer &&answer);
    void readElsewhere(const Product *product, Answer &&answer);
    void takeLarge(const Observation &observation, Answer &&answer, unsigned generation);

    Clock &m_clock;
    AnswerRedaction &m_redaction;
    SnapshotPublisher &m_snapshots;
    bool m_parsesInPlace;
    Calls m_calls;
    QObject m_context;
    std::vector<Answer> m_inbox;
    std::size_t m_inboxBegin = 0;
    std::vector<ProbeSpecPtr> m_beingRead; ///< being parsed in the pool
    unsigned m_generation = 0;             ///< new after each change of the file; earlier results are dropped
    std::unique_ptr<QThreadPool> m_pool;
    std::unique_ptr<Timer> m_inboxTimer;
};

} // namespace rollcall
