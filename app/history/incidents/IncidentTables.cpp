// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/incidents/IncidentTables.h"

#include "incidents/IncidentJson.h"

#include <QJsonDocument>
#include <QVariant>

namespace rollcall::incidenttables {

using namespace Qt::StringLiterals;

namespace {

bool insertRow(QSqlQuery &query, const QString &table, const QVariantList &keys, const QJsonObject &content)
{
    if (!query.prepare(u"INSERT OR REPLACE INTO %1 VALUES (%2?)"_s.arg(table, u"?, "_s.repeated(keys.size()))))
        return false;
    for (const QVariant &key : keys)
        query.addBindValue(key);
    query.addBindValue(QString::fromUtf8(QJsonDocument(content).toJson(QJsonDocument::Compact)));
    return query.exec();
}

} // namespace

const Database::Schema &schema()
{
    static const Database::Schema the{
        .applicationId = 0x526C6349, // "RlcI"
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

QJsonObject contentOf(const QVariant &text)
{
    return QJsonDocument::fromJson(text.toString().toUtf8()).object();
}

QString incidentsWithin(qint64 from, qint64 to, int most)
{
    return u"SELECT content FROM incident WHERE opened <= %1 AND (closed IS NULL OR closed >= %2) "
           "ORDER BY opened DESC, id DESC LIMIT %3"_s.arg(to)
               .arg(from)
               .arg(most);
}

void keepWithin(std::vector<Incident> &incidents, qint64 from, qint64 to, int most)
{
    std::erase_if(incidents, [from, to](const Incident &each) {
        return each.openedAt.toMSecsSinceEpoch() > to || (!each.isOpen() && each.closedAt.toMSecsSinceEpoch() < from);
    });
    std::ranges::sort(incidents, std::greater(),
                      [](const Incident &each) { return std::pair(each.openedAt.toMSecsSinceEpoch(), each.id); });
    incidents.resize(std::min(incidents.size(), std::size_t(most)));
}

bool insert(QSqlQuery &query, const Incident &incident)
{
    const QVariant closed = incident.isOpen() ? QVariant() : QVariant(incident.closedAt.toMSecsSinceEpoch());
    return insertRow(query, u"incident"_s, {incident.id, incident.openedAt.toMSecsSinceEpoch(), closed},
                     toJson(incident)) &&
           // Stored separately, so that ids are not reused after an incident was deleted.
           query.exec(u"UPDATE next SET id = max(id, %1)"_s.arg(incident.id + 1));
}

bool insert(QSqlQuery &query, const UptimeSpan &span)
{
    return insertRow(query, u"uptime"_s, {span.from, span.to}, toJson(span));
}

bool insert(QSqlQuery &query, const MaintenanceWindow &window)
{
    return insertRow(query, u"maintenance"_s, {window.id}, toStoredJson(window));
}

} // namespace rollcall::incidenttables
