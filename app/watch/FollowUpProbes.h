// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "probe/Scheduler.h"
#include "watch/DoubtLooks.h"
#include "watch/SnapshotPublisher.h"
#include "watch/TargetSet.h"

namespace rollcall {

/// Decides what is probed besides the schedule, and what has to rest.
class FollowUpProbes
{
public:
    FollowUpProbes(Clock &clock, const Watch::Options &options, TargetSet &targets, SnapshotPublisher &snapshots,
                   Scheduler &scheduler)
        : m_clock(clock), m_options(options), m_targets(targets), m_snapshots(snapshots), m_scheduler(scheduler)
    {}

    /// Adds the observation to the facts, and asks what their change calls for.
    void observe(const Observation &observation, const Answer &answer);
    void askAgain(const std::vector<Recheck> &rechecks, TimePoint endOfRound);
    void askWanted(const ClusterFile &file, bool isOfAll);
    bool hasMoreToLookAt() const { return !m_concerned.empty(); }
    /// For all targets if `id` is invalid.
    void probeNow(TargetId id);
    void askFirstRound(bool isOfAll, const QStringList &alsoOf = {});
    void askPrimary(TargetId id);
    /// If a look is due, asks the proxy and a few nodes for the thorough health check, their settings and a WebSocket.
    bool lookIfInDoubt(const ClusterState &state);
    /// Repeats the requests that never reached their pod, some of which would not run again for minutes.
    void askUnsentAgain();
    void targetsChanged() { m_concerned.clear(); }
    /// Marks the targets with a probe that has no result yet, or whose result still needs a second attempt.
    void endRound(bool isCutShort);

private:
    void askWhatChanged(const ClusterState &state);
    void askAfterRestart(const WatchedTarget &target);
    void askAboutFaults(const WatchedTarget &target, const ProbeSpecPtr &answered, bool wasFaulty);
    void askOtherPorts(const WatchedTarget &target, const TargetFacts &facts);
    void tellHealth(const Observation &observation);
    void askAgainAfterReturn(WatchedTarget &target);

    Clock &m_clock;
    const Watch::Options &m_options;
    TargetSet &m_targets;
    SnapshotPublisher &m_snapshots;
    Scheduler &m_scheduler;
    std::vector<std::size_t> m_concerned;
    DoubtLooks m_looks;
};

} // namespace rollcall
