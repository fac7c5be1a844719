// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/ClusterState.h"

namespace rollcall {

// What the facts leave open, so that the Stabilizer knows what to wait for.

/// Whether the node answers, but its last member list did not arrive.
bool isListLate(const TargetStatePtr &target);
/// Whether the target did not answer, and is being asked again.
bool isAskedAgain(const TargetState &target);
/// The last run of a probe with this mark.
TimePoint lastRun(const TargetState &target, bool ProbeInfo::*mark);
/// When the node last reported on its components.
TimePoint reportedAt(const TargetState &target);
/// Whether its thorough health check has failed once, and is being repeated.
bool isRetried(const TargetState &target);
/// Whether the live nodes that a `config.mismatch` compared still have different hashes.
bool doHashesDiffer(const ClusterState &state, const Finding &mismatch);
/// Users' failed attempts since the watch began.
double countedFailures(const ClusterState &state);

} // namespace rollcall
