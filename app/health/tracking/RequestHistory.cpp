// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/RequestHistory.h"

#include <algorithm>

namespace rollcall {

namespace {

/// Enough for readings every five seconds. With shorter intervals, the oldest go.
constexpr std::size_t MostReadings = 64;
constexpr std::size_t MostOwnErrors = 256;
/// Questions that ran at the same time as the first reading may be in its counters or not.
constexpr std::chrono::seconds Overlap{1};

} // namespace

void RequestHistory::add(TimePoint at, RequestCount sinceStart, std::optional<double> startTime)
{
    const bool isContinued = !m_readings.empty() && m_startTime == startTime &&
                             m_readings.back().count.requests <= sinceStart.requests &&
                             m_readings.back().count.errors <= sinceStart.errors;
    if (!isContinued)
        m_readings.clear();
    m_startTime = startTime;
    m_readings.push_back({at, sinceStart});
    // One reading from before the stretch stays, as its beginning.
    while (m_readings.size() > 2 && (m_readings[1].at <= at - Longest || m_readings.size() > MostReadings))
        m_readings.erase(m_readings.begin());
}

void RequestHistory::noteOwnError(TimePoint at)
{
    const TimePoint oldest = at - 2 * Longest;
    if (m_ownErrors.size() == MostOwnErrors || (!m_ownErrors.empty() && m_ownErrors.front() < oldest))
        m_ownErrors.erase(m_ownErrors.begin());
    m_ownErrors.push_back(at);
}

std::chrono::nanoseconds RequestHistory::length() const
{
    return m_readings.empty() ? std::chrono::nanoseconds(0) : m_readings.back().at - m_readings.front().at;
}

int RequestHistory::ownErrors(TimePoint from, TimePoint to) const
{
    return static_cast<int>(std::count_if(m_ownErrors.begin(), m_ownErrors.end(),
                                          [&](TimePoint time) { return time >= from && time <= to; }));
}

std::optional<RequestCount> RequestHistory::since(TimePoint from, const RequestHistory *proxied) const
{
    const auto after = std::upper_bound(m_readings.begin(), m_readings.end(), from,
                                        [](TimePoint time, const Reading &reading) { return time < reading.at; });
    if (after == m_readings.begin() || after == m_readings.end())
        return std::nullopt;
    return between(*std::prev(after), m_readings.back(), proxied);
}

std::optional<TimePoint> RequestHistory::lastBurst(const RequestHistory *proxied) const
{
    constexpr double FewestErrors = 2;
    constexpr double LeastRatio = 0.05;
    for (std::size_t i = m_readings.size(); i > 1; --i) {
        const RequestCount count = between(m_readings[i - 2], m_readings[i - 1], proxied);
        if (count.errors >= FewestErrors && count.errors >= LeastRatio * count.requests)
            return m_readings[i - 1].at;
    }
    return std::nullopt;
}

RequestCount RequestHistory::between(const Reading &first, const Reading &last, const RequestHistory *proxied) const
{
    const int own =
        ownErrors(first.at - Overlap, last.at) + (proxied ? proxied->ownErrors(first.at - Overlap, last.at) : 0);
    return RequestCount{last.count.requests - first.count.requests,
                        std::max(0.0, last.count.errors - first.count.errors - own)};
}

} // namespace rollcall
