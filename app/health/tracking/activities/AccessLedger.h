// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ReadFacts.h"
#include "health/tracking/activities/UsersFlow.h"
#include "health/tracking/activities/WayTracker.h"

namespace rollcall {

/// What one witness says of each way that users have taken, as of one round.
struct WitnessReadings
{
    std::vector<WayReading> ways;
    TimePoint at;
    TimePoint from = {}, to = {}; ///< of the round, on average over the nodes
    UsersFlow flow = {};
    Attempts other = {};                      ///< failed requests of no activity, since the watch began
    std::optional<TimePoint> servedFrom = {}; ///< in the log's last reading; see AccessRound
    std::optional<TimePoint> failedFrom = {}; ///< likewise

    /// Null if nobody has taken it.
    const WayReading *find(const ActivityWay *way) const;
};

/// Judges the rounds of an access log like those of the nodes' counters.
class AccessLedger
{
public:
    /// False if the log was not read. `noticed` is `rules.slow` in seconds.
    bool add(const AccessFact &reading, TimePoint at, double noticed);
    void add(const AccessRound &logged, TimePoint at, double noticed, std::optional<TimePoint> firstLine = {});

    WayTrackers &ways() { return m_ways; }
    const WayTrackers &ways() const { return m_ways; }
    std::optional<TimePoint> readAt() const { return m_readAt; }
    bool isSampled() const { return m_isSampled; }
    WitnessReadings readings() const;

private:
    WayTrackers m_ways;
    WitnessReadings m_last; ///< without the ways
    std::optional<TimePoint> m_readAt;
    bool m_isSampled = false;
    bool m_hasOnlyErrors = false;
};

} // namespace rollcall
