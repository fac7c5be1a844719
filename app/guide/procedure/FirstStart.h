// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Procedure.h"
#include "trial/TrialResult.h"

/// The step of an upgrade in which the new version first runs, and migrates the database. What the plan knows about it
/// is kept in the request, and so in the journal.
namespace rollcall::firstStart {

/// Null unless the plan is an upgrade.
const ProcedureStep *stepIn(const ProcedurePlan &plan);

/// `mayLock` is what the notes say; a trial knows better. Keeps nothing once a node runs the new version.
void remember(ProcedureRequest &stage, const ClusterState &cluster, const std::optional<TrialResult> &trial,
              bool mayLock);

/// Makes the step wait for open transactions, if migrations may lock and the database could be read.
void addGate(ProcedurePlan &plan);

/// Whether migrations may lock, but there is no such gate.
bool isUnchecked(const ProcedurePlan &plan);

/// Names and times, in their order. The first is the one that the backup ended with. Empty without a trial.
std::vector<TrialResult::Migration> triedMigrations(const ProcedurePlan &plan);

/// Whether any node answers with this version.
bool isOver(const ClusterState &cluster, const QString &version);

} // namespace rollcall::firstStart
