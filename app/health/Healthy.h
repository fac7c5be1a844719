// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/ClusterState.h"

// What it takes to be called healthy. The absence of alarms is not enough, because alarms can be silenced.

namespace rollcall {

/// Whether the target answers, and a node also reports that it and all that it needs are healthy.
bool hasGoodAnswer(const TargetState &target);

/// Whether the node last called itself healthy longer ago than any pending question can explain, as after this computer
/// slept.
bool isOutdated(const ClusterState &state, const TargetState &target);

/// Whether only a slow health check can tell that the node works, and has not answered.
bool awaitsSlowHealth(const TargetSettings &settings, const TargetFacts &facts);

/// Whether every node may be called healthy, going by the stable state.
bool isAllHealthy(const ClusterState &state);

} // namespace rollcall
