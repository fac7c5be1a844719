// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Procedure.h"

#include <array>

// Two more steps before one that is on hold: its nodes are drained and later put back, or the rollout of its pods is
// paused and resumed. The plan's request lists them, so that a journal resumes with them.
namespace rollcall::soak {

bool canSetAside(const ProcedurePlan &plan, const ProcedureStep &held);
/// The two steps, before they are given ids of their own.
std::array<ProcedureStep, 2> asideStepsOf(const ProcedurePlan &plan, const ProcedureStep &held,
                                          const ClusterFile &file);
/// The id among those of a step that withAside() inserted. Empty for any other step.
QString originalOfAside(const QString &step);
inline bool isAside(const ProcedureStep &step)
{
    return !originalOfAside(step.id).isEmpty();
}
/// Whether it is the first of the two.
inline bool setsAside(const ProcedureStep &step)
{
    return isAside(step) && (step.name() == u"drain" || step.name() == u"pause");
}
ProcedurePlan withAside(ProcedurePlan plan, const QString &held, const ClusterFile &file);
/// Adds those that its request lists to a plan that was just filled in.
Result<ProcedurePlan> withAsides(Result<ProcedurePlan> plan, const ClusterFile &file);

} // namespace rollcall::soak
