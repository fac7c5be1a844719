// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/tracking/activities/ActivityLedger.h"

namespace rollcall {

struct ClusterState;
struct TargetFacts;
class Phrases;

/// The probe that reports the canary's posts.
inline constexpr QLatin1StringView CanaryPost{"canary.post"};

/// A sign that something which users do may not work. It sends no alert.
struct ActivityDoubt
{
    const WayReading *reading = nullptr; ///< without a streak, it has stopped against its habit
    bool isClear = false;                ///< false: only worth a look
};

/// Of the ways that are not proven to fail, the clear ones first. They point into `ways`.
std::vector<ActivityDoubt> doubtsIn(const std::vector<WayReading> &ways, TimePoint now);
/// Those that keep a single round from being ok.
std::vector<ActivityDoubt> doubtsOfCheck(const std::vector<WayReading> &ways, TimePoint now);
std::vector<ActivityDoubt> doubtsOf(const ClusterState &state);
/// When the canary last posted, if that took too long.
std::optional<TimePoint> slowTestPostOf(const ClusterState &state);
bool isInDoubt(const ClusterState &state);
/// Empty if there is no clear doubt.
QString doubtClause(const ClusterState &state, const Phrases &phrases);

/// Whether the fact shows other settings or plugins than the node had before.
bool showsChange(const Fact &fact, const TargetFacts &before);

} // namespace rollcall
