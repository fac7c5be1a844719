// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/ChangeRows.h"

#include "history/recording/RecordingFile.h"
#include "history/recording/RecordingQueries.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QVariant>

using namespace Qt::StringLiterals;

namespace rollcall {

Result<ChangeRows> ChangeRows::read(const QString &recording, qint64 from, qint64 to)
{
    const auto database = Database::open(recording, recordingSchema(), Database::Mode::ReadOnly);
    if (!database)
        return database.error();
    QSqlQuery query(database.value()->connection());
    QSqlError error;
    if (!runStatement(
            query,
            u"SELECT utc, state, verdict, content FROM change WHERE utc >= ? AND utc < ? ORDER BY utc, id LIMIT ?"_s,
            {from, to, Most}, error))
        return recording::damaged(recording, error.databaseText());
    ChangeRows changes{from, to};
    while (query.next())
        changes.rows.push_back({query.value(0).toLongLong(), query.value(1).toString(), query.value(2).toString(),
                                query.value(3).toByteArray()});
    return changes;
}

bool ChangeRows::addTo(Database &recording) const
{
    QSqlQuery query(recording.connection());
    QSqlError error;
    bool isDone = true;
    const auto run = [&](const QString &statement, const QVariantList &values = {}) {
        isDone = isDone && runStatement(query, statement, values, error);
        return isDone && query.next() ? query.value(0).toLongLong() : 0;
    };
    const QString insert = u"INSERT INTO change(session, utc, state, verdict, content) SELECT "_s;
    run(u"BEGIN IMMEDIATE"_s);
    // Session 0 marks fetched rows. Older releases kept changes without noting the time as watched; only the last
    // seconds belong to the watch that followed the gap.
    for (const Row &row : rows)
        run(insert +
                u"0, ?, ?, ?, ? WHERE NOT EXISTS (SELECT 1 FROM change WHERE state = ? AND (utc = ? OR session <> 0 AND utc > ? AND utc < ?))"_s,
            {row.utc, row.state, row.verdict, row.content, row.state, row.utc, std::max(from, row.utc - 30'000),
             std::min(to - 5000, row.utc + 30'000)});
    // Readers go by the ids, because a clock can be set back.
    const qint64 before = run(u"SELECT max(id) FROM change WHERE utc < ?"_s, {from});
    const qint64 last = run(u"SELECT max(id) FROM change"_s);
    run(insert + u"session, utc, state, verdict, content FROM change WHERE id > ? ORDER BY min(utc, ?), id"_s,
        {before, to});
    run(u"DELETE FROM change WHERE id > ? AND id <= ?"_s, {before, last});
    run(u"COMMIT"_s);
    if (!isDone)
        query.exec(u"ROLLBACK"_s);
    return isDone;
}

} // namespace rollcall
