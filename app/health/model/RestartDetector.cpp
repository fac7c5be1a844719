// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/RestartDetector.h"

#include <cmath>

namespace rollcall {

/// Tolerance in seconds: some products round the start time, others derive it from the uptime each time.
static constexpr double SameStart = 3;
/// A process that crashes on start may live shorter than that, so only rounding is tolerated while it is young.
static constexpr double SameYoungStart = 1.5;
static constexpr double Young = 10;

void RestartDetector::takeAnswer(TimePoint at, const QDateTime &utc)
{
    if (m_hasRefused && m_answeredAt)
        note(*m_answeredAt, at, utc);
    m_hasRefused = false;
    m_answeredAt = at;
}

void RestartDetector::takeStartTime(double seconds, TimePoint at, const QDateTime &utc)
{
    if (!(seconds > 0)) // also rejects NaN
        return;
    const bool isYoung = std::abs(static_cast<double>(utc.toSecsSinceEpoch()) - seconds) < Young;
    if (m_startTime && std::abs(m_startTime->value - seconds) > (isYoung ? SameYoungStart : SameStart))
        note(m_startTime->at, at, utc);
    m_startTime = {seconds, at};
}

void RestartDetector::takeCounter(double value, TimePoint at, const QDateTime &utc)
{
    if (m_counter && value < m_counter->value)
        note(m_counter->at, at, utc);
    m_counter = {value, at};
}

void RestartDetector::takeClusterId(const QString &id, TimePoint at, const QDateTime &utc)
{
    if (id.isEmpty())
        return;
    if (m_clusterId && m_clusterId->value != id)
        note(m_clusterId->at, at, utc);
    m_clusterId = {id, at};
}

void RestartDetector::note(TimePoint last, TimePoint at, const QDateTime &utc)
{
    if (!m_restarts.empty() && m_restarts.back().at > last) {
        // Another sign of the same restart, which must lie in the overlap of both intervals.
        m_restarts.back().after = std::max(m_restarts.back().after, last);
        return;
    }
    if (m_restarts.size() == Most)
        m_restarts.erase(m_restarts.begin());
    m_restarts.push_back({last, at, utc});
}

} // namespace rollcall
