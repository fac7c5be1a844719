// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall {

/// What planned work amounts to at one moment: the entries that have not expired, and what became of their nodes.
struct WorkInProgress
{
    std::vector<TargetId> stopped; ///< being worked on, and down
    std::vector<TargetId> running; ///< the other nodes that are being worked on or are out of the proxy
    bool isMixed = false;          ///< the nodes run the two versions of the upgrade

    static WorkInProgress of(const ClusterState &state);
    bool isEmpty() const { return stopped.empty() && running.empty() && !isMixed; }
    bool operator==(const WorkInProgress &) const = default;
};

/// The nodes named by entries that have not expired, sorted.
std::vector<TargetId> nodesInForce(const std::vector<PlannedWork::Work> &works, const ClusterFile &file,
                                   const QDateTime &utc);

/// Whether planned work is all there is to say of the cluster or the node. It is then shown in blue, not as healthy.
bool isOnlyPlanned(const ClusterState &state);
bool isOnlyPlanned(const ClusterState &state, const TargetState &target);

} // namespace rollcall
