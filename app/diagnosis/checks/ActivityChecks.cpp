// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/checks/Examination.h"
#include "health/model/AccessRound.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/tracking/UserTraffic.h"
#include "health/tracking/activities/ActivityLedger.h"
#include "health/wording/FindingText.h"
#include "health/wording/summary/ActivityStates.h"

using namespace Qt::StringLiterals;

namespace rollcall {

static void checkProcessors(Examination &exam)
{
    const TargetState *busiest = nullptr;
    for (const TargetState *node : exam.leads.nodes) {
        if (node->facts.traffic &&
            node->facts.traffic->cores() > (busiest ? busiest->facts.traffic->cores() : std::nullopt))
            busiest = node;
    }
    if (!busiest)
        return;
    const double cores = busiest->facts.traffic->cores().value_or(0);
    exam.foundIf(cores >= 0.9 || exam.problem.find(Code::ClusterOverloaded),
                 QT_TRANSLATE_NOOP("Wording", "the server on {node} uses {share} of one CPU core"),
                 {{"node", busiest->settings.name}, {"share", exam.phrases.percent(cores)}});
}

/// Whether `other` has succeeded since `failing` began to fail every time.
static bool hasWorkedSince(const ActivityReadings &readings, const Activity &other, const Activity *failing)
{
    TimePoint since = TimePoint::min();
    for (const WayReading &each : readings.ways) {
        if (each.way->activity == failing && each.streak.count() > 0)
            since = std::max(since, each.streak.first);
    }
    // A log's round may have had its successes before the first failure. In counters, a streak begins with a whole
    // round.
    return std::ranges::any_of(readings.ways, [&](const WayReading &each) {
        return each.way->activity == &other && (each.isLogged ? each.workedAt > since : each.workedAt >= since);
    });
}

void checkActivities(Examination &exam)
{
    const Finding &cause = exam.problem.cause();
    if (cause.code == Code::ClusterOverloaded || (cause.code == Code::ActivitySlow && !exam.problem.part))
        checkProcessors(exam);
    if (!isOfActivity(cause.code))
        return;
    if (cause.evidence->users.timeIn == "elsewhere"_L1)
        exam.ruledOut(QT_TRANSLATE_NOOP("Wording", "database queries do not account for the extra time"), {});
    if (const int status = *cause.evidence->users.proxyStatus; status > 0)
        exam.found(status == LoggedAttempts::LeftEarly
                       ? QT_TRANSLATE_NOOP("Wording", "the access log shows that users gave up waiting for an answer")
                       : QT_TRANSLATE_NOOP("Wording", "the access log shows HTTP {status} for the last failed attempt"),
                   {{"status", QString::number(status)}});
    else if (cause.evidence->users.areRefused == true)
        exam.found(
            QT_TRANSLATE_NOOP(
                "Wording", "the usual successes are missing, although the nodes count few or no server errors for it"),
            {});
    if (const Finding *refusal = exam.problem.find(Code::AuthForbidden))
        exam.found("{clause}",
                   {{"clause", entryOf(refusal->code).more.of(FindingText(exam.phrases, *refusal, refusal->targets))}});
    QStringList working;
    for (const ActivityState &each : activitiesOf(exam.state)) {
        if (each.level == ActivityState::Level::Ok && each.perMinute > 0 &&
            hasWorkedSince(*exam.state.activities, *each.type, activityOf(cause)))
            working << activityTitle(*each.type, exam.wording);
    }
    if (!working.isEmpty() && cause.evidence->isShared == true) // their states are those of the whole cluster
        exam.ruledOut(QT_TRANSLATE_NOOP("Wording", "still working: {activities}"),
                      {{"activities", exam.phrases.list(working, 8)}});
}

} // namespace rollcall
