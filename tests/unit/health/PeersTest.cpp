// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Bench.h"

#include "cluster/RuleSettings.h"
#include "health/model/Sources.h"
#include "health/tracking/TargetTracker.h"

#include <cmath>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using test::Bench;
using test::bytes;
using test::lines;

TEST(Clock, OffTheMedian)
{
    Bench bench(3);
    bench.pingAll();
    bench.clock(1, 100);
    bench.clock(2, 2100);
    bench.clock(3, 0);
    EXPECT_EQ(bench.findings(), lines()) << "exactly the limit";
    bench.clock(2, 2101);
    EXPECT_EQ(bench.findings(), lines("warning clock.skew app2"));
    EXPECT_EQ(bytes(bench.evidence(Code::ClockSkew)), R"({"limitMs":2000,"offsetsMs":{"app2":2001}})");
}

TEST(Clock, OfTwoBothAreNamed)
{
    Bench bench(2);
    bench.pingAll();
    bench.clock(1, -3000);
    bench.clock(2, 3000);
    EXPECT_EQ(bench.findings(), lines("warning clock.skew app1,app2"));
    EXPECT_EQ(bytes(bench.evidence(Code::ClockSkew)), R"({"limitMs":2000,"offsetsMs":{"app1":-3000,"app2":3000}})");
    bench.clock(1, 0);
    EXPECT_EQ(bench.findings(), lines()) << "each is 1.5 s off the median";
}

TEST(Clock, OfOneNobodyKnows)
{
    Bench bench(2);
    bench.pingAll();
    bench.clock(1, 60000);
    EXPECT_EQ(bench.findings(), lines());
}

TEST(Clock, AfterThisComputersClockWasSetOldOffsetsAreWorthless)
{
    for (const Milliseconds by : {Milliseconds(3600'000), Milliseconds(-3600'000), Milliseconds(5000)}) {
        Bench bench(3);
        bench.pingAll();
        for (const int node : {1, 2, 3})
            bench.clock(node, 0);
        EXPECT_EQ(bench.findings(), lines());
        bench.clockSet = by;
        const int offset = -static_cast<int>(by.count());
        bench.clock(1, offset);
        EXPECT_EQ(bench.findings(), lines()) << "the others were compared with the old time";
        bench.clock(2, offset);
        bench.clock(3, offset);
        EXPECT_EQ(bench.findings(), lines());
        bench.clock(3, offset + 3000);
        EXPECT_EQ(bench.findings(), lines("warning clock.skew app3"));
    }
}

TEST(Clock, NoiseIsNoNews)
{
    Bench bench(2);
    bench.pingAll();
    bench.clock(1, 0);
    bench.clock(2, 0);
    bench.evaluate();
    bench.clock(1, 999);
    EXPECT_FALSE(bench.evaluator().isDirty());
    bench.clock(1, 1000);
    EXPECT_TRUE(bench.evaluator().isDirty());
}

TEST(Errors, AboveTheOthersMedian)
{
    Bench bench(3);
    bench.pingAll();
    for (const int node : {1, 2, 3})
        bench.requests(node, 1000, 10);
    EXPECT_EQ(bench.findings(), lines()) << "one reading is no rate";
    bench.at(15);
    bench.requests(1, 2000, 20);
    bench.requests(2, 2000, 20);
    bench.requests(3, 2000, 40);
    EXPECT_EQ(bench.findings(), lines()) << "exactly three times";
    bench.at(30);
    bench.requests(1, 3000, 30);
    bench.requests(2, 3000, 30);
    bench.requests(3, 3000, 90);
    EXPECT_EQ(bench.findings(), lines("warning errors.above_peers app3"));
    EXPECT_EQ(bytes(bench.evidence(Code::ErrorsAbovePeers)), R"({"factor":3,"median":0.01,"ratio":0.04})");
}

TEST(Errors, AnOldBurstIsNoNews)
{
    Bench bench(3);
    bench.pingAll();
    for (int i = 0; i < 40; ++i) {
        bench.at(15 * i);
        bench.requests(1, 9000 + 300 * i, 20 + i / 4);
        bench.requests(2, 9000 + 300 * i, 6000 + i / 4);
        bench.requests(3, 9000 + 300 * i, 10 + i / 4);
        ASSERT_EQ(bench.findings(), lines()) << i;
    }
}

