// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/Rollout.h"

namespace rollcall {

/// What to tell a person when a step does not go as planned.
struct StepAdvice
{
    GuideText headline = {};
    std::vector<GuideText> details = {};
    std::vector<ProcedureCommand> commands = {};
};

/// Why the current step must not be done now, and what to do instead. Nothing while it is only awaiting answers before
/// it begins.
std::optional<StepAdvice> hazardOf(const Rollout &rollout);
/// Whether the last command that was run for the current step succeeded, and later ones were not started.
bool isPartlyRun(const RolloutState &state);
/// Set while requests through the proxy fail although users should be served, unless hazardOf() says what to do. It
/// has the way back of the step that they began to fail after. The current step's commands stay: they may be the cure.
std::optional<StepAdvice> outageOf(const Rollout &rollout);
/// Set if the current step takes much longer than it should and is not waiting for an answer.
std::optional<StepAdvice> stallOf(const Rollout &rollout, const QDateTime &utc, const Wording &wording = {});
/// Why one of these nodes is not up, by its log or host, as the headline; then the remedy. Nothing if it is not known.
/// What was logged or read before the current step started the node does not count.
std::optional<StepAdvice> failureOf(const QStringList &nodes, const RolloutState &state, const ClusterState &seen,
                                    const Wording &wording = {});
/// How long the current step has taken, and how long the first node took for it.
GuideText elapsedText(const RolloutState &state, const QDateTime &utc);

/// The errors that the changed nodes log and the unchanged ones do not, as far as the ends of the logs show.
std::optional<StepAdvice> newErrorsOf(const Rollout &rollout);

} // namespace rollcall
