// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/IncidentTrack.h"
#include "incidents/UptimeTracker.h"

#include <list>

namespace rollcall {

/// The incidents and the availability of one watch, live or replayed. Every output reads them here. Pure: times come
/// with the snapshots. While this computer is offline or the watch is paused, no incident ends.
class IncidentTracker
{
public:
    /// Goes on with stored incidents. Those of its own that are among them take their place; the others get new ids.
    /// `last`: the newest stored span.
    void restore(std::vector<Incident> open, qint64 nextId, const UptimeSpan &last = {});
    /// Makes these the only open incidents. A problem that lasts without one begins anew.
    void replace(std::vector<Incident> open, qint64 nextId);
    /// While another watch stores the incidents, it numbers them. New ones have a provisional id until align().
    void setFollowing(bool isFollowing);
    /// Takes ids and starts from that watch.
    void align(const std::vector<Incident> &open, qint64 nextId);
    /// Before going on from that watch: drops those that it has closed.
    void dropClosed(const std::vector<Incident> &open);
    /// The same for two watches' incidents of one fault.
    static QString identityOf(const Incident &incident);

    /// Whether this snapshot is worth taking: one a second, and each with news.
    bool isDue(const ClusterState &state) const;
    /// Returns the changes. `isUnbroken`: snapshots were skipped since the last one, but the cluster was watched.
    std::vector<IncidentChange> take(const ClusterState &state, bool isUnbroken = false);
    /// Call before take() with Clock::suspended(). Without it, a clock that is set ahead looks like a pause.
    void setSuspended(Milliseconds total) { m_suspended = total; }
    bool hasLooked() const { return m_watchedAt > 0; }
    /// For incidentsOf().
    void attachTo(const ClusterState &state) const;
    /// What became of an incident that an alert has told of. One that is unknown here is followed from now on.
    const IncidentTrack &continuationOf(const Incident &told);
    /// What the watch should know of earlier ones, once; see ActivityLedger::recall().
    QJsonObject takeRecollection(const QDateTime &now);

    /// Does nothing if no open incident has this id, or if the reason is empty. Absent withdraws it.
    std::vector<IncidentChange> acknowledge(qint64 id, const std::optional<Acknowledgement> &acknowledgement);
    void setMaintenance(std::vector<MaintenanceWindow> windows) { m_windows = std::move(windows); }
    const std::vector<MaintenanceWindow> &maintenance() const { return m_windows; }
    /// A stalled VPN looks like a dead site. With this, that time is left for a recorder's history to fill.
    void leaveSilenceToRecorder(bool leaves) { m_leavesSilence = leaves; }

    /// Oldest first.
    std::vector<Incident> open() const;
    /// With those that are yet to last, and those that ended lately.
    const std::list<IncidentTrack> &tracks() const { return m_tracks; }
    const UptimeTracker &uptime() const { return m_uptime; }
    /// How users fare now; absent while the cluster cannot be seen.
    std::optional<UptimeSpan> present() const;
    qint64 nextId() const { return m_nextId; }

private:
    static constexpr qint64 FirstProvisionalId = 1'000'000;

    template <class Fits>
    IncidentTrack *findOpen(Fits fits);
    IncidentTrack *twinOf(const Incident &other);
    void renumber(IncidentTrack &track, qint64 id);
    bool followClock(const ClusterState &state);
    void followTime(const ClusterState &state, bool isUnbroken);
    void match(const ClusterState &state, const Diagnosis &diagnosis);
    IncidentTrack *trackFor(const ClusterState &state, const Problem &problem, const QSet<QString> &kin);
    void see(const ClusterState &state, const Problem &problem, IncidentTrack &track, bool isTold);
    void absorbInto(IncidentTrack &track, const ClusterFile &file, const Problem &problem);
    void noteChange(const Incident &before, IncidentTrack &track);

    std::list<IncidentTrack> m_tracks;
    HarmLedger m_harms;
    UptimeTracker m_uptime;
    std::vector<MaintenanceWindow> m_windows;
    std::vector<IncidentChange> m_changes;
    QSet<QString> m_enriched; ///< the keys of those with more to tell since the last snapshot
    QJsonObject m_recollection;
    std::tuple<qint64, State, std::size_t, bool> m_look;
    QDateTime m_startedAt;
    std::optional<Milliseconds> m_suspended;
    std::optional<qint64> m_clockOffset; ///< of the wall clock, from the time that has really passed
    qint64 m_jumpedAt = 0;               ///< the last snapshot before the clock jumped, in the new time
    qint64 m_recalledAt = 0, m_watchedAt = 0, m_downtimeAt = 0, m_staleUntil = 0;
    qint64 m_nextId = 1, m_nextProvisionalId = FirstProvisionalId;
    bool m_isStored = false, m_leavesSilence = false, m_isFollowing = false;
};

} // namespace rollcall
