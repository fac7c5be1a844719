// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/incidents/IncidentBacklog.h"

#include "incidents/IncidentTracker.h"

namespace rollcall {

using namespace Qt::StringLiterals;

bool IncidentBacklog::writeTo(QSqlQuery &query) const
{
    const auto remove = [&query](qint64 id) { return query.exec(u"DELETE FROM incident WHERE id = %1"_s.arg(id)); };
    const auto insert = [&query](const auto &row) { return incidenttables::insert(query, row); };
    const auto insertValue = [&insert](const auto &entry) { return insert(entry.second); };
    return std::ranges::all_of(removed, remove) && std::ranges::all_of(incidents, insertValue) &&
           std::ranges::all_of(spans, insertValue) &&
           (!maintenance || (query.exec(u"DELETE FROM maintenance"_s) && std::ranges::all_of(*maintenance, insert)));
}

void IncidentBacklog::applyTo(std::vector<Incident> &stored) const
{
    std::erase_if(stored,
                  [this](const Incident &each) { return removed.contains(each.id) || incidents.contains(each.id); });
    for (const auto &[id, incident] : incidents)
        stored.push_back(incident);
}

void IncidentBacklog::trim()
{
    constexpr std::size_t Most = 10'000;
    while (incidents.size() > Most)
        incidents.erase(incidents.begin());
    while (spans.size() > Most)
        spans.erase(spans.begin());
}

void IncidentBacklog::renumber(qint64 firstOwn, qint64 firstFree, const std::vector<Incident> &stored)
{
    if (firstFree <= firstOwn)
        return;
    removed.erase(removed.lower_bound(firstOwn), removed.end());
    std::map<qint64, qint64> ids;
    std::vector<Incident> own;
    for (const auto &entry : std::exchange(incidents, {})) {
        const Incident &incident = entry.second;
        const auto twin = std::ranges::find_if(stored, [&incident](const Incident &other) {
            return other.isOpen() == incident.isOpen() &&
                   (other.isOpen() || (other.openedAt <= incident.closedAt && incident.openedAt <= other.closedAt)) &&
                   IncidentTracker::identityOf(other) == IncidentTracker::identityOf(incident);
        });
        if (incident.id < firstOwn || twin == stored.end()) {
            ids[incident.id] = incident.id < firstOwn ? incident.id : firstFree++;
            own.push_back(incident);
            continue;
        }
        ids[incident.id] = twin->id;
        if (incident.acknowledgement)
            (incidents[twin->id] = *twin).acknowledgement = incident.acknowledgement;
    }
    for (Incident &incident : own) {
        if (incident.cause >= firstOwn)
            incident.cause = ids[incident.cause];
        incident.id = ids[incident.id];
        incidents[incident.id] = incident;
    }
}

} // namespace rollcall
