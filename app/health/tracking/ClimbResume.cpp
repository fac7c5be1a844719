// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/Climb.h"

namespace rollcall {

void GoroutineTracker::resume(std::span<const Remembered> past)
{
    GoroutineTracker earlier;
    earlier.m.slots = m.slots;
    std::vector<std::pair<TimePoint, double>> trend;
    for (const Remembered &each : past) {
        if (!each.isReading || each.utc < m.startedUtc.value_or(0))
            continue;
        trend.emplace_back(TimePoint(Milliseconds(each.utc)), each.value);
        earlier.add(trend, each.utc, std::nullopt, std::nullopt);
    }
    const auto &[slow, fast] = earlier.candidates();
    if (m.told || (!slow && !fast))
        return;
    m.told = fast ? fast : slow;
    m.ownAt = earlier.m.utc;
}

} // namespace rollcall
