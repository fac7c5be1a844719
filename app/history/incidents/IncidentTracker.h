// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/FailureCounter.h"
#include "health/state/ClusterState.h"
#include "history/incidents/Flapping.h"
#include "history/incidents/Incident.h"
#include "history/incidents/Maintenance.h"

#include <map>
#include <set>
#include <vector>

namespace rollcall {

/// Turns findings into incidents. An incident opens when a finding has lasted and closes when it has been gone for a
/// while. Also detects flapping, and groups incidents under the one that explains them. Pure: times come with the
/// snapshots, and the same snapshots give the same incidents. While the workstation is offline or the watch is paused,
/// nothing is known and no incident ends.
class IncidentTracker
{
public:
    /// Continues the incidents that were open when the program ended, if their findings still hold. If this book
    /// has already processed snapshots, matching incidents get the restored id and acknowledgement, and its
    /// other incidents get new ids.
    void restore(std::vector<Incident> open, qint64 nextId);
    /// Makes these the only open incidents. A finding that still holds without one begins anew.
    void replace(std::vector<Incident> open, qint64 nextId);
    /// The same for all incidents of one finding.
    static QString identityOf(const Incident &incident);

    /// Processes a snapshot and returns the resulting changes, oldest first. Calling it once per interval is enough.
    /// `isUnbroken`: snapshots were skipped since the last one, but the cluster was watched throughout.
    std::vector<IncidentChange> take(const ClusterState &state, bool isUnbroken = false);

    /// Does nothing if no open incident has this id, or if the reason is empty.
    std::vector<IncidentChange> acknowledge(qint64 id, const Acknowledgement &acknowledgement);
    std::vector<IncidentChange> withdrawAcknowledgement(qint64 id);
    void setMaintenance(std::vector<MaintenanceWindow> windows) { m_windows = std::move(windows); }
    const std::vector<MaintenanceWindow> &maintenance() const { return m_windows; }

    /// Oldest first.
    std::vector<Incident> open() const;
    qint64 nextId() const { return m_nextId; }

private:
    struct Key
    {
        Code code;
        QStringList targets; ///< empty for codes about the cluster as a whole, whichever nodes they name
        QString about;
        auto operator<=>(const Key &other) const;
        bool operator==(const Key &) const = default;
    };
    struct Track
    {
        std::optional<Incident> incident; ///< absent: has not lasted long enough yet
        QDateTime since;
        QDateTime absentSince; ///< invalid: the finding is there
        QDateTime sampledAt;
        Flapping flapping;
        std::optional<IncidentSighting> first;
        bool isRestored = false; ///< and no snapshot was taken since
    };

    static Key keyOf(const Finding &finding, const QStringList &targets);
    void see(const ClusterState &state, const Finding &finding, bool isDue, std::vector<IncidentChange> &changes);
    void miss(const ClusterState &state, Track &track, std::vector<IncidentChange> &changes);
    void sample(const ClusterState &state, Track &track, bool isThere, std::vector<IncidentChange> &changes);
    void fold(const ClusterState &state, const std::set<const Track *> &seen, std::vector<IncidentChange> &changes);
    void describe(const ClusterState &state, const Diagnosis &diagnosis, std::vector<IncidentChange> &changes);
    Track &trackOf(const ClusterState &state, const Finding &finding);
    void followClock(const QDateTime &utc);
    void noteInterruption(const ClusterState &state, bool isUnbroken);
    void countFailures(const ClusterState &state);
    bool isMaintained(const Incident &incident, const QDateTime &now) const;
    Track *trackOf(qint64 id);

    std::map<Key, Track> m_tracks;
    std::vector<MaintenanceWindow> m_windows;
    QDateTime m_utc;       ///< time of the last state
    QDateTime m_watchedAt; ///< time of the last state that showed the cluster
    QDateTime m_startedAt; ///< of its watch
    FailureCounter m_counter;
    std::map<QDateTime, qint64> m_failures; ///< recent ones, because an incident opens some time after it began
    qint64 m_nextId = 1;
};

} // namespace rollcall
