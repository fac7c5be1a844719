// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Preparation.h"

namespace rollcall {

/// For any product: the version that a step of the first stage has to check for. Empty if the running one is known, or
/// the stage needs no newer one.
QString postgresToCheck(const Preparation &made, const UpgradeData &data, const ClusterFacts &facts);
/// For a product with stops: judges the installation, and gives the first stage the values that choose its steps.
void prepareStage(Preparation &made, const ClusterState &state, const PlanInput &input, const UpgradeData &data,
                  const Wording &wording);
/// For any product: says that the steps cover only the first stage. Empty if they cover all, or the plan is refused.
QString stageNotice(const Plan &plan, const Wording &wording);
/// An error if there can be no steps for the stage.
Result<void> checkStage(const Preparation &made);

} // namespace rollcall
