// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall {

class FindingTracker;

/// Keeps each target as it was while a question about it is open, so that one which has never answered stays unknown,
/// and none is called healthy between two faults.
class SettledTargets
{
public:
    /// The states of the targets and of the cluster, going by these findings of the tracker. The state has their
    /// diagnosis. Null while this computer is offline.
    std::shared_ptr<const Confirmed> confirm(const ClusterState &state, std::vector<Finding> findings,
                                             const FindingTracker &tracker);

private:
    std::vector<TargetStatePtr> m_settled;
};

} // namespace rollcall
