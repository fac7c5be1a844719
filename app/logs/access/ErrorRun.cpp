// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/access/ErrorRun.h"

#include <algorithm>

namespace rollcall {

bool EverydayErrors::excuses(int status, qint64 at)
{
    constexpr std::size_t LongestUsualRun = 10;
    constexpr qint64 LongestUsualLull = 300'000, MissedSuccesses = 10;
    constexpr double Leeway = 3, Burst = 5;
    if (status / 100 == 2 || status == 304) {
        if (m_successes > 0 && m_latest.size() < LongestUsualRun) {
            m_busyTime += std::clamp<qint64>(at - m_lastSuccess, 0, LongestUsualLull);
            for (const int each : m_latest)
                ++m_paces[each].usual;
        }
        ++m_successes;
        m_lastSuccess = std::max(m_lastSuccess, at);
        m_latest.clear();
        m_sinceSuccess = m_excused = 0;
    }
    if (status < 400)
        return false;
    ++m_sinceSuccess;
    if (m_latest.size() < LongestUsualRun)
        m_latest.push_back(status);
    // An error that was frequent before could not multiply enough.
    const auto known = m_paces.find(status);
    if (known == m_paces.end() || known->second.usual < 2 || 10 * known->second.usual > m_successes || m_busyTime == 0)
        return false;
    Pace &pace = known->second;
    const double due = Leeway * double(pace.usual) * double(std::max<qint64>(0, at - pace.at)) / double(m_busyTime);
    pace.excess = std::min(2 * Burst, std::max(0.0, pace.excess - due) + 1);
    pace.at = std::max(pace.at, at);
    const bool isExcused = pace.excess <= Burst && at - m_lastSuccess > MissedSuccesses * m_busyTime / m_successes;
    m_excused += isExcused ? 1 : 0;
    return isExcused;
}

void ErrorRun::add(const AccessEntry &entry)
{
    m_successes.add(entry.status);
    if (entry.status < 500 && !isAnswer(entry))
        return;
    std::deque<qint64> &times = entry.status >= 500 ? m_errors : m_answers;
    times.push_back(entry.at);
    while (times.front() < entry.at - LongestPause)
        times.pop_front();
}

bool ErrorRun::lastsAt(qint64 now) const
{
    constexpr qsizetype Fewest = 3;
    const auto recent = [now](const std::deque<qint64> &times) {
        return times.end() - std::ranges::find_if(times, [now](qint64 at) { return at >= now - LongestPause; });
    };
    return recent(m_errors) >= Fewest && recent(m_errors) > recent(m_answers);
}

} // namespace rollcall
