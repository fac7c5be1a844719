// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Boxed.h"
#include "cluster/ClusterFile.h"
#include "health/model/TargetFacts.h"
#include "health/tracking/Climb.h"
#include "health/tracking/CounterReader.h"

#include <functional>
#include <optional>

namespace rollcall {

/// The number of goroutines above which the node counts as unhealthy: the lower of the file's rule and the node's own
/// setting. Absent if neither is known.
std::optional<double> goroutineThresholdOf(const TargetFacts &facts, const Rules &rules);

/// Settings for folding observations, shared by all targets of a cluster.
struct FoldSettings
{
    const Rules &rules;
    int attempts = 2; ///< failed attempts before a target counts as down
};

/// What an observation changed.
struct FoldResult
{
    bool isRelevant = false;           ///< the rules' input may have changed
    bool isNewList = false;            ///< the member list has changed
    bool isListRead = false;           ///< a member list was read or lost, changed or not
    bool isNewAddress = false;         ///< TargetFacts::peerAddress has changed
    bool isNewHostname = false;        ///< TargetFacts::hostname has changed
    std::optional<TimePoint> askAgain; ///< when to repeat the failed probe
    bool isPlainWanted = false;        ///< the thorough health check hangs, and maybe the node does
    std::optional<NodeRound> round;    ///< that a reading of the counters has ended
};

/// The facts of one target, with the state needed to fold observations into them: earlier counters, counted attempts.
class TargetTracker
{
public:
    TargetFacts facts;
    CounterReader counters;
    std::vector<ApiRound> requests;         ///< of the last minutes, without a gap; oldest first
    Boxed<GoroutineTracker> goroutines;     ///< only for nodes that report them
    std::vector<TimePoint> plannedRestarts; ///< Restart::at of those during planned work

    FoldResult fold(const Observation &observation, const TargetSettings &settings, const FoldSettings &how);
    /// Notes the target's row in its own current member list.
    void noteOwnRow(const Member &row);
    /// Discards earlier failures.
    void forgetFailures();
    /// Its API errors so far, and those of the round that is running, have a known cause that is gone.
    void forgetErrors();
    /// Discards everything that the ended probes have yielded, because nothing would ever correct it.
    void endProbes(const std::function<bool(const QString &probe)> &isEnded);
    /// Makes the current values the reference for detecting later changes.
    void markEvaluated();
    /// Call before each evaluation, with whether the target is being worked on.
    void noteWork(bool isWorkedOn, TimePoint now);

private:
    void foldReach(const Observation &observation, const Outcome &outcome, const TargetSettings &settings,
                   const FoldSettings &how, FoldResult &result);
    void foldFacts(const Observation &observation, const Outcome &outcome, const TargetSettings &settings,
                   const FoldSettings &how, FoldResult &result);
    void foldLateness(const Observation &observation, const Outcome &outcome, const FoldSettings &how,
                      FoldResult &result);
    TimePoint silentSince(TimePoint failedAt) const;
    void forgetStranger();
    void endGatewayErrors(const Outcome &before, const Outcome &now);
    void endOutage(TimePoint begin, TimePoint end);
    void endFacts(const QString &probe, bool isForgotten);
    /// Whether the meaning of a failed exchange has to wait for the second attempt, as it does when the target
    /// itself does not respond.
    bool isHeldBack(const Observation &observation, const Outcome &outcome, const TargetSettings &settings,
                    const FoldSettings &how, FoldResult &result);
    void foldDrain();
    void foldGossip(const GossipFact &gossip, const Observation &observation, TimePoint at, FoldResult &result);
    void foldWebsocket(const WebsocketFact &websocket, const Observation &observation, TimePoint at,
                       FoldResult &result);
    /// Sets WebsocketFact::refusedOrigin from the results of both kinds of WebSocket.
    void judgeOrigin(FoldResult &result);
    void loseGossipList(const QString &probe, FoldResult &result);
    void foldMetrics(const MetricsFact &metrics, const Outcome &outcome, const Rules &rules, FoldResult &result);
    void foldRequests(const std::optional<NodeRound> &round);
    void foldTrend(const MetricsFact &metrics, const Outcome &outcome, const Rules &rules, FoldResult &result);

    /// Looks for signs that the process was restarted.
    void foldSigns(const Observation &observation, const Outcome &outcome, FoldResult &result);

    RestartDetector m_restarts;
    TimePoint m_workBegin = TimePoint::max(), m_workEnd = TimePoint::min(); ///< of the last planned work
    Boxed<Known<QString>> m_refusedOrigin; ///< that of the last WebSocket with one, if it was refused
    TimePoint m_countedAt;                 ///< time of the last counted failure
    std::optional<TimePoint> m_askAgainAt; ///< already requested
    bool m_hadFailure = false;             ///< since the last contact through the primary probe
    bool m_skipsRound = false;
    // Values at the last evaluate().
    std::optional<double> m_seenGoroutines;
    double m_seenRatio = 0; ///< of errors
    std::optional<Milliseconds> m_seenOffset;
};

} // namespace rollcall
