// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/UptimeSpan.h"

#include <chrono>

namespace rollcall {

/// A longer gap in a history may be a clock that is ahead.
inline constexpr std::chrono::milliseconds LongestPlausibleGap = std::chrono::days(7);

/// The time at which the age of stored data is measured before any is deleted. That is `now`, except after a long gap:
/// then it is the start of the gap, until the cluster has been watched for a day.
qint64 ageLimitOf(std::vector<UptimeSpan> watched, qint64 now);

} // namespace rollcall
