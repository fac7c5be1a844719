// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/Proof.h"

#include "audit/Version.h"
#include "base/Clock.h"
#include "base/TypedText.h"
#include "base/Utc.h"
#include "guide/gates/DataProofs.h"
#include "guide/plan/RestoreRules.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QVersionNumber>
#include <algorithm>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestPaste = qsizetype{4} * 1024 * 1024;
/// A backup from before the day's work is none of it.
constexpr qint64 OldestBackupHours = 24;

struct Row
{
    ProofKind kind;
    QLatin1StringView name;
};
constexpr std::array<Row, 16> rows{{
    {ProofKind::DatabaseBackup, "database-backup"_L1},
    {ProofKind::MysqlBackup, "mysql-backup"_L1},
    {ProofKind::Checksum, "checksum"_L1},
    {ProofKind::InstalledVersion, "installed-version"_L1},
    {ProofKind::ProxyConfig, "proxy-config"_L1},
    {ProofKind::Checkpoint, "checkpoint"_L1},
    {ProofKind::PostgresVersion, "postgres-version"_L1},
    {ProofKind::Losses, "losses"_L1},
    {ProofKind::BackupVersion, "backup-version"_L1},
    {ProofKind::Output, "output"_L1},
    {ProofKind::SavedUploads, "saved-uploads"_L1},
    {ProofKind::StagedUploads, "staged-uploads"_L1},
    {ProofKind::RestoredUploads, "restored-uploads"_L1},
    {ProofKind::DatabaseCopy, "database-copy"_L1},
    {ProofKind::Connection, "connection"_L1},
    {ProofKind::Census, "census"_L1},
}};

ProofResult bad(const char *text, QJsonObject values = {})
{
    return {false, {.text = QString::fromUtf8(text), .values = std::move(values)}};
}

ProofResult good(const char *text, QJsonObject values = {})
{
    return {true, {.text = QString::fromUtf8(text), .values = std::move(values)}};
}

/// The value of a line such as `;     dbname: mattermost` in the head of a listing.
QString headValue(const QStringList &lines, QLatin1StringView key)
{
    for (const QString &line : lines) {
        const QString text = line.trimmed();
        if (!text.startsWith(u';'))
            continue;
        const QString rest = text.mid(1).trimmed();
        if (rest.startsWith(key))
            return rest.mid(key.size()).trimmed();
    }
    return {};
}

ProofResult judgeDump(const QString &name, const QString &created, const QStringList &tables, const QString &database,
                      const QDateTime &utc)
{

    if (!database.isEmpty() && name != database)
        return bad(QT_TRANSLATE_NOOP("Wording", "This is a dump of the database {name}, not of {expected}."),
                   {{u"name"_s, name}, {u"expected"_s, database}});
    // `2026-12-17 11:58:03 UTC`, in the time zone of the machine that made it; names of zones are ambiguous, so a
    // tolerance of 14 hours covers all of them.
    const QDateTime at = QDateTime::fromString(created.left(19), u"yyyy-MM-dd HH:mm:ss"_s);
    if (!at.isValid())
        return bad(QT_TRANSLATE_NOOP("Wording", "The listing does not say when the dump was made."));
    const QDateTime made(at.date(), at.time(), Utc);
    const QString zone = created.mid(19).trimmed();
    const qint64 tolerance = zone == "UTC"_L1 || zone == "GMT"_L1 ? 0 : 14;
    if (made.secsTo(utc) > (OldestBackupHours + tolerance) * 3600)
        return bad(QT_TRANSLATE_NOOP("Wording", "This dump is from {date}. Make a new one before the upgrade."),
                   {{u"date"_s, made.toString(u"yyyy-MM-dd HH:mm"_s)}});
    if (!tables.contains(u"posts", Qt::CaseInsensitive))
        return bad(
            QT_TRANSLATE_NOOP("Wording", "The dump does not hold the posts: the data of that table is missing."));
    return good(
        QT_TRANSLATE_NOOP("Wording", "The dump of the database {name} from {date} is whole, and holds the posts."),
        {{u"name"_s, name}, {u"date"_s, made.toString(u"yyyy-MM-dd HH:mm"_s)}});
}

