// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What people are told: a sentence stands until the facts change, and changes in one step.
#include "Bench.h"
#include "diagnosis/UserImpact.h"

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

const QString Healthy = u"All 3 nodes are healthy on 10.11.2."_s;

class Told : public testing::Test
{
protected:
    Told()
    {
        bench.pingAll();
        EXPECT_EQ(bench.told(), Healthy);
        bench.at(15);
        bench.pingAll();
    }

    HealthFact report(bool isDatabaseWell) const
    {
        HealthFact fact;
        fact.healthy = isDatabaseWell;
        fact.isDeep = true;
        fact.components = {{u"database"_s, isDatabaseWell, {}}, {u"filestore"_s, true, {}}};
        return fact;
    }
    void reports(int node, bool isDatabaseWell) { bench.answer(node, u"ping.enhanced"_s, {report(isDatabaseWell)}); }
    void late(int node, const QString &probe)
    {
        Outcome outcome = bench.outcome();
        outcome.latency = std::chrono::seconds(3);
        bench.observe(node, probe, outcome);
    }

    Bench bench{3};
};

} // namespace

TEST_F(Told, ASingleFailureChangesNothing)
{
    bench.at(30);
    bench.fail(2, NetFailure::Refused);
    EXPECT_EQ(bench.told(), Healthy);
    EXPECT_EQ(bench.lastTold->target(bench.id(2)).state, State::Unknown) << "the report says what is known";
    bench.at(45);
    bench.pingAll();
    EXPECT_EQ(bench.told(), Healthy);
}

TEST(FindingTracker, TilesShowWhatIsNotConfirmedYet)
{
    constexpr int Late = 40;
    Bench bench(100);
    bench.pingAll();
    const QString healthy = bench.told();
    bench.at(15);
    Outcome outcome = bench.outcome();
    outcome.latency = std::chrono::seconds(3);
    for (int node = 1; node <= Late; ++node)
        bench.observe(node, u"config.client"_s, outcome);
    EXPECT_EQ(bench.told(), healthy);
    for (int node = 1; node <= Late; ++node) {
        EXPECT_EQ(bench.lastTold->target(bench.id(node)).state, State::Warning) << node;
        EXPECT_EQ(bench.lastTold->confirmedState(bench.id(node)), State::Ok) << node;
    }
}

TEST(FindingTracker, ASingleFailureMakesNoOutageOfAnotherFault)
{
    Bench bench(1);
    HealthFact health;
    health.healthy = false;
    health.isDeep = true;
    health.components = {{u"database"_s, true, {}}, {u"filestore"_s, false, {}}};
    bench.ping(1);
    bench.answer(1, u"ping.enhanced"_s, {health});
    ASSERT_TRUE(bench.told().contains(u"file store"));
    bench.at(15);
    bench.fail(1, NetFailure::Refused);
    bench.told();
    EXPECT_NE(userImpactOf(*bench.lastTold).level, UserImpact::Level::Outage);
    bench.at(30);
    bench.fail(1, NetFailure::Refused);
    bench.told();
    EXPECT_EQ(userImpactOf(*bench.lastTold).level, UserImpact::Level::Outage);
}

TEST_F(Told, ASingleLateAnswerChangesNothing)
{
    late(1, u"config.client"_s);
    for (int s = 16; s < 76; s += 15) {
        bench.at(s);
        bench.pingAll();
        EXPECT_EQ(bench.told(), Healthy) << s;
    }
    EXPECT_EQ(bench.findings(), lines("warning answer.slow app1"));
    late(1, u"config.client"_s);
    bench.told();
    bench.at(95);
    bench.pingAll();
    EXPECT_EQ(bench.told(),
              u"app1 answers slowly (3 s for GET /config.client); app2 and app3 are healthy on 10.11.2."_s);
}

