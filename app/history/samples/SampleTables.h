// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/Database.h"
#include "history/samples/SampleCodec.h"

#include <QSqlError>
#include <QVariantList>
#include <functional>
#include <map>
#include <optional>
#include <unordered_map>

class QSqlQuery;

namespace rollcall {

/// The statements and transactions of a SampleFile, and its tail, of which a copy stays in memory.
class SampleTables
{
public:
    /// Called before each transaction, so that tests can inject faults.
    using Hook = std::function<void(QSqlDatabase &)>;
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

    SampleTables(std::unique_ptr<Database> database, Hook hook);
    ~SampleTables();
    Q_DISABLE_COPY_MOVE(SampleTables)

    const Database &database() const { return *m_database; }
    const QSqlError &error() const { return m_error; }
    void setError(const QSqlError &error) { m_error = error; }
    bool isDamaged() const { return m_isDamaged || storeTroubleOf(m_error) == StoreTrouble::Damaged; }
    void noteDamage() { m_isDamaged = true; }
    /// Steps through the result of run(), and notes if damage ends it.
    bool next(QSqlQuery &rows);
    bool append(std::span<const Sample> samples, std::span<const HistoryEvent> events);
    bool load();
    /// Gives a target's figures and events another name, unless that has figures of its own.
    bool rename(const QString &former, const QString &name);
    /// Under which the figures of that target are now. Closed incidents ask for them by the names of their time.
    QString presentName(const QString &target) const;
    bool run(const char *statement, const QVariantList &values = {}, std::unique_ptr<QSqlQuery> *result = nullptr);
    /// The one number that a statement selects; absent if it is null or fails. Prepares the statement only once.
    std::optional<qint64> number(const char *statement, const QVariantList &values);
    bool begin();
    bool finish(bool isGood);
    // Within a transaction.
    /// Adds the series if it is new.
    std::optional<qint64> seriesOf(const SeriesKey &key);
    bool writeChunk(Tier tier, qint64 series, qint64 period, const QByteArray &body);
    bool writeEvent(const HistoryEvent &event);
    bool removeEvent(const HistoryEvent &event);

    /// By the last run() of that statement without a result.
    int rowsAffected(const char *statement) const;
    int commits() const { return m_commits; }
    void addCommits(int count) { m_commits += count; }
    void resetCommits() { m_commits = 0; }

    const std::map<SeriesKey, qint64> &ids() const { return m_ids; }
    std::unordered_map<qint64, Series> &series() { return m_series; }
    std::map<QString, Target> &targets() { return m_targets; }

private:
    bool hasSeries(const QString &target) const;
    void remember(qint64 series, const RawSample &sample);
    bool writeTail(const QString &target, std::span<const TailSample> samples, qint64 *row);

    std::unique_ptr<Database> m_database;
    Hook m_hook;
    QSqlError m_error;
    bool m_isDamaged = false;
    std::unordered_map<const char *, std::unique_ptr<QSqlQuery>> m_prepared;
    std::map<SeriesKey, qint64> m_ids;
    std::unordered_map<qint64, Series> m_series;
    std::map<QString, Target> m_targets;
    QHash<QString, QString> m_presentNames; ///< by former name
    std::vector<SeriesKey> m_newKeys;       ///< added in the open transaction
    int m_commits = 0;                      ///< since the last checkpoint
};

} // namespace rollcall
