// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/outcomes/FailureRuns.h"

#include "health/activities/Activity.h"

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
    const Activity *activity = activityNamed(outcome.subject);
    const bool isLogged = outcome.witness == UserOutcome::Witness::Log;
    FailureRun *run = newest(outcome.subject, isOuter);
    if (run && run->isOpen() && outcome.from - run->to > std::max(LongestLull, 3 * interval))
        run->endedAt = run->isOnlyLogged ? run->to : outcome.from;
    if (!run || !run->isOpen()) {
        const bool isNext = outcome.from - known.last.to < interval / 2;
        qint64 from =
            isMost ? outcome.to - failingTimeOf(outcome) - (isNext ? failingTimeOf(known.last) : 0) : outcome.from;
        from = std::clamp(known.workedAt, from - outcome.waited, from);
        const qint64 doubtFrom = known.workedAt > 0 ? std::clamp(known.workedAt, from - LongestLull, from) : from;
        run = &m_runs.emplace_back(FailureRun{++m_lastId, outcome.subject, isOuter, isMost, doubtFrom, from});
    }
    // After a gap in the readings, the nodes' long spans fall into two outcomes.
    if (isMost && run->outcomes == 1 && outcome.to - outcome.from > 2 * interval)
        run->from += outcome.to - outcome.from - failingTimeOf(outcome);
    // A wrong password is not counted, but the refusals with which a fault began are.
    if (isOuter && activity && !activity->parts.contains(activity->id) &&
        outcome.witness != UserOutcome::Witness::Canary)
        run->requests += outcome.lost() + (run->outcomes == 0 && outcome.refused > outcome.worked &&
                                                   known.last.share() > 0.1 && known.last.worked > 0
                                               ? known.last.refused
                                               : 0);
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
}

bool FailureRuns::add(const UserOutcome &outcome, qint64 interval)
{
    if (outcome.subject == UserOutcome::Service && outcome.witness == UserOutcome::Witness::AccessLog) {
        // Our own requests date such an outage; the log adds how many users met it.
        if (FailureRun *run = newest(outcome.subject, true);
            run && (run->isOpen() || run->endedAt > outcome.from - interval))
            run->requests += outcome.lost();
        return false;
    }
    const double attempts = outcome.worked + outcome.lost();
    if (attempts == 0) {
        if (FailureRun *run = newest(outcome.subject, true);
            run && run->isOpen() && !std::exchange(run->isConfirmed, true))
            run->from = std::clamp(outcome.from, run->from - interval, run->from);
        return false;
    }
    const Activity *activity = activityNamed(outcome.subject);
    const double share =
        (outcome.lost() - (outcome.isConfirmed || outcome.worked == 0 ? 0 : outcome.refused)) / attempts;
    share > 0.1 ? fail(outcome, true, !activity, interval) : succeed(outcome, true, interval);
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
    Subject &known = m_subjects[outcome.subject];
    known.last = outcome;
    if (share > 0.5)
        return true;
    known.workedAt = outcome.to - failingTimeOf(outcome);
    // What the canary tests is a write, so it speaks for the database sooner than the next health check.
    if (activity && activity->isOutage && activity->row.contains(u"probes")) {
        m_subjects[UserOutcome::Database].workedAt = known.workedAt;
        const FailureRun *writes = newest(outcome.subject, false);
        if (FailureRun *run = newest(UserOutcome::Database, true); run && run->isOpen() && run->to < outcome.to)
            run->endedAt = run->to = std::max(run->to, writes ? writes->to : 0);
    }
    return share > 0.1;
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
