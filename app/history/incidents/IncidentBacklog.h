// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/incidents/IncidentTables.h"

#include <map>
#include <set>

namespace rollcall {

/// The changes that an IncidentStore has yet to write, for instance because the disk is full.
struct IncidentBacklog
{
    std::map<qint64, Incident> incidents; ///< by id
    std::set<qint64> removed;
    std::map<qint64, UptimeSpan> spans; ///< by start
    std::optional<std::vector<MaintenanceWindow>> maintenance;

    bool isEmpty() const { return incidents.empty() && removed.empty() && spans.empty() && !maintenance; }
    bool writeTo(QSqlQuery &query) const;
    void applyTo(std::vector<Incident> &stored) const;
    /// Drops the oldest of a backlog that has grown for months.
    void trim();
    /// For a file that could not be read, or that another copy has written meanwhile: ids from `firstOwn` on may be
    /// taken, and move to `firstFree` and beyond. An incident that is among the `stored` ones is not added again.
    void renumber(qint64 firstOwn, qint64 firstFree, const std::vector<Incident> &stored);
};

} // namespace rollcall
