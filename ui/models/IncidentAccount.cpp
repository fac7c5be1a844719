// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/IncidentAccount.h"
#include "diagnosis/ProblemWording.h"
#include "diagnosis/Report.h"
#include "diagnosis/UserImpact.h"
#include "history/incidents/IncidentFinding.h"
#include "history/incidents/IncidentStory.h"
#include "ui/models/IncidentsModel.h"
#include "ui/models/TrendCharts.h"
#include "ui/models/Words.h"
#include <algorithm>
#include <cmath>

namespace rollcall {

namespace {

QString lengthOfIncident(const Incident &incident, const QDateTime &now)
{
    const qint64 seconds = incident.openedAt.secsTo(incident.isOpen() ? now : incident.closedAt);
    if (incident.isOpen() || seconds < 100 || seconds >= 3600 || seconds % 60 == 0)
        return words::age(std::chrono::seconds(seconds));
    return IncidentAccount::tr("%1 min %2 s").arg(seconds / 60).arg(seconds % 60);
}

std::vector<IncidentAccount::Entry> figuresOfIncident(const Incident &incident, const UserImpact &impact,
                                                      const QDateTime &now)
{
    const QDate today = now.toLocalTime().date();
    std::vector<IncidentAccount::Entry> all{
        {incident.isOpen() ? IncidentAccount::tr("Open for") : IncidentAccount::tr("Lasted"),
         lengthOfIncident(incident, now)}};
    if (const double share = impact.failedShare.value_or(0); share > 0)
        all.push_back({IncidentAccount::tr("Requests failed, at worst"),
                       trends::figure(TrendUnit::Percent, std::round(1000 * share) / 10)});
    all.push_back({IncidentAccount::tr("Began"), words::moment(incident.openedAt, today)});
    if (incident.times > 1)
        all.push_back({IncidentAccount::tr("Times"), words::count(incident.times)});
    if (incident.acknowledgement)
        all.push_back({IncidentAccount::tr("Acknowledged"), words::moment(incident.acknowledgement->at, today)});
    return all;
}

/// The strip shows the course of one that comes and goes, so only the last turns are told.
void addTurns(std::vector<ChangeLine> &lines, const Incident &incident)
{
    constexpr std::size_t Most = 4;
    const std::vector<IncidentTurn> &course = incident.course;
    for (std::size_t i = std::max(course.size(), Most + 1) - Most; i < course.size(); ++i) {
        const std::optional<Severity> severity = course[i].severity;
        if (severity && course[i - 1].severity)
            lines.push_back(
                {course[i].at, IncidentAccount::tr("The severity changed: %1").arg(words::severity(*severity))});
        else if (severity)
            lines.push_back({course[i].at, IncidentAccount::tr("The problem came back")});
        else if (incident.isOpen() || i + 1 < course.size())
            lines.push_back({course[i].at, IncidentAccount::tr("The problem went away")});
    }
    if (!incident.isOpen())
        lines.push_back({incident.closedAt, IncidentAccount::tr("The incident ended")});
}

std::vector<ChangeLine> momentsOfIncident(const Incident &incident, std::span<const Incident> effects,
                                          std::vector<ChangeLine> lines)
{
    constexpr std::size_t MostEffects = 12;
    for (ChangeLine &change : lines)
        change.text = IncidentAccount::tr("%1 (may be a coincidence)").arg(change.text);
    lines.push_back({incident.openedAt, IncidentAccount::tr("The incident began")});
    for (const Incident &effect : effects.last(std::min(MostEffects, effects.size())))
        lines.push_back({effect.openedAt, asHeadline(IncidentsModel::sentence(effect), 400)});
    if (effects.size() > MostEffects)
        lines.push_back(
            {effects.front().openedAt,
             IncidentAccount::tr("Further findings with this cause: %1").arg(effects.size() - MostEffects)});
    if (const auto &known = incident.acknowledgement)
        lines.push_back({known->at, IncidentAccount::tr("Acknowledged by %1: “%2”")
                                        .arg(Wording::plain(known->by, 60), Wording::plain(known->reason, 400))});
    addTurns(lines, incident);
    std::ranges::stable_sort(lines, std::less(), &ChangeLine::at);
    return lines;
}

} // namespace

IncidentAccount IncidentAccount::of(const Incident &incident, std::span<const Incident> effects,
                                    const ClusterState &state, const QDateTime &now)
{
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    const Problem *problem = problemOf(incident, *state.file, *diagnosis);
    const ProblemStory story = problem ? storyOf(state, *problem, words::wording()) : storyFrom(incident.problem);
    const UserImpact impact = userImpactFrom(incident.problem[u"impact"].toObject());

    IncidentAccount account;
    account.figures = figuresOfIncident(incident, impact, now);
    if (impact.isFelt())
        account.impact = tr("At its worst: %1").arg(impact.text);
    if (std::ranges::count(effects, Code::ErrorsHigh, &Incident::code) == 0)
        account.charted = incident.code;
    const auto addActivity = [&](const Incident &each) {
        if (const std::optional<Finding> found = findingOf(*state.file, each))
            account.activities.add(*found);
    };
    addActivity(incident);
    std::ranges::for_each(effects, addActivity);
    account.cause << (problem ? story.sentence : IncidentsModel::sentence(incident));
    for (const ProblemCheck &check : story.evidence) {
        if (check.result == ProblemCheck::Result::Unknown)
            account.checked << tr("Unknown: %1").arg(check.text);
        else if (check.result == ProblemCheck::Result::RuledOut)
            account.checked << check.text;
        else if (!account.cause.front().contains(check.text.left(check.text.size() - 1), Qt::CaseInsensitive))
            (account.cause.size() < 2 ? account.cause : account.checked) << check.text;
    }
    if (problem)
        account.advice = story.advice;
    else if (const auto finding = incident.isOpen() ? findingOf(*state.file, incident) : std::nullopt)
        account.advice = words::wording().advice(*state.file, *finding);
    for (const ChangeLine &line : momentsOfIncident(incident, effects, story.changes))
        account.timeline.push_back({words::moment(line.at, incident.openedAt.toLocalTime().date()), line.text});
    return account;
}

} // namespace rollcall
