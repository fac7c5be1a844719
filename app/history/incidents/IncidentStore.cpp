// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/incidents/IncidentStore.h"

#include "history/StoredHistory.h"
#include "history/incidents/IncidentJson.h"

#include <QJsonDocument>
#include <QSqlError>
#include <QSqlQuery>
#include <QVariant>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int ApplicationId = 0x526C6349; // "RlcI"

const Database::Schema &schema()
{
    static const Database::Schema the{
        .applicationId = ApplicationId,
        .steps = {{("CREATE TABLE incident(id INTEGER PRIMARY KEY, opened INTEGER NOT NULL, closed INTEGER, "
                    "content TEXT NOT NULL)"),
                   "CREATE INDEX incident_opened ON incident(opened)",
                   "CREATE INDEX incident_closed ON incident(closed)",
                   "CREATE TABLE maintenance(id TEXT PRIMARY KEY, content TEXT NOT NULL)",
                   "CREATE TABLE next(id INTEGER NOT NULL)", "INSERT INTO next VALUES (1)"},
                  {"CREATE TABLE uptime(began INTEGER PRIMARY KEY, ended INTEGER NOT NULL, content TEXT NOT NULL)",
                   "CREATE TABLE fetched(recorder TEXT NOT NULL, began INTEGER NOT NULL, ended INTEGER NOT NULL)"}},
        .oldestRead = 1};
    return the;
}

QString compact(const QJsonObject &json)
{
    return QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

QJsonObject objectOf(const QVariant &text)
{
    return QJsonDocument::fromJson(text.toString().toUtf8()).object();
}

bool insertSpan(QSqlQuery &query, const UptimeSpan &span)
{
    query.prepare(u"INSERT OR REPLACE INTO uptime(began, ended, content) VALUES (?, ?, ?)"_s);
    query.addBindValue(span.from);
    query.addBindValue(span.to);
    query.addBindValue(compact(toJson(span)));
    return query.exec();
}

std::vector<Incident> readIncidents(QSqlQuery &query, qint64 from, qint64 to, int most)
{
    std::vector<Incident> incidents;
    query.prepare(u"SELECT content FROM incident WHERE opened <= ? AND (closed IS NULL OR closed >= ?) "
                  "ORDER BY opened DESC, id DESC LIMIT ?"_s);
    query.addBindValue(to);
    query.addBindValue(from);
    query.addBindValue(most);
    if (query.exec()) {
        while (query.next()) {
            if (auto incident = incidentFrom(objectOf(query.value(0))))
                incidents.push_back(std::move(*incident));
        }
    }
    return incidents;
}

} // namespace

Result<std::vector<Incident>> storedhistory::incidents(const QString &folder, qint64 from, qint64 to, int most)
{
    const auto database = Database::open(incidentsIn(folder), schema(), Database::Mode::ReadOnly);
    if (!database)
        return database.error();
    QSqlQuery query(database.value()->connection());
    std::vector<Incident> incidents = readIncidents(query, from, to, most);
    if (query.lastError().isValid())
        return Error{u"history.unavailable"_s, u"%1: %2"_s.arg(incidentsIn(folder), query.lastError().text())};
    return incidents;
}

Result<std::vector<UptimeSpan>> storedhistory::uptime(const QString &folder, qint64 from, qint64 to)
{
    const auto database = Database::open(incidentsIn(folder), schema(), Database::Mode::ReadOnly);
    if (!database)
        return database.error();
    std::vector<UptimeSpan> spans;
    if (!database.value()->connection().tables().contains(u"uptime"))
        return spans;
    QSqlQuery query(database.value()->connection());
    query.prepare(u"SELECT content FROM uptime WHERE began <= ? AND ended >= ? ORDER BY began"_s);
    query.addBindValue(to);
    query.addBindValue(from);
    for (query.exec(); query.next();) {
        if (auto span = uptimeSpanFrom(objectOf(query.value(0))))
            spans.push_back(*std::move(span));
    }
    if (query.lastError().isValid())
        return Error{u"history.unavailable"_s, u"%1: %2"_s.arg(incidentsIn(folder), query.lastError().text())};
    return spans;
}

