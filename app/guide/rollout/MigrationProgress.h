// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/StepAdvice.h"

namespace rollcall {

struct MigrationLock
{
    std::optional<bool> isHeld; ///< by a running server; absent: unknown
    GuideText text;
};
MigrationLock migrationLockOf(const ClusterState &cluster);

/// By the last migration that the database names, then and now. Absent: it cannot tell.
std::optional<bool> hasDatabaseMigrated(const RolloutState &state, const ClusterState &cluster);

/// Replaces the check for open transactions once the server may be starting, because a migration is one itself.
std::optional<GateResult> resultOnceStarted(const Rollout &rollout, const Gate &gate);

/// What the database and the trial show of the migrations while the step waits for a new version to open its port. In
/// the first step of a rollback, schemaAdvice().
std::optional<StepAdvice> migrationOf(const Rollout &rollout);

} // namespace rollcall
