// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/FindingTracker.h"
#include "diagnosis/ProblemTracker.h"
#include "diagnosis/SettledTargets.h"
#include "diagnosis/VerdictDate.h"
#include "health/findings/Evaluator.h"
#include "health/findings/StateBuilder.h"
#include "health/model/ClusterState.h"

#include <functional>
#include <generator>
#include <memory>
#include <optional>
#include <vector>

namespace rollcall {

/// Turns observations into snapshots. Runs the rules when their input has changed, and rebuilds only targets that have
/// changed. The work can be split into slices, so that no single event blocks the window.
class SnapshotBuilder
{
public:
    struct Request
    {
        ClusterMoment moment;
        bool isSure = false;   ///< run the rules and build all targets, even if nothing has changed
        bool isSingle = false; ///< of a single round, which reports everything at once
    };
    /// Null at each pause, and at last the state. Nothing may be observed in between.
    using Steps = std::generator<std::shared_ptr<ClusterState>>;

    SnapshotBuilder(std::shared_ptr<const ClusterFile> file, Evaluator::Options options);
    /// Copies the other builder's state and continues from there; the target states built so far are shared.
    SnapshotBuilder(const SnapshotBuilder &other);
    SnapshotBuilder &operator=(const SnapshotBuilder &) = delete;

    Evaluator &evaluator() { return m_evaluator; }
    const Evaluator &evaluator() const { return m_evaluator; }
    /// The facts of every target, indexed by TargetId.
    const std::vector<const TargetFacts *> &facts() const { return m_facts; }

    /// See Evaluator::adopt().
    void adopt(const SnapshotBuilder &old, const std::vector<TargetId> &origins);
    void observe(const Observation &observation);
    /// Requests a new snapshot for a reason other than an answer.
    void invalidate() { m_isOutdated = true; }
    bool isOutdated() const { return m_isOutdated; }

    /// Runs the rules if their input has changed, or if they have not run for a while: some findings depend on time.
    void evaluate(TimePoint now, const QDateTime &utc);
    /// Makes a snapshot step by step, for callers that must keep their events short. `isEnough` asks for a pause.
    Steps steps(Request request, std::function<bool()> isEnough);
    /// The same at once.
    ClusterStatePtr snapshot(Request request);

private:
    bool runRules(TimePoint now, const QDateTime &utc, bool isSure);
    void conclude(bool isSure);
    bool buildTargets(const std::function<bool()> &isEnough);
    void markChanged(std::size_t target);
    bool hasOtherFindings(std::size_t target) const;

    void pointAtFacts();

    std::shared_ptr<const ClusterFile> m_file;
    Evaluator m_evaluator;
    Evaluation m_evaluation;
    FindingTracker m_findings;
    SettledTargets m_settled;
    ProblemTracker m_problems;
    VerdictDate m_verdictDate;
    bool m_waits;                        ///< false with `--no-retry`: one attempt suffices
    std::optional<qint64> m_evaluatedIn; ///< the period of the last evaluation
    std::vector<const TargetFacts *> m_facts;
    std::vector<TargetStatePtr> m_states;
    std::vector<bool> m_isChanged;
    std::vector<std::size_t> m_changed;
    bool m_isOutdated = true;
};

} // namespace rollcall
