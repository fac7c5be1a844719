// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Procedure.h"

// Two more steps before one that is on hold: its nodes are drained and later put back, or the rollout of its pods is
// paused and resumed. The plan's request lists them, so that a journal resumes with them.
namespace rollcall::soak {

bool canSetAside(const ProcedurePlan &plan, const ProcedureStep &held);
ProcedurePlan withAside(ProcedurePlan plan, const QString &held, const ClusterFile &file);
/// Adds those that its request lists to a plan that was just filled in.
Result<ProcedurePlan> withAsides(Result<ProcedurePlan> plan, const ClusterFile &file);

} // namespace rollcall::soak
