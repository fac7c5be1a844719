// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "health/wording/summary/Coverage.h"
#include "products/PostgresStatus.h"
#include "products/mattermost/Mattermost.h"
#include "unit/health/Bench.h"

#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

struct Backends : testing::Test
{
    Bench bench{2};

    QStringList after(const QString &metrics)
    {
        bench.elapsed += std::chrono::seconds(15);
        bench.pingAll();
        bench.answer(1, u"metrics"_s, mattermost::readMetrics(metrics.toUtf8()).facts);
        return bench.findings();
    }
    QStringList lag(int bytes, int seconds)
    {
        return after(u"mattermost_db_replica_lag_abs{node=\"r\"} %1\nmattermost_db_replica_lag_time{node=\"r\"} %2\n"_s
                         .arg(bytes)
                         .arg(seconds));
    }
    QStringList pool(int used, int waits)
    {
        return after(
            u"go_sql_in_use_connections{db_name=\"master\"} %1\ngo_sql_max_open_connections{db_name=\"master\"} 20\ngo_sql_max_open_connections{db_name=\"replica-0\"} 20\ngo_sql_wait_count_total{db_name=\"master\"} %2\n"_s
                .arg(used)
                .arg(waits));
    }
    /// Each run as its status and its age in hours.
    QStringList jobs(std::initializer_list<std::pair<QString, qint64>> runs)
    {
        QJsonArray list;
        for (const auto &[status, hours] : runs)
            list.append(QJsonObject{{u"type"_s, u"ldap_sync"_s},
                                    {u"status"_s, status},
                                    {u"create_at"_s, bench.utc().addSecs(-3600 * hours).toMSecsSinceEpoch()}});
        bench.pingAll();
        bench.answer(1, u"jobs.ldap_sync"_s, mattermost::readJobs(QJsonDocument(list).toJson()).facts);
        return bench.findings();
    }
    void server(int number, bool isReplica, int position)
    {
        bench.answer(2 + number, u"ping"_s,
                     readPostgresStatus(bytes({{u"monitor"_s, true},
                                               {u"started"_s, number},
                                               {u"receiver"_s, u"streaming"_s},
                                               {u"replica"_s, isReplica},
                                               {u"timeline"_s, QString::number(isReplica ? 1 : number)},
                                               {u"position"_s, position}})));
    }
};

