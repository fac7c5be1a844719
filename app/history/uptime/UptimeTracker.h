// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/ClusterState.h"
#include "history/incidents/Maintenance.h"
#include "history/uptime/UptimeSpan.h"

namespace rollcall {

/// How users fare at this moment, as a span without length. Absent while the cluster cannot be seen.
std::optional<UptimeSpan> uptimeOf(const ClusterState &state, const std::vector<MaintenanceWindow> &maintenance = {});

/// Turns snapshots into spans. A pause between two snapshots, such as a laptop's sleep, is left uncovered.
class UptimeTracker
{
public:
    /// Returns the span that this snapshot ended, if any. `isUnbroken`: snapshots were skipped since the last one, but
    /// the cluster was watched throughout.
    std::optional<UptimeSpan> take(const ClusterState &state, const std::vector<MaintenanceWindow> &maintenance = {},
                                   bool isUnbroken = false);
    /// The span that is still growing.
    const std::optional<UptimeSpan> &current() const { return m_current; }

private:
    std::optional<UptimeSpan> m_current;
    QDateTime m_startedAt;
};

} // namespace rollcall
