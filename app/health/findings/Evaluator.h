// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "cluster/ClusterFile.h"
#include "health/model/Finding.h"
#include "health/model/PlannedWork.h"
#include "health/model/TargetFacts.h"
#include "health/tracking/Climb.h"
#include "health/tracking/MemberMatcher.h"
#include "health/tracking/ProxyDistribution.h"

#include <functional>
#include <memory>
#include <span>
#include <vector>

namespace rollcall {

struct ActivityReadings;

/// The result of running the rules once.
struct Evaluation
{
    std::vector<Finding> findings; ///< sorted, with `since` filled in
    State state = State::Unknown;  ///< of the cluster
    std::vector<State> targetStates;
    std::vector<bool> isKnown; ///< for each target: whether it would be ok without its findings
    /// For each target, the indices into `findings` of those that name it, worst first.
    std::vector<std::vector<std::size_t>> findingsOf;
    bool isOffline = false; ///< this workstation has no network: all states are unknown
    /// Whether member lists seem to differ and are being read again.
    bool areListsOpen = false;
    /// Whether anything other than times and latencies changed since the previous evaluation.
    bool hasChanged = true;
    std::shared_ptr<const ActivityReadings> activities = {};
};

/// A probe to repeat before a finding can be confirmed.
struct Recheck
{
    TargetId target;
    QString probe; ///< id; empty: the cheap health check, which tells whether the node or only a component hangs
    TimePoint at;
    bool isReading = false; ///< a second reading of something that changes, not a second attempt
};

/// Folds observations into facts and runs the rules over them. Keeps what depends on time: whether a second attempt
/// failed too, whether member lists still differ when read again, how long a finding has held. Uses no clock and no
/// I/O: times come with the observations and with evaluate(), so replaying a recording gives the same findings.
class Evaluator
{
public:
    struct Options
    {
        int attempts = 2;         ///< failed attempts before a target counts as down
        bool confirmViews = true; ///< false with `--no-retry`: lists are not read again, no split is reported
        /// No regular runs follow: what a second reading settles (counters, who the nodes are) is asked for at once.
        bool isOneRound = false;
        bool areViewsFinal = false; ///< a finished round is replayed, which has read differing lists again
    };

    explicit Evaluator(ClusterFile file, Options options);
    explicit Evaluator(ClusterFile file) : Evaluator(std::move(file), Options{}) {}
    /// Copies the other evaluator's state and continues from there.
    Evaluator(const Evaluator &other);
    Evaluator &operator=(const Evaluator &) = delete;
    ~Evaluator();

    void observe(const Observation &observation);
    /// Sets the work that is now expected on the cluster.
    void expect(PlannedWork work);
    const PlannedWork &plannedWork() const;
    /// `now` and `utc` are the same moment on both clocks.
    Evaluation evaluate(TimePoint now, const QDateTime &utc);
    /// evaluate() in two steps, for callers that must keep their events short. Do not change or copy the evaluator
    /// between them.
    void runRules(TimePoint now, const QDateTime &utc);
    Evaluation conclude();
    /// Probes to repeat, collected since the last call: second attempts and member lists to confirm.
    std::vector<Recheck> takeRechecks();
    /// Adds stored goroutine values from before this evaluator started. Values observed since take precedence.
    void rememberGoroutines(TargetId target, std::span<const GoroutineTracker::Remembered> values);
    /// The goroutine history of the target; null if there is none. Valid until the next call of any member function.
    const GoroutineTracker *goroutines(TargetId target) const;
    /// Continues from another evaluator's goroutine history, as returned by its goroutines(). `memory` must be sound.
    void takeGoroutines(TargetId target, GoroutineTracker::Memory memory);
    /// Call after the machine was suspended: earlier failures no longer count towards declaring a target down.
    void forgetFailures();
    /// See TargetFacts::isUnfinished. Such a target does not count as healthy.
    void markUnfinished(TargetId target);
    /// Discards what probes yielded that are no longer made, because nothing would ever correct it. `isEnded` is called
    /// with their ids.
    void endProbes(TargetId target, const std::function<bool(const QString &probe)> &isEnded);
    /// Takes over the state of an evaluator for another version of the same cluster file. `origins` maps each TargetId
    /// of this file to its target in the old one; invalid for a new target. Call before the first observe() only.
    void adopt(const Evaluator &old, const std::vector<TargetId> &origins);

    const ClusterFile &file() const;
    const TargetFacts &facts(TargetId target) const;
    const TargetSettings &settings(TargetId target) const;
    /// The target's member list, mapped to the nodes of the file, as of the last evaluate().
    const MemberView &view(TargetId target) const;
    /// The same for its gossip layer.
    const MemberView &gossipView(TargetId target) const;
    /// The row that describes the target in a current member list: its own list if possible, otherwise a live
    /// peer's. Null if there is none.
    const Member *row(TargetId target) const;
    /// The only live node whose identity matches the proxy's last answer. Invalid if there is no unique match.
    TargetId reachedByProxy() const;
    /// How the proxy distributes new connections.
    const ProxyDistribution &proxyDistribution() const;
    /// Whether the rules' input has changed since the last evaluate().
    bool isDirty() const;

private:
    struct Private;
    std::unique_ptr<Private> m;
};

} // namespace rollcall
