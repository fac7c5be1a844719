// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/PostgresStatus.h"

#include "base/JsonReading.h"
#include "health/model/ConnectionLimits.h"
#include "health/model/Databases.h"
#include "health/model/Replication.h"
#include "products/GitLabMigrations.h"
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The limit of one role or database has the same code as a full server. Poolers and older recordings name no routine.
QString refusingLimit(const QJsonObject &status)
{
    for (const auto &[kind, routine] :
         {std::pair(u"role"_s, "InitializeSessionUserId"_L1), {u"database"_s, "CheckMyDatabase"_L1}}) {
        if (status["routine"_L1] == routine ||
            status["error"_L1].toString().startsWith(u"too many connections for %1"_s.arg(kind)))
            return kind;
    }
    return {};
}

/// PgBouncer has one code for all its errors, and does not translate them.
DatabaseFact::Access accessThroughPooler(const QString &error)
{
    static const QRegularExpression NoServer(u"cannot connect to server|server login has been failing|server down"_s);
    return error.contains("max_client_conn"_L1) ? DatabaseFact::Access::Full
           : error.contains(NoServer)           ? DatabaseFact::Access::NotReady
                                                : DatabaseFact::Access::Refused;
}

DatabaseFact::Access accessIn(const QJsonObject &status)
{
    using Access = DatabaseFact::Access;
    const QString code = status["code"_L1].toString();
    if (code == "08P01"_L1)
        return accessThroughPooler(status["error"_L1].toString());
    if (code == "53300"_L1 && refusingLimit(status) != u"role") // that role is Rollcall's own
        return Access::Full;
    if (code.startsWith("57P"_L1))
        return Access::NotReady;
    if (status.contains("error"_L1))
        return Access::Refused;
    return !status.contains("monitor"_L1)  ? Access::NoLogin
           : status["monitor"_L1].toBool() ? Access::Read
                                           : Access::NoRights;
}

double amountIn(const QJsonValue &value)
{
    return std::clamp(value.toDouble(), 0.0, 1e18);
}

double secondsIn(const QJsonValue &value)
{
    return std::min(amountIn(value), 1e11);
}

void readServer(const QJsonObject &status, DatabaseFact &fact)
{
    static const QRegularExpression Unread(uR"(\Aunread\.([a-z_]{1,40})\z)"_s);
    for (const QString &key : status.keys()) {
        if (const QRegularExpressionMatch match = Unread.match(key); match.hasMatch() && fact.unread.size() < 20)
            fact.unread.append(match.captured(1));
    }
    fact.manager = status["manager"_L1].toString(status["patroni"_L1].toBool() ? u"Patroni"_s : QString());
    fact.started = secondsIn(status["started"_L1]);
    fact.address = status["address"_L1].toString();
    fact.port = status["port"_L1].toInt();
    fact.sourceHost = status["source"_L1][u"host"].toString();
    fact.sourcePort = status["source"_L1][u"port"].toInt();
}

void readReplication(const QJsonObject &status, DatabaseFact &fact)
{
    fact.system = status["system"_L1].toString();
    fact.isReplica = status["replica"_L1].toBool();
    fact.isPaused = status["paused"_L1].toBool();
    fact.isStreaming = status["receiver"_L1] == "streaming"_L1;
    fact.timeline = status["timeline"_L1].toString().toInt(nullptr, 16);
    fact.position = amountIn(status["position"_L1]);
    fact.replayAge = secondsIn(status["replayAge"_L1]);
    fact.applyDelay = secondsIn(status["applyDelay"_L1]);
    if (status["lacksSynchronous"_L1].toBool())
        fact.settings.insert(UnmetStandbyNames, u"on"_s);
    fact.walLimit = amountIn(status["walLimit"_L1]);
    for (const QJsonValue row : status["senders"_L1].toArray())
        fact.senders.push_back({row[u"address"].toString(), row[u"user"].toString(), amountIn(row[u"position"]),
                                secondsIn(row[u"seconds"]), row[u"application"].toString()});
    for (const QJsonValue row : status["slots"_L1].toArray())
        fact.slots.push_back({row[u"name"].toString(), row[u"active"].toBool(), row[u"status"] == "lost"_L1,
                              amountIn(row[u"bytes"]), row[u"logical"].toBool()});
}

void readActivity(const QJsonObject &status, DatabaseFact &fact)
{
    constexpr std::size_t MostWaits = 100;
    const QJsonObject settings = status["settings"_L1].toObject();
    for (auto it = settings.begin(); it != settings.end(); ++it)
        fact.settings.insert(it.key(), it->toString());
    fact.available = serverConnectionLimit(fact);
    fact.connections = status["connections"_L1].toInt();
    const QJsonObject clients = status["clients"_L1].toObject();
    for (auto it = clients.begin(); it != clients.end(); ++it)
        fact.clients.insert(it.key(), it->toInt());
    fact.writers = status["writers"_L1].toInt();
    for (const QJsonValue row : status["waits"_L1].toArray()) {
        DatabaseFact::Wait wait{row[u"pid"].toInt(), secondsIn(row[u"seconds"]), row[u"commits"].toBool()};
        wait.isElsewhere = row[u"elsewhere"].toBool();
        wait.table = row[u"table"].toString();
        for (const QJsonValue pid : row[u"blockers"].toArray())
            wait.blockers.push_back(pid.toInt());
        if (fact.waits.size() < MostWaits && (wait.isCommit || !wait.blockers.empty()))
            fact.waits.push_back(wait);
    }
    for (const QJsonValue row : status["sessions"_L1].toArray())
        fact.sessions.push_back({row[u"pid"].toInt(), row[u"user"].toString(), row[u"application"].toString(),
                                 row[u"address"].toString(), row[u"state"].toString(), row[u"statement"].toString(),
                                 secondsIn(row[u"seconds"]), row[u"process"].toString(), row[u"client"].toBool(true),
                                 row[u"waiting"].toBool(), row[u"database"].toString()});
}

