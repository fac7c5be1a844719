// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/incidents/IncidentBands.h"
#include "history/ClusterHistory.h"
#include <algorithm>
#include <limits>

namespace rollcall {

IncidentBand IncidentBand::of(const Incident &incident)
{
    // An incident stays open for a while after its finding is gone.
    const bool isGone = !incident.course.empty() && !incident.course.back().severity;
    const QDateTime &end = isGone ? incident.course.back().at : incident.closedAt;
    return {incident.openedAt.toMSecsSinceEpoch(),
            end.isValid() ? end.toMSecsSinceEpoch() : std::numeric_limits<qint64>::max(), incident.severity};
}

void IncidentBands::setHistory(ClusterHistory *history)
{
    if (m_history)
        m_history->disconnect(this);
    m_history = history;
    m_bands.clear();
    m_to = 0;
    m_reading = {};
    if (history)
        connect(history, &ClusterHistory::incidentsChanged, this, [this] { m_to = 0; });
}

void IncidentBands::cover(qint64 from, qint64 to)
{
    constexpr int Most = 500;
    if (!m_history || (from >= m_from && to <= m_to))
        return;
    m_from = from;
    m_to = to + (to - from);
    m_reading = m_history->readIncidents(m_from, m_to, Most, std::bind_front(&IncidentBands::take, this));
}

void IncidentBands::take(std::vector<Incident> stored)
{
    // Open incidents are known even if nothing can be stored.
    std::erase_if(stored, [](const Incident &each) { return each.isOpen(); });
    std::ranges::move(m_history->openIncidents(), std::back_inserter(stored));
    std::vector<IncidentBand> bands;
    for (const Incident &incident : stored) {
        if (incident.isRoot())
            bands.push_back(IncidentBand::of(incident));
    }
    std::ranges::stable_sort(bands, {}, &IncidentBand::severity);
    if (std::exchange(m_bands, bands) != bands)
        Q_EMIT changed();
}

std::vector<IncidentBand> IncidentBands::within(qint64 from, qint64 to) const
{
    std::vector<IncidentBand> bands;
    for (const IncidentBand &band : m_bands) {
        if (band.from <= to && band.to >= from)
            bands.push_back({std::max(from, band.from), std::min(to, band.to), band.severity});
    }
    return bands;
}

} // namespace rollcall
