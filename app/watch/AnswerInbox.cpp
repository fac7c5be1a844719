// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/AnswerInbox.h"

#include "watch/TimeSlice.h"

#include <algorithm>

namespace rollcall {

namespace {

constexpr qsizetype LargeBody = qsizetype(128) * 1024;

} // namespace

AnswerInbox::AnswerInbox(Clock &clock, AnswerRedaction &redaction, SnapshotPublisher &snapshots, bool parsesInPlace,
                         Calls calls)
    : m_clock(clock),
      m_redaction(redaction),
      m_snapshots(snapshots),
      m_parsesInPlace(parsesInPlace),
      m_calls(std::move(calls)),
      m_inboxTimer(clock.makeTimer([this] { drainInbox(); }))
{}

AnswerInbox::~AnswerInbox()
{
    if (m_pool) {
        m_pool->clear();
        m_pool->waitForDone();
    }
}

void AnswerInbox::receive(Answer &&answer)
{
    m_inbox.push_back(std::move(answer));
    wake();
}

void AnswerInbox::wake()
{
    if (!m_inboxTimer->isActive())
        m_inboxTimer->startAt(m_clock.now());
}

void AnswerInbox::drainInbox()
{
    if (m_snapshots.isDrafting())
        return; // until the next wake()
    const TimePoint begun = m_clock.now();
    while (m_inboxBegin < m_inbox.size()) {
        read(std::move(m_inbox[m_inboxBegin++]));
        if (m_clock.now() - begun >= LongestSlice)
            break;
    }
    if (m_inboxBegin == m_inbox.size()) {
        m_inbox.clear();
        m_inboxBegin = 0;
    } else {
        m_inboxTimer->startAt(m_clock.now());
    }
    m_calls.sliceTaken();
}

void AnswerInbox::read(Answer &&answer)
{
    const Product *product = m_calls.admit(answer);
    if (!product)
        return;
    if (!m_parsesInPlace) {
        const HttpResult *http = answer.http();
        // A small answer waits behind a large one of the same probe, to preserve their order.
        const bool isBehind = !m_beingRead.empty() && std::ranges::contains(m_beingRead, answer.spec);
        const TcpResult *tcp = answer.tcp();
        const bool isLarge = (http && http->body.size() > LargeBody) || (tcp && tcp->answer.size() > LargeBody);
        if (isBehind || isLarge) {
            readElsewhere(product, std::move(answer));
            return;
        }
    }
    const Observation observation = m_redaction.read(*product, answer);
    m_calls.take(observation, std::move(answer));
}

void AnswerInbox::readElsewhere(const Product *product, Answer &&answer)
{
    if (!m_pool) {
        m_pool = std::make_unique<QThreadPool>();
        m_pool->setMaxThreadCount(1); // a single thread preserves the order of answers
        m_pool->setExpiryTimeout(5000);
    }
    m_beingRead.push_back(answer.spec);
    // The destructor waits for the pool, and destroying the context discards its posted calls.
    m_pool->start([this, product, generation = m_generation, shared = std::make_shared<Answer>(std::move(answer))] {
        auto observation = std::make_shared<Observation>(m_redaction.read(*product, *shared));
        QMetaObject::invokeMethod(
            &m_context,
            [this, generation, shared, observation] {
                m_snapshots.betweenSnapshots([=, this] { takeLarge(*observation, std::move(*shared), generation); });
            },
            Qt::QueuedConnection);
    });
}

void AnswerInbox::takeLarge(const Observation &observation, Answer &&answer, unsigned generation)
{
    if (generation != m_generation)
        return;
    m_beingRead.erase(std::ranges::find(m_beingRead, answer.spec));
    m_calls.take(observation, std::move(answer));
    m_calls.sliceTaken();
}

void AnswerInbox::dropAnswers()
{
    m_inbox.clear();
    m_inboxBegin = 0;
    m_beingRead.clear();
    ++m_generation;
}

} // namespace rollcall
