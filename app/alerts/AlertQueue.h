// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertCall.h"
#include <QJsonArray>

namespace rollcall {

/// The waiting messages of one channel, and which of them to try when. A message that was not taken is retried, and
/// keeps its place. One that may have arrived lets the others pass, and is seldom repeated.
class AlertQueue
{
public:
    /// Beyond this, the oldest that are outdated are dropped, and the next message says how many.
    static constexpr qsizetype MostQueued = 200;

    /// `stored` is from storeIn(), or empty.
    AlertQueue(const Clock &clock, const QJsonObject &stored);
    void storeIn(QJsonObject &stored) const;

    void add(const QJsonObject &alert);
    /// Empty if none is due.
    QJsonObject next() const;
    void settle(const QJsonObject &alert, const AlertReceipt &receipt);
    /// For when the reason of the failures is gone.
    void retryNow();

    bool isEmpty() const { return m_waiting.isEmpty() && m_unconfirmed.empty(); }
    bool hasFailed() const { return m_failures > 0; }
    /// Why messages keep failing; empty if they do not.
    QString trouble() const { return m_failures > 1 || m_lacksRecipients ? m_answer : QString(); }

private:
    struct Unconfirmed
    {
        QJsonObject alert;
        std::size_t attempts = 0;
        TimePoint dueAt = {};

        /// An ending that was tried often enough waits until the channel accepts another message.
        bool isResting() const;
    };

    const Clock *m_clock;
    QJsonArray m_waiting;
    std::vector<Unconfirmed> m_unconfirmed; ///< at most one for each problem
    int m_givenUp = 0;
    int m_failures = 0; ///< in a row
    QString m_answer;
    bool m_lacksRecipients = false; ///< the last message did
    QDateTime m_notBefore;          ///< as the service asked
    TimePoint m_retryAt;
};

} // namespace rollcall