/// The lowest limit counts, unless another one is about to be reached.
void readLimits(const QJsonValue &limits, DatabaseFact &fact)
{
    const auto tightness = [](int used, int most) {
        const double share = used >= most ? 1 : double(used) / std::max(most, 1);
        return std::pair(share >= 0.8 ? share : 0, -most);
    };
    fact.limitedName = limits[u"role"][u"user"].toString();
    for (const QString &kind : {u"database"_s, u"role"_s}) {
        const int used = limits[kind][u"used"].toInt();
        const int most = limits[kind][u"most"].toInt(-1);
        if (most >= 0 && tightness(used, most) > tightness(fact.connections, fact.available))
            std::tie(fact.limitedBy, fact.connections, fact.available) = std::tuple(kind, used, most);
    }
}

void readTables(const QJsonObject &status, DatabaseFact &fact)
{
    fact.transactionAge = amountIn(status["age"_L1]);
    for (const QJsonValue row : status["builds"_L1].toArray())
        fact.builds.insert(row[u"table"].toString(), row[u"phase"].toString());
    fact.invalidIndexes = status["invalid"_L1].toVariant().toStringList();
    const QJsonObject rows = status["rows"_L1].toObject();
    for (auto it = rows.begin(); it != rows.end(); ++it)
        fact.rows.insert(it.key(), amountIn(*it));
    fact.readable = status["readable"_L1].toVariant().toStringList();
    fact.migration = status["migration"_L1].toString();
    fact.now = secondsIn(status["now"_L1]);
    if (status.contains("lockExpires"_L1))
        fact.lockExpires = secondsIn(status["lockExpires"_L1]);
    if (status.contains("discovery"_L1)) {
        QMap<QString, double> &hosts = fact.discovery.emplace();
        for (const QJsonValue row : status["discovery"_L1].toArray()) { // the newest first
            const QString host = row[u"hostname"].toString();
            hosts.insert(host, hosts.value(host, secondsIn(row[u"seconds"])));
        }
    }
    fact.deadPosts = amountIn(status["posts"_L1][u"dead"]);
    fact.unvacuumedDays = amountIn(status["posts"_L1][u"days"]);
}

SchemaFact schemaIn(const QJsonObject &status)
{
    std::vector<int> applied;
    for (const QJsonValue version : status["applied"_L1].toArray())
        applied.push_back(version.toInt());
    std::ranges::sort(applied);
    return {applied.empty() ? QString() : QString::number(applied.back()), applied, status["highest"_L1].toString()};
}

std::vector<StatementsFact::Statement> longStatementsIn(const QJsonObject &status)
{
    std::vector<StatementsFact::Statement> statements;
    for (const QJsonValue row : status["statements"_L1].toArray()) {
        if (statements.size() < 3 && row[u"text"].isString())
            statements.push_back({row[u"text"].toString(), amountIn(row[u"count"]), amountIn(row[u"seconds"])});
    }
    return statements;
}

} // namespace

std::vector<Fact> readPostgresStatus(const QByteArray &answer)
{
    const Result<QJsonValue> parsed = json::parse(answer);
    if (!parsed || !parsed.value().isObject())
        return {};
    const QJsonObject status = parsed.value().toObject();
    DatabaseFact fact;
    fact.access = accessIn(status);
    fact.error = status["error"_L1].toString();
    if (fact.access == DatabaseFact::Access::Full)
        fact.limitedBy = refusingLimit(status);
    HealthFact health;
    health.healthy = fact.error.isEmpty();
    health.isOnlyAlive = true;
    if (fact.access != DatabaseFact::Access::Read)
        return {fact, health};
    readServer(status, fact);
    readReplication(status, fact);
    readActivity(status, fact);
    readLimits(status["limits"_L1], fact);
    readTables(status, fact);

    IdentityFact identity;
    identity.version = status["version"_L1].toString();
    MetricsFact metrics;
    metrics.startTime = fact.started;
    if (!fact.unread.contains(statusPart::Connections))
        metrics.series.insert(ServerConnections, status["connections"_L1].toInt());
    for (const DatabaseFact::Sender &sender : fact.senders) {
        double &furthest = metrics.series[u"db_replica_lag_abs"_s];
        furthest = std::max(furthest, fact.position - sender.position);
    }
    std::vector<Fact> facts{fact, health, identity, metrics};
    if (const QJsonValue rows = status["background"_L1]; rows.isArray())
        facts.emplace_back(gitlab::migrationsIn(rows.toArray(), !status["split"_L1].toBool()));
    if (SchemaFact schema = schemaIn(status); !schema.migrations.empty())
        facts.emplace_back(std::move(schema));
    if (StatementsFact seen{fact.now, longStatementsIn(status)}; !seen.statements.empty())
        facts.emplace_back(std::move(seen));
    return facts;
}

} // namespace rollcall
