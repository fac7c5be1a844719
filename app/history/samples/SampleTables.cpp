// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/samples/SampleTables.h"

#include "history/samples/SampleLines.h"

#include <QJsonDocument>
#include <QSqlQuery>
#include <QVariant>
#include <algorithm>
#include <limits>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Former names are events beyond the end of time, where no reader looks. Another table would make it another format.
constexpr qint64 AtOfRenames = std::numeric_limits<qint64>::max();

qint64 newestOf(const std::vector<TailSample> &batch)
{
    qint64 newest = std::numeric_limits<qint64>::min();
    for (const TailSample &sample : batch)
        newest = std::max(newest, sample.sample.at);
    return newest;
}

QVariantList rowOfEvent(const HistoryEvent &event)
{
    QJsonObject facts = event.facts;
    if (event.notBefore > 0)
        facts.insert(u"notBefore", event.notBefore);
    return {event.at, static_cast<int>(event.kind), event.target.isNull() ? u""_s : event.target,
            QString::fromUtf8(QJsonDocument(facts).toJson(QJsonDocument::Compact))};
}

} // namespace

SampleTables::SampleTables(std::unique_ptr<Database> database, Hook hook)
    : m_database(std::move(database)), m_hook(std::move(hook))
{}

SampleTables::~SampleTables() = default;

bool SampleTables::run(const char *statement, const QVariantList &values, std::unique_ptr<QSqlQuery> *result)
{
    std::unique_ptr<QSqlQuery> own;
    QSqlQuery *query = nullptr;
    // A caller may step through a result while other statements run, so it gets its own statement.
    std::unique_ptr<QSqlQuery> &kept = result ? own : m_prepared[statement];
    if (!kept) {
        kept = std::make_unique<QSqlQuery>(m_database->connection());
        kept->setForwardOnly(true);
        if (!kept->prepare(QString::fromLatin1(statement))) {
            m_error = kept->lastError();
            kept.reset();
            return false;
        }
    }
    query = kept.get();
    for (int i = 0; i < values.size(); ++i)
        query->bindValue(i, values[i]);
    if (!query->exec()) {
        m_error = query->lastError();
        query->finish();
        return false;
    }
    if (result)
        *result = std::move(own);
    return true;
}

std::optional<qint64> SampleTables::number(const char *statement, const QVariantList &values)
{
    if (!run(statement, values))
        return std::nullopt;
    QSqlQuery &query = *m_prepared.at(statement);
    const QVariant value = query.next() ? query.value(0) : QVariant();
    query.finish();
    return value.isNull() ? std::nullopt : std::optional(value.toLongLong());
}

bool SampleTables::next(QSqlQuery &rows)
{
    if (rows.next())
        return true;
    if (storeTroubleOf(rows.lastError()) == StoreTrouble::Damaged)
        noteDamage();
    return false;
}

bool SampleTables::begin()
{
    m_newKeys.clear();
    if (m_hook)
        m_hook(m_database->connection());
    return run("BEGIN IMMEDIATE");
}

bool SampleTables::finish(bool isGood)
{
    if (isGood && !m_database->hasLostLock() && run("COMMIT")) {
        ++m_commits;
        return true;
    }
    const QSqlError why = m_error;
    run("ROLLBACK"); // SQLite may have rolled back already
    m_error = why;
    for (const SeriesKey &key : m_newKeys) {
        const auto found = m_ids.find(key);
        if (found == m_ids.end())
            continue;
        std::erase(m_targets[key.target].series, found->second);
        m_series.erase(found->second);
        m_ids.erase(found);
    }
    return false;
}

bool SampleTables::load()
{
    m_ids.clear();
    m_series.clear();
    m_targets.clear();
    std::unique_ptr<QSqlQuery> rows;
    if (!run("SELECT id, target, metric FROM series", {}, &rows))
        return false;
    while (next(*rows)) {
        const qint64 id = rows->value(0).toLongLong();
        const SeriesKey key{rows->value(1).toString(), rows->value(2).toString()};
        m_ids[key] = id;
        m_series[id].key = key;
        m_targets[key.target].series.push_back(id);
    }
    if (!run("SELECT facts, target FROM event WHERE at = ? ORDER BY id", {AtOfRenames}, &rows))
        return false;
    while (next(*rows))
        m_presentNames.insert(QJsonDocument::fromJson(rows->value(0).toByteArray())[u"former"].toString(),
                              rows->value(1).toString());
    if (!run("SELECT target, until FROM rolled", {}, &rows))
        return false;
    while (next(*rows))
        m_targets[rows->value(0).toString()].rolledUntil = rows->value(1).toLongLong();
    if (!run("SELECT id, target, body FROM tail ORDER BY id", {}, &rows))
        return false;
    while (next(*rows)) {
        const auto samples = samplecodec::decodeTail(rows->value(2).toByteArray());
        // Skip a damaged batch; the others are intact.
        if (!samples) {
            noteDamage();
            continue;
        }
        for (const TailSample &sample : samples.value())
            remember(sample.series, sample.sample);
        m_targets[rows->value(1).toString()].rows.push_back({rows->value(0).toLongLong(), newestOf(samples.value())});
    }
    return true;
}

