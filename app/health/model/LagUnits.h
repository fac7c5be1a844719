// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall {

/// What a node's lag gauges count. They hold whatever the site's own queries return.
struct LagUnits
{
    double seconds = 0;   ///< for each unit of the time gauge; 0: unknown
    bool isBytes = false; ///< of the absolute gauge

    bool canJudge(const LagFigures &lag) const { return (lag.seconds && seconds > 0) || (lag.bytes && isBytes); }
};

/// From `database.lagUnit`, and from the node's `ReplicaLagSettings` where all their queries agree.
LagUnits lagUnitsOf(const ClusterFile &file, const TargetFacts &node);

} // namespace rollcall
