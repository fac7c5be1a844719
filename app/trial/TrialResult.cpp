// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trial/TrialResult.h"

#include "base/JsonReading.h"
#include "base/PlainText.h"
#include "base/TypedText.h"
#include "platform/NamedFile.h"

#include <QJsonArray>
#include <algorithm>
#include <numeric>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QJsonObject migrationJson(const TrialResult::Migration &migration)
{
    QJsonArray locks;
    for (const TrialResult::Lock &lock : migration.locks)
        locks.append(QJsonObject{{u"table"_s, lock.table}, {u"blocks"_s, lock.blocksReads ? u"reads"_s : u"writes"_s}});
    return {{u"version"_s, migration.version}, {u"name"_s, migration.name}, {u"seconds"_s, migration.seconds},
            {u"ok"_s, migration.ok},           {u"locks"_s, locks},         {u"sampled"_s, migration.isSampled}};
}

QString lineIn(const QJsonValue &value)
{
    return plainText(value.toString(), 1000);
}

bool isSeconds(const QJsonValue &value)
{
    return value.isDouble() && value.toDouble() >= 0 && value.toDouble() < 1e7;
}

} // namespace

TrialResult::Verdict TrialResult::verdict() const
{
    if (!restored || !failure.isEmpty() || !std::ranges::all_of(migrations, &Migration::ok))
        return Verdict::Failed;
    const bool hasWayBack = migrations.empty() || reversible.value_or(false);
    return hasWayBack && posts > 0 && !hasOtherPostgres() && missingLocale.isEmpty() ? Verdict::Passed
                                                                                     : Verdict::Warned;
}

double TrialResult::migrationSeconds() const
{
    return std::accumulate(migrations.begin(), migrations.end(), 0.0,
                           [](double sum, const Migration &each) { return sum + each.seconds; });
}

bool TrialResult::hasOtherPostgres() const
{
    return !dumpPostgres.isEmpty() && dumpPostgres.section(u'.', 0, 0) != postgres.section(u'.', 0, 0);
}

QJsonObject toJson(const TrialResult &result)
{
    const auto orNull = [](const QString &text) { return text.isEmpty() ? QJsonValue() : QJsonValue(text); };
    QJsonArray migrations;
    for (const TrialResult::Migration &migration : result.migrations)
        migrations.append(migrationJson(migration));
    return {{u"schema"_s, 1},
            {u"at"_s, result.at.toUTC().toString(Qt::ISODate)},
            {u"host"_s, result.host},
            {u"release"_s, result.release},
            {u"postgres"_s, result.postgres},
            {u"dump"_s, QJsonObject{{u"name"_s, result.dump},
                                    {u"at"_s, result.dumpedAt.toUTC().toString(Qt::ISODate)},
                                    {u"postgres"_s, orNull(result.dumpPostgres)}}},
            {u"restored"_s, result.restored},
            {u"restoreSeconds"_s, result.restoreSeconds},
            {u"bytes"_s, result.databaseBytes},
            {u"posts"_s, result.posts},
            {u"from"_s, QJsonObject{{u"version"_s, result.schemaVersion},
                                    {u"name"_s, result.schemaName},
                                    {u"count"_s, result.schemaCount}}},
            {u"migrations"_s, migrations},
            {u"failure"_s, orNull(result.failure)},
            {u"reversible"_s, result.reversible ? QJsonValue(*result.reversible) : QJsonValue()},
            {u"undoFailure"_s, orNull(result.undoFailure)},
            {u"differences"_s, QJsonArray::fromStringList(result.differences)},
            {u"missingLocale"_s, orNull(result.missingLocale)}};
}

std::optional<TrialResult::Migration> migrationIn(const QJsonValue &json)
{
    if (!json[u"name"].isString() || !isSeconds(json[u"seconds"]) || !json[u"ok"].isBool() || !json[u"locks"].isArray())
        return std::nullopt;
    TrialResult::Migration migration{
        json[u"version"].toInt(), lineIn(json[u"name"]), json[u"seconds"].toDouble(), json[u"ok"].toBool(), {},
        json[u"sampled"].toBool()};
    for (const QJsonValue lock : json[u"locks"].toArray())
        migration.locks.push_back({lineIn(lock[u"table"]), lock[u"blocks"] != "writes"_L1});
    return migration;
}

Result<TrialResult> parseTrialResult(const QByteArray &content)
{
    const Error invalid{u"trial.invalid"_s, u"it is not a result of rollcall trial, or it is damaged"_s};
    const Result<QJsonValue> parsed = json::parse(asUtf8(content));
    if (!parsed || !parsed.value()[u"restored"].isBool())
        return invalid;
    const QJsonValue &all = parsed.value();
    if (all[u"schema"].toInt() > 1)
        return Error{invalid.code, u"it was written by a newer Rollcall"_s};
    TrialResult result;
    result.at = QDateTime::fromString(all[u"at"].toString(), Qt::ISODate);
    result.host = lineIn(all[u"host"]);
    result.release = lineIn(all[u"release"]);
    result.postgres = lineIn(all[u"postgres"]);
    result.dump = lineIn(all[u"dump"][u"name"]);
    result.dumpedAt = QDateTime::fromString(all[u"dump"][u"at"].toString(), Qt::ISODate);
    result.dumpPostgres = lineIn(all[u"dump"][u"postgres"]);
    result.restored = all[u"restored"].toBool();
    result.restoreSeconds = all[u"restoreSeconds"].toDouble();
    result.databaseBytes = all[u"bytes"].toInteger();
    result.posts = all[u"posts"].toInteger();
    result.schemaVersion = all[u"from"][u"version"].toInt();
    result.schemaCount = all[u"from"][u"count"].toInt();
    result.schemaName = lineIn(all[u"from"][u"name"]);
    result.failure = lineIn(all[u"failure"]);
    if (all[u"reversible"].isBool())
        result.reversible = all[u"reversible"].toBool();
    result.undoFailure = lineIn(all[u"undoFailure"]);
    for (const QJsonValue difference : all[u"differences"].toArray())
        result.differences << lineIn(difference);
    result.missingLocale = lineIn(all[u"missingLocale"]);
    if (!result.at.isValid() || result.release.isEmpty() || !isSeconds(all[u"restoreSeconds"]) ||
        !all[u"migrations"].isArray())
        return invalid;
    for (const QJsonValue each : all[u"migrations"].toArray()) {
        const auto migration = migrationIn(each);
        if (!migration)
            return invalid;
        result.migrations.push_back(*migration);
    }
    return result;
}

Result<TrialResult> loadTrialResult(const QString &path)
{
    const Result<QByteArray> content = NamedFile::readPatiently(path, qint64{4} << 20);
    Result<TrialResult> result = content ? parseTrialResult(content.value()) : content.error();
    if (!result)
        return Error{result.error().code, u"%1: %2"_s.arg(path, result.error().message)};
    return result;
}

} // namespace rollcall