TEST_F(Told, NodesThatGoDownAndReturnTogetherAreOneStepEach)
{
    bench.at(30);
    bench.fail(1, NetFailure::Refused);
    bench.at(34);
    bench.fail(2, NetFailure::Refused);
    bench.at(45);
    bench.fail(1, NetFailure::Refused);
    EXPECT_EQ(bench.told(), Healthy) << "app2 is still being asked again";
    bench.at(49);
    bench.fail(2, NetFailure::Refused);
    const QString down = u"app1 and app2 are down: connection refused, twice in 15 s; app3 is healthy on 10.11.2."_s;
    EXPECT_EQ(bench.told(), down);
    bench.at(60);
    bench.ping(1);
    EXPECT_EQ(bench.told(), down) << "app2 has not been asked since";
    bench.at(64);
    bench.ping(2);
    EXPECT_EQ(bench.told(), Healthy);
}

TEST_F(Told, ANodeThatStaysDownWhileAnotherReturnsIsToldOfAfterItWasAsked)
{
    bench.down(1, NetFailure::Refused);
    bench.down(2, NetFailure::Refused);
    bench.told();
    bench.at(60);
    bench.ping(1);
    bench.told();
    bench.at(64);
    bench.fail(2, NetFailure::Refused);
    EXPECT_EQ(bench.told(),
              u"app2 is down: connection refused, twice in 15 s; app1 and app3 are healthy on 10.11.2."_s);
}

TEST_F(Told, ASharedDatabaseIsNamedOnceWithAllItsNodes)
{
    for (const int node : {1, 2, 3})
        reports(node, true);
    bench.at(30);
    reports(1, false);
    EXPECT_EQ(bench.told(), Healthy);
    bench.at(31);
    reports(3, false);
    EXPECT_EQ(bench.told(), Healthy) << "app2 has not reported yet";
    bench.at(32);
    reports(2, false);
    const QString fails = u"The database fails on app1, app2 and app3."_s;
    EXPECT_EQ(bench.told(), fails);
    bench.at(60);
    reports(1, true);
    EXPECT_EQ(bench.told(), fails);
    bench.at(62);
    reports(2, true);
    EXPECT_EQ(bench.told(), fails);
    bench.at(75);
    reports(3, true);
    EXPECT_EQ(bench.told(), Healthy);
}

TEST_F(Told, WhatFollowsFromACauseComesAndGoesWithIt)
{
    bench.hold(1, {{2, gossip::MemberState::Alive}, {3, gossip::MemberState::Alive}});
    bench.at(31);
    bench.hold(1, {{2, gossip::MemberState::Alive}, {3, gossip::MemberState::Dead}});
    EXPECT_EQ(bench.told(), Healthy) << "app3 has not been asked since";
    EXPECT_EQ(bench.findings(), lines("critical gossip.dead app3"));
    EXPECT_FALSE(bench.evidence(Code::GossipDead).contains("answers"_L1)) << "its last answer is from before";
    bench.at(32);
    bench.fail(3, NetFailure::Refused);
    EXPECT_EQ(bench.told(), Healthy);
    bench.at(47);
    bench.fail(3, NetFailure::Refused);
    EXPECT_EQ(bench.told(),
              u"app3 is down: connection refused, twice in 15 s; app1 and app2 are healthy on 10.11.2."_s);
    bench.at(62);
    bench.ping(3);
    EXPECT_EQ(bench.told(), Healthy);
}

TEST_F(Told, WhatLastsIsToldOfThoughSomeQuestionStaysOpen)
{
    bench.hold(1, {{2, gossip::MemberState::Dead}, {3, gossip::MemberState::Alive}});
    for (int s = 16; s <= 75; ++s) { // app3 never answers twice in a row, and never fails twice either
        bench.at(s);
        if (s % 15 == 1) {
            bench.ping(1);
            bench.ping(2);
            bench.fail(3, NetFailure::Timeout);
        }
        if (s % 15 == 8)
            bench.ping(3);
        bench.told();
    }
    EXPECT_EQ(bench.told(), u"app1 reports app2 as dead, though it answers; app1 and app3 are healthy on 10.11.2."_s);
}

TEST_F(Told, FiguresMoveWithoutAChange)
{
    bench.goroutines(1, 400);
    bench.goroutines(2, 400);
    bench.goroutines(3, 1900);
    bench.told();
    bench.at(31);
    bench.pingAll();
    EXPECT_EQ(bench.told(),
              u"app3 has 1900 goroutines (the others about 400); app1 and app2 are healthy on 10.11.2."_s);
    const QDateTime changedAt = bench.lastTold->changedAt;
    bench.at(46);
    bench.pingAll();
    bench.goroutines(3, 2100);
    EXPECT_EQ(bench.told(),
              u"app3 has 2100 goroutines (the others about 400); app1 and app2 are healthy on 10.11.2."_s);
    EXPECT_EQ(bench.lastTold->changedAt, changedAt);
}

