// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "history/samples/SampleReader.h"

#include <chrono>
#include <set>

namespace rollcall {

/// Folds, rolls up and deletes the samples of a file, slice by slice; see SampleFile::tidy().
class SampleCompactor
{
public:
    enum class Tidied {
        All,        ///< nothing left to do
        Part,       ///< one slice
        Checkpoint, ///< a checkpoint was made instead, which waits for the disk
        Failed
    };

    SampleCompactor(SampleTables &tables, SampleReader &reader, const Retention &retention)
        : m_tables(tables), m_reader(reader), m_retention(retention)
    {}

    Tidied tidy(qint64 now, std::chrono::microseconds slice);
    void setRetention(const Retention &retention);
    void setAgeLimit(qint64 limit);
    /// The next slice begins the target's work again, as after a kill.
    void dropJob() { m_job.reset(); }
    /// After a failed write: frees what can be freed for the next attempt. Keeps error().
    void makeRoom();

private:
    /// The progress of tidying one target.
    struct Job
    {
        enum class Step { Fold, Roll, Mark, Forget, ForgetEvents, Over };
        QString target = {};
        qint64 now = 0;
        qint64 agedUntil = 0; ///< `now`, or the age limit if that is earlier
        qint64 until = 0;     ///< everything older is folded
        qint64 lastRow = 0;   ///< last row of the tail when the job began
        std::vector<qint64> series = {};
        Step step = Step::Fold;
        std::size_t next = 0; ///< index into `series`
        qint64 day = 0;       ///< next day to roll up
        qint64 end = 0;       ///< days before this are complete
        bool hasNewDay = false;
        std::optional<std::vector<qint64>> restarts = {}; ///< restarts within `day`
        std::vector<qint64> folded = {}; ///< in the open transaction; they leave the tail once it is committed
    };

    std::optional<Job> nextJob(qint64 now) const;
    bool advance(Job &job);
    bool foldNext(Job &job);
    bool rollNext(Job &job);
    bool isAllFolded(qint64 now) const;
    bool dropSomeFolded();
    bool forgetNext(Job &job);
    void takeHold(Job &job);
    bool mergeHour(qint64 series, qint64 hour, std::span<const RawSample> samples);
    bool rollUp(qint64 series, qint64 day, std::span<const qint64> restarts);
    /// Deletes some of the rows. `isAll` is false if there may be more.
    bool forgetSome(const char *statement, const QVariantList &values, bool *isAll);
    /// The last point before the day in the coarser tiers; `at` is set to its end.
    std::optional<SeriesPoint> lastBefore(qint64 series, qint64 day);
    bool mergeSpans(qint64 series, Tier tier, qint64 period, qint64 begin, qint64 end,
                    std::span<const SeriesPoint> points);

    SampleTables &m_tables;
    SampleReader &m_reader;
    Retention m_retention;
    qint64 m_ageLimit = std::numeric_limits<qint64>::max();
    std::optional<Job> m_job;
    std::set<qint64> m_foldedRows; ///< rows of the tail that only remain to be deleted
};

} // namespace rollcall
