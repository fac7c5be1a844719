// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "incidents/Incident.h"
#include "incidents/Maintenance.h"

#include <QTimeZone>

namespace rollcall {

/// The page for the cluster's users. Apart from the cluster's name and the notices of maintenance, it has only fixed
/// words, times and shares, so nothing that a server said can reach it.
struct StatusPage
{
    static constexpr Milliseconds Past = std::chrono::days(30);
    static constexpr Milliseconds StaleAfter = std::chrono::minutes(2);

    ClusterStatePtr state;
    std::optional<UptimeSpan> present; ///< absent: the cluster cannot be seen
    std::vector<UptimeSpan> uptime;
    qint64 now = 0;
    QTimeZone zone = QTimeZone::utc();
    std::vector<Incident> incidents = {};
    std::vector<MaintenanceWindow> maintenance = {};

    QByteArray html() const;
};

} // namespace rollcall
