// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/tracking/CounterReader.h"
#include "health/tracking/activities/AccessLedger.h"

namespace rollcall {

/// What is known of each way that users have taken.
struct ActivityReadings
{
    std::vector<WayReading> ways; ///< each by the witness that is nearest to its users
    TimePoint at;
    std::optional<WitnessReadings> counters = {};
    std::optional<WitnessReadings> log = {}; ///< absent unless it was read lately
    bool isLogNearest = false;               ///< it sees most users, or nothing else sees any
    UsersFlow flow = {};
    QJsonObject memory = {}; ///< for ActivityLedger::recall()
};

/// Joins the rounds of the nodes into those of the cluster. The nodes are read in turn, and a fault of all must not
/// seem to spread from one to the next.
class ActivityLedger
{
public:
    /// True if it ended a round. With `isLast`, each node is read only twice.
    bool add(TargetId id, const MetricsFact &metrics, const NodeRound &round, const ClusterFile &file, bool isLast);
    /// `successors` has the new id of each target.
    void renumber(const std::vector<TargetId> &successors);

    /// `memory` has its age as `ageMs`.
    void recall(const QJsonObject &memory);
    /// In a single round: all nodes that gave counters are read once more.
    void awaitAnotherRound();

    WayTrackers &ways() { return m_ways; }
    AccessLedger &log() { return m_log; }
    /// Null before the first round has ended.
    std::shared_ptr<const ActivityReadings> readings(TimePoint now, const ClusterFile &file) const;

    /// When a setting or a plugin was last seen to change.
    std::optional<TimePoint> changedAt;

private:
    struct Counters
    {
        AttemptsByWay added; ///< since `at`
        double failed = 0;   ///< since then, in all requests
        QList<UserRequests> timers;
        TimePoint at;
        bool isAwaited = false;
    };

    void addToRound(TargetId id, const Counters &node, TimePoint at);
    void endRound();

    std::map<TargetId, Counters> m_nodes;
    WayTrackers m_ways;
    AccessLedger m_log;
    AttemptsByWay m_totals; ///< of the first readings
    NodeTimers m_timers;
    ActivityRound m_round;
    WitnessReadings m_last; ///< without the ways
    QJsonObject m_memory;
    std::size_t m_awaited = 0;
    std::optional<TimePoint> m_endedAt;
};

} // namespace rollcall