TEST(Errors, ABurstIsOverOnceItsErrorsWouldHaveShown)
{
    Bench bench(2);
    bench.pingAll();
    const auto read = [&bench](int second, double errors) {
        bench.at(second);
        bench.requests(1, 1000 + 20 * second, 0);
        bench.requests(2, 1000 + 20 * second, errors);
        return bench.findings();
    };
    read(0, 0);
    EXPECT_EQ(read(15, 100), lines("warning errors.above_peers app2"));
    EXPECT_EQ(read(30, 100), lines());
    EXPECT_EQ(read(90, 101), lines()) << "one error does not bring it back";
    EXPECT_EQ(read(105, 200), lines("warning errors.above_peers app2"));
}

TEST(Errors, WithFewRequestsABurstIsForgottenAfterFiveMinutes)
{
    Bench bench(2);
    bench.pingAll();
    const auto read = [&bench](int second, double requests, double errors) {
        bench.at(second);
        bench.requests(1, 1000 + 20 * second, 0);
        bench.requests(2, requests, errors);
        return bench.findings();
    };
    read(0, 1000, 0);
    EXPECT_EQ(read(15, 1300, 30), lines("warning errors.above_peers app2"));
    EXPECT_EQ(read(300, 1330, 30), lines("warning errors.above_peers app2"));
    EXPECT_EQ(read(315, 1332, 30), lines());
}

TEST(Errors, AnOutageOfAllIsNoFaultOfTheNodeThatFailedMost)
{
    Bench bench(3);
    bench.pingAll();
    const auto read = [&bench](int round, double ofFirst, double ofOthers) {
        bench.at(15 * round);
        for (const int node : {1, 2, 3})
            bench.requests(node, 1000 + 100 * round, node == 1 ? ofFirst : ofOthers);
        return bench.findings();
    };
    read(0, 0, 0);
    read(1, 90, 10);
    for (int round = 2; round < 12; ++round)
        ASSERT_EQ(read(round, 90, 10), lines()) << round;
    EXPECT_EQ(read(12, 130, 10), lines("warning errors.above_peers app1")) << "these errors are its own";
}

TEST(Errors, ThoseOfAFailedDatabaseEndWithIt)
{
    // Only app1 has users, so only it has errors.
    Bench bench(2);
    bench.pingAll();
    const auto read = [&bench](int round, double errors, bool isDatabaseWell) {
        bench.at(15 * round);
        HealthFact health;
        health.healthy = isDatabaseWell;
        health.isDeep = true;
        health.components = {{u"database"_s, isDatabaseWell, {}}};
        for (const int node : {1, 2}) {
            bench.requests(node, 1000 + 100 * round, node == 1 ? errors : 0);
            bench.answer(node, u"ping.enhanced"_s, {health});
        }
        return bench.findings();
    };
    read(0, 0, true);
    read(1, 80, false);
    for (int round = 2; round < 6; ++round)
        ASSERT_EQ(read(round, 120, true), lines()) << round;
    EXPECT_EQ(read(6, 160, true), lines("warning errors.above_peers app1")) << "these errors are its own";
}

TEST(Errors, ANodeThatGoesOnFailingAfterAnOutageOfAllIsNamed)
{
    Bench bench(3);
    bench.pingAll();
    for (int round = 0; round <= 6; ++round) {
        bench.at(15 * round);
        for (const int node : {1, 2, 3})
            bench.requests(node, 1000 + 100 * round, node == 1 ? 50 * round : std::min(round, 1) * 50);
    }
    EXPECT_EQ(bench.findings(), lines("warning errors.above_peers app1"));
}

TEST(Errors, WhereTheOthersHaveNoneOnePercentCounts)
{
    Bench bench(2);
    bench.pingAll();
    for (const int node : {1, 2})
        bench.requests(node, 1000, 0);
    bench.at(15);
    bench.requests(1, 2000, 0);
    bench.requests(2, 2000, 9);
    EXPECT_EQ(bench.findings(), lines());
    bench.at(30);
    bench.requests(1, 3000, 0);
    bench.requests(2, 3000, 20);
    EXPECT_EQ(bench.findings(), lines("warning errors.above_peers app2"));
}