TEST_F(Backends, TheLagQueryGivesTheUnit)
{
    const auto configure = [this](const QString &query) {
        const QJsonObject sql{{u"ReplicaLagSettings"_s, QJsonArray{QJsonObject{{u"QueryTimeLag"_s, query}}}}};
        bench.answer(1, u"config"_s, mattermost::readConfig(bytes({{u"SqlSettings"_s, sql}})).facts);
    };
    configure(u"select server_id, visibility_lag_in_msec from aurora_global_db_instance_status()"_s);
    for (const int value : {35, 36, 37, 40'000})
        EXPECT_EQ(lag(500, value), lines());
    EXPECT_EQ(lag(500, 41'000), lines("warning database.replica_lag"));
    EXPECT_EQ(bench.evidence(Code::DatabaseReplicaLag).value(u"lagSeconds").toInt(), 41);
    configure(u"SELECT usename, EXTRACT(EPOCH FROM replay_lag) FROM pg_stat_replication"_s);
    EXPECT_EQ(lag(500, 37), lines("warning database.replica_lag"));
    configure(u"SELECT usename, EXTRACT(EPOCH FROM replay_lag) * 100 FROM pg_stat_replication"_s);
    EXPECT_EQ(lag(500, 38), lines());
}

TEST_F(Backends, ALagWithoutAUnitIsNotChecked)
{
    for (const int value : {35, 36, 37, 38, 39})
        EXPECT_EQ(lag(1 << 30, value), lines());
    EXPECT_THAT(coverageOf(*bench.state()), testing::Contains(testing::Field(&Coverage::gap, Gap::NoLagUnit)));
}

TEST_F(Backends, AFullServerIsToldFromTheLimitOfALogin)
{
    const auto isFull = [](const QString &error, const QString &routine) {
        const auto facts =
            readPostgresStatus(bytes({{u"code"_s, u"53300"_s}, {u"error"_s, error}, {u"routine"_s, routine}}));
        return std::get<DatabaseFact>(facts.front()).access == DatabaseFact::Access::Full;
    };
    EXPECT_TRUE(isFull(u"remaining connection slots are reserved for the \"rds_reserved\" role"_s, u"InitPostgres"_s));
    EXPECT_FALSE(isFull(u"zu viele Verbindungen von Rolle »rollcall«"_s, u"InitializeSessionUserId"_s));
    EXPECT_TRUE(isFull(u"zu viele Verbindungen für Datenbank »chat«"_s, u"CheckMyDatabase"_s));
    EXPECT_FALSE(isFull(u"too many connections for role \"rollcall\""_s, {}));
}

TEST_F(Backends, AnIdlePrimaryAndAFrozenGaugeAreNoLag)
{
    bench.file.database.lagUnit = u"s"_s;
    for (const int seconds : {100, 115, 130})
        EXPECT_EQ(lag(0, seconds), lines());
    EXPECT_EQ(lag(500, 145), lines()) << "the first write after a pause";
    EXPECT_EQ(lag(900, 160), lines("warning database.replica_lag"));
    lag(900, 160);
    lag(900, 160);
    EXPECT_EQ(lag(900, 160), lines());
}

TEST_F(Backends, APoolIsExhaustedOnlyWhileWaitsRise)
{
    EXPECT_EQ(pool(20, 7), lines());
    EXPECT_EQ(pool(20, 7), lines("warning database.connections app1"));
    EXPECT_EQ(pool(20, 9), lines("critical database.connections app1"));
    EXPECT_EQ(pool(3, 12), lines());
}

TEST_F(Backends, OnlyTheLatestRunOfAJobCounts)
{
    EXPECT_EQ(jobs({{u"success"_s, 1}, {u"error"_s, 2}}), lines());
    EXPECT_EQ(jobs({{u"success"_s, 3}, {u"error"_s, 2}}), lines("warning job.failed"));
    EXPECT_EQ(jobs({{u"pending"_s, 5}}), lines());
    EXPECT_EQ(jobs({{u"in_progress"_s, 7}}), lines("warning job.stuck"));
    bench.observe(1, u"jobs.ldap_sync"_s, bench.outcome(Outcome::Kind::Forbidden, 403));
    EXPECT_EQ(bench.findings(), lines());
    EXPECT_THAT(coverageOf(*bench.state()), testing::Contains(Coverage{Aspect::Jobs, Gap::Forbidden}));
    bench.answer(1, u"jobs.data_retention"_s, mattermost::readJobs("[]").facts);
    EXPECT_THAT(coverageOf(*bench.state()),
                testing::Contains(Coverage{Aspect::Jobs, Gap::Forbidden, {}, {u"ldap_sync"_s}}));
}

TEST_F(Backends, SearchFallsBackOnlyWhereThereIsAnEngine)
{
    EXPECT_EQ(after(u"mattermost_search_engine_status 0\n"_s), lines("warning search.fallback app1"));
    after(u"mattermost_search_engine_status 1\n"_s);
    bench.answer(1, u"ping"_s, mattermost::readPing(R"({"status":"OK","ActiveSearchBackend":"database"})", 200).facts);
    EXPECT_EQ(bench.findings(), lines());
    bench.answer(2, u"ping"_s,
                 mattermost::readPing(R"({"status":"OK","ActiveSearchBackend":"elasticsearch"})", 200).facts);
    EXPECT_EQ(bench.findings(), lines("warning search.fallback app1", "warning setting.mismatch app1,app2"));
}

TEST_F(Backends, ABusyPrimaryIsNoLagAndASwitchoverNoSplit)
{
    bench.file.database.servers = {{u"db1"_s, u"10.0.1.1"_s}, {u"db2"_s, u"10.0.1.2"_s}};
    for (int round = 1; round <= 300; ++round) {
        bench.at(15 * round);
        server(1, false, 1000 * round);
        server(2, true, 1000 * std::min(round, 297) - 10);
        ASSERT_EQ(bench.findings(), round < 300 ? lines() : lines("warning database.replica_lag db2")) << round;
    }
    bench.at(4510);
    server(2, false, 300'000);
    EXPECT_EQ(bench.findings(), lines());
    server(1, false, 300'000);
    EXPECT_EQ(bench.findings(), lines("critical database.two_primaries db1,db2"));
}

} // namespace

} // namespace rollcall::test
