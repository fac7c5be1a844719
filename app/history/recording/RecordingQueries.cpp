// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/RecordingQueries.h"

#include "base/Utc.h"
#include "history/recording/PackedContent.h"
#include "history/recording/RecordingFile.h"
#include "platform/NamedFile.h"
#include "platform/Streams.h"

#include <QSqlQuery>
#include <QtEndian>

namespace rollcall::recording {

using namespace Qt::StringLiterals;

Error damaged(const QString &path, const QString &what)
{
    return {u"recording.damaged"_s, u"%1: the recording is damaged: %2"_s.arg(path, what)};
}

bool hasHeader(const QString &path)
{
    constexpr qint64 PlaceOfId = 68; // offset in SQLite's file header
    const Result<NamedFile> file = NamedFile::open(path);
    const auto head = file ? streams::readSome(file.value().descriptor(), PlaceOfId + 4) : std::nullopt;
    return head && head->size() == PlaceOfId + 4 && head->startsWith("SQLite format 3") &&
           qFromBigEndian<qint32>(head->constData() + PlaceOfId) == recordingSchema().applicationId;
}

std::optional<ClusterFile> lastClusterFile(const QString &path)
{
    const auto database = Database::open(path, recordingSchema(), Database::Mode::Salvage);
    if (!database)
        return std::nullopt;
    QSqlQuery query(database.value()->connection());
    if (!query.exec(u"SELECT file FROM session ORDER BY id DESC LIMIT 1"_s) || !query.next())
        return std::nullopt;
    const auto text = packedcontent::unpacked(query.value(0).toByteArray(), {}, packedcontent::LargestText);
    Result<ClusterFile> file = ClusterFile::parse(text.value_or(QByteArray()), u"recorded cluster file"_s);
    return file ? std::optional(std::move(file).value()) : std::nullopt;
}

Result<Extent> extent(Database &database, const QString &path, bool findsDamage)
{
    QSqlQuery query(database.connection());
    query.setForwardOnly(true);
    const auto ask = [&query](const QString &statement) { return query.exec(statement) && query.next(); };
    const auto time = [&](int column) { return QDateTime::fromMSecsSinceEpoch(query.value(column).toLongLong(), Utc); };
    const QString moments = u"WHERE kind = 1 AND flags & 4 = 0"_s;
    // Each by itself takes one look into an index; together they would read all of it.
    const bool isDamaged =
        (findsDamage && !(ask(u"PRAGMA quick_check(1)"_s) && query.value(0).toString() == u"ok")) ||
        !ask(u"SELECT (SELECT min(utc) FROM entry %1), (SELECT max(utc) FROM entry %1)"_s.arg(moments));
    if (isDamaged && !ask(u"SELECT utc, utc, id FROM entry NOT INDEXED "_s + moments))
        return damaged(path);
    if (query.value(0).isNull())
        return Error{u"recording.empty"_s, u"%1: the recording holds nothing"_s.arg(path)};
    Extent found{time(0), time(1), isDamaged};
    for (qint64 id = 0; query.next() && query.value(2).toLongLong() > id; id = query.value(2).toLongLong())
        found.end = std::max(found.end, time(1));
    return found;
}

Result<std::vector<RecordedChange>> changes(Database &database, const QString &path, const QDateTime &from,
                                            const QDateTime &to)
{
    QSqlQuery find(database.connection());
    QSqlError error;
    if (!runStatement(
            find,
            u"SELECT utc, state FROM change WHERE utc BETWEEN coalesce((SELECT max(utc) FROM change WHERE utc <= ?), 0) AND ? ORDER BY utc, id"_s,
            {from.toMSecsSinceEpoch(), to.toMSecsSinceEpoch()}, error))
        return damaged(path, error.databaseText());
    std::vector<RecordedChange> changes;
    while (find.next()) {
        const QString name = find.value(1).toString();
        for (const State state : {State::Ok, State::Unknown, State::Warning, State::Critical}) {
            if (stateName(state) == name)
                changes.push_back({QDateTime::fromMSecsSinceEpoch(find.value(0).toLongLong(), Utc), state});
        }
    }
    if (find.lastError().isValid())
        return damaged(path, find.lastError().databaseText());
    return changes;
}

Result<std::vector<RecordingGap>> gaps(Database &database, const QString &path, const QDateTime &from,
                                       const QDateTime &to, Milliseconds shortest)
{
    QSqlQuery find(database.connection());
    QSqlError error;
    const auto moment = [&](const QString &which, qint64 after, qint64 until) -> std::optional<qint64> {
        if (!runStatement(
                find,
                u"SELECT %1(utc) FROM entry WHERE kind = 1 AND flags & ? = 0 AND utc > ? AND utc <= ?"_s.arg(which),
                {LeadsIn | WasPaused, after, until}, error) ||
            !find.next() || find.value(0).toLongLong() <= after)
            return std::nullopt;
        return find.value(0).toLongLong();
    };
    // Hops along the index: some hundred look-ups for a day instead of reading every moment.
    std::vector<RecordingGap> gaps;
    const qint64 end = to.toMSecsSinceEpoch();
    for (qint64 at = std::max<qint64>(0, from.toMSecsSinceEpoch()); end > at && end - at > shortest.count();) {
        std::optional<qint64> next = moment(u"max"_s, at, at + shortest.count());
        if (!next) {
            next = moment(u"min"_s, at, end).value_or(end);
            gaps.push_back({QDateTime::fromMSecsSinceEpoch(at, Utc), QDateTime::fromMSecsSinceEpoch(*next, Utc)});
        }
        if (error.isValid())
            return damaged(path, error.databaseText());
        at = *next;
    }
    return gaps;
}

} // namespace rollcall::recording