TEST(Errors, FewRequestsOrNoPeerSayNothing)
{
    Bench bench(2);
    bench.pingAll();
    bench.requests(1, 1000, 0);
    bench.at(15);
    bench.requests(1, 2000, 500);
    EXPECT_EQ(bench.findings(), lines()) << "no peer";
    bench.requests(2, 1000, 0);
    bench.at(30);
    bench.requests(1, 3000, 1000);
    bench.requests(2, 1019, 0);
    EXPECT_EQ(bench.findings(), lines()) << "of 19 requests nothing follows";
    bench.at(45);
    bench.requests(1, 4000, 1500);
    bench.requests(2, 1040, 0);
    EXPECT_EQ(bench.findings(), lines("warning errors.above_peers app1"));
}

TEST(Errors, AFewThatFailedAreNoRate)
{
    Bench bench(2);
    bench.pingAll();
    for (int i = 0; i <= 2; ++i) {
        bench.at(15 * i);
        bench.requests(1, 1000 + 50 * i, 0);
        bench.requests(2, 1000 + 50 * i, 4 * i); // 8 %, but of fifty
        EXPECT_EQ(bench.findings(), i < 2 ? lines() : lines("warning errors.above_peers app2")) << i;
    }
    EXPECT_EQ(bytes(bench.evidence(Code::ErrorsAbovePeers)), R"({"factor":3,"median":0,"ratio":0.08})");
}

TEST(Errors, ARestartBeginsAnew)
{
    Bench bench(2);
    bench.pingAll();
    for (const int node : {1, 2})
        bench.requests(node, 1000, 0);
    bench.at(15);
    bench.requests(1, 2000, 0);
    bench.requests(2, 2000, 500);
    EXPECT_EQ(bench.findings(), lines("warning errors.above_peers app2"));
    bench.at(30);
    bench.requests(1, 3000, 0);
    bench.requests(2, 100, 50);
    EXPECT_EQ(bench.findings(), lines()) << "its errors while it started are a single reading";
}

TEST(Errors, OurOwnRefusedQuestionsAreNotTheNodes)
{
    // Nearly nobody uses app2: most of its requests are this program's, and some of those are refused by design.
    Bench bench(2, true);
    bench.pingAll();
    bench.ping(0);
    for (int i = 0; i <= 20; ++i) {
        bench.at(15 * i);
        bench.observe(2, u"plugins.statuses"_s, bench.outcome(Outcome::Kind::Absent, 501));
        bench.observe(0, u"websocket"_s, bench.outcome(Outcome::Kind::Answered, 400));
        bench.at(15 * i + 2);
        bench.requests(1, 9000 + 3000 * i, 2 * i);
        bench.requests(2, 900 + 12 * i, 2 * i);
        bench.evaluate();
        ASSERT_EQ(bench.find(Code::ErrorsAbovePeers), nullptr) << i;
    }
    bench.at(320);
    bench.requests(1, 70000, 42);
    bench.requests(2, 1200, 72);
    bench.evaluate();
    EXPECT_NE(bench.find(Code::ErrorsAbovePeers), nullptr) << "these are more than ours";
}

TEST(Errors, ASingleRoundReadsTheCountersTwice)
{
    Bench bench(2);
    bench.options.isOneRound = true;
    bench.pingAll();
    bench.requests(1, 1000, 500);
    bench.evaluate();
    EXPECT_TRUE(bench.evaluator().takeRechecks().empty()) << "nothing to compare with";
    bench.requests(2, 1000, 0);
    bench.evaluate();
    const std::vector<Recheck> rechecks = bench.evaluator().takeRechecks();
    ASSERT_EQ(rechecks.size(), 2U);
    for (const Recheck &recheck : rechecks) {
        EXPECT_EQ(recheck.probe, u"metrics"_s);
        EXPECT_TRUE(recheck.isReading) << "no second attempt, so also with --no-retry";
        EXPECT_EQ(recheck.at, bench.now() + 1s);
    }
    bench.at(1);
    bench.requests(1, 1100, 510);
    bench.requests(2, 1100, 0);
    EXPECT_EQ(bench.findings(), lines("warning errors.above_peers app1"));
    EXPECT_TRUE(bench.evaluator().takeRechecks().empty());
}

