// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/PlanOutline.h"

namespace rollcall {

// What `guide` prints of a plan, with its checks and steps. `steps` is null if none are to be shown.

QByteArray printedPlanJson(const Preparation &prepared, const PlanOutline &outline, const ProcedurePlan *steps);
/// With `runs`, the steps are left to the go-ahead.
QString printedPlanText(const Preparation &prepared, const PlanOutline &outline, const ProcedurePlan *steps,
                        bool isDetailed, bool runs = false);

} // namespace rollcall
