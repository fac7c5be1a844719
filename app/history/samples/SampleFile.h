// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/samples/SampleCompactor.h"
#include "history/samples/SampleExcerpt.h"

namespace rollcall {

/// The file of a SampleStore, used on the store's thread; every call may block. Samples first go to the tail, with one
/// row per target and batch. Once their hour is over, they are folded into one chunk per series and hour; once their
/// day is over, also into chunks of the coarser tiers. Each call writes in a single transaction. If it fails, nothing
/// has changed and error() has the reason.
class SampleFile
{
public:
    using Hook = SampleTables::Hook;

    static Result<std::unique_ptr<SampleFile>> open(const QString &path, const Retention &retention, Hook hook,
                                                    Database::Mode mode = Database::Mode::Write);

    const Database &database() const { return m_tables.database(); }
    const QSqlError &error() const { return m_tables.error(); }
    /// Says in English that a read has run into damage; empty if none has.
    QString damage() const;

    bool append(std::span<const Sample> samples, std::span<const HistoryEvent> events);
    void rename(const QString &former, const QString &name)
    {
        m_compactor.dropJob();
        m_tables.rename(former, name);
    }

    /// The largest steps take about as long again.
    static constexpr std::chrono::microseconds SliceTime{1000};
    using Tidied = SampleCompactor::Tidied;
    /// Folds tails whose hour is over, rolls up completed days and deletes old data. Targets are staggered over five
    /// minutes. Each call runs one slice of a few milliseconds, so that a sweep never waits for a day's roll-up. If the
    /// program is killed between two slices, the work is repeated with the same result.
    /// `slice`: the slice ends with the step that reaches this time; zero: after each step.
    Tidied tidy(qint64 now, std::chrono::microseconds slice = SliceTime) { return m_compactor.tidy(now, slice); }
    /// Takes effect with the next slice.
    void setRetention(const Retention &retention) { m_compactor.setRetention(retention); }
    void setAgeLimit(qint64 limit) { m_compactor.setAgeLimit(limit); }

    /// `waiting`, `events`: data that has not been written yet.
    SeriesAnswer read(const SeriesQuery &query, std::span<const Sample> waiting, std::span<const HistoryEvent> events)
    {
        return m_reader.read(query, waiting, events);
    }
    std::vector<SeriesInfo> catalogue() { return m_reader.catalogue(); }
    /// Unlike the catalogue, this reads nothing.
    const std::map<SeriesKey, qint64> &ids() const { return m_tables.ids(); }

    SampleExcerpt excerpt(qint64 from, qint64 to) { return sampleExcerptOf(m_tables, from, to); }
    bool fill(const SampleExcerpt &excerpt, qint64 now) { return fillSamples(m_tables, excerpt, now); }

private:
    SampleFile(std::unique_ptr<Database> database, const Retention &retention, Hook hook);

    SampleTables m_tables;
    SampleReader m_reader;
    SampleCompactor m_compactor;
};

} // namespace rollcall