TEST(Goroutines, AboveThePeers)
{
    Bench bench(3);
    bench.pingAll();
    bench.goroutines(1, 400);
    EXPECT_EQ(bench.findings(), lines()) << "no peer";
    bench.goroutines(2, 100);
    bench.goroutines(3, 300);
    EXPECT_EQ(bench.findings(), lines()) << "twice the median of 200";
    bench.goroutines(1, 601);
    EXPECT_EQ(bench.findings(), lines("warning goroutines.above_peers app1"));
    EXPECT_EQ(bytes(bench.evidence(Code::GoroutinesAbovePeers)), R"({"factor":3,"goroutines":601,"median":200})");
    bench.goroutines(1, 600);
    EXPECT_EQ(bench.findings(), lines());
}

void load(Bench &bench, int node, double goroutines, double websockets)
{
    MetricsFact metrics;
    metrics.goroutines = goroutines;
    metrics.websockets = websockets;
    bench.answer(node, u"metrics"_s, {metrics});
}

TEST(Goroutines, ThoseOfWebSocketsDoNotCount)
{
    Bench bench(3);
    bench.pingAll();
    load(bench, 1, 200 + 3 * 1500, 1500);
    load(bench, 2, 200 + 3 * 10, 10);
    load(bench, 3, 200 + 3 * 10, 10);
    EXPECT_EQ(bench.findings(), lines());
    load(bench, 1, 601 + 3 * 1500, 1500);
    EXPECT_EQ(bench.findings(), lines("warning goroutines.above_peers app1"));
    load(bench, 1, 985, 300); // as on real servers
    load(bench, 2, 77, 0);
    load(bench, 3, 77, 0);
    EXPECT_EQ(bench.findings(), lines());
}

TEST(Goroutines, ARestartedPeerThatCountsNoWebSocketsYetBlamesNobody)
{
    Bench bench(2);
    bench.pingAll();
    load(bench, 1, 985, 300);
    bench.goroutines(2, 77);
    EXPECT_EQ(bench.findings(), lines());
    bench.goroutines(2, 985);
    EXPECT_EQ(bench.findings(), lines()) << "it may have as many clients";
    bench.goroutines(2, 77);
    load(bench, 1, 1985, 300);
    EXPECT_EQ(bench.findings(), lines("warning goroutines.above_peers app1"));
}

TEST(Goroutines, ALeakShowsBesideBusyPeers)
{
    Bench bench(2);
    bench.pingAll();
    load(bench, 1, 200 + 3 * 1500, 1500);
    load(bench, 2, 900 + 3 * 10, 10);
    EXPECT_EQ(bench.findings(), lines("warning goroutines.above_peers app2"));
    EXPECT_TRUE(
        bench.verdict().startsWith(u"app2 has 900 goroutines besides those of its WebSockets (the others about 200)"))
        << bench.verdict().toStdString();
}

TEST(Goroutines, FewerPerWebSocketBlameNobody)
{
    Bench bench(2);
    bench.pingAll();
    load(bench, 1, 200 + 2 * 1500, 1500);
    load(bench, 2, 200 + 2 * 10, 10);
    EXPECT_EQ(bench.findings(), lines());
    load(bench, 1, 400 + 2 * 1500, 1500);
    load(bench, 2, 400 + 2 * 10, 10);
    EXPECT_EQ(bench.findings(), lines());
}

TEST(Goroutines, RisingWithTheTimeToTheThreshold)
{
    Bench bench(1);
    bench.file.rules->goroutineThreshold = 2000;
    for (int i = 0; i < 40; ++i) {
        bench.at(15 * i);
        bench.ping(1);
        bench.goroutines(1, 400 + 20 * i);
    }
    EXPECT_EQ(bench.findings(), lines("warning goroutines.rising app1"));
    const QJsonObject evidence = bench.evidence(Code::GoroutinesRising);
    EXPECT_EQ(evidence.value("perMinute"_L1).toDouble(), 80);
    EXPECT_EQ(evidence.value("goroutines"_L1).toDouble(), 1180);
    EXPECT_EQ(evidence.value("timeToThreshold"_L1).toDouble(), 615);
}

