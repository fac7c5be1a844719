// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/RolloutState.h"

namespace rollcall {

/// The plan with which a journal goes on: its finished steps, then what this program's procedure still has to do for
/// `file`, matched by step id. Whoever writes a journal could put any command into it, so all commands are made here.
/// A rollout that is over keeps its steps and is never refused. `journal.foreign_plan`: the procedure cannot be planned
/// for `file`, or the file describes another cluster.
Result<ProcedurePlan> ownPlanFor(const RolloutState &journal, const ClusterFile &file);

/// Whether the same is done and asked for in both; how it is worded does not matter.
bool isSameWork(const ProcedureStep &a, const ProcedureStep &b);
bool isSameWork(const ProcedurePlan &a, const ProcedurePlan &b);

} // namespace rollcall
