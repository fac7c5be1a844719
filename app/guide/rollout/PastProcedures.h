// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Pace.h"
#include "guide/plan/VersionOffers.h"
#include "guide/rollout/RolloutState.h"

namespace rollcall {

/// Absent unless this is the rollback of an upgrade.
std::optional<PastRollback> pastRollbackOf(const RolloutState &state);

/// Those of all clusters in a folder of journals, latest first.
std::vector<PastRollback> pastRollbacksIn(const QString &folder);

/// Of the steps that went through at the first attempt.
PastTimes pastTimesOf(const RolloutState &state);
/// Those of all clusters in a folder of journals, latest first.
std::vector<PastTimes> pastTimesIn(const QString &folder);

} // namespace rollcall
