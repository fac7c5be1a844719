// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/StoreThread.h"
#include "history/WatchObserver.h"
#include "history/recording/RecordingExport.h"
#include "history/recording/RecordingFile.h"

#include <QObject>
#include <functional>

namespace rollcall {

/// Records one watch in one file: the raw answers of the last 24 hours, without secrets and with equal bodies stored
/// once; every moment at which the rules ran, so that they can be replayed; and all state changes of the last 90 days.
/// Works on its own thread behind a bounded queue. All times come from the data. If it cannot write, it reports
/// trouble() and the watch continues. On a full disk, the newest entries wait in memory.
class FlightRecorder final : public QObject, public WatchObserver
{
    Q_OBJECT

public:
    using Options = RecordingFile::Options;

    FlightRecorder(QString path, Options options, QObject *parent = nullptr);
    /// Writes everything that is queued first. Cancels unfinished exports. Leaves a single file without a log beside
    /// it, unless another process has it open.
    ~FlightRecorder() override;

    /// Whether a recording can be written there: the path is free, or it is an existing recording. Changes nothing
    /// else. For commands; it opens the file, so do not call it on a thread that must not block. After the error
    /// `recording.no_space`, a recorder may be started, and writes once there is space.
    static Result<void> prepare(const QString &path);

    void answered(const Answer &answer, const Observation &observation, const QString &target) override;
    void observed(const Observation &observation, const QDateTime &utc, const QString &target) override;
    void published(const ClusterStatePtr &state) override;
    void remembered(const GoroutineTracker &past, const QDateTime &utc, const QString &target) override;

    /// Exports a time range as a separate file that can be opened on another machine, with complete state from its
    /// first moment on. An existing file is replaced only once everything is written. Errors: `recording.empty`
    /// (nothing was recorded in that range), `recording.unwritable` and `recording.unavailable` (with path and reason),
    /// `recording.cancelled`. Recording continues meanwhile.
    /// `progress` may be read at any time, or be null.
    Job exportTo(const QString &path, const QDateTime &from, const QDateTime &to,
                 std::function<void(Result<void> &&)> done, std::shared_ptr<ExportProgress> progress = {});
    /// The newest state changes in the time range, newest first, at most `most`. Times are UTC in
    /// milliseconds since 1970.
    Job readChanges(qint64 from, qint64 to, int most, std::function<void(std::vector<StateChange> &&)> done);
    /// The changes and gaps within that time. What cannot be read is a gap.
    Job readOutline(const QDateTime &from, const QDateTime &to, Milliseconds shortestGap,
                    std::function<void(RecordingOutline &&)> done);
    /// The time range that can be exported.
    Job readSpan(std::function<void(RecordedSpan &&)> done);
    /// See RecordingFile::reopen().
    void reopen(Database::Mode mode);
    /// Entries do not age beyond this time; see ageLimitOf().
    void setAgeLimit(qint64 limit);
    /// Adds the changes that another recorder saw.
    Job fill(const ChangeRows &changes, std::function<void(bool &&)> done);

    StoreTrouble trouble() const { return m_trouble; }
    QString detail() const { return m_detail; }
    /// What a person should know although recording works again: an earlier file was damaged, or entries are
    /// missing. The note about a gap disappears an hour after the last loss, by the snapshots' times. English;
    /// empty if there is nothing.
    QString note() const;
    /// Entries lost since construction, because they could not be written or because the disk was too slow.
    qint64 lost() const { return m_lost; }

Q_SIGNALS:
    /// Also emitted when the note changes.
    void troubleChanged();
    /// A new state change can be read.
    void changed();

private:
    class Worker;
    struct Queue;
    void push(RecordedItem &&item);
    void lose(qint64 count, const QDateTime &utc);
    void tellGap(const QDateTime &now);
    void report(StoreTrouble trouble, const QString &detail, const QString &note);

    const QString m_path;
    std::shared_ptr<Queue> m_queue;
    StoreThread m_thread;
    Worker *m_worker;
    StoreTrouble m_trouble = StoreTrouble::None;
    QString m_detail;
    QString m_note;
    qint64 m_lost = 0;
    /// Recently lost entries.
    struct Gap
    {
        qint64 count = 0;
        QDateTime first;
        QDateTime last;
        QDateTime toldAt; ///< when the gap was last reported, by the snapshots' times
        qint64 told = 0;  ///< how many of `count` have been reported
    };
    std::optional<Gap> m_gap;
    std::optional<StoreThread> m_exports; ///< from the first export on
};

} // namespace rollcall
