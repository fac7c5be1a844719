// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/shell/Headline.h"

#include "diagnosis/ProblemWording.h"
#include "diagnosis/UserImpact.h"
#include "diagnosis/VerdictWording.h"
#include "health/model/Healthy.h"
#include "health/model/WorkInProgress.h"
#include "health/tracking/UserTraffic.h"
#include "health/wording/CoverageWording.h"
#include "health/wording/summary/Coverage.h"
#include "health/wording/summary/Doubts.h"
#include "incidents/IncidentStory.h"
#include "ui/models/Words.h"
#include "ui/models/setup/SetupRows.h"
#include "ui/models/shell/Silence.h"
#include "ui/models/trends/TrendForecast.h"
#include <cmath>

namespace rollcall {

namespace {

/// The time of the latest result of any probe, answered or not.
std::optional<TimePoint> lastAsked(const ClusterState &state)
{
    std::optional<TimePoint> latest;
    for (const TargetStatePtr &target : state.targets) {
        if (target->hasAnswered)
            latest = std::max(latest, std::optional(target->updatedAt));
        if (target->facts.reachability.isLive())
            continue;
        for (const auto &[probe, outcome] : target->facts.outcomes)
            latest = std::max(latest, std::optional(outcome.at));
    }
    return latest;
}

void tellCoverage(Headline &line, const ClusterState &state, const QStringList &declined)
{
    if (state.isFirstSweep || state.isOffline)
        return;
    const std::vector<Coverage> aspects = SetupRow::wantedCoverage(state, declined);
    line.gaps = gapsLine(words::wording(), state, aspects);
    if (!line.gaps.isEmpty())
        line.unchecked = Headline::tr("Not checked: %1").arg(uncheckedNames(words::wording(), state, aspects));
}

/// Says nothing if the sum would lack a node.
void tellRequests(Headline &line, const ClusterState &state)
{
    double sum = 0;
    for (const TargetStatePtr &target : state.targets) {
        const TargetFacts &facts = target->facts;
        if (const auto rate = facts.traffic && current(facts.metrics) ? facts.traffic->perSecond() : std::nullopt)
            sum += facts.reachability.isLive() ? *rate : 0;
        else if (target->settings.isNode())
            return;
    }
    if (sum >= 1.5)
        line.facts << Headline::tr("%1 requests a second").arg(words::count(sum));
}

/// Of the leak that has the least time left, unless the title tells of it.
void tellForecast(Headline &line, const ClusterState &state, const Problem &problem)
{
    if (familyOf(problem.cause().code) != Family::Load || problem.cause().code == Code::GoroutinesRising)
        return;
    const Evidence::Figures *soonest = nullptr;
    for (const Finding &finding : state.findings) {
        if (finding.code != Code::GoroutinesRising ||
            !std::ranges::contains(problem.affected(), finding.targets.front()))
            continue;
        if (!soonest || TrendForecast::secondsIn(finding.evidence->figures) < TrendForecast::secondsIn(*soonest))
            soonest = &finding.evidence->figures;
    }
    if (!soonest)
        return;
    line.facts << Headline::tr("leaks %1 a minute").arg(words::count(*soonest->perMinute));
    if (const QString outlook = TrendForecast::outlookIn(*soonest); !outlook.isEmpty())
        line.facts << outlook;
}

/// Leads with the worst problem, if there is one.
void tellProblem(Headline &line, const ClusterState &state)
{
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    if (diagnosis->problems.empty() || state.isOffline)
        return;
    const Problem &worst = diagnosis->problems.front();
    line.title = headlineOf(*state.file, worst, words::wording());
    QDateTime since = worst.since;
    for (const Incident &incident : incidentsOf(state))
        since = incident.isRoot() && problemOf(incident, *state.file, *diagnosis) == &worst ? incident.openedAt : since;
    if (since.isValid()) // without the seconds
        line.facts << Headline::tr("Since %1").arg(words::moment(since, state.utc.toLocalTime().date()).chopped(3));
    if (const int more = static_cast<int>(diagnosis->problems.size()) - 1; more > 0)
        line.facts << Headline::tr("%n more problem(s)", nullptr, more);
    if (line.state < State::Warning || line.isGrey)
        return;
    tellForecast(line, state, worst);
    const UserImpact impact = userImpactOf(state, words::wording());
    static const QRegularExpression colon(QStringLiteral("\\s?: |："), QRegularExpression::UseUnicodePropertiesOption);
    QString text = impact.text.chopped(1);
    if (line.title.startsWith(text.section(colon, 0, 0))) // it has said what users cannot do
        text = text.section(colon, 1);
    if (impact.level != UserImpact::Level::Unknown && !text.isEmpty())
        line.facts << text;
    else if (familyOf(worst.cause().code) == Family::Load && impact.failedShare.value_or(1) <= 0)
        line.facts << Headline::tr("no failed requests seen");
}

} // namespace

Headline Headline::of(const Timeline &clusters, ClusterKey cluster, const QStringList &declined)
{
    Headline line;
    const std::vector<ClusterKey> keys = cluster.isValid() ? std::vector{cluster} : clusters.worstFirst();
    if (keys.empty())
        return line;
    if (clusters.isBlank()) {
        line.state = State::Unknown;
        line.isGrey = true;
        line.verdict = tr("Reading this moment…");
        return line;
    }
    const ClusterStatePtr worst = clusters.state(keys.front());
    const QString name = Wording::plain(worst->file->name, 60);
    line.state = worst->isOffline ? State::Unknown : worst->confirmedState();
    line.isGrey = worst->isOffline || worst->isPaused;
    line.verdict = verdictOf(*worst, words::wording());
    tellProblem(line, *worst);
    if (line.state == State::Ok && isInDoubt(*worst))
        line.state = State::Unknown;
    if (keys.size() == 1)
        tellCoverage(line, *worst, declined);
    int nodes = 0;
    int unconfirmed = 0;
    bool areAllWell = true;
    std::optional<TimePoint> asked;
    for (const ClusterKey key : keys) {
        const ClusterStatePtr state = clusters.state(key);
        nodes += static_cast<int>(state->file->nodes.size());
        // Tiles show every finding at once, the verdict only what is certain.
        for (const TargetStatePtr &target : state->targets)
            unconfirmed += target->state >= State::Warning && target->state > state->confirmedState() ? 1 : 0;
        areAllWell = areAllWell && isAllHealthy(*state);
        line.isPlanned = line.isPlanned || (line.state == State::Ok && isOnlyPlanned(*state));
        if (const auto last = lastAsked(*state); last && (!asked || *last < *asked))
            asked = last;
        for (const QString &phrase : Silence::of(clusters, key).phrases)
            line.silences << (keys.size() == 1 ? phrase
                                               : tr("%1: %2").arg(Wording::plain(state->file->name, 40), phrase));
    }
    if (keys.size() > 1) {
        if (!line.title.isEmpty())
            line.title = tr("%1: %2").arg(name, line.title);
        line.verdict = line.state != State::Ok ? tr("%1: %2").arg(name, line.verdict)
                       : areAllWell ? tr("All %1 nodes in %2 clusters are healthy.").arg(nodes).arg(keys.size())
                                    : tr("No alarms in %1 clusters.").arg(keys.size());
    }
    if (unconfirmed > 0 && line.state == State::Ok && !line.isPlanned && !line.isGrey) {
        line.state = State::Unknown;
        line.verdict = tr("Checking a possible problem.");
        unconfirmed = 0;
    }
    if (line.title.isEmpty() && keys.size() == 1 && !line.isGrey)
        tellRequests(line, *worst);
    if (const RecordingGap *gap = clusters.isRewound() ? clusters.outline().gapAt(clusters.shownMoment()) : nullptr) {
        line.gaps.clear();
        line.unchecked.clear();
        line.title.clear();
        line.facts.clear();
        const QDate day = clusters.shownMoment().toLocalTime().date();
        line.verdict = gap->begin <= clusters.outline().begin
                           ? tr("Nothing was recorded before %1.").arg(words::moment(gap->end, day))
                           : tr("Nothing was recorded from %1 to %2.")
                                 .arg(words::moment(gap->begin, day), words::moment(gap->end, day));
    } else if (asked) {
        const QString age = words::age(std::chrono::duration_cast<Milliseconds>(clusters.now() - *asked));
        line.age = clusters.isRecorded() ? tr("%1 earlier").arg(age) : tr("%1 ago").arg(age);
    }
    if (unconfirmed > 0)
        line.facts << tr("%n problem(s) not confirmed yet", nullptr, unconfirmed);
    return line;
}

} // namespace rollcall
