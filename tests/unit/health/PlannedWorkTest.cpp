// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What is done to a cluster on purpose alarms nobody, and hides nothing else.
#include "Bench.h"
#include "cluster/RuleSettings.h"
#include "health/model/WorkInProgress.h"

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

class PlannedWorkTest : public testing::Test
{
protected:
    void upgrade(const QString &from, const QString &to)
    {
        PlannedWork expectations;
        expectations.upgrade = PlannedWork::Upgrade{from, to, bench.utc()};
        bench.evaluator().expect(expectations);
    }
    void workOn(const QString &node, int seconds)
    {
        PlannedWork expectations;
        expectations.works = {{node, bench.utc().addSecs(seconds)}};
        bench.evaluator().expect(expectations);
    }

    Bench bench{3, true};
};

} // namespace

TEST_F(PlannedWorkTest, TheTwoVersionsOfAnUpgradeAreNoMismatch)
{
    bench.ping(1, u"10.11.2"_s);
    bench.ping(2, u"10.11.2"_s);
    bench.ping(3, u"10.12.4"_s);
    EXPECT_EQ(bench.findings(), lines("critical version.mismatch app3"));
    upgrade(u"10.11.2"_s, u"10.12.4"_s);
    EXPECT_EQ(bench.findings(), lines("info upgrade.mixed_versions app3"));
    EXPECT_EQ(Wording().message(bench.file, bench.evaluation.findings.front()),
              u"The upgrade from 10.11.2 to 10.12.4 is in progress, and the nodes run both."_s);
    // A third version is none of it.
    bench.ping(1, u"10.11.1"_s);
    EXPECT_EQ(bench.findings(), lines("critical version.mismatch app1,app2,app3"));
}

TEST_F(PlannedWorkTest, AnUpgradeEndsAtItsLimit)
{
    bench.file.rules->upgradeLimit = std::chrono::minutes(30);
    bench.ping(1, u"10.11.2"_s);
    bench.ping(2, u"10.12.4"_s);
    bench.ping(3, u"10.12.4"_s);
    upgrade(u"10.11.2"_s, u"10.12.4"_s);
    bench.at(30 * 60 - 1);
    EXPECT_EQ(bench.findings(), lines("info upgrade.mixed_versions app1"));
    bench.at(30 * 60);
    EXPECT_EQ(bench.findings(), lines("critical version.mismatch app1"));
}

TEST_F(PlannedWorkTest, OnlyPlannedDowntimeExcusesTheProxy)
{
    bench.pingAll();
    PlannedWork all;
    for (const Node &node : bench.file.nodes)
        all.drains.push_back({node.name, bench.utc().addSecs(600)});
    bench.evaluator().expect(all);
    bench.down(0, NetFailure::Refused);
    EXPECT_EQ(bench.findings(), lines("info proxy.unreachable proxy"));
    all.isRolling = true;
    bench.evaluator().expect(all);
    EXPECT_EQ(bench.findings(), lines("critical proxy.unreachable proxy"));
}

TEST_F(PlannedWorkTest, ANodeThatIsOverdueIsAWarningWithoutAnyNewAnswer)
{
    bench.pingAll();
    bench.evaluator().expect({.works = {{u"app2"_s, bench.utc().addSecs(600), bench.utc().addSecs(40)}}});
    bench.down(2, NetFailure::Refused);
    bench.ping(0);
    EXPECT_EQ(bench.findings(), lines("info node.unreachable app2"));
    bench.at(40);
    EXPECT_EQ(bench.findings(), lines("warning node.unreachable app2"));
    EXPECT_EQ(bench.evaluation.state, State::Warning);
    EXPECT_FALSE(bench.find(Code::NodeUnreachable)->isPlanned);
}

TEST_F(PlannedWorkTest, OnlyRestartsThatNobodyOrderedCount)
{
    for (int restart = 1; restart <= 6; ++restart) {
        bench.at(restart * 60);
        bench.pingAll();
        bench.ping(0);
        if (restart <= 3)
            workOn(u"app1"_s, 600);
        bench.findings();
        bench.down(1, NetFailure::Refused);
        bench.at(restart * 60 + 30);
        bench.evaluator().expect({});
        bench.pingAll();
        bench.findings();
        EXPECT_EQ(bench.find(Code::NodeRestarting) != nullptr, restart == 6) << restart;
    }
}

