// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "health/model/ClusterState.h"
#include "incidents/Incident.h"
#include "incidents/Maintenance.h"
#include "platform/Job.h"

#include <functional>

namespace rollcall {

class IncidentTracker;
class StatusPast;

/// Keeps the file of `watch --page` current. Reads and writes in the background, so that a slow disk delays no alert.
class StatusPageWriter
{
public:
    /// `history`: the folder with the cluster's past; empty: the page knows only what this watch saw. `complain` gets
    /// each new trouble once.
    StatusPageWriter(Clock &clock, QString path, QString history, std::function<void(const QString &)> complain);

    void take(const ClusterStatePtr &state, const IncidentTracker &tracker);

private:
    void write();

    Clock &m_clock;
    QString m_path;
    QString m_history;
    std::function<void(const QString &)> m_complain;
    QString m_trouble;
    TimePoint m_startedAt = m_clock.now();
    ClusterStatePtr m_state;
    std::optional<UptimeSpan> m_present;
    std::vector<MaintenanceWindow> m_maintenance;
    bool m_isOutdated = false; ///< there was news during the writing

    // What this watch saw since the last page, in case that no history has it.
    std::map<qint64, UptimeSpan> m_spans;    ///< by start
    std::map<QString, Incident> m_incidents; ///< by key
    std::shared_ptr<StatusPast> m_past;      ///< only the writing uses it
    std::unique_ptr<Timer> m_timer;
    Job m_writing;
};

} // namespace rollcall
