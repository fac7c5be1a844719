// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/RecordingRedaction.h"

#include "history/recording/PackedContent.h"
#include "history/recording/RecordingFile.h"
#include "redaction/SettingValues.h"

#include <QSqlQuery>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class Cleaning
{
public:
    Cleaning(QSqlDatabase &connection, const Redaction &redaction)
        : m_connection(connection), m_rows(connection, true), m_redaction(redaction)
    {}

    Result<void> run()
    {
        const bool isDone = execute(u"PRAGMA secure_delete = ON"_s) && execute(u"BEGIN"_s) && findBodies() &&
                            detachFrom(m_secretBodies) && cleanEntries() && removeBodies() && cleanChanges() &&
                            execute(u"COMMIT"_s);
        if (isDone)
            return {};
        return Error{u"recording.unwritable"_s, u"secrets in the recording could not be removed: "_s % m_error.text()};
    }

private:
    bool execute(const QString &statement, const QVariantList &values = {})
    {
        QSqlQuery query(m_connection);
        return runStatement(query, statement, values, m_error);
    }

    bool holdsSecret(QByteArray content) const { return m_redaction.hideKnown(content); }

    /// Version 0.1 recorded configurations with all texts that did not look like a secret.
    bool holdsUnlistedSetting(const QByteArray &body) const
    {
        return looksLikeConfiguration(body) && exportedConfiguration(body, m_redaction).hidden > 0;
    }

    bool findBodies()
    {
        QSqlQuery query(m_connection);
        if (!runStatement(query, u"SELECT id FROM body"_s, {}, m_error))
            return false;
        while (query.next()) {
            const qint64 id = query.value(0).toLongLong();
            const Result<QByteArray> content = m_rows.body(id);
            if (!content || holdsSecret(content.value()) || holdsUnlistedSetting(content.value()))
                m_secretBodies.insert(id);
        }
        return true;
    }

    /// Other bodies are packed relative to those that go.
    bool detachFrom(const std::set<qint64> &bodies)
    {
        for (const qint64 base : bodies) {
            QSqlQuery query(m_connection);
            if (!runStatement(query, u"SELECT id FROM body WHERE base = ?"_s, {base}, m_error))
                return false;
            std::map<qint64, QByteArray> repacked;
            while (query.next()) {
                const qint64 id = query.value(0).toLongLong();
                if (const Result<QByteArray> content = m_rows.body(id); content && !bodies.contains(id))
                    repacked[id] = packedcontent::packed(content.value());
            }
            for (const auto &[id, content] : repacked) {
                if (!execute(u"UPDATE body SET content = ?, base = NULL WHERE id = ?"_s, {content, id}))
                    return false;
            }
        }
        return true;
    }

    bool cleanEntries()
    {
        QSqlQuery query(m_connection);
        if (!runStatement(query, u"SELECT id, content, base, body, certificate FROM entry"_s, {}, m_error))
            return false;
        std::vector<qint64> secret;
        std::map<qint64, QByteArray> repacked;
        while (query.next()) {
            const qint64 id = query.value(0).toLongLong();
            const auto isSecret = [&](int column) {
                return !query.isNull(column) && m_secretBodies.contains(query.value(column).toLongLong());
            };
            if (isSecret(3) || isSecret(4)) {
                secret.push_back(id);
                continue;
            }
            if (query.isNull(1))
                continue;
            const Result<QByteArray> content = m_rows.content(query.value(1).toByteArray(), query.value(2));
            if (!content || holdsSecret(content.value()))
                secret.push_back(id);
            else if (isSecret(2))
                repacked[id] = packedcontent::packed(content.value());
        }
        query.finish();
        for (const qint64 id : secret) {
            if (!execute(u"DELETE FROM entry WHERE id = ?"_s, {id}))
                return false;
        }
        for (const auto &[id, content] : repacked) {
            if (!execute(u"UPDATE entry SET content = ?, base = NULL WHERE id = ?"_s, {content, id}))
                return false;
        }
        return true;
    }

    bool removeBodies()
    {
        for (const qint64 id : m_secretBodies) {
            if (!execute(u"DELETE FROM body WHERE id = ?"_s, {id}))
                return false;
        }
        return true;
    }

    bool cleanChanges()
    {
        QSqlQuery query(m_connection);
        if (!runStatement(query, u"SELECT id, verdict, content FROM change"_s, {}, m_error))
            return false;
        std::vector<qint64> secret;
        while (query.next()) {
            if (holdsSecret(query.value(1).toString().toUtf8()) ||
                holdsSecret(qUncompress(query.value(2).toByteArray())))
                secret.push_back(query.value(0).toLongLong());
        }
        query.finish();
        for (const qint64 id : secret) {
            if (!execute(u"DELETE FROM change WHERE id = ?"_s, {id}))
                return false;
        }
        return true;
    }

    QSqlDatabase &m_connection;
    PackedRows m_rows;
    const Redaction &m_redaction;
    std::set<qint64> m_secretBodies;
    QSqlError m_error;
};

} // namespace

Result<void> redactRecording(const QString &path, const Redaction &redaction)
{
    const auto database = Database::open(path, recordingSchema(), Database::Mode::Write);
    if (!database)
        return database.error();
    if (!database.value()->canWrite())
        return Error{u"recording.unwritable"_s, database.value()->detail()};
    Result<void> cleaned = Cleaning(database.value()->connection(), redaction).run();
    // One file without a log beside it, as it was.
    QSqlQuery query(database.value()->connection());
    query.exec(u"PRAGMA journal_mode = DELETE"_s);
    return cleaned;
}

} // namespace rollcall
