// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/SharedRecording.h"

#include "history/recording/PackedContent.h"
#include "history/recording/RecordedPeople.h"
#include "history/recording/RecordingFile.h"

#include <QSqlQuery>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Rows are packed relative to others, so all are read before the first is replaced.
class PeopleRemoval
{
public:
    PeopleRemoval(QSqlDatabase &connection, Pseudonyms *pseudonyms, const std::atomic<bool> &isCancelled)
        : m_connection(connection), m_rows(connection, true), m_people(pseudonyms), m_isCancelled(isCancelled)
    {}

    Result<qint64> run()
    {
        // In this order, the servers are known before the texts that mention them.
        const bool isDone = execute(u"PRAGMA secure_delete = ON"_s) && execute(u"BEGIN"_s) && readSessions() &&
                            readBasesOfEntries() && readBodies() && readEntries() && readChanges() && write() &&
                            execute(u"COMMIT"_s);
        if (isDone)
            return m_people.hidden();
        if (m_isCancelled)
            return Error{u"recording.cancelled"_s, u"the export was cancelled"_s};
        return Error{u"recording.unwritable"_s, u"people in the recording could not be hidden: "_s % m_error.text()};
    }

private:
    bool execute(const QString &statement, const QVariantList &values = {})
    {
        QSqlQuery query(m_connection);
        return runStatement(query, statement, values, m_error);
    }

    bool eachRow(const QString &statement, const std::function<void(const QSqlQuery &)> &take)
    {
        QSqlQuery query(m_connection);
        query.setForwardOnly(true);
        if (!runStatement(query, statement, {}, m_error))
            return false;
        while (!m_isCancelled && query.next())
            take(query);
        if (query.lastError().isValid())
            m_error = query.lastError();
        return !m_isCancelled && !query.lastError().isValid();
    }

    bool readSessions()
    {
        return eachRow(u"SELECT id, file FROM session"_s, [this](const QSqlQuery &row) {
            const QByteArray file = m_people.clusterFile(qUncompress(row.value(1).toByteArray()));
            m_writes.push_back({u"UPDATE session SET file = ? WHERE id = ?"_s, {qCompress(file), row.value(0)}});
        });
    }

    QByteArray contentFor(const QVariant &kind, const QByteArray &content)
    {
        switch (RecordedKind(kind.toInt())) {
        case RecordedKind::Snapshot:
            return m_people.work(content);
        case RecordedKind::Past:
            return content;
        case RecordedKind::Answer:
        case RecordedKind::Observation:
            break;
        }
        return m_people.entry(content);
    }

    /// Empty if it stays as it is stored. What cannot be read is replaced too, because nobody has checked it.
    std::optional<QByteArray> repacked(const Result<QByteArray> &given, const QByteArray &shown, const QVariant &base)
    {
        const auto changed = base.isNull() ? m_bases.end() : m_bases.find(base.toLongLong());
        if (given && given.value() == shown && changed == m_bases.end())
            return std::nullopt;
        if (base.isNull())
            return packedcontent::packed(shown);
        const Result<QByteArray> kept = changed == m_bases.end() ? m_rows.body(base.toLongLong()) : changed->second;
        return packedcontent::packed(shown, kept ? kept.value() : QByteArray());
    }

    /// The row has the columns `id` and `base`.
    void readBody(const QSqlQuery &row, const std::function<QByteArray(const QByteArray &)> &filter)
    {
        const qint64 id = row.value(0).toLongLong();
        const Result<QByteArray> given = m_rows.body(id);
        const QByteArray shown = given ? filter(given.value()) : QByteArray();
        const std::optional<QByteArray> packed = repacked(given, shown, row.value(1));
        if (!packed)
            return;
        if (row.value(1).isNull())
            m_bases[id] = shown;
        // The old hash would let anybody test guesses.
        m_writes.push_back({u"UPDATE body SET content = ?, hash = randomblob(32) WHERE id = ?"_s, {*packed, id}});
    }

