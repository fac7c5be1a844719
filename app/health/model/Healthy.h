// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

// What it takes to be called healthy. The absence of alarms is not enough, because alarms can be silenced.

namespace rollcall {

/// Whether the target answers, and a node also reports that it and all that it needs are healthy.
bool hasGoodAnswer(const TargetState &target);

/// Whether the node last called itself healthy longer ago than any pending question can explain, as after this computer
/// slept.
bool isOutdated(const ClusterState &state, const TargetState &target);

/// Whether only a slow health check can tell that the node works, and has not answered.
bool awaitsSlowHealth(const TargetSettings &settings, const TargetFacts &facts);

/// What the sentence would say of the target if all that is known of it counted.
Confirmed::Target asConfirmed(const ClusterState &state, const TargetState &target);
Confirmed::Target confirmedTarget(const ClusterState &state, TargetId id);
/// Never null.
std::shared_ptr<const Confirmed> confirmedOf(const ClusterState &state);

/// Whether every node may be called healthy, going by what is confirmed.
bool isAllHealthy(const ClusterState &state);

} // namespace rollcall
