// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Who is blamed for a lock in the database, and for how long.
#include "health/model/EvidenceJson.h"
#include "products/PostgresStatus.h"
#include "support/Places.h"
#include "unit/health/Bench.h"
#include "watch/replay/Replay.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

/// The commands that end a process.
QStringList endingCommands(const ClusterFile &file, const Finding &finding)
{
    QStringList commands;
    for (const auto &step : Wording().advice(file, finding))
        commands.append(step.command);
    return commands.filter(u"pg_terminate_backend"_s);
}

/// The primary db1 and its replica db2.
struct Blockages : testing::Test
{
    Bench bench{1};

    Blockages() { bench.file.database.servers = {{u"db1"_s, u"10.0.1.1"_s}, {u"db2"_s, u"10.0.1.2"_s}}; }

    static QJsonObject waiter(int pid, double seconds, const QJsonArray &blockers)
    {
        return {
            {u"pid"_s, pid}, {u"seconds"_s, seconds}, {u"blockers"_s, blockers}, {u"commits"_s, blockers.isEmpty()}};
    }
    static QJsonObject client(int pid, int seconds, bool isWaiting = false)
    {
        return {{u"pid"_s, pid},
                {u"seconds"_s, seconds},
                {u"user"_s, u"ann"_s},
                {u"client"_s, true},
                {u"waiting"_s, isWaiting}};
    }
    static QJsonObject background(int pid, const QString &process)
    {
        return {{u"pid"_s, pid}, {u"client"_s, false}, {u"process"_s, process}};
    }
    void server(int number, const QJsonArray &waits, const QJsonArray &sessions = {})
    {
        bench.pingAll();
        bench.answer(1 + number, u"ping"_s,
                     readPostgresStatus(bytes({{u"monitor"_s, true},
                                               {u"replica"_s, number == 2},
                                               {u"receiver"_s, u"streaming"_s},
                                               {u"waits"_s, waits},
                                               {u"sessions"_s, sessions}})));
    }
    /// The severity and the sentence of each finding, and the pid that its advice offers to end.
    std::string said()
    {
        QStringList result;
        const ClusterStatePtr state = bench.state();
        for (const Finding &finding : state->findings) {
            result.append(severityName(finding.severity) + u' ' + Wording().message(bench.file, finding).chopped(1));
            for (const QString &command : endingCommands(bench.file, finding))
                result.append(u"end "_s + command.section(u"WHERE pid = "_s, 1).section(u' ', 0, 0));
        }
        return result.join(u" | ").toStdString();
    }
};

TEST_F(Blockages, AWaitInAnotherDatabaseIsOnlyALink)
{
    QJsonObject foreign = waiter(2, 40, {3});
    foreign.insert(u"elsewhere"_s, true);
    QJsonObject holder = client(3, 20);
    holder.insert(u"database"_s, u"billing"_s);
    server(1, {foreign}, {holder});
    EXPECT_EQ(said(), "");
    server(1, {waiter(1, 12, {2}), foreign}, {holder});
    EXPECT_EQ(said(), "warning Session 3 (ann, database billing) has blocked other statements on db1 for 12 s | end 3");
}

TEST_F(Blockages, TheOldestRootOfTheChainIsBlamed)
{
    server(1, {waiter(1, 12, {2}), waiter(2, 3, {3, 4})}, {client(2, 99, true), client(3, 4), client(4, 20)});
    EXPECT_EQ(said(), "warning Session 4 (ann) has blocked other statements on db1 for 12 s | end 4");
}

TEST_F(Blockages, NothingButAClientIsOfferedForEnding)
{
    for (const QString &process : {u"autovacuum worker"_s, u"walsender"_s, u"logical replication worker"_s}) {
        server(1, {waiter(1, 12, {2})}, {background(2, process)});
        EXPECT_EQ(said(), "warning A background process (" + process.toStdString() +
                              ") has blocked statements on db1 for 12 s");
        EXPECT_FALSE(bench.evidence(Code::DatabaseBlocked).contains(u"pid"));
    }
    server(1, {waiter(1, 12, {0, 2})}, {client(2, 20)});
    EXPECT_EQ(said(), "warning Session 0 (PREPARE TRANSACTION) has blocked other statements on db1 for 12 s");
    server(1, {waiter(1, 12, {2}), waiter(2, 11, {})}, {client(2, 20, true)});
    EXPECT_EQ(said(), "warning Commits on db1 have waited 12 s for a synchronous replica");
}

