// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/StoredHistory.h"

#include "history/CborMap.h"
#include "history/RowSalvage.h"
#include "history/incidents/IncidentTables.h"
#include "history/samples/SampleFile.h"
#include "incidents/IncidentJson.h"

#include <limits>

namespace rollcall::storedhistory {

using namespace Qt::StringLiterals;

namespace {

/// The rows that `statement` selects; from a damaged table, all that can be read.
template <class Row>
Result<std::vector<Row>> readRows(const QString &folder, const QString &table, const QString &statement,
                                  std::optional<Row> (*parse)(const QJsonObject &), QString *damage)
{
    const QString path = incidentsIn(folder);
    const auto database = Database::open(path, incidenttables::schema(), Database::Mode::Salvage);
    if (!database)
        return database.error();
    const QSqlDatabase &connection = database.value()->connection();
    std::vector<Row> rows;
    if (!connection.tables().contains(table))
        return rows;
    bool isDamaged = false;
    const auto take = [&](const QVariant &text) {
        const QJsonObject content = incidenttables::contentOf(text);
        isDamaged = isDamaged || content.isEmpty();
        if (std::optional<Row> row = parse(content))
            rows.push_back(*std::move(row));
    };
    QSqlQuery query(connection);
    for (query.exec(statement); query.next();)
        take(query.value(0));
    if (const QSqlError error = query.lastError(); error.isValid()) {
        if (!damage || storeTroubleOf(error) != StoreTrouble::Damaged)
            return Error{u"history.unavailable"_s, u"%1: %2"_s.arg(path, error.text())};
        isDamaged = true;
        rows.clear();
        for (const auto &[id, row] : salvageRows(connection, table, {u"content"_s}))
            take(row.first());
    }
    if (isDamaged && damage)
        *damage = u"%1 is damaged, so some incidents or availability may be missing"_s.arg(path);
    return rows;
}

std::optional<Incident> outlineFrom(const QJsonObject &json)
{
    QJsonObject outline = json;
    for (const QStringView key : {u"problem", u"effects", u"changes", u"first", u"message"})
        outline.remove(key);
    if (outline.contains(u"faults"))
        outline.remove(u"evidence");
    return incidentFrom(outline);
}

} // namespace

QString samplesIn(const QString &folder)
{
    return folder % u"/samples.sqlite"_s;
}

QString incidentsIn(const QString &folder)
{
    return folder % u"/incidents.sqlite"_s;
}

QString recordingIn(const QString &folder)
{
    return folder % u"/recording.sqlite"_s;
}

Result<std::vector<HistoryEvent>> events(const QString &folder)
{
    const auto file = SampleFile::open(samplesIn(folder), {}, {}, Database::Mode::ReadOnly);
    if (!file)
        return file.error();
    return file.value()->read({.keys = {}, .from = 0, .to = LatestUtc}, {}, {}).events;
}

Result<SeriesAnswer> trends(const QString &folder, qint64 from, qint64 to, int columns)
{
    const auto file = SampleFile::open(samplesIn(folder), {}, {}, Database::Mode::ReadOnly);
    if (!file)
        return file.error();
    SeriesQuery query{.keys = {}, .from = from, .to = to, .columns = columns};
    for (const SeriesInfo &series : file.value()->catalogue())
        query.keys.push_back(series.key);
    return file.value()->read(query, {}, {});
}

Result<std::vector<Incident>> incidents(const QString &folder, qint64 from, qint64 to, int most, QString *damage)
{
    auto read = readRows(folder, u"incident"_s, incidenttables::incidentsWithin(from, to, most), incidentFrom, damage);
    if (read)
        incidenttables::keepWithin(read.value(), from, to, most);
    return read;
}

qint64 fillMark(const QString &folder)
{
    const auto database = Database::open(incidentsIn(folder), incidenttables::schema(), Database::Mode::Salvage);
    if (!database)
        return -1;
    QSqlQuery query(database.value()->connection());
    return query.exec(u"SELECT sum(ended - began) FROM fetched"_s) && query.next() ? query.value(0).toLongLong() : -1;
}

Result<std::vector<MaintenanceWindow>> maintenance(const QString &folder)
{
    return readRows(folder, u"maintenance"_s, u"SELECT content FROM maintenance ORDER BY id"_s, maintenanceFrom,
                    nullptr);
}

Result<std::vector<Incident>> outlines(const QString &folder, qint64 from, qint64 to, QString *damage)
{
    constexpr int All = std::numeric_limits<int>::max();
    auto read = readRows(folder, u"incident"_s, incidenttables::incidentsWithin(from, to, All), outlineFrom, damage);
    if (read)
        incidenttables::keepWithin(read.value(), from, to, All);
    return read;
}

Result<std::vector<UptimeSpan>> watched(const QString &folder, qint64 from, qint64 to, QString *damage)
{
    return readRows(folder, u"uptime"_s,
                    u"SELECT content FROM uptime WHERE began <= %1 AND ended >= %2 ORDER BY began"_s.arg(to).arg(from),
                    uptimeSpanFrom, damage);
}

qint64 lastWatched(const QString &folder, qint64 now)
{
    qint64 last = 0;
    if (const auto spans =
            readRows(folder, u"uptime"_s,
                     u"SELECT content FROM uptime WHERE began <= %1 ORDER BY began DESC LIMIT 100"_s.arg(now),
                     uptimeSpanFrom, nullptr)) {
        for (const UptimeSpan &span : spans.value())
            last = std::max(last, span.to);
    }
    if (const auto newest = incidents(folder, 0, now, 1); newest && !newest.value().empty())
        last = std::max(last, std::max(newest.value()[0].openedAt, newest.value()[0].closedAt).toMSecsSinceEpoch());
    return std::min(last, now);
}

Result<std::vector<UptimeSpan>> uptime(const QString &folder, qint64 from, qint64 to, QString *damage)
{
    auto read = watched(folder, from, to, damage);
    if (!read)
        return read;
    const auto felt = outlines(folder, from - LongestAftermath, to, damage);
    if (!felt)
        return felt.error();
    std::vector<UptimeSpan> spans = withHarms(std::move(read).value(), felt.value());
    std::erase_if(spans, [from, to](const UptimeSpan &span) { return span.from > to || span.to < from; });
    return spans;
}

} // namespace rollcall::storedhistory
