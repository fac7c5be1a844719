// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/uptime/UptimeTracker.h"

#include "cluster/ExtraSettings.h"
#include "diagnosis/UserImpact.h"
#include "health/activities/ActivityStates.h"

#include <algorithm>

namespace rollcall {

namespace {

/// Spans are cut this often, so that an activity that was seen once does not count as seen for days.
constexpr qint64 LongestUptimeSpan = 3'600'000;

bool isHarmAnnounced(const ClusterState &state, const std::vector<MaintenanceWindow> &maintenance)
{
    const auto isMaintained = [&](const QString &target) {
        return std::ranges::any_of(maintenance,
                                   [&](const MaintenanceWindow &each) { return each.holds(state.utc, target); });
    };
    const auto isDue = [&state](const PlannedWork::Work &work) { return state.utc < work.until; };
    const bool isAtWork =
        std::ranges::any_of(state.plannedWork.works, isDue) || std::ranges::any_of(state.plannedWork.drains, isDue);
    const auto &nodes = state.file->nodes;
    return (!state.plannedWork.isRolling && isAtWork) || isMaintained({}) ||
           (!nodes.empty() && std::ranges::all_of(nodes, isMaintained, &Node::name));
}

void addActivities(const ClusterState &state, UptimeSpan &span)
{
    using Level = ActivityState::Level;

    const auto isAtProxy = [](const Finding &each) {
        return each.code == Code::ProxyError || each.code == Code::ProxyUnreachable;
    };
    const auto serves = [](const TargetStatePtr &each) {
        return each->settings.isNode() && each->facts.reachability.isLive();
    };
    // Requests that reach no node are in no counter, but stop every activity.
    const bool isTotal =
        span.level == UptimeSpan::Level::Outage &&
        (std::ranges::any_of(stableOf(state).findings, isAtProxy) || std::ranges::none_of(state.targets, serves));
    for (const ActivityState &each : activitiesOf(state)) {
        if (each.level != Level::Unknown || each.lack == ActivityState::Lack::Attempts)
            span.seen += each.type->id;
        if (isTotal || each.level == Level::Failing)
            span.failing += each.type->id;
        else if (each.level == Level::Slow)
            span.slow += each.type->id;
    }
}

} // namespace

std::optional<UptimeSpan> uptimeOf(const ClusterState &state, const std::vector<MaintenanceWindow> &maintenance)
{
    const ClusterState &stable = stableOf(state);
    if (state.isOffline || state.isPaused || state.isFirstSweep || stable.isOffline || stable.isFirstSweep)
        return std::nullopt;
    const UserImpact impact = userImpactOf(state);
    const auto answers = [](const TargetStatePtr &each) {
        return (each->settings.isNode() || each->settings.isProxy) && each->facts.reachability.isLive();
    };
    if (!impact.isFelt() && std::ranges::none_of(stable.targets, answers))
        return std::nullopt;
    // A stalled VPN looks the same as a dead site. A gap lets the recorder settle that.
    const auto isSilent = [](const TargetStatePtr &each) {
        return !each->facts.reachability.isLive() && each->facts.reachability.failure == NetFailure::Timeout;
    };
    if (state.file->extras->recorder && std::ranges::all_of(stable.targets, isSilent))
        return std::nullopt;
    UptimeSpan span{.from = state.utc.toMSecsSinceEpoch(), .to = state.utc.toMSecsSinceEpoch()};
    if (impact.isFelt())
        span.level =
            impact.level == UserImpact::Level::Outage ? UptimeSpan::Level::Outage : UptimeSpan::Level::Degraded;
    else if (impact.level == UserImpact::Level::Unknown && stable.state == State::Critical)
        span.level = UptimeSpan::Level::Unclear;
    addActivities(state, span);
    if (!span.failing.isEmpty() || !span.slow.isEmpty())
        span.level = std::max(span.level, UptimeSpan::Level::Degraded);
    span.isPlanned = span.level != UptimeSpan::Level::Served && isHarmAnnounced(state, maintenance);
    return span;
}

std::optional<UptimeSpan> UptimeTracker::take(const ClusterState &state,
                                              const std::vector<MaintenanceWindow> &maintenance, bool isUnbroken)
{
    std::optional<UptimeSpan> now = uptimeOf(state, maintenance);
    const bool isSameWatch = std::exchange(m_startedAt, state.startedAt) == state.startedAt;
    // The guide may see the end of its downtime before this watch does.
    const qint64 grace = m_current && m_current->isPlanned ? 2 * state.file->interval.count() : 0;
    const qint64 longestPause = grace + 5000 + (2 * state.file->interval + state.file->timeout).count();
    if (now && m_current && isSameWatch && now->to >= m_current->to &&
        (isUnbroken || now->to - m_current->to <= longestPause)) {
        if (now->level != UptimeSpan::Level::Served && !now->isPlanned && now->to - m_current->to < grace)
            return std::nullopt;
        m_current->to = now->to;
        const auto harmOf = [](const UptimeSpan &span) {
            return std::tie(span.level, span.isPlanned, span.failing, span.slow);
        };
        if (harmOf(*now) == harmOf(*m_current) && now->to - m_current->from < LongestUptimeSpan) {
            m_current->seen += now->seen;
            m_current->seen.removeDuplicates();
            return std::nullopt;
        }
    }
    return std::exchange(m_current, std::move(now));
}

} // namespace rollcall