TEST_F(Blockages, NobodyIsBlamedWhenTheRootIsNotSeen)
{
    const std::string nobody = "warning Statements on db1 have waited 12 s for a lock";
    server(1, {waiter(1, 12, {2})});
    EXPECT_EQ(said(), nobody);
    server(1, {waiter(1, 12, {2})}, {client(2, 20, true)});
    EXPECT_EQ(said(), nobody);
    server(1, {waiter(1, 12, {2}), waiter(2, 11, {1})}, {client(1, 20), client(2, 20)});
    EXPECT_EQ(said(), nobody);
}

TEST_F(Blockages, AReplicaThatReplaysTheLockIsOnlyReportedWithoutItsPrimary)
{
    server(1, {});
    server(2, {waiter(1, 12, {9})}, {background(9, u"startup"_s)});
    EXPECT_EQ(said(), "warning Reads on the replica db2 have waited 12 s for a lock that was taken on the primary");
    server(1, {waiter(1, 12, {2})}, {client(2, 13)});
    EXPECT_EQ(said(), "warning Session 2 (ann) has blocked other statements on db1 for 12 s | end 2");
    bench.at(5);
    server(1, {});
    EXPECT_EQ(said(), "") << "the replica's reading is from before the end";
}

TEST_F(Blockages, AClientOfTheReplicaMayHoldUpTheReplay)
{
    server(1, {});
    server(2, {waiter(1, 12, {9}), waiter(9, 0, {3})}, {background(9, u"startup"_s), client(3, 15)});
    EXPECT_EQ(said(), "warning Session 3 (ann) has blocked other statements on db2 for 12 s | end 3");
}

TEST_F(Blockages, TheDurationOutlastsTheWaitersButNotTheTransaction)
{
    server(1, {waiter(1, 25, {7})}, {client(7, 26)});
    bench.at(60);
    server(1, {waiter(2, 4, {7})}, {client(7, 86)});
    EXPECT_EQ(bench.findings(), lines("critical database.blocked db1"));
    EXPECT_EQ(bench.evidence(Code::DatabaseBlocked)[u"waitedSeconds"], 85);
    bench.at(75);
    server(1, {waiter(3, 1, {7})}, {client(7, 2)});
    EXPECT_EQ(said(), "");
}

TEST_F(Blockages, AWatchTellsTheGrowingDuration)
{
    QString told;
    for (int second = 0; second <= 45; second += 15) {
        bench.at(second);
        server(1, {waiter(100 + second, 12, {7})}, {client(7, 13 + second)});
        server(2, {});
        told = bench.told();
    }
    EXPECT_EQ(bench.lastTold->state, State::Critical);
    EXPECT_THAT(told.toStdString(), testing::HasSubstr("on db1 for 57 s"));
}

TEST_F(Blockages, ASingleCheckSeesThePileAndTheAgeOfTheTransaction)
{
    QJsonArray waits;
    for (int pid = 1; pid <= 5; ++pid)
        waits.append(waiter(pid, 5 * pid, {7}));
    server(1, waits, {client(7, 600)});
    EXPECT_EQ(said(), "critical Session 7 (ann) has had a transaction open for 10 min and has blocked other statements "
                      "on db1 for at least 25 s | end 7");
}

TEST(RecordedLock, OnlyTheSessionOnThePrimaryIsBlamedAndTheDurationGrows)
{
    const auto opened = Replay::open(dataPath(u"mattermost/posts-locked.recording"_s));
    ASSERT_TRUE(opened.ok()) << opened.error().message.toStdString();
    Replay &replay = *opened.value();
    std::vector<int> durations;
    for (Result<bool> went = replay.next(); went && went.value(); went = replay.next()) {
        const ClusterState &state = *replay.state();
        for (const Finding &finding : state.findings) {
            const QStringList ending = endingCommands(*state.file, finding);
            if (finding.code != Code::DatabaseBlocked || finding.evidence->pid != 31082) {
                EXPECT_EQ(ending, QStringList());
                EXPECT_TRUE(finding.code != Code::DatabaseBlocked || durations.empty()) << "the replica beside db1";
                continue;
            }
            EXPECT_EQ(finding.severity, Severity::Critical);
            EXPECT_EQ(ending.filter(u"pid = 31082 "_s).size(), 1);
            if (const int seconds = evidenceJson(*finding.evidence)[u"waitedSeconds"].toInt();
                durations.empty() || durations.back() != seconds)
                durations.push_back(seconds);
        }
    }
    EXPECT_EQ(durations, (std::vector{20, 36, 51, 65}));
}

} // namespace
} // namespace rollcall::test