bool SampleTables::hasSeries(const QString &target) const
{
    const auto found = m_targets.find(target);
    return found != m_targets.end() && !found->second.series.empty();
}

bool SampleTables::rename(const QString &former, const QString &name)
{
    if (hasSeries(name) || !begin())
        return false;
    bool isGood = writeEvent({AtOfRenames, HistoryEvent::Kind::WatchStarted, name, {{u"former"_s, former}}});
    for (const char *statement :
         {"UPDATE series SET target = ? WHERE target = ?", "UPDATE tail SET target = ? WHERE target = ?",
          "UPDATE OR REPLACE rolled SET target = ? WHERE target = ?", "UPDATE event SET target = ? WHERE target = ?"})
        isGood = isGood && run(statement, {name, former});
    return finish(isGood) && load();
}

QString SampleTables::presentName(const QString &target) const
{
    return hasSeries(target) ? target : m_presentNames.value(target, target);
}

void SampleTables::remember(qint64 series, const RawSample &sample)
{
    const auto found = m_series.find(series);
    if (found == m_series.end())
        return;
    auto &tail = found->second.tail;
    if (!tail.empty() && sample.at <= tail.back().at) {
        tail.push_back(sample);
        putInOrder(tail);
    } else {
        tail.push_back(sample);
    }
    Target &target = m_targets[found->second.key.target];
    target.oldest = target.oldest == 0 ? sample.at : std::min(target.oldest, sample.at);
    target.newest = std::max(target.newest, sample.at);
}

std::optional<qint64> SampleTables::seriesOf(const SeriesKey &key)
{
    if (const auto found = m_ids.find(key); found != m_ids.end())
        return found->second;
    static constexpr const char *Insert = "INSERT INTO series(target, metric) VALUES (?, ?)";
    if (!run(Insert, {key.target, key.metric}))
        return std::nullopt;
    const qint64 id = m_prepared.at(Insert)->lastInsertId().toLongLong();
    m_ids[key] = id;
    m_series[id].key = key;
    m_targets[key.target].series.push_back(id);
    m_newKeys.push_back(key);
    return id;
}

bool SampleTables::writeTail(const QString &target, std::span<const TailSample> samples, qint64 *row)
{
    static constexpr const char *Insert = "INSERT INTO tail(target, body) VALUES (?, ?)";
    if (!run(Insert, {target, samplecodec::encodeTail(samples)}))
        return false;
    *row = m_prepared.at(Insert)->lastInsertId().toLongLong();
    return true;
}

bool SampleTables::writeChunk(Tier tier, qint64 series, qint64 period, const QByteArray &body)
{
    return run("INSERT OR REPLACE INTO chunk(tier, series, period, body) VALUES (?, ?, ?, ?)",
               {static_cast<int>(tier), series, period, body});
}

bool SampleTables::writeEvent(const HistoryEvent &event)
{
    return run("INSERT INTO event(at, kind, target, facts) VALUES (?, ?, ?, ?)", rowOfEvent(event));
}

bool SampleTables::removeEvent(const HistoryEvent &event)
{
    return run("DELETE FROM event WHERE at = ? AND kind = ? AND target = ? AND facts = ?", rowOfEvent(event));
}

bool SampleTables::append(std::span<const Sample> samples, std::span<const HistoryEvent> events)
{
    if (!begin())
        return false;
    bool isGood = true;
    std::map<QString, std::vector<TailSample>> batches;
    qint64 previous = 0;
    for (const Sample &sample : samples) {
        // Series mostly come in the order in which they were created, which saves the search.
        const auto next = m_series.find(previous + 1);
        const bool isNext = next != m_series.end() && next->second.key == sample.key;
        const auto series = isNext ? next->first : seriesOf(sample.key);
        isGood = series.has_value();
        if (!isGood)
            break;
        batches[sample.key.target].push_back({*series, {sample.at, sample.value}});
        previous = std::min(*series, std::numeric_limits<qint64>::max() - 1);
    }
    std::map<QString, qint64> rows;
    for (const auto &[target, batch] : batches)
        isGood = isGood && writeTail(target, batch, &rows[target]);
    for (const HistoryEvent &event : events)
        isGood = isGood && writeEvent(event);
    if (!finish(isGood))
        return false;
    for (const auto &[target, batch] : batches) {
        m_targets[target].rows.push_back({rows[target], newestOf(batch)});
        for (const TailSample &sample : batch)
            remember(sample.series, sample.sample);
    }
    return true;
}

int SampleTables::rowsAffected(const char *statement) const
{
    return m_prepared.at(statement)->numRowsAffected();
}

} // namespace rollcall
