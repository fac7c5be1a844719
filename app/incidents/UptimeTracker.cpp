// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/UptimeTracker.h"

#include "health/wording/summary/ActivityStates.h"

#include <algorithm>

namespace rollcall {
namespace {

/// Spans are cut this often, so that an activity that was tried once does not count as tried for days.
constexpr qint64 LongestUptimeSpan = 3'600'000;

bool hasAnnouncedDowntime(const ClusterState &state)
{
    const auto isDue = [&state](const PlannedWork::Work &work) { return state.utc < work.until; };
    return !state.plannedWork.isRolling && (std::ranges::any_of(state.plannedWork.works, isDue) ||
                                            std::ranges::any_of(state.plannedWork.drains, isDue));
}

std::optional<UptimeSpan> momentOfUptime(const ClusterState &state, bool isAnnounced)
{
    const UserImpact impact = userImpactOf(state);
    const auto answers = [&state](const TargetStatePtr &each) {
        const Reachability &way = each->facts.reachability;
        const bool hasMissedOnce =
            way.kind == Reachability::Kind::Doubtful && state.confirmedState(each->id) != State::Unknown;
        const bool mayAnswer = way.isLive() || hasMissedOnce;
        return (each->settings.isNode() || each->settings.isProxy) && mayAnswer;
    };
    if (!impact.isFelt() && std::ranges::none_of(state.targets, answers))
        return std::nullopt;
    UptimeSpan span{.from = state.utc.toMSecsSinceEpoch(),
                    .to = state.utc.toMSecsSinceEpoch(),
                    .basis = UptimeSpan::Basis::Reachability};
    const auto isGrave = [](const Finding &each) { return each.severity == Severity::Critical && !isForecast(each); };
    if (impact.isFelt() &&
        (isAnnounced || diagnosisOf(state)->problems.empty())) // planned, or called harmless by the cluster file
        span.level =
            impact.level == UserImpact::Level::Outage ? UptimeSpan::Level::Outage : UptimeSpan::Level::Degraded;
    else if (impact.level == UserImpact::Level::Unknown && std::ranges::any_of(state.confirmedFindings(), isGrave))
        span.level = UptimeSpan::Level::Unclear;
    for (const ActivityState &each : activitiesOf(state)) {
        // Without the database, an answer is no proof that something works. Nor is a failure: its harm dates that.
        const bool hasWorked = each.level == ActivityState::Level::Ok || each.level == ActivityState::Level::Slow ||
                               each.lastSuccess > state.utc.addSecs(-3600);
        if (impact.lacking == UserOutcome::Database ? each.level > ActivityState::Level::Ok && hasWorked : hasWorked)
            span.seen += each.type->id;
        if (each.witnesses.contains(u"metrics") || each.witnesses.contains(u"access-log"))
            span.basis = UptimeSpan::Basis::Users;
    }
    return span;
}

} // namespace

void UptimeTracker::take(const ClusterState &state, const HarmLedger &harms,
                         const std::vector<MaintenanceWindow> &maintenance, bool isSeen, bool isUnbroken)
{
    const std::vector<UptimeSpan> shifted = std::exchange(m_shifted, {});
    m_changed.clear();
    // The guide may see the end of its downtime before this watch does.
    m_announcedAt = hasAnnouncedDowntime(state) ? state.utc.toMSecsSinceEpoch() : m_announcedAt;
    const bool isAnnounced = std::abs(state.utc.toMSecsSinceEpoch() - m_announcedAt) < 2 * state.file->interval.count();
    m_present = isSeen ? momentOfUptime(state, isAnnounced) : std::nullopt;
    if (!m_present) {
        m_changed = shifted;
        return m_current.reset();
    }
    UptimeSpan &now = *m_present;
    QStringList nodes;
    if (!maintenance.empty())
        std::ranges::transform(state.file->nodes, std::back_inserter(nodes), &Node::name);
    const bool wasPlanned = m_current && m_current->isPlanned;
    const bool runsOver =
        wasPlanned && userImpactOf(state).isFelt() &&
        isMaintained(maintenance, nodes, state.utc, QDateTime::fromSecsSinceEpoch(0), state.file->interval);
    now.isPlanned = isAnnounced || isMaintained(maintenance, nodes, state.utc) || runsOver;
    if (!m_current || !isUnbroken) {
        m_current = now;
        m_resumedAt = now.to;
    }
    m_current->to = now.to;
    // A script may stop the nodes before this watch has heard of its window.
    for (const MaintenanceWindow &window : maintenance) {
        if (const auto running = now.isPlanned && !m_current->isPlanned && isMaintained({window}, nodes, state.utc)
                                     ? window.next(state.utc)
                                     : std::nullopt)
            m_changed.push_back(
                {.from = std::max({running->first.toMSecsSinceEpoch(), m_resumedAt + 1, now.to - 30'000}),
                 .to = now.to,
                 .isPlanned = true,
                 .basis = now.basis});
    }
    std::erase_if(m_changed,
                  [this](const UptimeSpan &each) { return each.from >= each.to || each.from == m_current->from; });
    m_changed.insert(m_changed.end(), shifted.begin(), shifted.end());
    const auto kindOf = [](const UptimeSpan &span) { return std::tie(span.level, span.isPlanned, span.basis); };
    const bool lackedDatabase = std::ranges::any_of(harms.runs().all(), [this](const FailureRun &each) {
        return each.subject == UserOutcome::Database && (each.isOpen() || each.endedAt >= m_current->from);
    });
    const bool hasChanged = kindOf(now) != kindOf(*m_current) || (lackedDatabase && now.seen != m_current->seen);
    if (hasChanged || now.to - m_current->from >= LongestUptimeSpan)
        m_changed.push_back(std::exchange(*m_current, now));
    m_current->add(now);
    m_changed.emplace_back(*m_current).usual = state.activities ? state.activities->memory : QJsonObject();
    addFailures(harms, now.to);
}

void UptimeTracker::shift(qint64 by, qint64 since)
{
    m_announcedAt += by;
    if (!m_current)
        return;
    since = std::max(since, m_resumedAt);
    if (since < m_current->from) // those spans are stored for good, but harm counts only in watched time
        m_shifted.push_back({.from = since + by - 1, .to = m_current->from + by, .basis = m_current->basis});
    const auto move = [&](UptimeSpan span) {
        const qint64 cut = std::clamp(since, span.from, span.to);
        UptimeSpan rest = span;
        std::tie(rest.from, rest.to) = std::pair(cut + by, span.to + by);
        span.to = std::max(span.from + 1, cut);
        m_shifted.push_back(span);
        return rest;
    };
    m_current = move(*m_current);
    for (qint64 offset = 0; const auto &[start, span] : std::exchange(m_failures, {})) {
        if (span.to > since) {
            const UptimeSpan rest = move(span);
            m_shifted.emplace_back(rest).from += ++offset; // spans are stored by their start
        }
    }
    m_resumedAt = since + by;
}

/// From the last success to the next, nobody knows. An outage that is too short for an incident still counts.
void UptimeTracker::addFailures(const HarmLedger &harms, qint64 now)
{
    const std::map<qint64, UptimeSpan> before = std::exchange(m_failures, {});
    const auto report = [&](UptimeSpan span, const FailureRun &run, qint64 offset) {
        span.from = std::max(span.from, m_resumedAt) + offset + run.id % 10 * 2; // spans are stored by their start
        span.to = std::max(span.from + 1, std::min(span.to, now));
        const auto known = before.find(span.from);
        const bool saysNothing = span.level == UptimeSpan::Level::Served || span.to == span.from + 1;
        if (span.to > now || (known == before.end() && saysNothing))
            return;
        if (known == before.end() || known->second != span)
            m_changed.push_back(span);
        if (run.isOpen() && !run.isOnlyLogged)
            m_present->add(span);
        m_failures[span.from] = span;
    };
    for (const FailureRun &run : harms.runs().all()) {
        const bool isService = run.subject == UserOutcome::Service;
        // One refusal may be anybody's mistake, and an address that always refuses us may only want a login.
        const bool isHarmless =
            run.failed + run.givenUp == 0 && (isService ? run.doubtFrom == run.from && run.isOpen() : run.refused < 3);
        if (!run.isOuter || !run.isVital() || isHarmless)
            continue;
        const bool isRetracted = run.endedAt == run.doubtFrom;
        // One phone that lost its network says nothing of the rest of the night.
        const bool isOneDrop = !isService && run.outcomes == 1 && run.failed == 0 && run.givenUp > 0;
        const qint64 until = run.isOnlyLogged || isOneDrop ? run.to : run.isOpen() ? now : run.endedAt;
        report({run.unknownFrom, until, isRetracted ? UptimeSpan::Level::Served : UptimeSpan::Level::Unclear}, run, 1);
        const bool isOutage =
            isService && !isRetracted && !harms.isClaimed(run) && run.failed >= (run.isConfirmed ? 1 : 2);
        UptimeSpan span = harms.spanOf(run, isOutage ? UptimeSpan::Level::Outage : UptimeSpan::Level::Served);
        span.to = until;
        report(span, run, 2);
    }
}

} // namespace rollcall
