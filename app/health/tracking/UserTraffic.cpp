// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/UserTraffic.h"
#include <algorithm>

namespace rollcall {

namespace {

/// After so long without requests or readings, earlier failures say nothing about now.
constexpr std::chrono::minutes FailuresLast{5};

UserRequests totalOf(const QList<UserRequests> &counters)
{
    UserRequests total;
    for (const UserRequests &each : counters) {
        total.count += each.count;
        total.failed += each.failed;
    }
    return total;
}

template <class Measure>
void keepLargest(std::vector<UserRequests> &endpoints, Measure measure)
{
    std::ranges::stable_sort(endpoints, std::greater(), measure);
    endpoints.resize(std::min<std::size_t>(endpoints.size(), 3));
}

} // namespace

std::shared_ptr<const UserTraffic> UserTraffic::after(const UserTraffic *before, const MetricsFact &metrics,
                                                      TimePoint at)
{
    if (metrics.users.isEmpty())
        return nullptr;
    const auto traffic = std::make_shared<UserTraffic>();
    const UserRequests now = totalOf(metrics.users);
    traffic->m_usedAt = at;
    if (!before) {
        traffic->learn(now.count, now.failed);
    } else if (const UserRequests last = totalOf(before->m_counters);
               before->m_startTime != metrics.startTime || now.count < last.count || now.failed < last.failed ||
               at - before->m_at > 3 * FailuresLast) {
        traffic->m_usual = before->m_usual;
    } else {
        *traffic = *before;
        if (at > before->m_at)
            traffic->m_perSecond = (now.count - last.count) / std::chrono::duration<double>(at - before->m_at).count();
        // Some products count a request when it arrives, and its failure later.
        const double failed = now.failed - last.failed;
        traffic->add({at, std::max(now.count - last.count, failed), failed});
        if (traffic->m_isHigh != before->m_isHigh)
            traffic->m_turnedAt = at;
        if (now.count > last.count) {
            traffic->rankEndpoints(metrics.users);
            traffic->m_usedAt = at;
        }
    }
    if (traffic->m_usedAt != at || traffic->m_recent.count < FewestRequests)
        traffic->m_quietAt = at;
    traffic->m_flood.add(metrics.users, traffic->m_usedAt == at ? traffic->m_slowest : std::vector<UserRequests>(), at);
    keepLargest(traffic->m_slowest, [](const UserRequests &each) { return each.seconds / each.count; });
    traffic->m_cpuSeconds = metrics.series.value(QStringLiteral("cpu_seconds_total"));
    traffic->m_cores.reset();
    if (before && before->m_cpuSeconds > 0 && traffic->m_cpuSeconds >= before->m_cpuSeconds && at > before->m_at)
        traffic->m_cores =
            (traffic->m_cpuSeconds - before->m_cpuSeconds) / std::chrono::duration<double>(at - before->m_at).count();
    traffic->m_counters = metrics.users;
    traffic->m_startTime = metrics.startTime;
    traffic->m_at = at;
    return traffic;
}

double UserTraffic::usualShare() const
{
    constexpr double Fewest = 500;
    return m_usual.count < Fewest ? 0 : m_usual.failed / m_usual.count;
}

void UserTraffic::learn(double count, double failed)
{
    constexpr double Remembered = 100'000;
    const double scale = std::min(1.0, Remembered / std::max(1.0, m_usual.count + count));
    m_usual.count = (m_usual.count + count) * scale;
    m_usual.failed = (m_usual.failed + failed) * scale;
}

void UserTraffic::add(Stretch stretch)
{
    constexpr double Enough = 2 * FewestRequests;
    if (stretch.count > 0)
        m_stretches.push_back(stretch);
    m_recent.count += stretch.count;
    m_recent.failed += stretch.failed;
    // Failures end when enough requests have succeeded, not when users give up.
    const TimePoint oldest = stretch.end - (m_isHigh ? FailuresLast : std::chrono::minutes(1));
    while (!m_stretches.empty()) {
        const Stretch &first = m_stretches.front();
        if (first.end >= oldest && m_recent.count - first.count < Enough)
            break;
        m_recent.count -= first.count;
        m_recent.failed -= first.failed;
        if (first.isUsual)
            learn(first.count, first.failed);
        m_stretches.erase(m_stretches.begin());
    }
    const double share = m_recent.count > 0 ? m_recent.failed / m_recent.count : 0;
    const double limit = std::clamp(3 * usualShare(), 0.05, 0.25);
    m_isHigh = m_recent.failed >= 2 && share >= (m_isHigh ? limit * 2 / 3 : limit);
    m_isSevere = m_isHigh && share >= (m_isSevere ? 0.3 : 0.5);
    if (m_isHigh && stretch.count > 0)
        m_stretches.back().isUsual = false;
}

void UserTraffic::rankEndpoints(const QList<UserRequests> &counters)
{
    m_failing.clear();
    m_slowest.clear();
    // The order stays, and an endpoint appears with its first request.
    auto known = m_counters.cbegin();
    for (UserRequests added : counters) {
        if (known != m_counters.cend() && known->endpoint == added.endpoint) {
            added.count -= known->count;
            added.failed -= known->failed;
            added.seconds -= known->seconds;
            ++known;
        }
        if (added.endpoint.isEmpty() || added.count <= 0)
            continue;
        if (added.failed > 0)
            m_failing.push_back(added);
        if (added.seconds > added.count)
            m_slowest.push_back(added);
    }
    if (known != m_counters.cend()) { // the two readings cannot be compared
        m_failing.clear();
        m_slowest.clear();
    }
    keepLargest(m_failing, &UserRequests::failed);
}

} // namespace rollcall
