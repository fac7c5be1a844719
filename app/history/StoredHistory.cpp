// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/StoredHistory.h"

#include "history/RowSalvage.h"
#include "history/incidents/IncidentTables.h"
#include "history/samples/SampleFile.h"
#include "incidents/IncidentJson.h"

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

Result<std::vector<MaintenanceWindow>> maintenance(const QString &folder)
{
    return readRows(folder, u"maintenance"_s, u"SELECT content FROM maintenance ORDER BY id"_s, maintenanceFrom,
                    nullptr);
}

Result<std::vector<UptimeSpan>> uptime(const QString &folder, qint64 from, qint64 to, QString *damage)
{
    auto read =
        readRows(folder, u"uptime"_s,
                 u"SELECT content FROM uptime WHERE began <= %1 AND ended >= %2 ORDER BY began"_s.arg(to).arg(from),
                 uptimeSpanFrom, damage);
    if (!read)
        return read;
    const auto felt = readRows(
        folder, u"incident"_s,
        u"SELECT content FROM incident WHERE opened <= %1 AND (closed IS NULL OR closed >= %2 - 86400000) AND instr(content, '\"harms\"')"_s
            .arg(to)
            .arg(from),
        incidentFrom, damage);
    if (!felt)
        return felt.error();
    std::vector<UptimeSpan> spans = withHarms(std::move(read).value(), felt.value());
    std::erase_if(spans, [from, to](const UptimeSpan &span) { return span.from > to || span.to < from; });
    return spans;
}

} // namespace rollcall::storedhistory