TEST_F(Told, AtTheStartEverythingKnownCounts)
{
    Bench fresh(3);
    fresh.pingAll();
    fresh.ping(3, u"10.10.1"_s);
    fresh.fail(2, NetFailure::Refused);
    EXPECT_EQ(fresh.told(), u"app1 runs 10.11.2, app3 10.10.1; app2 did not answer and is being asked again."_s);
}

TEST_F(Told, AHangingDatabase)
{
    for (const int node : {1, 2, 3}) {
        reports(node, true);
        bench.answer(node, u"config.client"_s, {});
    }
    const auto hangs = [&](double at, int node, const QString &probe) {
        bench.at(at);
        bench.fail(node, NetFailure::Timeout, probe);
        return bench.told();
    };
    EXPECT_EQ(hangs(35, 3, u"ping.enhanced"_s), Healthy);
    EXPECT_EQ(hangs(36, 3, u"config.client"_s), Healthy);
    bench.pingAll();
    EXPECT_EQ(hangs(55, 3, u"ping.enhanced"_s), Healthy) << "app1 and app2 have not reported yet";
    EXPECT_EQ(hangs(56, 1, u"ping.enhanced"_s), Healthy);
    EXPECT_EQ(hangs(56, 1, u"config.client"_s), Healthy);
    EXPECT_EQ(hangs(57, 2, u"config.client"_s), u"The database does not answer; app1, app2 and app3 wait for it."_s);
    EXPECT_EQ(bench.findings().front(), u"critical component.failed app1,app2,app3"_s);
    // It works again, and nothing is left of what it delayed.
    bench.at(90);
    for (const int node : {1, 2, 3})
        reports(node, true);
    bench.answer(2, u"config.client"_s, {});
    EXPECT_EQ(bench.told(), Healthy);
    EXPECT_EQ(bench.findings(), QStringList());
}

TEST_F(Told, AHangingFileStore)
{
    for (const double at : {35, 55}) {
        bench.at(at);
        bench.pingAll();
        for (const int node : {1, 2, 3}) {
            bench.answer(node, u"config.client"_s, {SchemaFact{u"121"_s}});
            bench.fail(node, NetFailure::Timeout, u"ping.enhanced"_s);
        }
        bench.told();
    }
    EXPECT_EQ(bench.told(), u"The file store does not answer; app1, app2 and app3 wait for it."_s);
}

TEST_F(Told, AClientConfigurationFromMemoryDoesNotClearTheDatabase)
{
    for (const double at : {35, 55}) {
        bench.at(at);
        bench.pingAll();
        for (const int node : {1, 2, 3}) {
            bench.answer(node, u"config.client"_s, {});
            bench.fail(node, NetFailure::Timeout, u"ping.enhanced"_s);
        }
        bench.told();
    }
    EXPECT_EQ(bench.told(), u"The database or the file store does not answer; app1, app2 and app3 wait for it."_s);
    // One node that knows more settles it for all.
    bench.fail(2, NetFailure::Timeout, u"config.client"_s);
    EXPECT_EQ(bench.findings().filter(u"component.failed"_s), lines("critical component.failed app1,app2,app3"));
    EXPECT_EQ(bench.evidence(Code::ComponentFailed).value("component"_L1).toString(), u"database"_s);
}

TEST_F(Told, ANodeThatHangsItselfIsDown)
{
    for (const double at : {35, 55}) {
        bench.at(at);
        bench.ping(1);
        bench.ping(2);
        for (const QString &probe : {u"ping"_s, u"ping.enhanced"_s, u"config.client"_s})
            bench.fail(3, NetFailure::Timeout, probe);
        bench.told();
    }
    EXPECT_EQ(bench.told(),
              u"app3 cannot be reached: no answer within 5 s, twice; app1 and app2 are healthy on 10.11.2."_s);
}
