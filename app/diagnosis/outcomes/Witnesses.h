// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/outcomes/UserOutcome.h"
#include "health/model/ClusterState.h"
#include "health/tracking/activities/ActivityLedger.h"

namespace rollcall {

struct WitnessReadings;

/// Turns what is new in each snapshot into outcomes. An attempt is reported once, by the witness nearest to users.
class Witnesses
{
public:
    /// Nothing from before that moment counts.
    explicit Witnesses(TimePoint since = TimePoint::min()) : m_since(since) {}

    std::vector<UserOutcome> take(const ClusterState &state);

private:
    void readAttempts(const ClusterState &state);
    void readRound(const ClusterState &state, const WitnessReadings &round, const WitnessReadings *before);
    void readProxy(const ClusterState &state);
    void readNodes(const ClusterState &state);
    void readCanary(const ClusterState &state, const TargetFacts &node);
    void readLogs(const ClusterState &state);
    UserOutcome *addAnswer(const ClusterState &state, const QString &subject, TimePoint at, qint64 waited = 0);

    TimePoint m_since;
    TimePoint m_nodesBackAt = TimePoint::min();
    std::vector<UserOutcome> m_outcomes;
    std::shared_ptr<const ActivityReadings> m_counted, m_logged; ///< the last that had a round of that witness
    TimePoint m_awayAt = TimePoint::min();                       ///< when the whole service was last found away
    std::map<QString, TimePoint> m_readAt;                       ///< the newest answer that was reported, by subject

    QHash<QString, qint64> m_attemptedAt, m_loggedAt; ///< by activity
    QHash<QString, qint64> m_unproven;                ///< the oldest attempt that the logs have yet to speak of
};

} // namespace rollcall
