// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Plan.h"
#include "guide/procedure/Procedure.h"

namespace rollcall {

// What can cut users off although some node always serves.

/// Adds a remark if the migrations on the path lock tables, or may do so.
void remarkOnLocks(Plan &plan, const UpgradeData &data);
/// Adds a remark if the steps may stop something that no other node provides.
void remarkOnStoppedNodes(Plan &plan, const ProcedurePlan &steps, const ClusterState &state);
/// Names the nodes that the steps leave out, and says if they only assume the kind of proxy.
void remarkOnReach(Plan &plan, const ProcedurePlan &steps, const ClusterState &state);
/// The values of the remark on downtime; empty if all nodes are away at some time.
QMap<QString, QString> whyDowntime(const ProcedurePlan &steps);

/// The remark on why users may be cut off without planned downtime; null if there is none.
const PlanReason *disruptionOf(const Plan &plan);
/// Whether the upgrade begins or ends at a version that the release data does not cover.
bool isBeyondData(const Plan &plan);

} // namespace rollcall
