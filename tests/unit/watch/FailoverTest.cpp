// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "guide/plan/Failover.h"

#include "diagnosis/ChangeWording.h"
#include "diagnosis/EventDetector.h"
#include "guide/gates/Gate.h"
#include "health/wording/summary/Coverage.h"
#include "products/PostgresStatus.h"
#include "unit/health/Bench.h"

#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

/// One node and the database servers db1 to db3.
struct Failover : testing::Test
{
    enum Role { Primary, Streaming, CutOff };
    Bench bench{1};

    Failover()
    {
        bench.file.database.servers = {{u"db1"_s, u"10.0.1.1"_s}, {u"db2"_s, u"10.0.1.2"_s}, {u"db3"_s, u"10.0.1.3"_s}};
    }
    /// `fed` has the position of each replica that it feeds, by number.
    void server(int number, Role role, int position = 1000, int timeline = 1, const std::map<int, int> &fed = {})
    {
        QJsonArray senders;
        for (const auto &[replica, replayed] : fed)
            senders.append(QJsonObject{{u"address"_s, u"10.0.1.%1"_s.arg(replica)}, {u"position"_s, replayed}});
        bench.answer(1 + number, u"ping"_s,
                     readPostgresStatus(bytes({{u"monitor"_s, true},
                                               {u"started"_s, number},
                                               {u"receiver"_s, role == Streaming ? u"streaming"_s : QString()},
                                               {u"replica"_s, role != Primary},
                                               {u"timeline"_s, QString::number(timeline)},
                                               {u"senders"_s, senders},
                                               {u"position"_s, position}})));
    }
    /// The entry `number` is an endpoint that leads to the server `behind`.
    void endpoint(int number, int behind, Role role, int timeline = 1)
    {
        bench.elapsed += std::chrono::seconds(1);
        bench.answer(1 + number, u"ping"_s,
                     readPostgresStatus(bytes({{u"monitor"_s, true},
                                               {u"started"_s, 1000 * behind},
                                               {u"now"_s, 9000},
                                               {u"receiver"_s, role == Streaming ? u"streaming"_s : QString()},
                                               {u"replica"_s, role != Primary},
                                               {u"timeline"_s, QString::number(timeline)}})));
    }
    void down(int number) { bench.down(1 + number, NetFailure::Refused); }
    /// What keeps the condition from holding although the user has confirmed it; empty if it holds.
    std::string obstacle(GateKind kind, const QString &name)
    {
        const Statement yes{u"alice"_s};
        const Gate gate{.kind = kind, .expected = name, .proof = ProofKind::Checkpoint, .question = {u"Go on?"_s}};
        const GateResult result = evaluateGate(gate, *bench.state(), {.statement = &yes});
        return result.holds() ? std::string() : result.evidence.english().toStdString();
    }
};

TEST_F(Failover, AnotherReplicaMayOnlyStreamFromTheChosenOne)
{
    const std::string streams = "db3 still streams, so its primary may be running.";
    down(1);
    server(2, CutOff, 1000, 1, {{9, 1000}});
    server(3, Streaming);
    EXPECT_EQ(obstacle(GateKind::NoOtherPrimary, u"db2"_s), streams);
    server(2, CutOff, 1000, 1, {{3, 1000}});
    EXPECT_EQ(obstacle(GateKind::NoOtherPrimary, u"db2"_s), "");
    server(2, Primary, 1000, 2);
    EXPECT_EQ(obstacle(GateKind::NoOtherPrimary, u"db2"_s), streams);
    server(3, Streaming, 1000, 2);
    EXPECT_EQ(obstacle(GateKind::NoOtherPrimary, u"db2"_s), "");
}

TEST_F(Failover, AfterACrashOnlyTheNewestReplicaPasses)
{
    down(1);
    server(2, CutOff);
    EXPECT_EQ(obstacle(GateKind::CaughtUp, u"db2"_s), "The status of db3 has not been read since.");
    server(3, CutOff, 1500);
    for (const GateKind kind : {GateKind::CaughtUp, GateKind::Proved}) {
        EXPECT_EQ(obstacle(kind, u"db2"_s), "db2 is 500 B behind the replica db3. Fail over to db3 instead.");
        EXPECT_EQ(obstacle(kind, u"db3"_s), "");
    }
}

TEST_F(Failover, AReplicaOnTheOldTimelineIsNotHealthy)
{
    server(1, Streaming, 1000, 2);
    server(2, Primary, 1000, 2);
    server(3, Streaming, 1500, 1);
    EXPECT_EQ(bench.findings(), lines("warning database.replica_disconnected db3"));
    EXPECT_EQ(bench.state()->targets[1]->lagBytes, 0);
    EXPECT_EQ(bench.state()->targets[3]->lagBytes, std::nullopt);
}

