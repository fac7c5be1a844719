// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/UserImpact.h"
#include "health/tracking/UserTraffic.h"
#include "health/tracking/activities/ActivityLedger.h"
#include "unit/health/Bench.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

class FailedRequests : public testing::Test
{
protected:
    /// One interval, in which each node gets `count` requests.
    void round(double count, std::array<double, 3> failed = {})
    {
        bench.elapsed += 15s;
        bench.pingAll();
        for (std::size_t i = 0; i < counters.size(); ++i)
            read(i, count, failed[i]);
    }
    void read(std::size_t node, double count, double failed)
    {
        counters[node].count += count;
        counters[node].failed += failed;
        MetricsFact metrics;
        metrics.startTime = started;
        metrics.users = {counters[node]};
        bench.answer(int(node) + 1, u"metrics"_s, {metrics});
    }
    QString level() { return toJson(userImpactOf(*bench.state())).value(u"level").toString(); }

    Bench bench{3};
    std::array<UserRequests, 3> counters;
    double started = 1;
};

TEST_F(FailedRequests, AFaultOfAllNodesAlikeIsAnOutageAtTheNextReading)
{
    round(1000);
    EXPECT_EQ(level(), u"unknown"_s);
    round(500);
    EXPECT_EQ(level(), u"none"_s);
    round(500, {320, 320, 320});
    EXPECT_EQ(bench.findings(), QStringList{u"critical errors.high app1,app2,app3"_s});
    EXPECT_EQ(bench.verdict(), u"64 % of requests fail, on all nodes."_s);
    QJsonObject impact = toJson(userImpactOf(*bench.state()));
    EXPECT_EQ(impact.take(u"activities").toArray().size(), 11);
    EXPECT_EQ(
        bytes(impact),
        R"({"failedShare":0.64,"level":"outage","text":"Users get errors: 960 of the last 1500 requests failed."})");
    round(500);
    EXPECT_EQ(bench.findings(), QStringList());
}

TEST_F(FailedRequests, UsersAreServedOnlyWhileTheAccessLogShowsSuccesses)
{
    bench.elapsed += 1h;
    bench.pingAll();
    const auto impactAfter = [this](Milliseconds lull) {
        ClusterState state = *bench.state();
        WayReading reading;
        reading.way = &activityWays().front();
        reading.recent.worked = reading.perMinute = 100;
        reading.lastSuccess = state.at - lull;
        auto readings = std::make_shared<ActivityReadings>();
        readings->log = WitnessReadings{.ways = {reading}, .at = state.at};
        state.activities = readings;
        return userImpactOf(state).text;
    };
    EXPECT_EQ(impactAfter(10s), u"Users are being served: 0 of the last 100 attempts at known activities failed."_s);
    EXPECT_EQ(impactAfter(4min),
              u"The impact on users is unknown: the access log shows their last success 4 min ago."_s);
}

TEST_F(FailedRequests, NodesThatAreReadInTurnGiveOneSentence)
{
    round(1000);
    QStringList told{bench.told()};
    for (std::size_t turn = 0; turn < 9; ++turn) {
        bench.elapsed += 5s;
        bench.pingAll();
        read(turn % 3, 100, turn < 6 ? 80 : 0);
        if (const QString now = bench.told(); now != told.last())
            told << now;
    }
    EXPECT_EQ(told, (QStringList{told.first(), u"80 % of requests fail, on all nodes."_s, told.first()}));
}

TEST_F(FailedRequests, OneFailingNodeDegradesTheService)
{
    round(1000);
    round(500, {0, 100, 0});
    EXPECT_EQ(bench.findings(), QStringList{u"warning errors.high app2"_s});
    EXPECT_EQ(level(), u"degraded"_s);
}

TEST_F(FailedRequests, AFewOnAQuietClusterAreNoAlarm)
{
    round(1000);
    round(3, {2, 2, 1});
    EXPECT_EQ(bench.findings(), QStringList());
    EXPECT_EQ(level(), u"unknown"_s);
}

TEST_F(FailedRequests, TheUsualShareIsNoAlarmAndAnOutageNeverBecomesUsual)
{
    round(10000, {600, 600, 600});
    round(500, {35, 40, 30});
    EXPECT_EQ(bench.findings(), QStringList());
    for (int i = 0; i < 500; ++i)
        round(500, {100, 100, 100});
    EXPECT_EQ(bench.findings(), QStringList{u"warning errors.high app1,app2,app3"_s});
}

TEST_F(FailedRequests, ThoseOfAStartAreNoRate)
{
    round(10);
    counters = {};
    started = 2;
    round(100, {60, 60, 60});
    round(100);
    EXPECT_EQ(bench.findings(), QStringList());
}

TEST_F(FailedRequests, TheyEndWithTheFirstRoundThatWouldHaveHadSome)
{
    round(1000);
    round(20, {18, 18, 18});
    round(20, {18, 18, 18});
    round(3);
    EXPECT_EQ(bench.findings(), QStringList{u"critical errors.high app1,app2,app3"_s});
    round(10);
    EXPECT_EQ(bench.findings(), QStringList());
}

TEST_F(FailedRequests, TheyDoNotEndBecauseRequestsOrMetricsStop)
{
    round(1000);
    round(100, {90, 90, 90});
    for (int i = 0; i < 8; ++i)
        round(0);
    bench.fail(2, NetFailure::Timeout, u"metrics"_s);
    EXPECT_THAT(bench.findings(), testing::Contains(u"critical errors.high app1,app2,app3"_s));
}

TEST_F(FailedRequests, NoFailuresProveNothingWhileANodeIsDownAndNoProxyIsKnown)
{
    round(1000);
    round(500);
    bench.down(2, NetFailure::Refused);
    EXPECT_EQ(level(), u"unknown"_s);
    bench.down(1, NetFailure::Refused);
    bench.down(3, NetFailure::Refused);
    EXPECT_EQ(level(), u"outage"_s);
}

TEST_F(FailedRequests, TheEndpointsAreRankedByWhatWasAdded)
{
    MetricsFact metrics;
    metrics.users = {{u"createPost"_s, 100, 0, 1}, {u"login"_s, 100, 50, 900}};
    CounterReader reader;
    const auto first = UserTraffic::after(nullptr, metrics, reader.take(metrics, bench.now()).value());
    metrics.users = {{u"createPost"_s, 110, 10, 301}, {u"getPosts"_s, 20, 20, 2}, {u"login"_s, 110, 50, 901}};
    const auto second = UserTraffic::after(first.get(), metrics, reader.take(metrics, bench.now() + 15s).value());
    const UserRequests posting{u"createPost"_s, 10, 10, 300};
    EXPECT_EQ(second->failing(), (std::vector{metrics.users.at(1), posting}));
    EXPECT_EQ(second->slowest(), std::vector{posting});
}

} // namespace
} // namespace rollcall::test
