// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/FormerCases.h"

#include "base/Utc.h"
#include "health/model/Entry.h"

namespace rollcall {

namespace {

/// A lock may show on a replica first, and only then on the primary that holds it.
bool continuesLock(const IncidentCase &later, const IncidentCase &earlier)
{
    const QString &problem = later.incident.problem.id;
    return later.incident.code == Code::DatabaseBlocked && earlier.incident.code == later.incident.code &&
           !problem.isEmpty() && problem == earlier.incident.problem.id && !earlier.isOngoing() &&
           std::abs(earlier.goneAt().secsTo(later.incident.openedAt)) < 30;
}

void findFirstSign(IncidentCase &of)
{
    for (const Incident &effect : of.effects) {
        // One that is much older than the cause was there without it.
        const bool belongs =
            effect.openedAt.secsTo(of.incident.openedAt) <= 600 || entryOf(effect.code).stageOf == StageOf::Leak;
        if (belongs && effect.openedAt < of.begin())
            of.firstSignAt = effect.openedAt;
    }
}

void findLastSight(IncidentCase &of)
{
    if (!of.isOngoing() && !of.unwatched.empty() &&
        of.unwatched.back().second >= of.goneAt().toMSecsSinceEpoch() - 2000)
        of.incident.lastSeenAt = QDateTime::fromMSecsSinceEpoch(of.unwatched.back().first, Utc);
}

} // namespace

void convertFormerCases(std::vector<IncidentCase> &cases)
{
    std::vector<IncidentCase> converted;
    converted.reserve(cases.size());
    for (IncidentCase &each : cases) {
        if (each.incident.key.isEmpty()) {
            if (!converted.empty() && continuesLock(each, converted.back())) {
                for (const Incident *earlier : converted.back().all())
                    each.effects.push_back(*earlier);
                converted.pop_back();
            }
            findFirstSign(each);
            findLastSight(each);
        }
        converted.push_back(std::move(each));
    }
    cases = std::move(converted);
}

} // namespace rollcall
