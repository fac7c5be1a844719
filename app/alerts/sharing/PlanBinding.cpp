// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/PlanBinding.h"

#include "history/ClusterHistory.h"
#include "incidents/IncidentTracker.h"

#include <QScopedValueRollback>
#include <QTimeZone>

namespace rollcall {

PlanBinding::PlanBinding(SharedPlans &plans, IncidentTracker &incidents, ClusterHistory *history)
    : m_plans(plans), m_incidents(incidents), m_history(history)
{
    connect(&plans, &SharedPlans::changed, this, &PlanBinding::align);
    if (!history)
        return;
    // Queued, so that all others hear of a change before they hear of its answer.
    connect(history, &ClusterHistory::incidentsChanged, this, &PlanBinding::align, Qt::QueuedConnection);
    connect(history, &ClusterHistory::maintenanceChanged, this, &PlanBinding::align);
    // An incident that only the service sees is not among the open ones here.
    connect(history, &ClusterHistory::acknowledged, this, [this](const Incident &incident) {
        if (!std::ranges::contains(m_history->openIncidents(), incident.id, &Incident::id))
            m_plans.add(AlertSilences{{}, {incident}});
    });
}

void PlanBinding::align()
{
    if (!m_history)
        return m_incidents.setMaintenance(m_plans.silences().maintenance);
    if (m_isAligning || !m_history->isLoaded())
        return;
    const QScopedValueRollback busy(m_isAligning, true);
    AlertSilences own{m_history->maintenance(), m_history->openIncidents()};
    for (MaintenanceWindow &window : own.maintenance) {
        if (window.repeat != MaintenanceWindow::Repeat::Once && window.zone.isEmpty())
            window.zone = QTimeZone::systemTimeZoneId();
    }
    for (const MaintenanceWindow &window : m_given) {
        if (std::ranges::count(own.maintenance, window.id, &MaintenanceWindow::id) == 0)
            own.removed << window.id;
    }
    m_plans.add(own);
    // What is too old to be shared stays in the history, for its reports.
    m_given.clear();
    std::ranges::copy_if(own.maintenance, std::back_inserter(m_given),
                         [&all = m_plans.silences()](const MaintenanceWindow &each) {
                             return !all.removed.contains(each.id) &&
                                    std::ranges::count(all.maintenance, each.id, &MaintenanceWindow::id) == 0;
                         });
    std::ranges::copy(m_plans.silences().maintenance, std::back_inserter(m_given));
    if (m_given != m_history->maintenance())
        m_history->setMaintenance(m_given);
    for (const Incident &incident : own.acknowledged) {
        if (const auto given = m_plans.silences().acknowledgementOf(incident);
            given && given != incident.acknowledgement)
            m_history->acknowledge(incident.id, *given);
    }
}

} // namespace rollcall
