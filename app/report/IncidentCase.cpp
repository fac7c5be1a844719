// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/IncidentCase.h"
#include "base/Utc.h"
#include "diagnosis/ProblemWording.h"
#include "health/wording/Phrases.h"
#include "report/FormerCases.h"
#include <map>

namespace rollcall {

namespace {

qint64 marginOf(const IncidentCase &of)
{
    return std::max<qint64>(300'000, of.begin().msecsTo(of.end()) / 2);
}

/// What is over explains nothing that is still open.
qint64 deepestCause(const Incident &incident, const std::map<qint64, const Incident *> &all)
{
    const Incident *root = &incident;
    for (std::size_t steps = 0; steps < all.size(); ++steps) {
        const auto cause = all.find(root->cause);
        if (cause == all.end() || (root->isOpen() && !cause->second->isOpen()))
            return root->id;
        root = cause->second;
    }
    return incident.id; // they explain each other
}

void findUnwatched(IncidentCase &of, const std::vector<UptimeSpan> &uptime)
{
    const Incident &incident = of.incident;
    // A recorder's history may have moved its ends since.
    const qint64 first = incident.openedAt.toMSecsSinceEpoch();
    const qint64 last =
        (of.isOngoing()
             ? of.end()
             : std::max(of.goneAt(), incident.interruptions.empty() || !incident.lastSeenAt.isValid()
                                         ? QDateTime()
                                         : QDateTime::fromMSecsSinceEpoch(incident.interruptions.back().second, Utc)))
            .toMSecsSinceEpoch();
    for (const auto &[from, to] : incident.interruptions)
        std::ranges::copy_if(unwatchedWithin(uptime, std::max(from, first), std::min(to, last)),
                             std::back_inserter(of.unwatched),
                             [](const auto &gap) { return gap.second - gap.first > 30'000; });
    if (!of.isOngoing() || incident.course.empty())
        return;
    // An interruption is stored only with the incident's next change.
    const qint64 known = std::max(incident.course.back().at.toMSecsSinceEpoch(),
                                  incident.interruptions.empty() ? first : incident.interruptions.back().second);
    std::ranges::copy_if(unwatchedWithin(uptime, known, last), std::back_inserter(of.unwatched),
                         [last](const auto &gap) { return gap.second < last && gap.second - gap.first > 120'000; });
}

} // namespace

std::vector<const Incident *> IncidentCase::all() const
{
    std::vector<const Incident *> incidents{&incident};
    for (const std::vector<Incident> *others : {&incident.effects, &effects}) {
        for (const Incident &effect : *others)
            incidents.push_back(&effect);
    }
    return incidents;
}

QString IncidentCase::headline() const
{
    return incident.problem.headline.isEmpty() ? asHeadline(incident.message) : incident.problem.headline;
}

Severity IncidentCase::severity() const
{
    Severity worst = incident.severity;
    for (const Incident &effect : effects)
        worst = std::max(worst, effect.severity);
    return worst;
}

UserImpact IncidentCase::worstImpact() const
{
    UserImpact worst;
    for (const Incident *each : all()) {
        if (const std::optional<UserImpact> &impact = each->problem.impact; impact && impact->level > worst.level)
            worst = *impact;
    }
    for (const Harm &harm : incident.harms)
        worst.level = std::max(worst.level, harm.span.level == UptimeSpan::Level::Outage ? UserImpact::Level::Outage
                                                                                         : UserImpact::Level::Degraded);
    return worst;
}

QStringList IncidentCase::blamed() const
{
    const QStringList names = incident.problem.nodes + incident.problem.databases;
    return names.isEmpty() ? incident.targets : names;
}

bool IncidentCase::isOngoing() const
{
    return incident.isOngoing();
}

QDateTime IncidentCase::begin() const
{
    return firstSignAt.isValid() ? firstSignAt : incident.openedAt;
}

QDateTime IncidentCase::goneAt() const
{
    return incident.course.empty() || incident.course.back().severity ? incident.closedAt : incident.course.back().at;
}

QDateTime IncidentCase::end() const
{
    if (isOngoing())
        return std::max(knownUntil, incident.course.empty() ? incident.openedAt : incident.course.back().at);
    return incident.lastSeenAt.isValid() ? std::max(incident.openedAt, incident.lastSeenAt) : goneAt();
}

qint64 IncidentCase::shownFrom() const
{
    return begin().toMSecsSinceEpoch() - marginOf(*this);
}

qint64 IncidentCase::shownTo() const
{
    return end().toMSecsSinceEpoch() + marginOf(*this);
}

std::vector<IncidentCase> casesOf(const std::vector<Incident> &incidents, const std::vector<UptimeSpan> &uptime,
                                  const QDateTime &knownUntil)
{
    std::map<qint64, const Incident *> all;
    for (const Incident &incident : incidents)
        all[incident.id] = &incident;
    std::map<qint64, IncidentCase> byRoot;
    for (const Incident &incident : incidents) {
        if (const qint64 root = deepestCause(incident, all); root == incident.id)
            byRoot[root].incident = incident;
        else
            byRoot[root].effects.push_back(incident);
    }
    std::vector<IncidentCase> cases;
    cases.reserve(byRoot.size());
    for (auto &[id, each] : byRoot) {
        each.knownUntil = knownUntil;
        findUnwatched(each, uptime);
        cases.push_back(std::move(each));
    }
    convertFormerCases(cases);
    std::ranges::stable_sort(cases, std::greater(), [](const IncidentCase &each) {
        return std::pair(each.begin().toSecsSinceEpoch(), each.severity());
    });
    return cases;
}

} // namespace rollcall
