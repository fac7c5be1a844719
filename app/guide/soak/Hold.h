// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/RolloutState.h"
#include "guide/soak/Comparison.h"

// How a comparison and a procedure bear on each other.
namespace rollcall::soak {

/// The step's gate that compares; null if it has none.
const Gate *comparingGate(const ProcedureStep *step);
/// Whether users may meet the change once this step has begun.
bool beginsChange(const ProcedureStep &step);
Sides sidesOf(const RolloutState &state, const ClusterState &cluster);
/// Without evidence it is unknown, and once the soak time is over, a question that nothing answers automatically.
GateResult resultOf(const Comparison &comparison);

/// The evidence of `upgrade.held`; empty if the procedure is not on hold.
EvidencePtr holdOf(const RolloutState &state);
/// The same for the step's comparison. It has `checking` if the nodes were set aside and put back since it was last
/// judged.
EvidencePtr holdToCheck(const RolloutState &state);
GuideText reasonOf(const EvidencePtr &hold);

} // namespace rollcall::soak
