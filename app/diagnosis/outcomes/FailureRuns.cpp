// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/outcomes/FailureRuns.h"

#include "health/model/Activity.h"

#include <algorithm>
#include <utility>

namespace rollcall {
namespace {

/// Two failures that are further apart prove nothing of the time between them.
constexpr qint64 LongestLull = 300'000;

/// Attempts come evenly, so the share that failed tells for how much of the span they did.
qint64 failingTimeOf(const UserOutcome &outcome)
{
    return qint64(outcome.share() * double(outcome.to - outcome.from));
}

} // namespace

bool FailureRun::isVital() const
{
    const Activity *activity = activityNamed(subject);
    return !activity || activity->isOutage;
}

FailureRun *FailureRuns::newest(const QString &subject, bool isOuter)
{
    const auto found = std::find_if(m_runs.rbegin(), m_runs.rend(), [&](const FailureRun &each) {
        return each.subject == subject && each.isOuter == isOuter;
    });
    return found == m_runs.rend() ? nullptr : &*found;
}

void FailureRuns::fail(const UserOutcome &outcome, bool isOuter, bool isMost, qint64 interval)
{
    const Subject &known = m_subjects[outcome.subject];
    const bool isLogged = outcome.witness == UserOutcome::Witness::Log;
    FailureRun *run = newest(outcome.subject, isOuter);
    const bool isOpen = run && run->isOpen();
    const bool isNewFault = isOpen && run->excusedAt > 0 && outcome.from > run->excusedAt;
    if (isNewFault || (isOpen && outcome.from - run->to > std::max(LongestLull, 3 * interval)))
        run->endedAt = run->isOnlyLogged ? run->to : std::max(run->to, outcome.from);
    if (!run || !run->isOpen()) {
        const bool isNext = outcome.from - known.last.to < interval / 2;
        qint64 from =
            isMost ? outcome.to - failingTimeOf(outcome) - (isNext ? failingTimeOf(known.last) : 0) : outcome.from;
        // The log has the very second, which may be in its last reading.
        const bool goesOn = isNext && known.last.lost() > 0;
        if (const qint64 logged = goesOn ? known.last.failedFrom : outcome.failedFrom;
            logged > 0 && (!goesOn || outcome.worked == 0))
            from = logged;
        from = std::clamp(known.workedAt, from - outcome.waited, from);
        const qint64 doubtFrom = known.workedAt > 0 ? std::clamp(known.workedAt, from - LongestLull, from) : from;
        // Users may have met an outage of the service before our next request did.
        for (const FailureRun &each : m_runs) {
            const bool isSignOfIt = !each.isOuter && each.isOpen() && each.from >= doubtFrom;
            if (outcome.subject == UserOutcome::Service && isSignOfIt)
                from = std::min(from, each.from);
        }
        if (outcome.subject == UserOutcome::Service && m_turnedAwayFrom >= std::max<qint64>(1, doubtFrom))
            from = std::min(from, m_turnedAwayFrom);
        run =
            &m_runs.emplace_back(FailureRun{++m_lastId, outcome.subject, isOuter, isMost, doubtFrom, from, doubtFrom});
        if (outcome.worked > 0)
            run->unknownFrom = outcome.failedFrom > 0
                                   ? from
                                   : std::max(doubtFrom, outcome.to - failingTimeOf(outcome) - outcome.waited);
    }
    // After a gap in the readings, the nodes' long spans fall into two outcomes.
    if (isMost && run->outcomes == 1 && outcome.to - outcome.from > 2 * interval)
        run->from += outcome.to - outcome.from - failingTimeOf(outcome);
    if (outcome.from > run->servedAt)
        run->servedAt = 0;
    run->failedAt = outcome.from;
    run->to = std::max(run->to, outcome.to);
    run->failed += outcome.failed;
    run->refused += outcome.refused;
    run->givenUp += outcome.givenUp;
    ++run->outcomes;
    run->isConfirmed |= outcome.isConfirmed;
    run->isOnlyLogged &= isLogged;
}

void FailureRuns::succeed(const UserOutcome &outcome, bool isOuter, qint64 interval)
{
    FailureRun *run = newest(outcome.subject, isOuter);
    if (!run || !run->isOpen() || outcome.to < run->to)
        return;
    const UserOutcome &last = m_subjects[outcome.subject].last;
    const qint64 lull = outcome.from - run->to;
    const qint64 spared =
        run->isMost && run->outcomes > (last.to - last.from > 2 * interval ? 2 : 1) && lull < interval / 2
            ? last.to - last.from - failingTimeOf(last)
            : 0;
    run->endedAt = std::max(run->from + 1, std::max(outcome.from, run->to) + failingTimeOf(outcome) - spared);
    if (lull <= std::max<qint64>(75'000, 3 * interval))
        run->to = run->endedAt;
    if (run->servedAt > 0)
        run->to = run->endedAt = std::clamp(run->servedAt, run->from + 1, run->endedAt);
}

/// Our own requests date an outage of the service. The access log adds how many users met it, and when the first
/// was turned away or got through again.
qint64 FailureRuns::addToOutage(const UserOutcome &logged, qint64 interval)
{
    FailureRun *run = newest(UserOutcome::Service, true);
    if (logged.worked > 0 || m_turnedAwayFrom == 0)
        m_turnedAwayFrom = logged.worked > 0 ? 0 : logged.from;
    if (!run || (!run->isOpen() && run->endedAt <= logged.from - interval))
        return 0;
    if (logged.lost() > 0 && run->isOpen())
        run->from = std::clamp(logged.from, std::min(run->doubtFrom, run->from), run->from);
    if (logged.worked > 0 && run->servedAt == 0 && logged.from > run->failedAt) {
        run->servedAt = logged.from;
        if (run->endedAt > logged.from)
            run->to = run->endedAt = logged.from;
    }
    return run->id;
}

/// Nobody may try an activity again for minutes, and its failures during an outage must not join those of the next
/// fault.
void FailureRuns::excuse(qint64 interval)
{
    const FailureRun *outage = newest(UserOutcome::Service, true);
    if (!outage || outage->isOpen() || outage->endedAt == outage->doubtFrom)
        return;
    for (FailureRun &each : m_runs) {
        if (each.subject == outage->subject || each.from < outage->from - 2 * interval)
            continue;
        each.excusedAt = each.failedAt <= outage->endedAt ? outage->endedAt : 0;
        // Its own end is only estimated, from the share that failed in its last reading.
        const bool endedWithOutage =
            each.excusedAt > each.from && each.to == each.endedAt && each.to - each.excusedAt < interval;
        if (endedWithOutage && outage->servedAt > 0)
            each.to = each.endedAt = std::min(each.to, each.excusedAt);
    }
}

qint64 FailureRuns::add(const UserOutcome &outcome, qint64 interval)
{
    if (outcome.subject == UserOutcome::Other)
        return 0;
    if (outcome.subject == UserOutcome::Service && outcome.witness == UserOutcome::Witness::AccessLog)
        return addToOutage(outcome, interval);
    const double attempts = outcome.worked + outcome.lost();
    if (attempts == 0) {
        if (FailureRun *run = newest(outcome.subject, true);
            run && run->isOpen() && !std::exchange(run->isConfirmed, true))
            run->from = std::clamp(outcome.from, run->from - interval, run->from);
        return 0;
    }
    const Activity *activity = activityNamed(outcome.subject);
    const double share =
        (outcome.lost() - (outcome.isConfirmed || outcome.worked == 0 ? 0 : outcome.refused)) / attempts;
    const bool isFailing = share > (outcome.isProven ? 0.01 : 0.1);
    isFailing ? fail(outcome, true, !activity, interval) : succeed(outcome, true, interval);
    if (activity)
        share > 0.5 ? fail(outcome, false, true, interval) : succeed(outcome, false, interval);
    // The readings in which an outage begins and ends are no time of partial service.
    FailureRun *outer = newest(outcome.subject, true);
    if (const FailureRun *inner = newest(outcome.subject, false); inner && outer && inner->id > outer->id) {
        if (outer->outcomes - inner->outcomes <= 2 && inner->outcomes <= 2 && inner->isOpen())
            outer->from = inner->from;
        if (!outer->isOpen() && outer->to - inner->to <= 5 * interval / 2 && outer->to == outer->endedAt)
            std::tie(outer->to, outer->endedAt) = std::tie(inner->to, inner->endedAt);
    }
    excuse(interval);
    const qint64 id = isFailing ? outer->id : 0;
    Subject &known = m_subjects[outcome.subject];
    known.last = outcome;
    if (share > 0.5)
        return id;
    known.workedAt = outcome.to - failingTimeOf(outcome);
    // What the canary tests is a write, so it speaks for the database sooner than the next health check.
    if (activity && activity->isOutage && activity->row.contains(u"probes")) {
        m_subjects[UserOutcome::Database].workedAt = known.workedAt;
        const FailureRun *writes = newest(outcome.subject, false);
        if (FailureRun *run = newest(UserOutcome::Database, true); run && run->isOpen() && run->to < outcome.to)
            run->endedAt = run->to = std::max(run->to, writes ? writes->to : 0);
    }
    return id;
}

void FailureRuns::retract(const QString &subject)
{
    if (FailureRun *run = newest(subject, true); run && run->isOpen())
        run->endedAt = run->doubtFrom;
}

void FailureRuns::forgetOld(qint64 now)
{
    std::erase_if(m_runs, [now](const FailureRun &each) {
        return each.isOpen() ? now - each.to > 86'400'000 : now - each.endedAt > 1'800'000;
    });
}

qint64 FailureRuns::worksAt(const QString &subject) const
{
    const auto known = m_subjects.find(subject);
    const bool isFailing = std::ranges::any_of(
        m_runs, [&](const FailureRun &each) { return each.isMost && each.isOpen() && each.subject == subject; });
    return known == m_subjects.end() || isFailing ? 0 : known->second.workedAt;
}

} // namespace rollcall