TEST(Goroutines, WithoutAThresholdTheTimeRunsToTheEndOfTheMemoryOrElseToTwiceAsMany)
{
    Bench bench(1);
    for (int i = 0; i < 40; ++i) {
        bench.at(15 * i);
        bench.ping(1);
        bench.goroutines(1, 400 + 20 * i);
    }
    EXPECT_EQ(bench.findings(), lines("warning goroutines.rising app1"));
    EXPECT_EQ(bench.evidence(Code::GoroutinesRising).value("doublingSeconds"_L1).toDouble(), 885);
    const qint64 now = bench.utc().toMSecsSinceEpoch();
    bench.answer(1, u"machine"_s,
                 {MachineFact{.at = now, .memorySeconds = 3600, .disk = u"/opt"_s, .diskSeconds = 7200}});
    EXPECT_EQ(bench.findings().size(), 2);
    EXPECT_EQ(bench.evidence(Code::GoroutinesRising).value("memorySeconds"_L1).toDouble(), 3600);
    EXPECT_FALSE(bench.evidence(Code::GoroutinesRising).contains("doublingSeconds"_L1));
    EXPECT_EQ(bytes(bench.evidence(Code::NodeDiskFilling)), R"({"fullSeconds":7200,"path":"/opt"})");
}

TEST(Disks, AnOldReadingProvesNoRecovery)
{
    Bench bench(1);
    bench.ping(1);
    bench.answer(1, u"machine"_s, {MachineFact{.at = bench.utc().toMSecsSinceEpoch(), .isDiskFollowed = true}});
    const auto state = bench.state();
    const TargetFault fault{.code = Code::NodeDiskFilling};
    EXPECT_FALSE(evidenceFor(fault, *state->targets.front(), bench.utc()).isEmpty());
    EXPECT_TRUE(evidenceFor(fault, *state->targets.front(), bench.utc().addSecs(16 * 60LL)).isEmpty());
}

TEST(Goroutines, ALeakEndsOnlyWhenItStopsRising)
{
    Bench bench(1);
    for (int minute = 0; minute < 900; ++minute) {
        bench.at(60 * minute);
        bench.ping(1);
        if (minute >= 40 && minute < 50)
            bench.observe(1, u"metrics"_s, bench.outcome(Outcome::Kind::Absent, 404));
        else
            bench.goroutines(1, 400 + 80 * std::min(minute, 300));
        const bool isRising = bench.findings().contains(u"warning goroutines.rising app1"_s);
        if ((minute >= 20 && minute <= 300) || minute >= 700)
            ASSERT_EQ(isRising, minute <= 300) << minute;
    }
}

TEST(Goroutines, ALeakHasItsRateWithoutAThreshold)
{
    Bench bench(2);
    for (int i = 0; i < 10; ++i) {
        bench.at(15 * i);
        bench.pingAll();
        bench.goroutines(1, 5000 + 20 * i);
        bench.goroutines(2, 400);
    }
    EXPECT_EQ(bench.findings(), lines("warning goroutines.above_peers app1"));
    EXPECT_EQ(bench.evidence(Code::GoroutinesAbovePeers).value(u"perMinute").toDouble(), 80);
}

TEST(Goroutines, ADumpTellsHowManyBelongToWebSockets)
{
    Bench bench(2);
    bench.pingAll();
    load(bench, 1, 200 + 4 * 1500, 1500);
    load(bench, 2, 200, 0);
    EXPECT_EQ(bench.findings(), lines("warning goroutines.above_peers app1"));
    bench.answer(1, u"inspection"_s, {DumpSummary{.total = 6200, .ofWebSockets = 6000, .perWebSocket = 4}});
    EXPECT_EQ(bench.findings(), lines());
    bench.goroutines(1, 6200);
    EXPECT_EQ(bench.findings(), lines()) << "without a count of WebSockets";
    bench.goroutines(1, 7000);
    EXPECT_EQ(bench.findings(), lines("warning goroutines.above_peers app1"));
}

TEST(Goroutines, TrendIsKeptForHalfAnHour)
{
    Bench bench(1);
    for (int i = 0; i <= 200; ++i) {
        bench.at(15 * i);
        bench.goroutines(1, 400);
    }
    const auto &kept = bench.evaluator().facts(bench.id(1)).trend;
    EXPECT_EQ(kept.size(), 121U);
    EXPECT_EQ(kept.back().first - kept.front().first, 30min);
}

} // namespace
} // namespace rollcall
