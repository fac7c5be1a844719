// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Evaluator.h"
#include "health/model/ClusterState.h"

namespace rollcall {

/// Builds the state of one target from its facts and the last evaluation. Takes a few microseconds and formats no text.
/// `evaluation` must be the newest of `evaluator`; the facts may be newer.
TargetStatePtr buildTargetState(const Evaluator &evaluator, const Evaluation &evaluation, TargetId target);

/// The parts of a cluster's state that do not belong to a target, for buildClusterState().
struct ClusterMoment
{
    std::shared_ptr<const ClusterFile> file;
    bool isPaused = false;
    bool isFirstSweep = false;
    PlannedWork plannedWork = {};
    TimePoint at;
    QDateTime startedAt;
    QDateTime utc;
};

/// Builds the state of the whole cluster. `targets` is indexed by TargetId and covers every target of the file.
std::shared_ptr<ClusterState> buildClusterState(ClusterMoment moment, const Evaluation &evaluation,
                                                std::vector<TargetStatePtr> targets);

/// Builds every target anew: for one-shot commands and tests.
ClusterStatePtr buildClusterState(ClusterMoment moment, const Evaluator &evaluator, const Evaluation &evaluation);

} // namespace rollcall
