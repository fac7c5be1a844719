// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/HarmLedger.h"
#include "incidents/Maintenance.h"

namespace rollcall {

/// Keeps what availability needs besides the incidents: when the cluster was watched, by what witness, and the
/// failures that no incident has. See withHarms().
class UptimeTracker
{
public:
    /// `isSeen`: false leaves the time uncovered, as does a pause before this snapshot, unless it `isUnbroken`.
    void take(const ClusterState &state, const HarmLedger &harms, const std::vector<MaintenanceWindow> &maintenance,
              bool isSeen, bool isUnbroken);
    /// The clock has jumped by so much. The time watched since `since` moves with it, as the open incidents do.
    void shift(qint64 by, qint64 since);
    /// Those that the last snapshot has changed. Each replaces an earlier one with the same start.
    const std::vector<UptimeSpan> &changed() const { return m_changed; }
    /// How things stand; absent while the cluster cannot be seen.
    const std::optional<UptimeSpan> &present() const { return m_present; }
    /// The start of the unbroken time up to now.
    qint64 resumedAt() const { return m_resumedAt; }

private:
    void addFailures(const HarmLedger &harms, qint64 now);

    std::optional<UptimeSpan> m_current;
    std::optional<UptimeSpan> m_present;
    std::vector<UptimeSpan> m_changed;
    std::vector<UptimeSpan> m_shifted;       ///< to be reported with the next snapshot
    std::map<qint64, UptimeSpan> m_failures; ///< as last reported, by start
    qint64 m_resumedAt = 0;
    qint64 m_announcedAt = 0;
};

} // namespace rollcall
