// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/StepAdvice.h"

// A user's own command has installed a version that the maintenance did not name.
namespace rollcall {

/// Turns the gate's refusal into a question, unless the product has rules for upgrades. One yes counts for all nodes.
void askAboutVersion(GateStatus &status, const Rollout &rollout);
/// The way on where that cannot be asked.
std::optional<StepAdvice> adviceOnVersion(const Rollout &rollout);

} // namespace rollcall
