// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/RolloutState.h"
#include "health/model/PlannedWork.h"

namespace rollcall {

/// What the current step does to the cluster on purpose. `file` is null until the cluster has been seen.
PlannedWork expectationsOf(const RolloutState &state, const ClusterFile *file);
/// The same step of the first node, if that is done.
std::optional<std::size_t> firstOfItsKind(const RolloutState &state);
/// How long the current step may take before it counts as stalled.
Milliseconds stallLimitOf(const RolloutState &state, const ClusterFile &file);

} // namespace rollcall