QStringList capturedIn(const QStringList &lines, const QString &pattern)
{
    const QRegularExpression form(pattern);
    QStringList found;
    for (const QString &line : lines) {
        if (const QRegularExpressionMatch match = form.match(line); match.hasMatch())
            found.append(match.captured(1));
    }
    return found;
}

ProofResult judgeBackup(const QStringList &lines, const QString &database, const QDateTime &utc)
{
    // The table of contents comes first in a dump, so half a dump lists the same as a whole one.
    if (capturedIn(lines, uR"(^\s*(The whole dump was read\.)\s*$)"_s).isEmpty())
        return bad(QT_TRANSLATE_NOOP("Wording", "This does not show that the dump was read to its end. Run the whole "
                                                "check, and make a new dump if it fails."));
    const QString created = headValue(lines, "Archive created at "_L1);
    const QString name = headValue(lines, "dbname: "_L1);
    if (created.isEmpty() || name.isEmpty())
        return bad(QT_TRANSLATE_NOOP("Wording", "This is not the output of pg_restore -l: its head is missing."));
    // `3456; 0 16403 TABLE DATA public posts mmuser`
    ProofResult result =
        judgeDump(name, created, capturedIn(lines, uR"(^[^;].* TABLE DATA \S+ (\S+))"_s), database, utc);
    if (const QString path = capturedIn(lines, uR"(^\s*The dump is (/.{1,290}\.dump)\s*$)"_s).value(0); !path.isEmpty())
        result.evidence.values.insert(u"path"_s, path);
    return result;
}

ProofResult judgeMysqlBackup(const QStringList &lines, const QString &database, const QDateTime &utc)
{
    const QString name = capturedIn(lines, uR"(^\s*-- Host: .*Database: (\S+))"_s).value(0);
    // The hour is padded with a space.
    const QString ended = capturedIn(lines, uR"(^\s*-- Dump completed on (.+))"_s).value(0).replace("  "_L1, " 0"_L1);
    if (name.isEmpty() || ended.isEmpty())
        return bad(
            QT_TRANSLATE_NOOP("Wording", "This is no complete dump by mysqldump: its first or last line is missing."));
    return judgeDump(name, ended, capturedIn(lines, u"-- Dumping data for table `([^`]+)`"_s), database, utc);
}

ProofResult judgeChecksum(const QStringList &lines)
{
    bool isOk = false;
    for (const QString &line : lines) {
        const QString text = line.trimmed();
        if (text.endsWith(": FAILED"_L1) || text.contains("WARNING:"_L1) || text.contains("FAILED open"_L1))
            return bad(QT_TRANSLATE_NOOP("Wording", "The checksum does not match: download the file again."));
        isOk = isOk || text.endsWith(": OK"_L1);
    }
    return isOk ? good(QT_TRANSLATE_NOOP("Wording", "The checksum of the downloaded file is right."))
                : bad(QT_TRANSLATE_NOOP("Wording", "This is not the output of sha256sum -c: no line ends in OK."));
}

ProofResult judgeVersion(const QStringList &lines, const QString &expected)
{
    // `Version:` names the release, `Build Number:` the very build, where it is a release at all.
    static const QRegularExpression form(u"^\\s*(Version|Build Number):\\s*(\\S+)\\s*$"_s);
    QString version;
    for (const QString &line : lines) {
        const QRegularExpressionMatch match = form.match(line);
        const std::optional<Version> found = Version::parse(match.capturedView(2));
        if (found && (version.isEmpty() || match.capturedView(1) != "Version"_L1))
            version = found->toString();
    }
    if (version.isEmpty())
        return bad(QT_TRANSLATE_NOOP("Wording", "No line of this output contains the version."));
    if (!expected.isEmpty() && version != expected)
        return bad(QT_TRANSLATE_NOOP("Wording", "The installed version is {version}, not {expected}."),
                   {{u"version"_s, version}, {u"expected"_s, expected}});
    return good(QT_TRANSLATE_NOOP("Wording", "The installed version is {version}."), {{u"version"_s, version}});
}