TEST_F(Failover, ASilentServerIsNotTakenForThePrimaryOfAStreamingReplica)
{
    down(3);
    server(1, CutOff);
    server(2, Streaming);
    const auto refused = failoverValues(*bench.state(), u"db2"_s);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().message, u"db2 streams from a primary that is not in database.servers or cannot be read");
    server(2, CutOff);
    EXPECT_EQ(failoverValues(*bench.state(), u"db2"_s).value().value(u"oldPrimary"_s), u"db3");
}

TEST_F(Failover, TheRestoredSettingAlwaysAdmitsTheRebuiltReplica)
{
    for (const auto &[before, after] : {std::pair("FIRST 1 (db1, db2)", "FIRST 1 (db1, db2); 1 of db1,db2"),
                                        {"any 2(\"DB1\",b , c)", "any 2(\"DB1\",b , c); 2 of db1,b,c"},
                                        {"ANY 1 (*)", "ANY 1 (*); 1 of *"},
                                        {"2 (pg2, \"18/main\")", "2 (pg2, \"18/main\", \"db1\"); 2 of pg2,18/main,db1"},
                                        {"db2", "db2, \"db1\"; 1 of db2,db1"}}) {
        const auto values = standbyValues(QString::fromUtf8(before), u"db1"_s);
        EXPECT_EQ(u"%1; %2 of %3"_s.arg(values[u"standbyNames"_s], values[u"standbyCount"_s], values[u"standbyList"_s]),
                  QString::fromUtf8(after));
    }
    EXPECT_TRUE(standbyValues({}, u"db1"_s).isEmpty());
}

TEST_F(Failover, SynchronousReplicationNeedsTheSettingAndItsReplicas)
{
    const auto obstacleWith = [this](const QString &names, bool isLacking) {
        bench.answer(
            3, u"ping"_s,
            readPostgresStatus(bytes({{u"monitor"_s, true},
                                      {u"lacksSynchronous"_s, isLacking},
                                      {u"settings"_s, QJsonObject{{u"synchronous_standby_names"_s, names}}}})));
        return obstacle(GateKind::Promoted, u"synchronous: db2"_s);
    };
    EXPECT_EQ(obstacleWith({}, false), "synchronous_standby_names is empty on db2.");
    EXPECT_THAT(obstacleWith(u"db1"_s, true), testing::HasSubstr("its commits wait"));
    EXPECT_EQ(obstacleWith(u"db1"_s, false), "");
}

TEST_F(Failover, AnUnlistedReplicaLagsBesideListedOnes)
{
    for (const int seconds : {0, 100}) {
        bench.at(seconds);
        server(1, Primary, 1000, 1, {{2, 1000}, {8, 400}, {9, 1000}}); // db3 connects from another address
        server(2, Streaming);
        server(3, Streaming);
    }
    EXPECT_EQ(bench.findings(), lines("warning database.replica_lag"));
    EXPECT_EQ(bench.evidence(Code::DatabaseReplicaLag).value(u"name").toString(), u"10.0.1.8");
}

TEST_F(Failover, LagIsNotCheckedWithoutThePrimary)
{
    for (const int number : {1, 2, 3})
        server(number, Streaming);
    EXPECT_THAT(coverageOf(*bench.state()), testing::Contains(Coverage{Aspect::Database, Gap::NoPrimary}));
    server(1, Primary);
    EXPECT_THAT(coverageOf(*bench.state()), testing::Contains(Coverage{Aspect::Database}));
}

TEST_F(Failover, ThisComputerIsNotBlamedOnceTheReplicasAreCutOff)
{
    down(1);
    HealthFact health;
    health.healthy = true;
    health.components.push_back({.name = u"database"_s, .ok = true});
    bench.answer(1, u"ping.enhanced"_s, {health});
    for (const Role role : {Streaming, CutOff}) {
        server(2, role);
        server(3, role);
        EXPECT_THAT(bench.findings(), testing::Contains(role == Streaming ? u"unknown database.unreachable db1"_s
                                                                          : u"warning database.unreachable db1"_s));
    }
}

TEST_F(Failover, AReaderEndpointNeitherRestartsNorIsPromoted)
{
    EventDetector detector;
    for (const int behind : {2, 3, 1, 1, 2, 3, 1, 2}) {
        endpoint(1, 1, Primary);
        endpoint(2, behind, behind == 1 ? Primary : Streaming);
        EXPECT_EQ(bench.findings(), lines());
        EXPECT_TRUE(detector.take(*bench.state()).empty());
    }
}

TEST_F(Failover, NamesThatMoveOneAfterTheOtherAreNoSplit)
{
    endpoint(1, 1, Primary);
    endpoint(2, 1, Primary);
    EXPECT_THAT(failoverValues(*bench.state(), u"db2"_s).error().message.toStdString(),
                testing::HasSubstr("a second name"));
    endpoint(2, 2, Primary, 2);
    EXPECT_EQ(bench.findings(), lines());
    endpoint(1, 1, Primary);
    EXPECT_EQ(bench.findings(), lines("critical database.two_primaries db1,db2"));
    endpoint(1, 2, Primary, 2);
    EXPECT_EQ(bench.findings(), lines());
}

