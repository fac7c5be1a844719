// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "history/Database.h"
#include "history/samples/SampleCodec.h"

#include <QSqlError>
#include <QVariantList>
#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <unordered_map>

class QSqlQuery;

namespace rollcall {

/// The file of a SampleStore, used on the store's thread; every call may block. Samples first go to the tail, with one
/// row per target and batch. Once their hour is over, they are folded into one chunk per series and hour; once their
/// day is over, also into chunks of the coarser tiers. Each call writes in a single transaction. If it fails, nothing
/// has changed and error() has the reason.
class SampleFile
{
public:
    /// Called before each transaction, so that tests can inject faults.
    using Hook = std::function<void(QSqlDatabase &)>;

    static Result<std::unique_ptr<SampleFile>> open(const QString &path, const Retention &retention, Hook hook,
                                                    Database::Mode mode = Database::Mode::Write);
    ~SampleFile();
    SampleFile(const SampleFile &) = delete;
    SampleFile &operator=(const SampleFile &) = delete;

    const Database &database() const { return *m_database; }
    const QSqlError &error() const { return m_error; }

    bool append(std::span<const Sample> samples, std::span<const HistoryEvent> events);

    /// The largest steps take about as long again.
    static constexpr std::chrono::microseconds SliceTime{1000};
    enum class Tidied {
        All,        ///< nothing left to do
        Part,       ///< one slice
        Checkpoint, ///< a checkpoint was made instead, which waits for the disk
        Failed
    };
    /// Folds tails whose hour is over, rolls up completed days and deletes old data. Targets are staggered over five
    /// minutes. Each call runs one slice of a few milliseconds, so that a sweep never waits for a day's roll-up. If the
    /// program is killed between two slices, the work is repeated with the same result.
    /// `slice`: the slice ends with the step that reaches this time; zero: after each step.
    Tidied tidy(qint64 now, std::chrono::microseconds slice = SliceTime);
    /// Takes effect with the next slice.
    void setRetention(const Retention &retention);

    /// `waiting`, `events`: data that has not been written yet.
    SeriesAnswer read(const SeriesQuery &query, std::span<const Sample> waiting, std::span<const HistoryEvent> events);
    std::vector<SeriesInfo> catalogue();

private:
    struct Series
    {
        SeriesKey key = {};
        std::vector<RawSample> tail = {}; ///< sorted by time
    };
    struct Row ///< a row of the tail
    {
        qint64 id = 0;
        qint64 newest = 0; ///< time of its newest sample
    };
    struct Target
    {
        std::vector<qint64> series = {};
        std::vector<Row> rows = {};
        qint64 oldest = 0; ///< time of the oldest sample in the tail; 0: none
        qint64 newest = 0;
        qint64 rolledUntil = 0; ///< the coarser tiers are complete up to this time; 0: nothing yet
        bool forgets = false;   ///< the retention time was changed, so old data must be checked
        qint64 forgottenAt = 0; ///< when old data was last deleted; 0: not by this process
    };
    /// The progress of tidying one target.
    struct Job
    {
        enum class Step { Fold, Roll, Mark, Forget, ForgetEvents, Over };
        QString target = {};
        qint64 now = 0;
        qint64 until = 0;   ///< everything older is folded
        qint64 lastRow = 0; ///< last row of the tail when the job began
        std::vector<qint64> series = {};
        Step step = Step::Fold;
        std::size_t next = 0; ///< index into `series`
        qint64 day = 0;       ///< next day to roll up
        qint64 end = 0;       ///< days before this are complete
        bool hasNewDay = false;
        std::optional<std::vector<qint64>> restarts = {}; ///< restarts within `day`
        std::vector<qint64> folded = {}; ///< in the open transaction; they leave the tail once it is committed
    };

    SampleFile(std::unique_ptr<Database> database, const Retention &retention, Hook hook);
    bool load();
    bool run(const char *statement, const QVariantList &values = {}, std::unique_ptr<QSqlQuery> *result = nullptr);
    bool begin();
    bool finish(bool isGood);
    std::optional<qint64> seriesOf(const SeriesKey &key);
    void remember(qint64 series, const RawSample &sample);
    std::optional<Job> nextJob(qint64 now) const;
    bool advance(Job &job);
    bool foldNext(Job &job);
    bool rollNext(Job &job);
    bool isAllFolded(qint64 now) const;
    bool dropSomeFolded();
    /// After a failed write: frees what can be freed for the next attempt. Keeps error().
    void makeRoom();
    bool forgetNext(Job &job);
    void takeHold(Job &job);
    bool writeTail(const QString &target, std::span<const TailSample> samples, qint64 *row);
    bool mergeHour(qint64 series, qint64 hour, std::span<const RawSample> samples);
    bool rollUp(qint64 series, qint64 day, std::span<const qint64> restarts);
    /// Deletes some of the rows. `isAll` is false if there may be more.
    bool forgetSome(const char *statement, const QVariantList &values, bool *isAll);
    /// The last point before the day in the coarser tiers; `at` is set to its end.
    std::optional<SeriesPoint> lastBefore(qint64 series, qint64 day);
    bool mergeSpans(qint64 series, Tier tier, qint64 period, qint64 begin, qint64 end,
                    std::span<const SeriesPoint> points);
    bool writeChunk(Tier tier, qint64 series, qint64 period, const QByteArray &body);
    std::vector<RawSample> rawOf(qint64 series, qint64 from, qint64 to);
    std::vector<SeriesPoint> spansOf(Tier tier, qint64 series, qint64 from, qint64 to);
    template <class Take>
    void eachChunk(Tier tier, qint64 series, qint64 from, qint64 to, Take take);
    std::optional<qint64> firstPeriod(Tier tier, qint64 series);
    std::vector<HistoryEvent> eventsOf(qint64 from, qint64 to);
    static std::map<QString, std::vector<qint64>> restartsIn(std::span<const HistoryEvent> events);
    SeriesLine lineOf(const SeriesKey &key, const SeriesQuery &query, std::span<const Sample> waiting,
                      const std::map<QString, std::vector<qint64>> &restarts);

    std::unique_ptr<Database> m_database;
    Retention m_retention;
    Hook m_hook;
    QSqlError m_error;
    std::unordered_map<const char *, std::unique_ptr<QSqlQuery>> m_prepared;
    std::map<SeriesKey, qint64> m_ids;
    std::unordered_map<qint64, Series> m_series;
    std::map<QString, Target> m_targets;
    std::vector<SeriesKey> m_newKeys; ///< added in the open transaction
    std::optional<Job> m_job;
    std::set<qint64> m_foldedRows; ///< rows of the tail that only remain to be deleted
    int m_commits = 0;             ///< since the last checkpoint
    samplecodec::Spans m_spans;    ///< a member so that its buffers are reused
};

} // namespace rollcall
