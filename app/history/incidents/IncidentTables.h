// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/Database.h"
#include "incidents/Incident.h"
#include "incidents/Maintenance.h"
#include "incidents/UptimeSpan.h"

#include <QSqlQuery>

/// The rows of an IncidentStore's file. After a failure, the query has the error.
namespace rollcall::incidenttables {

const Database::Schema &schema();
/// The column `content`; empty if it is damaged.
QJsonObject contentOf(const QVariant &text);

/// Selects the content of the incidents that overlap the range, newest first.
QString incidentsWithin(qint64 from, qint64 to, int most);
/// Makes the same choice in memory.
void keepWithin(std::vector<Incident> &incidents, qint64 from, qint64 to, int most);

bool insert(QSqlQuery &query, const Incident &incident);
bool insert(QSqlQuery &query, const UptimeSpan &span);
bool insert(QSqlQuery &query, const MaintenanceWindow &window);

} // namespace rollcall::incidenttables
