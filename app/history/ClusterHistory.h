// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "diagnosis/EventDetector.h"
#include "history/WatchObserver.h"
#include "history/incidents/IncidentStore.h"
#include "history/samples/Series.h"

#include <QObject>
#include <map>

namespace rollcall {

class AnswerFetch;
class FlightRecorder;
class SampleStore;
struct HistoryExcerpt;

/// Everything stored about one cluster: its figures, events, incidents, and raw answers of the last day. The
/// watch passes in all data; slow work runs on the threads of the stores. If nothing can be written, incidents
/// are still kept in memory.
class ClusterHistory final : public QObject, public WatchObserver
{
    Q_OBJECT

public:
    /// `folder` is created if needed. It belongs to this cluster alone. `retries`: as in the watch's options.
    ClusterHistory(const QString &folder, const ClusterFile &file, const Clock &clock, bool retries = true);
    ~ClusterHistory() override;

    /// Applies the retention times of a changed cluster file.
    void setFile(const ClusterFile &file);

    /// See storedhistory.
    const QString &folder() const { return m_folder; }
    SeriesSource &series() const;
    /// Stores simulatedPast() once the first sweep is over.
    void simulatePast() { m_wantsPast = m_isSimulated = true; }
    bool hasSimulatedPast() const { return m_isSimulated; }
    /// The raw answers of the last 24 hours, and the state changes of the last 90 days.
    FlightRecorder &recorder() const;
    /// Oldest first.
    std::vector<Incident> openIncidents() const;
    /// See IncidentStore::read().
    Job readIncidents(qint64 from, qint64 to, int most, std::function<void(std::vector<Incident> &&)> done);
    void acknowledge(qint64 id, const Acknowledgement &acknowledgement);
    const std::vector<MaintenanceWindow> &maintenance() const;
    /// False until the open incidents and the maintenance windows have been read.
    bool isLoaded() const { return !m_loading.isRunning(); }
    void setMaintenance(std::vector<MaintenanceWindow> windows);
    QDateTime utc() const { return m_clock.utc(); }
    /// Why data cannot be stored, and which damaged files were set aside; one English line each. Empty if all is well.
    QStringList troubles() const;
    /// The disk is full, so the newest data is only in memory.
    bool waitsForRoom() const;

    // For HistoryHandover.
    enum class Turn {
        Own,     ///< if another copy writes the files, that is a trouble
        Awaited, ///< another copy may have to let go of them first
        Other    ///< another copy writes them, and numbers the incidents
    };
    /// Call again every second unless isWriter().
    void setTurn(Turn turn);
    bool isWriter() const;

    // For RecorderFetch.
    /// False while the nodes return from a silence: an incident that is refuted before its end would begin anew.
    bool canFill() const;
    /// See IncidentStore::readGaps(). Only gaps that are over.
    Job readGaps(const QString &recorder, qint64 to, std::function<void(std::vector<IncidentStore::Gap> &&)> done);
    /// Stores what is new in the excerpt. The gap is closed last, so that an interrupted call is repeated.
    Job fill(const QString &recorder, HistoryExcerpt excerpt, std::function<void(bool &&)> done);
    /// How the fetching goes, translated; empty if there is nothing to say. One of the troubles().
    const QString &fetchNote() const { return m_fetchNote; }
    void setFetchNote(const QString &note);

    /// Has the raw answers of the times that were filled. Null without a recorder.
    const AnswerFetch *answerFetch() const { return m_answerFetch.get(); }
    void setAnswerFetch(std::shared_ptr<const AnswerFetch> fetch) { m_answerFetch = std::move(fetch); }

    IncidentTracker *tracker() override { return m_book.get(); }
    void answered(const Answer &answer, const Observation &observation, const QString &target) override;
    void observed(const Observation &observation, const QDateTime &utc, const QString &target) override;
    void published(const ClusterStatePtr &state) override;
    void remembered(const GoroutineTracker &past, const QDateTime &utc, const QString &target) override;

Q_SIGNALS:
    /// By a snapshot, a person or another watch. Emitted after the changes have been written.
    void incidentsChanged();
    /// A person acknowledged it here, or took that back. It may be one that only another watch sees.
    void acknowledged(const rollcall::Incident &incident);
    void maintenanceChanged();
    void troublesChanged();
    /// The cluster is seen for the first time, or again after a gap.
    void resumed();

private:
    void addFigures(const Observation &observation, const QDateTime &utc, const QString &target);
    bool isFollowing() const;
    void followRenames(const ClusterFile &file);
    void takeEvents(const ClusterState &state);
    void saveReadings();
    void saveProgress();
    void forgetOld(qint64 now);
    void takeOver();
    void adopt(IncidentStore::Content content, bool wasFollowing);
    void keepOwnEdits(IncidentStore::Content &content, bool wasFollowing);
    void replaceOpen(std::vector<Incident> open, qint64 nextId);
    void fillIncidents(const std::shared_ptr<const HistoryExcerpt> &excerpt, const Job::Link &job,
                       const std::function<void(bool &&)> &done);
    void noticeClock(const QDateTime &utc);
    void apply(const std::vector<IncidentChange> &changes);

    const Clock &m_clock;
    QString m_folder;
    Retention m_retention;
    std::unique_ptr<IncidentTracker> m_book;
    std::shared_ptr<const ClusterFile> m_watched; ///< of the newest state
    EventDetector m_events;
    std::map<qint64, UptimeSpan> m_unsavedUptime; ///< by start
    std::vector<Incident> m_saved;                ///< the open ones, as last written
    bool m_isWatching = false;
    qint64 m_readingsSavedAt = 0; ///< UTC
    TimePoint m_uptimeSavedAt = TimePoint::min();
    IncidentStore m_incidents;
    std::unique_ptr<SampleStore> m_samples;
    std::unique_ptr<FlightRecorder> m_recorder;
    Job m_loading;
    Job m_forgetting;
    bool m_isSimulated = false;
    bool m_wantsPast = false;
    bool m_wantsPastRates = false;
    Job m_takingOver;                 ///< checking whether the other copy of the program has ended
    std::vector<Incident> m_followed; ///< the open ones of the copy that writes
    std::shared_ptr<const AnswerFetch> m_answerFetch;
    Turn m_turn = Turn::Own;
    qint64 m_resumedAt = 0;
    QString m_fetchNote;
    QString m_leftBehind;
    // Monotonic times of the snapshots, because the wall clock may be changed.
    TimePoint m_triedAt = TimePoint::min(); ///< last attempt to take over
    TimePoint m_takenAt = TimePoint::min(); ///< last snapshot passed to the book
    qint64 m_forgottenAt = 0;               ///< when old data was last deleted; UTC, so that a jump is noticed
    QDateTime m_utc;                        ///< time of the last snapshot
};

} // namespace rollcall
