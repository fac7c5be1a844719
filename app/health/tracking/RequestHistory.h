// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"

#include <optional>
#include <vector>

namespace rollcall {

/// API requests over a stretch of time, and those answered with an error.
struct RequestCount
{
    double requests = 0;
    double errors = 0;
};

/// The request and error counters of one node over the last minutes. Counters alone cover the time since the process
/// started, so an old burst of errors would count for ever; only what was added between two readings is a rate.
class RequestHistory
{
public:
    static constexpr std::chrono::minutes Longest{5};

    /// Adds a reading. Lower counters than before, or another `startTime`, begin a new history.
    void add(TimePoint at, RequestCount sinceStart, std::optional<double> startTime);
    /// Notes that one of this program's own questions was answered with an error: the node's counters include it.
    void noteOwnError(TimePoint at);
    /// Forgets the readings.
    void clear() { m_readings.clear(); }

    /// From the oldest reading to the newest one.
    std::chrono::nanoseconds length() const;
    /// The oldest reading; only with a length.
    TimePoint begin() const { return m_readings.front().at; }
    /// What was counted from the last reading at or before `from` until the newest one, without this program's own
    /// errors. Those in `proxied` went through the proxy to a node that is not known, so they count for each. Absent if
    /// there was no reading yet, or none since.
    std::optional<RequestCount> since(TimePoint from, const RequestHistory *proxied = nullptr) const;
    /// The last reading before which many requests failed, counted as by since(). Absent if there is none.
    std::optional<TimePoint> lastBurst(const RequestHistory *proxied) const;
    /// The newest reading; only with a length.
    TimePoint end() const { return m_readings.back().at; }

private:
    struct Reading
    {
        TimePoint at;
        RequestCount count;
    };
    int ownErrors(TimePoint from, TimePoint to) const;
    RequestCount between(const Reading &first, const Reading &last, const RequestHistory *proxied) const;

    std::vector<Reading> m_readings; ///< oldest first
    std::optional<double> m_startTime;
    std::vector<TimePoint> m_ownErrors; ///< oldest first
};

} // namespace rollcall
