// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "diagnosis/EventDetector.h"
#include "history/WatchObserver.h"
#include "history/incidents/IncidentStore.h"
#include "history/incidents/IncidentTracker.h"
#include "history/samples/Series.h"
#include "history/uptime/UptimeTracker.h"

#include <QObject>

namespace rollcall {

class FlightRecorder;
class SampleStore;

/// Everything stored about one cluster: its figures, events, incidents, and raw answers of the last day. The
/// watch passes in all data; slow work runs on the threads of the stores. If nothing can be written, incidents
/// are still kept in memory.
class ClusterHistory final : public QObject, public WatchObserver
{
    Q_OBJECT

public:
    /// `folder` is created if needed. It belongs to this cluster alone.
    ClusterHistory(const QString &folder, const ClusterFile &file, const Clock &clock, QObject *parent = nullptr);
    ~ClusterHistory() override;

    /// Applies the retention times of a changed cluster file.
    void setFile(const ClusterFile &file);

    /// See storedhistory.
    const QString &folder() const { return m_folder; }
    SeriesSource &series() const;
    /// Stores simulatedPast() once the first sweep is over.
    void simulatePast() { m_wantsPast = true; }
    /// The raw answers of the last 24 hours, and the state changes of the last 90 days.
    FlightRecorder &recorder() const;
    /// Oldest first.
    std::vector<Incident> openIncidents() const { return m_book.open(); }
    /// See IncidentStore::read().
    Job readIncidents(qint64 from, qint64 to, int most, std::function<void(std::vector<Incident> &&)> done);
    void acknowledge(qint64 id, const Acknowledgement &acknowledgement);
    void withdrawAcknowledgement(qint64 id);
    const std::vector<MaintenanceWindow> &maintenance() const { return m_book.maintenance(); }
    /// False until the open incidents and the maintenance windows have been read.
    bool isLoaded() const { return !m_loading.isRunning(); }
    void setMaintenance(std::vector<MaintenanceWindow> windows);
    QDateTime utc() const { return m_clock.utc(); }
    /// Why data cannot be stored, and which damaged files were set aside; one English line each. Empty if all is well.
    QStringList troubles() const;

    void answered(const Answer &answer, const Observation &observation, const QString &target) override;
    void observed(const Observation &observation, const QDateTime &utc, const QString &target) override;
    void published(const ClusterStatePtr &state) override;
    void remembered(const GoroutineTracker &past, const QDateTime &utc, const QString &target) override;

Q_SIGNALS:
    /// Changes caused by a snapshot or by a person. Emitted after they have been written.
    void incidentsChanged(const std::vector<rollcall::IncidentChange> &changes);
    void maintenanceChanged();
    void troublesChanged();

private:
    void addFigures(const Observation &observation, const QDateTime &utc, const QString &target);
    void addUptime(const ClusterState &state);
    void takeOver(TimePoint now);
    void noticeClock(const QDateTime &utc);
    void apply(const std::vector<IncidentChange> &changes);

    const Clock &m_clock;
    QString m_folder;
    Retention m_retention;
    IncidentTracker m_book;
    std::shared_ptr<const ClusterFile> m_watched; ///< of the newest state
    EventDetector m_events;
    UptimeTracker m_uptime;
    TimePoint m_uptimeSavedAt = TimePoint::min();
    IncidentStore m_incidents;
    std::unique_ptr<SampleStore> m_samples;
    std::unique_ptr<FlightRecorder> m_recorder;
    Job m_loading;
    bool m_wantsPast = false;
    bool m_wantsPastRates = false;
    Job m_takingOver; ///< checking whether the other copy of the program has ended
    bool m_hasUnsavedMaintenance = false;
    // Monotonic times of the snapshots, because the wall clock may be changed.
    TimePoint m_triedAt = TimePoint::min(); ///< last attempt to take over
    TimePoint m_takenAt = TimePoint::min(); ///< last snapshot passed to the book
    State m_takenState = State::Ok;
    std::size_t m_takenFindings = 0;
    TimePoint m_forgottenAt = TimePoint::min(); ///< when old incidents were last deleted
    QDateTime m_utc;                            ///< time of the last snapshot
};

} // namespace rollcall
