// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/activities/UsersFlow.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace rollcall {

void UsersFlow::add(TimePoint from, TimePoint to, double seconds, double worked)
{
    constexpr std::ptrdiff_t Few = 3;
    constexpr std::size_t MostStretches = 50;
    const double expected = perSecond * seconds;
    perSecond += (worked / std::max(seconds, 0.001) - perSecond) * (perSecond > 0 ? -std::expm1(-seconds / 600) : 1);
    if (expected >= 10 && worked < expected / 2) { // bots that bypass the proxy are not the users
        if (m_stretches.back().provenUntil < m_stretches.back().from)
            m_stretches.pop_back();
        if (m_stretches.size() == MostStretches)
            m_stretches.erase(m_stretches.begin());
        m_stretches.push_back({to, TimePoint::min(), to});
        return m_latest.clear();
    }
    m_latest.insert(m_latest.end(), std::size_t(std::clamp<double>(worked, 0, Few)), from);
    if (std::ssize(m_latest) >= Few) {
        m_latest.erase(m_latest.begin(), m_latest.end() - Few);
        if (std::exchange(m_stretches.back().provenUntil, m_latest.front()) != m_latest.front())
            m_stretches.back().readAt = to;
    }
}

bool UsersFlow::wentOn(TimePoint moment, TimePoint latest) const
{
    return std::ranges::any_of(m_stretches, [=](const Stretch &each) {
        // What was read later than `latest` needs as long a lead.
        return each.from <= moment && moment + std::max(each.readAt - latest, {}) < each.provenUntil;
    });
}

} // namespace rollcall
