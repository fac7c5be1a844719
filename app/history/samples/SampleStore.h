// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "history/StoreFile.h"
#include "history/StoreThread.h"
#include "history/samples/Series.h"

#include <QPointer>
#include <map>
#include <memory>

class QSqlDatabase;

namespace rollcall {

struct SampleExcerpt;

/// The samples and events of one cluster, in one file, kept for the configured retention time. Slow work runs on a
/// separate thread. If the file cannot be written, trouble() gives the reason, and existing data stays readable if
/// possible. Belongs to the thread that created it. The destructor writes pending data and waits for that.
class SampleStore : public SeriesSource
{
    Q_OBJECT

public:
    struct Options
    {
        QString path = {};
        Retention retention = {};
        /// Called on the store's thread before each transaction, so that tests can inject faults.
        std::function<void(QSqlDatabase &)> beforeWrite = {};
        /// The most samples to keep while the disk is full; beyond that, the oldest are dropped.
        std::size_t mostWaiting = 1'000'000;
    };

    explicit SampleStore(Options options, QObject *parent = nullptr);
    ~SampleStore() override;

    /// Collects samples until flush(), or until there are many. The samples of a series should be in order of time; a
    /// late one is inserted as long as the raw samples of its day are kept.
    void add(std::vector<Sample> samples);
    void add(HistoryEvent event);
    /// Writes the collected data and tidies the file. Call about once a second. `nowMs` is UTC in
    /// milliseconds since 1970.
    void flush(qint64 nowMs);
    /// See SampleTables::rename(). Does nothing unless this copy can write the file.
    void rename(const QString &former, const QString &name);
    /// Runs `work` on the store's thread once all that was added is in the file; never if another copy writes that. It
    /// replaces work that still waits.
    void afterStoring(std::function<void()> work);
    /// Data beyond the new limits is deleted with the next flush.
    void setRetention(const Retention &retention);
    /// Data does not age beyond this time; see ageLimitOf().
    void setAgeLimit(qint64 limit);
    /// Leaves the file to another copy of the program, or tries at once to take it over.
    void reopen(Database::Mode mode);
    /// See fillSamples().
    Job fill(const SampleExcerpt &excerpt, qint64 nowMs, std::function<void(bool &&)> done);

    Job read(SeriesQuery query, std::function<void(SeriesAnswer &&)> done) override;
    Job catalogue(std::function<void(std::vector<SeriesInfo> &&)> done) override;

    StoreTrouble trouble() const { return m_status.trouble; }
    /// English: which file, why, and a remedy; empty without trouble.
    const QString &detail() const { return m_status.detail; }
    /// See Database::note().
    const QString &note() const { return m_status.note; }

Q_SIGNALS:
    void troubleChanged(); ///< also when the note changes
    /// Everything added before that flush is committed.
    void flushed(qint64 nowMs);
    /// All folding, rolling up and deleting due at that time is done.
    void tidied(qint64 nowMs);

private:
    class Worker;
    void post(std::function<void(Worker &)> work);
    void report(const StoreFile::Status &status);
    void sendBatch();

    std::vector<Sample> m_batch;
    std::vector<HistoryEvent> m_events;
    StoreFile::Status m_status;
    qint64 m_lastGrown = 0;
    StoreThread m_thread;
    Worker *m_worker = nullptr; ///< lives on the thread and is deleted with it
};

} // namespace rollcall
