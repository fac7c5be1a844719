// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/UserTraffic.h"
#include <algorithm>

namespace rollcall {

namespace {

/// Whether its failed requests had waited for so long that most were made before it began.
bool hasOnlyBacklog(const NodeRound &round)
{
    Attempts all;
    for (const Attempts &each : round.attempts)
        all += each;
    return all.failedSeconds >
           all.failed() * std::max(5.0, std::chrono::duration<double>(round.to - round.from).count() / 2);
}

template <class Measure>
void keepLargest(std::vector<UserRequests> &endpoints, Measure measure)
{
    std::ranges::stable_sort(endpoints, std::greater(), measure);
    endpoints.resize(std::min<std::size_t>(endpoints.size(), 3));
}

} // namespace

std::shared_ptr<const UserTraffic> UserTraffic::after(const UserTraffic *before, const MetricsFact &metrics,
                                                      const NodeRound &round)
{
    if (metrics.users.isEmpty())
        return nullptr;
    const auto traffic = std::make_shared<UserTraffic>();
    const TimePoint at = round.to;
    const double seconds = std::chrono::duration<double>(at - round.from).count();
    traffic->m_usedAt = at;
    if (!before) {
        const UserRequests total = totalOf(metrics.users);
        traffic->learn(total.count, total.failed);
    } else if (!round.isContinued || at - round.from > 3 * FailuresLast) {
        traffic->m_usual = before->m_usual;
    } else {
        *traffic = *before;
        if (seconds > 0)
            traffic->m_perSecond = round.users.count / seconds;
        traffic->add(round);
        if (traffic->isHigh() != before->isHigh())
            traffic->m_turnedAt = at;
        if (round.users.count > 0) {
            traffic->rankEndpoints(round);
            traffic->m_usedAt = at;
        }
    }
    if (traffic->m_usedAt != at || traffic->m_recent.count < FewestRequests)
        traffic->m_quietAt = at;
    traffic->m_flood.add(metrics.users, traffic->m_usedAt == at ? traffic->m_slowest : std::vector<UserRequests>(), at);
    keepLargest(traffic->m_slowest, [](const UserRequests &each) { return each.seconds / each.count; });
    traffic->m_cores = round.cpuSeconds && seconds > 0 ? std::optional(*round.cpuSeconds / seconds) : std::nullopt;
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

void UserTraffic::dropOldest()
{
    const Stretch &first = m_stretches.front();
    m_recent.count -= first.count;
    m_recent.failed -= first.failed;
    if (first.isUsual)
        learn(first.count, first.failed);
    m_stretches.erase(m_stretches.begin());
}

void UserTraffic::add(const NodeRound &round)
{
    constexpr double Enough = 2 * FewestRequests;
    const UserRequests &added = round.users;
    const bool wasHigh = isHigh();
    const double limit = std::clamp(3 * usualShare(), 0.05, 0.25);
    m_test.add(added.count, added.failed, wasHigh ? FailureTest::Lasting * limit : limit);
    while (wasHigh && !isHigh() && !m_stretches.empty())
        dropOldest();
    if (added.count > 0)
        m_stretches.push_back({round.to, added.count, added.failed});
    m_recent.count += added.count;
    m_recent.failed += added.failed;
    // Failures end when enough requests have succeeded, not when users give up.
    const TimePoint oldest = round.to - (wasHigh ? FailuresLast : std::chrono::minutes(1));
    while (!m_stretches.empty() &&
           (m_stretches.front().end < oldest || m_recent.count - m_stretches.front().count >= Enough))
        dropOldest();
    const double share = m_recent.count > 0 ? m_recent.failed / m_recent.count : 0;
    if (m_recent.failed == 0)
        m_test = {};
    m_isSevere = isHigh() && share >= (m_isSevere ? 0.3 : 0.5);
    // A minute, because readings that were asked for early make a usual round look long.
    const auto length = round.to - round.from;
    const bool followsGap = length > std::chrono::minutes(1) && length > 3 * m_roundLength.value_or(length);
    m_roundLength = length;
    m_isOfBacklog = isHigh() && (wasHigh ? m_isOfBacklog && added.failed == 0 : followsGap || hasOnlyBacklog(round));
    if (isHigh() && added.count > 0)
        m_stretches.back().isUsual = false;
}

void UserTraffic::rankEndpoints(const NodeRound &round)
{
    m_failing.clear();
    m_slowest.clear();
    for (const UserRequests &each : round.endpoints) {
        if (each.failed > 0)
            m_failing.push_back(each);
        if (each.seconds > each.count)
            m_slowest.push_back(each);
    }
    keepLargest(m_failing, &UserRequests::failed);
}

} // namespace rollcall
