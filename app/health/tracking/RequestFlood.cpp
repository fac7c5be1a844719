// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/RequestFlood.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace rollcall {

double RequestFlood::factorOf(const UserRequests &added, double seconds) const
{
    const auto countIn = [&added](const Reading &reading) {
        const auto found = std::ranges::find(reading.counters, added.endpoint, &UserRequests::endpoint);
        return found == reading.counters.end() ? 0 : found->count;
    };
    const double usual = std::max(1.0, countIn(m_calm) - countIn(m_old)) / double((m_calm.at - m_old.at) / 1.0s);
    // Requests that piled up behind a lock end together, but they came over twice their mean time.
    return added.count / std::max(seconds, 2 * added.seconds / added.count) / usual;
}

void RequestFlood::add(const QList<UserRequests> &counters, const std::vector<UserRequests> &slow, TimePoint at)
{
    constexpr double FewestAtOnce = 8;
    const double seconds = double((at - std::exchange(m_at, at)) / 1.0s);
    m_readingsLeft = std::max(0, m_readingsLeft - 1);
    if (slow.size() > 1 && m_calm.at - m_old.at >= 30s) {
        const UserRequests &most = *std::ranges::max_element(slow, {}, &UserRequests::seconds);
        double all = 0;
        for (const UserRequests &each : slow)
            all += each.seconds;
        const double factor = factorOf(most, seconds);
        // If they have waited for longer than a few readings, they are a backlog that ends.
        if (factor >= (m_readingsLeft > 0 ? 2 : 4) && most.seconds >= std::max(FewestAtOnce * seconds, 0.6 * all) &&
            most.failed < most.count / 5 && most.seconds / most.count < std::max(2 * seconds, 30.0)) {
            m_requests = most;
            m_factor = factor;
            m_readingsLeft = 2;
        }
    }
    if (m_readingsLeft > 0)
        return;
    m_calm = {counters, at};
    if (m_old.counters.isEmpty())
        m_old = m_next = m_calm;
    else if (at - m_next.at >= 10min)
        m_old = std::exchange(m_next, m_calm);
}

} // namespace rollcall