/// Lives on the store's thread and opens the file on first use.
class IncidentStore::Worker
{
public:
    Worker(IncidentStore &owner, QString path)
        : m_file(std::move(path), schema(),
                 [to = &owner, link = owner.m_thread.owner()](const StoreFile::Status &status) {
                     link.post([to, status] { to->report(status); });
                 })
    {}

    Content load()
    {
        Content content;
        if (!m_file.database())
            return content;
        QSqlQuery query(m_file.database()->connection());
        if (query.exec(u"SELECT content FROM incident WHERE closed IS NULL ORDER BY id"_s)) {
            while (query.next()) {
                if (auto incident = incidentFrom(objectOf(query.value(0))))
                    content.open.push_back(std::move(*incident));
            }
        }
        if (query.exec(u"SELECT max(coalesce((SELECT max(id) + 1 FROM incident), 1), (SELECT id FROM next))"_s) &&
            query.next())
            content.nextId = query.value(0).toLongLong();
        if (query.exec(u"SELECT content FROM maintenance ORDER BY id"_s)) {
            while (query.next()) {
                if (auto window = maintenanceFrom(objectOf(query.value(0))))
                    content.maintenance.push_back(std::move(*window));
            }
        }
        m_file.check(query.lastError());
        return content;
    }

    std::optional<Content> takeOver()
    {
        if (!m_file.takeOver())
            return std::nullopt;
        return load();
    }

    std::vector<Incident> read(qint64 from, qint64 to, int most)
    {
        if (!m_file.database())
            return {};
        QSqlQuery query(m_file.database()->connection());
        std::vector<Incident> incidents = readIncidents(query, from, to, most);
        m_file.check(query.lastError());
        return incidents;
    }

    bool write(const std::vector<Incident> &incidents, const std::vector<qint64> &removed = {})
    {
        return m_file.transaction([&](QSqlQuery &query) {
            const auto remove = [&query](qint64 id) {
                return query.exec(u"DELETE FROM incident WHERE id = %1"_s.arg(id));
            };
            bool isDone = std::ranges::all_of(removed, remove) &&
                          query.prepare(u"INSERT OR REPLACE INTO incident(id, opened, closed, content) "
                                        "VALUES (?, ?, ?, ?)"_s);
            qint64 next = 0;
            for (const Incident &incident : incidents) {
                query.addBindValue(incident.id);
                query.addBindValue(incident.openedAt.toMSecsSinceEpoch());
                query.addBindValue(incident.isOpen() ? QVariant(QMetaType::fromType<qint64>())
                                                     : QVariant(incident.closedAt.toMSecsSinceEpoch()));
                query.addBindValue(compact(toJson(incident)));
                isDone = isDone && query.exec();
                next = std::max(next, incident.id + 1);
            }
            // Stored separately, so that ids are not reused after an incident was deleted.
            isDone = isDone && query.prepare(u"UPDATE next SET id = max(id, ?)"_s);
            query.addBindValue(next);
            return isDone && query.exec();
        });
    }

    void writeMaintenance(const std::vector<MaintenanceWindow> &windows)
    {
        m_file.transaction([&](QSqlQuery &query) {
            bool isDone = query.exec(u"DELETE FROM maintenance"_s) &&
                          query.prepare(u"INSERT INTO maintenance(id, content) VALUES (?, ?)"_s);
            for (const MaintenanceWindow &window : windows) {
                query.addBindValue(window.id);
                query.addBindValue(compact(toJson(window)));
                isDone = isDone && query.exec();
            }
            return isDone;
        });
    }

    void writeUptime(const UptimeSpan &span)
    {
        m_file.transaction([&span](QSqlQuery &query) { return insertSpan(query, span); });
    }

    bool markFetched(const QString &recorder, Gap gap, const std::vector<UptimeSpan> &spans)
    {
        return m_file.transaction([&](QSqlQuery &query) {
            if (!std::ranges::all_of(spans, [&query](const UptimeSpan &span) { return insertSpan(query, span); }))
                return false;
            query.prepare(u"INSERT INTO fetched VALUES (?, %1, %2)"_s.arg(gap.first).arg(gap.second));
            query.addBindValue(recorder);
            return query.exec();
        });
    }

