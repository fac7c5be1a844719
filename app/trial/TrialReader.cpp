// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trial/TrialReader.h"

#include "base/PlainText.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <map>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// A failure that is this computer's, and says nothing about the backup or the upgrade.
std::optional<Error> localTrouble(const QString &message)
{
    static const std::vector<std::pair<QString, QRegularExpression>> kinds{
        {u"trial.disk"_s, QRegularExpression(u"(?i)no space left on device|disk quota exceeded"_s)},
        {u"trial.killed"_s, QRegularExpression(u"ERROR: out of memory|^out of memory|Cannot allocate memory"_s)},
        {u"trial.unreadable"_s, QRegularExpression(u"(input file|source path).*Permission denied"_s)},
        {u"trial.extension"_s,
         QRegularExpression(uR"x((?|extension "([^"]+)" is not available|/([^/]+)\.control"))x"_s)},
        {u"trial.release_postgres"_s, QRegularExpression(uR"(minimum Postgres version.*Wanted: (\d+))"_s)},
        {u"trial.broken"_s,
         QRegularExpression(u"^(.*(support compression|compression not supported|shared_preload_libraries|"
                            "(for encoding|role|tablespace) [^ ]+ does not exist).*)"_s)}};
    for (const auto &[code, pattern] : kinds) {
        if (const QRegularExpressionMatch match = pattern.match(message); match.hasMatch())
            return Error{code, match.captured(1)};
    }
    return std::nullopt;
}

} // namespace

QString withoutRowData(const QString &line)
{
    static const QRegularExpression wrapping(
        uR"(^[^"]*?\b(pq: |originalError: (pq: )?)|^(pg_restore: |psql:\S* )?([Ee]rror: )?|, query:.*)"_s);
    // A value may itself hold quotes, so nothing after the first one can be trusted.
    static const QRegularExpression harmless(
        uR"(^(?:\b(?:relation|table|index|column|constraint|type|view|function|schema|extension|role|file|collation|)"
        uR"(encoding|parameter|command) "[\w./@-]+"|[^"\\])*+)"_s);
    static const QRegularExpression ending(uR"(" (is out of range for type (smallint|integer|bigint))$)"_s);
    const QString message = line.left(2000).remove(wrapping).simplified();
    const QString kept = harmless.match(message).captured();
    return plainText(kept == message ? kept : u"%1«hidden» %2"_s.arg(kept, ending.match(message).captured(1)).trimmed(),
                     600);
}

void TrialReader::take(const QByteArray &line)
{
    using Stage = TrialProgress::Stage;
    static const std::map<QString, Stage> stages{{u"restoring"_s, Stage::Restoring},
                                                 {u"indexing"_s, Stage::Indexing},
                                                 {u"migrating"_s, Stage::Migrating},
                                                 {u"undoing"_s, Stage::Undoing},
                                                 {u"removing"_s, Stage::Removing}};
    static const std::map<QString, QString TrialResult::*> texts{{u"release"_s, &TrialResult::release},
                                                                 {u"postgres"_s, &TrialResult::postgres},
                                                                 {u"dump-postgres"_s, &TrialResult::dumpPostgres},
                                                                 {u"locale"_s, &TrialResult::missingLocale}};
    const QString whole = QString::fromUtf8(line).trimmed();
    const QString word = whole.section(u' ', 0, 0);
    const QString value = whole.section(u' ', 1);
    const QJsonObject json = QJsonDocument::fromJson(value.toUtf8()).object();
    m_hasStarted = m_hasStarted || word == "started"_L1;
    m_hasEnded = m_hasEnded || word == "end"_L1;
    if (const auto stage = stages.find(word); stage != stages.end() && stage->second >= m_progress.stage) {
        m_progress = {stage->second, plainText(value), stage->second == Stage::Restoring ? m_progress.percent : -1};
    } else if (const auto text = texts.find(word); text != texts.end()) {
        m_result.*text->second = plainText(value);
    } else if (word == "percent"_L1 && m_progress.stage == Stage::Restoring) {
        m_progress.percent = std::clamp(value.toInt(), 0, 100);
    } else if (word == "restore-milliseconds"_L1) {
        m_result.restoreSeconds = value.toUInt() / 1000.0;
    } else if (word == "restored"_L1) {
        m_result.restored = true;
        m_result.schemaVersion = json[u"version"].toInt();
        m_result.schemaCount = json[u"count"].toInt();
        m_result.schemaName = plainText(json[u"name"].toString());
        m_result.databaseBytes = json[u"bytes"].toInteger();
        m_result.posts = json[u"posts"].toInteger();
    } else if (word == "migration"_L1) {
        takeMigration(json);
    } else if (word == "failed-version"_L1 && !m_result.migrations.empty() && !m_result.migrations.back().ok) {
        m_result.migrations.back().version = value.toInt();
    } else if (word.endsWith("-failure"_L1)) {
        takeFailure(word, value);
    } else if (word == "difference"_L1) {
        m_result.differences << plainText(value);
    } else if (word == "undone"_L1) {
        m_result.reversible = m_result.differences.isEmpty();
    } else if (word == "refuse"_L1 && !m_refusal) {
        const QString detail = withoutRowData(value.section(u' ', 1));
        m_refusal = localTrouble(detail).value_or(Error{u"trial."_s + value.section(u' ', 0, 0), detail});
    }
}

void TrialReader::takeMigration(const QJsonObject &json)
{
    std::optional<TrialResult::Migration> migration = migrationIn(json);
    if (!migration) {
        m_refusal = Error{u"trial.broken"_s, u"the measurements of a migration were lost"_s};
        return;
    }
    if (!migration->ok) {
        migration->name = m_progress.subject;
        const bool wasApplied =
            std::ranges::count(m_result.migrations, migration->name, &TrialResult::Migration::name) > 0;
        if (m_result.failure.isEmpty() || migration->name.isEmpty() || wasApplied)
            return;
    }
    m_result.migrations.push_back(*migration);
}

void TrialReader::takeFailure(const QString &word, const QString &line)
{
    const QString message = withoutRowData(line);
    if (!m_refusal)
        m_refusal = localTrouble(message);
    const bool reachedDatabase =
        !m_progress.subject.isEmpty() || line.contains("pq: "_L1) || line.contains("SQLSTATE"_L1);
    if (!m_refusal && word == "migration-failure"_L1 && !reachedDatabase)
        m_refusal = Error{u"trial.binary"_s, message};
    const bool isUndo = word == "undo-failure"_L1;
    (isUndo ? m_result.undoFailure : m_result.failure) = message.isEmpty() ? u"it gave no reason"_s : message;
    if (isUndo)
        m_result.reversible = false;
}

Result<TrialResult> TrialReader::result(const QString &errors) const
{
    // What bubblewrap says if it gets a namespace without any rights in it, as under Ubuntu's AppArmor.
    static const QRegularExpression restricted(u"RTM_NEWADDR: Operation not permitted|uid map: Permission denied"_s);
    if (!m_hasStarted)
        return localTrouble(errors).value_or(
            Error{errors.contains(restricted) ? u"trial.restricted"_s : u"trial.no_sandbox"_s,
                  plainText(errors.simplified(), 400)});
    if (m_refusal)
        return *m_refusal;
    if (!m_hasEnded)
        return Error{u"trial.killed"_s, {}};
    return m_result;
}

} // namespace rollcall