TEST_F(PlannedWorkTest, OnlyTheNodeInHandIsQuiet)
{
    bench.pingAll();
    workOn(u"app2"_s, 600);
    bench.down(2, NetFailure::Refused);
    bench.ping(0);
    EXPECT_EQ(bench.findings(), lines("info node.unreachable app2"));
    EXPECT_TRUE(bench.find(Code::NodeUnreachable)->isPlanned);
    EXPECT_EQ(bench.evaluation.state, State::Ok) << "the others serve, as planned";
    bench.down(3, NetFailure::Refused);
    EXPECT_EQ(bench.findings(), lines("critical node.unreachable app3", "info node.unreachable app2"));
    bench.at(700);
    EXPECT_EQ(bench.findings(), lines("critical node.unreachable app2", "critical node.unreachable app3"))
        << "forgotten work hides nothing for long";
}

TEST_F(PlannedWorkTest, TheVerdictFollowsANodeThroughItsUpgrade)
{
    const auto keepOthers = [this] {
        for (const int target : {0, 2, 3})
            bench.ping(target);
    };
    bench.ping(1);
    keepOthers();
    EXPECT_EQ(bench.told(), u"All 3 nodes are healthy on 10.11.2."_s);
    PlannedWork work;
    work.isUpgrade = true;
    work.works = {{u"app1"_s, bench.utc().addSecs(3600)}};
    bench.evaluator().expect(work);
    bench.at(10);
    const QString begun = u"app1 is being upgraded; app2 and app3 are healthy on 10.11.2."_s;
    EXPECT_EQ(bench.told(), begun);
    EXPECT_EQ(bench.lastTold->changedAt, bench.utc()) << "watch prints a line";
    bench.fail(1, NetFailure::Refused);
    EXPECT_EQ(bench.told(), begun);
    EXPECT_EQ(bench.evaluation.state, State::Ok);
    bench.down(1, NetFailure::Refused);
    keepOthers();
    EXPECT_EQ(bench.told(), u"2 of 3 nodes are serving; app1 is stopped for the upgrade."_s);
    EXPECT_TRUE(isOnlyPlanned(*bench.lastTold));
    EXPECT_TRUE(isOnlyPlanned(*bench.lastTold, bench.lastTold->target(bench.id(1))));
    EXPECT_FALSE(isOnlyPlanned(*bench.lastTold, bench.lastTold->target(bench.id(2))));

    bench.ping(1, u"10.12.4"_s);
    upgrade(u"10.11.2"_s, u"10.12.4"_s);
    EXPECT_EQ(bench.verdict(), u"An upgrade is under way; all 3 nodes are healthy."_s);
}

TEST_F(PlannedWorkTest, IsMentionedBesideARealOutage)
{
    bench.pingAll();
    workOn(u"app1"_s, 600);
    bench.down(1, NetFailure::Refused);
    bench.down(2, NetFailure::Refused);
    bench.ping(0);
    EXPECT_EQ(bench.verdict(), u"app2 is down: connection refused, twice in 15 s; app1 is stopped for planned work; "
                               "app3 is healthy on 10.11.2."_s);
    EXPECT_FALSE(isOnlyPlanned(*bench.state()));
}

TEST_F(PlannedWorkTest, PlannedDowntimeIncludesTheProxy)
{
    PlannedWork work;
    for (const Node &node : bench.file.nodes)
        work.works.push_back({node.name, bench.utc().addSecs(600)});
    bench.evaluator().expect(work);
    for (const int node : {1, 2, 3})
        bench.down(node, NetFailure::Refused);
    bench.observe(0, u"ping"_s, bench.outcome(Outcome::Kind::Unexpected, 502));
    EXPECT_EQ(bench.verdict(), u"No node is known to be serving; app1, app2 and app3 are stopped for planned work."_s);
    EXPECT_EQ(bench.evaluation.state, State::Ok);

    work.drains = std::exchange(work.works, {}); // the nodes are back, the proxy is started last
    bench.evaluator().expect(work);
    bench.down(0, NetFailure::Refused);
    bench.pingAll();
    EXPECT_EQ(bench.findings(), lines("info proxy.unreachable proxy"));
    EXPECT_EQ(bench.verdict(), u"Planned work on app1, app2 and app3 is under way."_s);
}

TEST_F(PlannedWorkTest, NothingExpectedChangesNothing)
{
    bench.pingAll();
    bench.evaluator().expect({});
    bench.down(2, NetFailure::Refused);
    EXPECT_EQ(bench.findings(), lines("critical node.unreachable app2"));
}
