// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/Database.h"
#include "history/StateChange.h"
#include "history/recording/AnswerCodec.h"
#include "history/recording/ObservationCodec.h"
#include "history/recording/RecordingOutline.h"
#include "history/samples/BaselineCodec.h"
#include "redaction/Redaction.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QVariant>
#include <map>

class QSqlQuery;

namespace rollcall {

struct ChangeRows;
class RecordedPeople;

/// The schema of recordings, shared with their readers.
const Database::Schema &recordingSchema();
/// Type of a row in the table `entry`.
enum class RecordedKind { Answer = 0, Snapshot = 1, Observation = 2, Past = 3 };
/// Bits of a snapshot's `flags`.
enum RecordedFlag {
    WasFirstSweep = 1,
    WasPaused = 2,
    LeadsIn = 4,        ///< replayed to build up state, not shown
    WasOneRound = 8,    ///< see Watch::Options::isOneRound
    WasNotRetried = 16, ///< of a single round, whose session never waits for confirmations
};
/// The origin of monotonic times in a recording.
inline constexpr TimePoint RecordingEpoch{std::chrono::hours(1)};

/// The first and last moment that can be shown; both invalid if there is none.
struct RecordedSpan
{
    QDateTime from;
    QDateTime to;
    /// State changes up to this time were deleted early to save space. Invalid: none were.
    QDateTime changesGoneTo = {};
};

/// One item to be recorded.
struct RecordedItem
{
    std::optional<RecordedAnswer> answer;
    std::optional<RecordedObservation> observation;
    ClusterStatePtr state;
    std::shared_ptr<const RecordedBaseline> past;
    int flags = 0; ///< of a snapshot, besides those that follow from its state

    qint64 size() const { return answer ? bodyOf(answer->answer.result).size() : 0; }
    QDateTime utc() const;
};

/// Prepares and runs a statement. On failure, returns false and sets `error`.
bool runStatement(QSqlQuery &query, const QString &statement, const QVariantList &values, QSqlError &error);

/// A recording on disk. Belongs to the thread that first uses it. All calls may block on the disk.
class RecordingFile
{
public:
    struct Options
    {
        std::chrono::milliseconds answers{std::chrono::hours(24)};
        std::chrono::milliseconds changes{std::chrono::hours(24 * 90)};
        bool retries = true; ///< as in the watch's options
        /// If the file grows beyond this size, the oldest answers are deleted early, except those of the last hour. If
        /// that is not enough, the oldest state changes follow, with the same limit.
        qint64 mostBytes = qint64(4) * 1024 * 1024 * 1024;
        bool hidesPeople = false; ///< for a recording that is made to be passed on
    };

    RecordingFile(QString path, Options options);
    ~RecordingFile();

    /// Writes all items or none. A damaged file is set aside and replaced by a new one. If the disk is full or another
    /// copy is writing, later calls try again. Returns false on failure; see trouble().
    bool write(const std::vector<RecordedItem> &items);
    /// Opens the file so that others can read it. `recording.unavailable` gives the reason if that fails.
    Result<void> prepareReading();
    /// See FlightRecorder::readChanges().
    std::vector<StateChange> changes(qint64 from, qint64 to, int most);
    RecordedSpan span();
    /// See FlightRecorder::readOutline().
    RecordingOutline outline(const QDateTime &from, const QDateTime &to, Milliseconds shortestGap);
    /// Leaves a single file, without a log beside it. The next use reopens it.
    void close();
    /// Leaves the file to another copy of the program, or tries at once to take it over.
    void reopen(Database::Mode mode);
    bool fill(const ChangeRows &given);
    /// See ageLimitOf().
    void setAgeLimit(qint64 limit);

    StoreTrouble trouble() const { return m_trouble; }
    /// English, with the path and a remedy; empty without trouble.
    const QString &detail() const { return m_detail; }
    /// What happened to an earlier file, in English; empty if nothing.
    const QString &note() const { return m_note; }
    /// Differs whenever a state change was written, also by another copy of the program.
    qint64 changeMark();

private:
    bool open();
    bool run(QSqlQuery &query, const QString &statement, const QVariantList &values = {});
    struct Packed
    {
        QByteArray content;
        QVariant base; ///< id of the row that the content is relative to; null: none
    };
    std::optional<QVariant> keep(const QByteArray &content, const QString &place);
    Packed pack(const QByteArray &content, const QString &place) const;
    std::optional<Packed> packEntry(const QByteArray &content, const QString &place);
    void setBase(const QString &place, qint64 id, const QByteArray &content, qsizetype alone);
    void forgetBases();
    bool write(const RecordedItem &item);
    /// For statements that each answer needs. Null on failure.
    QSqlQuery *runPrepared(const QString &statement, const QVariantList &values);
    bool writeAnswer(const RecordedAnswer &given);
    bool writeObservation(const RecordedObservation &given);
    bool writePast(const RecordedBaseline &recorded);
    bool writeState(const ClusterState &state, int flags);
    bool prune();
    bool removeEntries(qint64 before);
    bool removeChanges(qint64 last, bool &isDone);
    std::optional<qint64> bytesInUse();
    void takeTime(qint64 utc);
    void suffer(const QSqlError &error);
    void begin(const QString &setAsideAs);
    qint64 nanoseconds(TimePoint at) const;

    QString m_path;
    Options m_options;
    Database::Mode m_mode = Database::Mode::Write;
    Redaction m_redaction;                    ///< finds secrets by their form; known secrets have already been removed
    std::unique_ptr<RecordedPeople> m_people; ///< null: they are not hidden
    std::unique_ptr<Database> m_database;
    std::map<QString, QSqlQuery> m_prepared; ///< by statement; only during a transaction
    QSqlError m_error;
    StoreTrouble m_trouble = StoreTrouble::None;
    QString m_detail;
    QString m_note;
    qint64 m_retryAt = 0; ///< not reopened before this time; uses the times of the data

    struct Base
    {
        qint64 id = 0;
        QByteArray content;
        qsizetype alone = 0; ///< size in bytes when packed without a base
    };
    std::map<QString, Base> m_bases; ///< by origin of the content
    qint64 m_baseBytes = 0;
    qint64 m_session = 0;
    TimePoint m_epoch;
    bool m_hasTakenOver = false; ///< and no snapshot was written since
    TimePoint m_completeAt = TimePoint::min();
    std::shared_ptr<const ClusterFile> m_file;
    QString m_outline;
    qint64 m_changesWritten = 0;
    qint64 m_newest = 0;
    qint64 m_pruned = 0;
    qint64 m_ageLimit = std::numeric_limits<qint64>::max();
};

} // namespace rollcall
