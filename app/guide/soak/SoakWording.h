// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/StepAdvice.h"
#include "guide/soak/Comparison.h"

namespace rollcall::soak {

/// The headings, then one line for each row: its title, both sides, and a remark.
QList<QStringList> tableOf(const Comparison &comparison, const ProcedurePlan &plan, const Wording::Language &language);

/// Why the procedure is on hold, and what can be done. Absent if it is not.
std::optional<StepAdvice> adviceOnHold(const Rollout &rollout);

} // namespace rollcall::soak