    std::vector<Gap> gaps(const QString &recorder, qint64 from, qint64 to)
    {
        if (!m_file.database())
            return {};
        QSqlQuery query(m_file.database()->connection());
        query.prepare(
            u"SELECT began, ended FROM uptime WHERE ended > %1 UNION ALL SELECT began, ended FROM fetched WHERE recorder = ?"_s
                .arg(from));
        query.addBindValue(recorder);
        std::vector<UptimeSpan> known;
        for (query.exec(); query.next();)
            known.push_back({query.value(0).toLongLong(), query.value(1).toLongLong()});
        return query.lastError().isValid() ? std::vector<Gap>() : unwatchedWithin(known, from, to);
    }

    void forget(qint64 before)
    {
        m_file.transaction([before](QSqlQuery &query) {
            return query.exec(u"DELETE FROM incident WHERE closed < %1"_s.arg(before)) &&
                   query.exec(u"DELETE FROM fetched WHERE ended < %1"_s.arg(before)) &&
                   query.exec(u"DELETE FROM uptime WHERE ended < %1"_s.arg(before));
        });
    }

    void setMode(Database::Mode mode) { m_file.setMode(mode); }
    void close() { m_file.close(); }

private:
    StoreFile m_file;
};

IncidentStore::IncidentStore(QString path, QObject *parent)
    : QObject(parent), m_worker(m_thread.make<Worker>(*this, std::move(path)))
{}

IncidentStore::~IncidentStore()
{
    m_thread.post([worker = m_worker] { worker->close(); });
}

Job IncidentStore::load(std::function<void(Content &&)> done)
{
    return m_thread.ask<Content>([worker = m_worker] { return worker->load(); }, std::move(done));
}

Job IncidentStore::takeOver(std::function<void(std::optional<Content> &&)> done)
{
    return m_thread.ask<std::optional<Content>>([worker = m_worker] { return worker->takeOver(); }, std::move(done));
}

Job IncidentStore::read(qint64 from, qint64 to, int most, std::function<void(std::vector<Incident> &&)> done)
{
    return m_thread.ask<std::vector<Incident>>(
        [worker = m_worker, from, to, most] { return worker->read(from, to, most); }, std::move(done));
}

void IncidentStore::write(std::vector<Incident> incidents)
{
    if (incidents.empty())
        return;
    m_thread.post([worker = m_worker, incidents = std::move(incidents)] { worker->write(incidents); });
}

void IncidentStore::writeMaintenance(std::vector<MaintenanceWindow> windows)
{
    m_thread.post([worker = m_worker, windows = std::move(windows)] { worker->writeMaintenance(windows); });
}

void IncidentStore::writeUptime(const std::optional<UptimeSpan> &span)
{
    if (span && span->from < span->to)
        m_thread.post([worker = m_worker, span = *span] { worker->writeUptime(span); });
}

void IncidentStore::setMode(Database::Mode mode)
{
    m_thread.post([worker = m_worker, mode] { worker->setMode(mode); });
}

Job IncidentStore::replace(const std::vector<Incident> &incidents, const std::vector<qint64> &removed,
                           std::function<void(bool &&)> done)
{
    Job job = m_thread.startJob();
    m_thread.post([=, worker = m_worker, reply = job.replyTo(std::move(done))] {
        reply.send(worker->write(incidents, removed));
    });
    return job;
}

Job IncidentStore::readGaps(const QString &recorder, qint64 from, qint64 to,
                            std::function<void(std::vector<Gap> &&)> done)
{
    return m_thread.ask<std::vector<Gap>>([=, worker = m_worker] { return worker->gaps(recorder, from, to); },
                                          std::move(done));
}

Job IncidentStore::markFetched(const QString &recorder, Gap gap, const std::vector<UptimeSpan> &spans,
                               std::function<void(bool &&)> done)
{
    return m_thread.ask<bool>([=, worker = m_worker] { return worker->markFetched(recorder, gap, spans); },
                              std::move(done));
}

void IncidentStore::forget(qint64 before)
{
    m_thread.post([worker = m_worker, before] { worker->forget(before); });
}

void IncidentStore::report(const StoreFile::Status &status)
{
    m_status = status;
    Q_EMIT troubleChanged();
}

} // namespace rollcall