TEST_F(Failover, AWriterEndpointThatMovesToANewerPrimaryIsOneEvent)
{
    EventDetector detector;
    for (const int behind : {1, 2}) {
        endpoint(1, behind, Primary);
        EXPECT_TRUE(detector.take(*bench.state()).empty());
    }
    endpoint(1, 3, Primary, 2);
    const std::vector<HistoryEvent> events = detector.take(*bench.state());
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(changeText(events[0], events[0].target, Wording()), u"Failover: db1 now leads to a new primary"_s);
    endpoint(1, 3, Primary, 2);
    EXPECT_TRUE(detector.take(*bench.state()).empty());
}

TEST_F(Failover, ADemotionLeavesNoPrimaryUnlessAnUnlistedServerTookOver)
{
    const auto noPrimary = testing::Contains(u"critical database.no_primary db1,db2,db3"_s);
    server(1, Primary);
    server(2, CutOff);
    server(3, CutOff);
    bench.at(10);
    server(1, CutOff);
    EXPECT_THAT(bench.findings(), testing::Not(noPrimary)) << "the others were not asked since";
    server(2, CutOff);
    server(3, CutOff);
    EXPECT_THAT(bench.findings(), noPrimary);
    server(3, Streaming);
    EXPECT_THAT(bench.findings(), testing::Not(noPrimary));
    server(1, CutOff, 1000, 1, {{3, 1000}});
    EXPECT_THAT(bench.findings(), noPrimary);
}

TEST_F(Failover, ASuccessorIsNamedInsteadOfPromotingAnother)
{
    server(1, Primary);
    down(1);
    server(2, Primary, 1000, 2);
    EXPECT_THAT(bench.verdict().toStdString(), testing::HasSubstr("db2 is the primary now"));
    EXPECT_TRUE(Wording()
                    .advice(bench.file, *bench.find(Code::DatabaseUnreachable))
                    .at(0)
                    .text.startsWith(u"Point all nodes to db2."));
}

TEST_F(Failover, TwoFailoversAreTwoChanges)
{
    const auto changes = changeLines(
        {{0, HistoryEvent::Kind::Failover, u"db2"_s, {}}, {60'000, HistoryEvent::Kind::Failover, u"db1"_s, {}}},
        Wording());
    ASSERT_EQ(changes.size(), 2U);
    EXPECT_EQ(changes[1].text, u"Failover: db1 became the primary");
    EXPECT_EQ(changes[0].at.secsTo(changes[1].at), 60);
}

TEST_F(Failover, ADelayedReplicaLagsOnlyBeyondItsDelay)
{
    for (const int seconds : {0, 3600, 3700}) {
        bench.at(seconds);
        server(1, Primary);
        bench.answer(3, u"ping"_s, readPostgresStatus(R"({"monitor":true, "replica":true, "receiver":"streaming",
            "position":400, "applyDelay":3600, "replayAge":90000})"));
        EXPECT_EQ(bench.findings(), seconds > 3600 ? lines("warning database.replica_lag db2") : lines());
    }
}

TEST_F(Failover, TheFileExcusesAnUnlistedReplica)
{
    const QByteArray json =
        R"({"schema":1, "name":"chat", "product":"mattermost", "nodes":[{"name":"a","url":"http://a"}],
        "database":{"delayedReplicas":["10.0.1.8"]}})";
    EXPECT_FALSE(ClusterFile::parse(QByteArray(json).replace("10.0.1.8", ""), {}));
    const QByteArray saved = ClusterFile::parse(json, {}).value().toJson();
    bench.file.database.delayedReplicas = ClusterFile::parse(saved, {}).value().database.delayedReplicas;
    for (const int seconds : {0, 100}) {
        bench.at(seconds);
        server(1, Primary, 1000, 1, {{8, 400}, {9, 400}});
    }
    EXPECT_EQ(bench.findings(), lines("warning database.replica_lag"));
    EXPECT_EQ(bench.evidence(Code::DatabaseReplicaLag).value(u"name").toString(), u"10.0.1.9");
}

TEST_F(Failover, APromotionIsOneEvent)
{
    EventDetector detector;
    server(1, Primary);
    server(2, Streaming);
    EXPECT_TRUE(detector.take(*bench.state()).empty());
    server(1, CutOff);
    server(2, Primary, 1000, 2);
    const std::vector<HistoryEvent> events = detector.take(*bench.state());
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(events[0].kind, HistoryEvent::Kind::Failover);
    EXPECT_EQ(events[0].target, u"db2");
    EXPECT_TRUE(detector.take(*bench.state()).empty());
}

} // namespace

} // namespace rollcall::test
