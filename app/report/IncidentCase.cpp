// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/IncidentCase.h"
#include "base/Utc.h"
#include "diagnosis/ProblemWording.h"
#include "health/catalogue/Entry.h"
#include "health/wording/Phrases.h"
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

/// A lock may show on a replica first, and only then on the primary that holds it.
bool continuesLock(const IncidentCase &later, const IncidentCase &earlier)
{
    const QJsonValue problem = later.incident.problem[u"id"];
    return later.incident.key.isEmpty() && later.incident.code == Code::DatabaseBlocked &&
           earlier.incident.code == later.incident.code && problem.isString() &&
           problem == earlier.incident.problem[u"id"] && !earlier.isOngoing() &&
           std::abs(earlier.goneAt().secsTo(later.incident.openedAt)) < 30;
}

} // namespace

void IncidentCase::findUnwatched(const std::vector<UptimeSpan> &uptime)
{
    unwatched.clear();
    // A recorder's history may have moved its ends since.
    const qint64 first = incident.openedAt.toMSecsSinceEpoch();
    const qint64 last =
        (isOngoing()
             ? end()
             : std::max(goneAt(), incident.interruptions.empty() || !incident.lastSeenAt.isValid()
                                      ? QDateTime()
                                      : QDateTime::fromMSecsSinceEpoch(incident.interruptions.back().second, Utc)))
            .toMSecsSinceEpoch();
    for (const auto &[from, to] : incident.interruptions)
        std::ranges::copy_if(unwatchedWithin(uptime, std::max(from, first), std::min(to, last)),
                             std::back_inserter(unwatched),
                             [](const auto &gap) { return gap.second - gap.first > 30'000; });
    if (!isOngoing() || incident.course.empty())
        return;
    // An interruption is stored only with the incident's next change.
    const qint64 known = std::max(incident.course.back().at.toMSecsSinceEpoch(),
                                  incident.interruptions.empty() ? first : incident.interruptions.back().second);
    std::ranges::copy_if(unwatchedWithin(uptime, known, last), std::back_inserter(unwatched),
                         [last](const auto &gap) { return gap.second < last && gap.second - gap.first > 120'000; });
}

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
    return incident.problem.value(u"headline").toString(asHeadline(incident.message));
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
        if (UserImpact impact = userImpactFrom(each->problem[u"impact"].toObject()); impact.level > worst.level)
            worst = std::move(impact);
    }
    for (const Harm &harm : incident.harms)
        worst.level = std::max(worst.level, harm.span.level == UptimeSpan::Level::Outage ? UserImpact::Level::Outage
                                                                                         : UserImpact::Level::Degraded);
    return worst;
}

QStringList IncidentCase::blamed() const
{
    const QStringList names = namesIn(incident.problem[u"nodes"]) + namesIn(incident.problem[u"databases"]);
    return names.isEmpty() ? incident.targets : names;
}

bool IncidentCase::isOngoing() const
{
    return incident.isOngoing();
}

QDateTime IncidentCase::begin() const
{
    // Up to 0.4.0, each finding had its own start. One that is much older than the cause was there without it.
    QDateTime first = incident.openedAt;
    for (const Incident &effect : effects) {
        if (incident.key.isEmpty() &&
            (effect.openedAt.secsTo(incident.openedAt) <= 600 || entryOf(effect.code).stageOf == StageOf::Leak))
            first = std::min(first, effect.openedAt);
    }
    return first;
}

QDateTime IncidentCase::goneAt() const
{
    return incident.course.empty() || incident.course.back().severity ? incident.closedAt : incident.course.back().at;
}

QDateTime IncidentCase::end() const
{
    if (isOngoing())
        return std::max(knownUntil, incident.course.empty() ? incident.openedAt : incident.course.back().at);
    if (!incident.key.isEmpty())
        return incident.lastSeenAt.isValid() ? std::max(incident.openedAt, incident.lastSeenAt) : goneAt();
    const bool isUnseen = !unwatched.empty() && unwatched.back().second >= goneAt().toMSecsSinceEpoch() - 2000;
    return isUnseen ? QDateTime::fromMSecsSinceEpoch(unwatched.back().first, Utc) : goneAt();
}

qint64 IncidentCase::shownFrom() const
{
    return begin().toMSecsSinceEpoch() - marginOf(*this);
}

qint64 IncidentCase::shownTo() const
{
    return end().toMSecsSinceEpoch() + marginOf(*this);
}

std::vector<IncidentCase> casesOf(const std::vector<Incident> &incidents)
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
        if (!cases.empty() && continuesLock(each, cases.back())) {
            for (const Incident *earlier : cases.back().all())
                each.effects.push_back(*earlier);
            cases.pop_back();
        }
        cases.push_back(std::move(each));
    }
    std::ranges::stable_sort(cases, std::greater(), [](const IncidentCase &each) {
        return std::pair(each.begin().toSecsSinceEpoch(), each.severity());
    });
    return cases;
}

} // namespace rollcall