ProofResult judgePostgres(const QStringList &lines, const QString &least)
{
    // `15.8 (Debian 15.8-1)`, `postgres (PostgreSQL) 13.21` or `PostgreSQL 16.4 on x86_64`, but not the client's.
    const QString version =
        capturedIn(lines, uR"(^\s*(?:postgres \(PostgreSQL\) |PostgreSQL )?(\d{1,2}(?:\.\d{1,3}){1,2})(?:\s|$))"_s)
            .value(0);
    if (version.isEmpty())
        return bad(QT_TRANSLATE_NOOP("Wording", "No line of this output contains the version."));
    const QJsonObject values{{u"version"_s, version}, {u"expected"_s, least}};
    return QVersionNumber::fromString(version) >= QVersionNumber::fromString(least)
               ? good(QT_TRANSLATE_NOOP("Wording", "PostgreSQL {version} is new enough."), values)
               : bad(QT_TRANSLATE_NOOP("Wording", "This is PostgreSQL {version}, but the upgrade needs {expected} or "
                                                  "later. Upgrade the database first."),
                     values);
}

ProofResult judgeLosses(const QStringList &lines)
{
    const auto after = [&lines](const QString &label) {
        return capturedIn(lines, uR"(^\s*%1: (unknown|posts=\d+ files=\d+ accounts=\d+)\s*$)"_s.arg(label)).value(0);
    };
    const QString sinceSwitch = after(u"Since the switch"_s);
    const QString found = sinceSwitch.isEmpty() ? after(u"Not in the backup"_s) : sinceSwitch;
    if (found.isEmpty())
        return bad(QT_TRANSLATE_NOOP("Wording", "No line of this output shows how much is missing from the backup."));
    if (found == "unknown"_L1)
        return good(
            QT_TRANSLATE_NOOP("Wording", "It is unknown how much users lose: the databases could not be compared."));
    const auto counted = [&found](int place, const char *one, const char *many) {
        const double count = found.section(u' ', place, place).section(u'=', 1).toDouble();
        return GuideText{
            QString::fromUtf8(one), QString::fromUtf8(many), int(std::min(count, 1e6)), {{u"count"_s, count}}}
            .toJson();
    };
    return good(
        sinceSwitch.isEmpty()
            ? QT_TRANSLATE_NOOP("Wording",
                                "Users lose what is not in the backup: so far {posts}, {files} and {accounts}.")
            : QT_TRANSLATE_NOOP("Wording",
                                "Users lose what they wrote since the switch: so far {posts}, {files} and {accounts}."),
        {{u"posts"_s, counted(0, QT_TRANSLATE_N_NOOP("Wording", "{count} post"), "{count} posts")},
         {u"files"_s, counted(1, QT_TRANSLATE_N_NOOP("Wording", "{count} upload"), "{count} uploads")},
         {u"accounts"_s, counted(2, QT_TRANSLATE_N_NOOP("Wording", "{count} account"), "{count} accounts")}});
}

ProofResult judgeProxyConfig(const QStringList &lines)
{
    const auto has = [&lines](QLatin1StringView text) {
        return std::any_of(lines.begin(), lines.end(), [text](const QString &line) { return line.contains(text); });
    };
    if (has("[emerg]"_L1) || has("test failed"_L1))
        return bad(QT_TRANSLATE_NOOP("Wording", "nginx refuses this configuration. Do not reload it."));
    return has("test is successful"_L1)
               ? good(QT_TRANSLATE_NOOP("Wording", "nginx accepts the configuration."))
               : bad(QT_TRANSLATE_NOOP("Wording", "This is not the output of nginx -t: it does not say how the test "
                                                  "went."));
}

