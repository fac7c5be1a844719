// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "health/wording/Wording.h"
#include "incidents/Incident.h"
#include "notify/Notice.h"
#include "notify/QuietHours.h"

#include <QCoreApplication>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace rollcall {

/// Decides which incidents to announce, when, and how often. Announces warnings and critical incidents that are not
/// explained by another incident, not covered by a maintenance window and not acknowledged. Also announces once that
/// this computer is offline. Incidents that begin together share one notice, with the verdict as its title; a single
/// problem has its headline. Depends only on the clock; the sink displays the notices.
class Notifier final
{
    Q_DECLARE_TR_FUNCTIONS(Notifier)

public:
    struct Options
    {
        bool isOn = true;
        QuietHours quiet = {};
        /// Time until the first reminder. The interval doubles each time, up to one day. 0: no reminders.
        Milliseconds firstReminder = std::chrono::minutes(30);
    };

    /// Incidents that begin within this time of each other are announced together.
    static constexpr Milliseconds Gathering = std::chrono::seconds(3);
    static constexpr Milliseconds LongestReminder = std::chrono::hours(24);
    static constexpr std::size_t MostCauses = 5;

    // These rules also hold for alert channels.
    static bool isWorthTelling(const Incident &incident, const QDateTime &now);
    static bool hasWorsened(const Incident &before, const Incident &now);

    /// Clock and sink must outlive this object.
    Notifier(Clock &clock, NoticeSink &sink, Wording wording = {});
    ~Notifier();
    Notifier(const Notifier &) = delete;
    Notifier &operator=(const Notifier &) = delete;

    /// Takes effect at once: if quiet hours have ended with this, notices held back are announced.
    void setOptions(const Options &options);
    const Options &options() const { return m_options; }
    /// Processes changes in a cluster, with its current state. Without changes, only updates the verdict.
    void take(ClusterKey key, const QString &verdict, const ClusterStatePtr &state,
              const std::vector<IncidentChange> &changes);
    /// Call when a cluster is no longer watched; withdraws its notices.
    void forget(ClusterKey key);
    /// Ongoing incidents that were announced but not acknowledged.
    QList<qint64> unacknowledged(ClusterKey key) const;

private:
    /// Incidents announced in one notice.
    struct Batch
    {
        QString group;
        std::set<qint64> lasting;
        std::vector<Incident> over;
        bool isUnverified = false; ///< one of those ended without proof
    };
    struct Cluster
    {
        QString name;
        QString verdict;
        ClusterStatePtr state;
        std::map<qint64, Incident> known; ///< ongoing incidents worth announcing
        std::set<qint64> pending;         ///< not announced yet
        std::set<qint64> flapping;        ///< already announced as flapping
        std::vector<Batch> batches;
        std::vector<Incident> heldOver; ///< ended during quiet hours
        std::set<qint64> held;          ///< began during quiet hours
        std::optional<TimePoint> gatherAt;
        std::optional<TimePoint> remindAt;
        Milliseconds interval{0};
        bool isReminderUp = false;
    };

    void takeChange(ClusterKey key, Cluster &cluster, const IncidentChange &change);
    void followId(ClusterKey key, Cluster &cluster, const Incident &incident);
    void takeOpen(ClusterKey key, Cluster &cluster, const Incident &incident);
    void takeClosed(ClusterKey key, Cluster &cluster, const IncidentChange &change);
    /// Stops tracking an incident that should no longer be announced although it continues.
    void drop(ClusterKey key, Cluster &cluster, qint64 id);
    void tellFlapping(ClusterKey key, Cluster &cluster, const Incident &incident);
    void announce(ClusterKey key, Cluster &cluster);
    void endBatch(ClusterKey key, Cluster &cluster, const Batch &batch);
    void updateBatch(ClusterKey key, Cluster &cluster, const Batch &batch);
    void summarise(ClusterKey key, Cluster &cluster);
    void remind(ClusterKey key, Cluster &cluster);
    void planReminder(Cluster &cluster);
    /// Updates a visible reminder, or withdraws it.
    void correctReminder(ClusterKey key, Cluster &cluster);
    void turn();
    void plan();

    bool wouldBeTold(const Incident &incident) const;
    bool passesNow(Notice::Urgency urgency) const;
    QList<qint64> unacknowledged(const Cluster &cluster) const;
    Notice notice(ClusterKey key, const Cluster &cluster, const QString &group, const QList<qint64> &ids) const;
    QString sentence(const Cluster &cluster, const Incident &incident) const;
    QString after(const Incident &incident) const;
    /// The body of a notice with one cause: whatever the title does not say.
    QString about(const Cluster &cluster, const Incident &incident, const QString &heading) const;
    QString heading(const Cluster &cluster, const Notice &notice, const Incident &worst) const;
    QString causes(const Cluster &cluster, const std::vector<const Incident *> &incidents) const;

    Clock &m_clock;
    NoticeSink &m_sink;
    Wording m_wording;
    Options m_options;
    std::map<ClusterKey, Cluster> m_clusters;
    std::unique_ptr<Timer> m_timer;
};

} // namespace rollcall
