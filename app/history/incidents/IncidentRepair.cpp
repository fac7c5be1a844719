// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/incidents/IncidentRepair.h"

#include "history/RowSalvage.h"
#include "history/incidents/IncidentTables.h"
#include "platform/FileLock.h"
#include "platform/SavedFile.h"

#include <QFileInfo>
#include <QScopeGuard>
#include <QSqlError>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool hasDamagedRows(Database &database)
{
    QSqlQuery query(database.connection());
    if (!query.exec(u"PRAGMA quick_check(1)"_s) || !query.next())
        return storeTroubleOf(query.lastError()) == StoreTrouble::Damaged;
    // SQLite checks only the structure, not the text of a row.
    return query.value(0).toString() != u"ok" ||
           (query.exec(u"SELECT 1 FROM incident WHERE NOT json_valid(content) UNION ALL "
                       "SELECT 1 FROM uptime WHERE NOT json_valid(content)"_s) &&
            query.next());
}

/// Leaves out `fetched`, so that the recorder is asked again for what was lost.
bool copyReadableRows(Database &damaged, const QString &path)
{
    const auto copy = Database::open(path, incidenttables::schema(), Database::Mode::Write);
    if (!copy)
        return false;
    QSqlQuery query(copy.value()->connection());
    const auto copyTable = [&](const QString &table, const QString &names) {
        const QStringList columns = names.split(u',');
        bool isDone = query.prepare(
            u"INSERT OR REPLACE INTO %1(%2) VALUES (?%3)"_s.arg(table, names, u",?"_s.repeated(columns.size() - 1)));
        for (const auto &[id, row] : salvageRows(damaged.connection(), table, columns)) {
            if (row.at(1).isNull() || (columns.last() == u"content" && incidenttables::contentOf(row.last()).isEmpty()))
                continue;
            for (int i = 0; i < row.size(); ++i)
                query.bindValue(i, row.at(i));
            isDone = isDone && query.exec();
        }
        return isDone;
    };
    return query.exec(u"PRAGMA journal_mode = DELETE"_s) && query.exec(u"BEGIN"_s) &&
           copyTable(u"incident"_s, u"id,opened,closed,content"_s) &&
           copyTable(u"uptime"_s, u"began,ended,content"_s) && copyTable(u"maintenance"_s, u"id,content"_s) &&
           copyTable(u"next"_s, u"rowid,id"_s) && query.exec(u"COMMIT"_s);
}

} // namespace

QString repairIncidentFile(const QString &path)
{
    if (!QFileInfo(path).isWritable())
        return {};
    const auto lock = FileLock::take(path + u".lock"_s);
    if (!lock)
        return {};
    const QString draft = path + u".part"_s;
    const auto removeDraft = [&draft] {
        for (const QString &suffix : {u""_s, u"-wal"_s, u"-shm"_s, u"-journal"_s})
            QFile::remove(draft + suffix);
    };
    removeDraft();
    const auto cleanUp = qScopeGuard(removeDraft);
    if (const auto file = Database::open(path, incidenttables::schema(), Database::Mode::Salvage);
        !file || !hasDamagedRows(*file.value()) || !copyReadableRows(*file.value(), draft))
        return {};
    const QString aside = Database::setAside(path);
    if (aside.isEmpty())
        return {};
    return u"%1 was damaged: it was set aside as %2, and %3"_s.arg(
        path, QFileInfo(aside).fileName(),
        commitFile(draft, path) ? u"what could be read was kept; some incidents or availability may be missing"_s
                                : u"a new one was begun"_s);
}

} // namespace rollcall