/// Never looks inside a line, because a paste may include the command, which has the same words.
ProofResult judgeOutput(QStringList lines, const QString &expected)
{
    for (QString &line : lines)
        line = line.simplified();
    QStringList found;
    for (const QString &rule : expected.split(u'\n')) {
        if (rule.startsWith(u'!')) {
            const auto fault = std::ranges::find_if(
                lines, [start = rule.mid(1)](const QString &line) { return line.startsWith(start); });
            if (fault != lines.end())
                return bad(QT_TRANSLATE_NOOP("Wording", "The output says: {line}"), {{u"line"_s, *fault}});
        } else if (!lines.contains(rule)) {
            return bad(QT_TRANSLATE_NOOP("Wording", "The output lacks this line: {line}"), {{u"line"_s, rule}});
        } else {
            found << rule;
        }
    }
    return good(QT_TRANSLATE_NOOP("Wording", "The output says: {line}"), {{u"line"_s, found.join(u' ')}});
}

ProofResult judgeCheckpoint(const QStringList &lines)
{
    QMap<QString, QString> values;
    for (const QString &line : lines)
        values.insert(line.section(u':', 0, 0).trimmed(), line.section(u':', 1).trimmed().left(40));
    const QString location = values.value(u"Latest checkpoint location"_s);
    const quint64 position = (quint64(location.section(u'/', 0, 0).toUInt(nullptr, 16)) << 32) +
                             location.section(u'/', 1).toUInt(nullptr, 16);
    if (position == 0)
        return bad(QT_TRANSLATE_NOOP("Wording", "This is not the English output of pg_controldata."));
    if (values.value(u"Database cluster state"_s) != "shut down"_L1)
        return bad(QT_TRANSLATE_NOOP(
            "Wording", "The server was not shut down cleanly as a primary, so the replica may lack its last commits."));
    return {true,
            {.text = QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "The server was shut down cleanly.")),
             .values = {{u"position"_s, QString::number(position)},
                        {u"system"_s, values.value(u"Database system identifier"_s)}}}};
}

} // namespace

QString proofKindName(ProofKind kind)
{
    for (const Row &row : rows) {
        if (row.kind == kind)
            return row.name;
    }
    return {};
}

std::optional<ProofKind> proofKindFromName(QStringView name)
{
    for (const Row &row : rows) {
        if (row.name == name)
            return row.kind;
    }
    return std::nullopt;
}

ProofResult judgeProof(ProofKind kind, const QString &pasted, const QString &expected, const QDateTime &utc)
{
    if (pasted.size() > LongestPaste)
        return bad(QT_TRANSLATE_NOOP("Wording", "This text is too long to be the output of the command."));
    const QStringList lines = typedText(pasted).split(u'\n');
    switch (kind) {
    case ProofKind::DatabaseBackup:
        return judgeBackup(lines, expected, utc);
    case ProofKind::MysqlBackup:
        return judgeMysqlBackup(lines, expected, utc);
    case ProofKind::Checksum:
        return judgeChecksum(lines);
    case ProofKind::InstalledVersion:
        return judgeVersion(lines, expected);
    case ProofKind::ProxyConfig:
        return judgeProxyConfig(lines);
    case ProofKind::Checkpoint:
        return judgeCheckpoint(lines);
    case ProofKind::PostgresVersion:
        return judgePostgres(lines, expected);
    case ProofKind::Losses:
        return judgeLosses(lines);
    case ProofKind::BackupVersion:
        return judgeManifest(lines, expected);
    case ProofKind::Output:
        return judgeOutput(lines, expected);
    default:
        return judgeFigures(kind, lines, expected);
    }
}

} // namespace rollcall