    bool readBasesOfEntries()
    {
        return eachRow(u"SELECT base, NULL, min(kind) FROM entry WHERE base IS NOT NULL GROUP BY base ORDER BY 3"_s,
                       [this](const QSqlQuery &row) {
                           readBody(row, [&](const QByteArray &content) { return contentFor(row.value(2), content); });
                       });
    }

    bool readBodies()
    {
        const QString statement =
            u"SELECT id, base, coalesce((SELECT probe FROM entry WHERE body = b.id), "
            "(SELECT probe FROM body d JOIN entry ON entry.body = d.id WHERE d.base = b.id)) FROM body b "
            "WHERE NOT EXISTS (SELECT 1 FROM entry WHERE base = b.id) "
            "AND NOT EXISTS (SELECT 1 FROM entry WHERE certificate = b.id) ORDER BY base IS NOT NULL, id"_s;
        return eachRow(statement, [this](const QSqlQuery &row) {
            if (row.isNull(2))
                m_writes.push_back({u"DELETE FROM body WHERE id = ?"_s, {row.value(0)}});
            else
                readBody(row,
                         [&](const QByteArray &content) { return m_people.body(row.value(2).toString(), content); });
        });
    }

    bool readEntries()
    {
        return eachRow(
            u"SELECT id, base, kind, content FROM entry WHERE length(content) > 0"_s, [this](const QSqlQuery &row) {
                const Result<QByteArray> given = m_rows.content(row.value(3).toByteArray(), row.value(1));
                if (!given)
                    m_writes.push_back({u"DELETE FROM entry WHERE id = ?"_s, {row.value(0)}});
                else if (const auto packed = repacked(given, contentFor(row.value(2), given.value()), row.value(1)))
                    m_writes.push_back({u"UPDATE entry SET content = ? WHERE id = ?"_s, {*packed, row.value(0)}});
            });
    }

    bool readChanges()
    {
        return eachRow(u"SELECT id, verdict, content FROM change"_s, [this](const QSqlQuery &row) {
            QString verdict = row.value(1).toString();
            const QByteArray outline = m_people.change(qUncompress(row.value(2).toByteArray()), verdict);
            m_writes.push_back({u"UPDATE change SET verdict = ?, content = ? WHERE id = ?"_s,
                                {verdict, qCompress(outline), row.value(0)}});
        });
    }

    bool write()
    {
        return std::ranges::all_of(
            m_writes, [this](const Write &each) { return !m_isCancelled && execute(each.statement, each.values); });
    }

    struct Write
    {
        QString statement;
        QVariantList values;
    };

    QSqlDatabase &m_connection;
    PackedRows m_rows;
    RecordedPeople m_people;
    const std::atomic<bool> &m_isCancelled;
    std::map<qint64, QByteArray> m_bases; ///< the new content of those that change
    std::vector<Write> m_writes;
    QSqlError m_error;
};

} // namespace

Result<qint64> hidePeopleInRecording(const QString &path, Pseudonyms *pseudonyms, const std::atomic<bool> &isCancelled)
{
    const auto database = Database::open(path, recordingSchema(), Database::Mode::Write);
    if (!database)
        return database.error();
    if (!database.value()->canWrite())
        return Error{u"recording.unwritable"_s, database.value()->detail()};
    QSqlQuery query(database.value()->connection());
    // One file without a log beside it. Writing it anew leaves nothing of the old rows in its free pages.
    query.exec(u"PRAGMA journal_mode = DELETE"_s);
    query.finish();
    Result<qint64> hidden = PeopleRemoval(database.value()->connection(), pseudonyms, isCancelled).run();
    if (hidden && !query.exec(u"VACUUM"_s))
        return Error{u"recording.unwritable"_s, query.lastError().text()};
    return hidden;
}

} // namespace rollcall
