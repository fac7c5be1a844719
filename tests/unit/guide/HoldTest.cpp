// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A procedure is held when the change makes things worse, and only then.
#include "guide/soak/Hold.h"
#include "RolloutBench.h"
#include "guide/plan/PlanTasks.h"
#include "guide/rollout/ReportOutline.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/soak/SoakWording.h"
#include "health/tracking/activities/ActivityLedger.h"

namespace rollcall::test {
namespace {

class OnHold : public testing::Test, public RolloutBench
{
protected:
    using Server = SimulatedCluster::SimulatedNode;

    void failUploadsIf(const std::function<bool(const Server &)> &fails, const Attempts &bad = {.broken = 6})
    {
        cluster.uploads = [=](const Server &node) { return fails(node) ? bad : Attempts{.worked = 6, .seconds = 0.3}; };
        for (int i = 0; i < 10; ++i)
            cluster.sweep();
    }
    static bool isUpgraded(const Server &node) { return node.version != u"10.11.2"; }
    bool isHeld() const { return bool(soak::holdOf(rollout->state())); }
    /// The step and the reason; empty if the procedure came to its end.
    std::string walk()
    {
        for (int i = 0; i < 200 && !rollout->state().isOver() && !isHeld(); ++i)
            turn();
        if (rollout->state().isOver())
            return {};
        return QString(rollout->state().current()->id + u": "_s +
                       soak::adviceOnHold(*rollout).value_or(StepAdvice()).headline.english())
            .toStdString();
    }
    void holdUpgrade()
    {
        failUploadsIf(isUpgraded);
        start(plan(u"upgrade"_s));
        EXPECT_EQ(walk(),
                  "app1.soak: Uploads fail on app1: 18 of 18 attempts failed, against 0 of 18 without the change.");
    }
    /// Drains the held node, says that the cause is fixed, and puts it back.
    void rejoinWith(const Attempts &uploads)
    {
        ASSERT_TRUE(rollout->setAside());
        cluster.uploads = [uploads](const Server &) { return uploads; };
        ASSERT_TRUE(reach(u"app1.soak"_s));
    }
    std::string advice() const
    {
        return soak::adviceOnHold(*rollout).value_or(StepAdvice()).headline.english().toStdString();
    }
    void reopen()
    {
        rollout.reset();
        continueFrom(path);
        EXPECT_FALSE(rollout->state().changedAt);
    }
};

TEST_F(OnHold, OutlastsSilenceAndANewProcessUntilItWorksAgain)
{
    holdUpgrade();
    cluster.node(u"app1"_s).isInProxy = false;
    EXPECT_FALSE(run(30));
    reopen();
    EXPECT_FALSE(run(10));
    EXPECT_TRUE(isHeld());
    EXPECT_FALSE(stallOf(*rollout, cluster.clock.utc()));
    EXPECT_EQ(std::ranges::count(cluster.last->findings, Code::UpgradeHeld, &Finding::code), 1);
    cluster.node(u"app1"_s).isInProxy = true;
    failUploadsIf([](const Server &) { return false; });
    EXPECT_TRUE(run());
}

TEST_F(OnHold, TheNodeIsDrainedAndPutBackByProvenSteps)
{
    holdUpgrade();
    ASSERT_TRUE(rollout->setAside());
    withheld = {GateKind::Confirmed};
    EXPECT_FALSE(run(15));
    EXPECT_FALSE(cluster.node(u"app1"_s).isInProxy);
    reopen();
    EXPECT_EQ(rollout->state().current()->id, u"hold1.app1.undrain"_s);
    EXPECT_TRUE(isHeld());
    EXPECT_FALSE(rollout->setAside());
    run(5);
    EXPECT_EQ(hazardOf(*rollout).value_or(StepAdvice()).details,
              std::vector{soak::reasonOf(soak::holdOf(rollout->state()))});
    failUploadsIf([](const Server &) { return false; });
    withheld.clear();
    EXPECT_TRUE(run());
}

TEST_F(OnHold, WhileAFixIsProvenItSaysSoAndOffersNoDrain)
{
    holdUpgrade();
    rejoinWith({});
    EXPECT_EQ(advice(), "Checking the fix: no attempt has been seen yet.");
    reopen();
    // Users who upload this rarely never fill a third of the comparison's time.
    for (int worked = 1; worked <= 5; ++worked) {
        cluster.uploads = [](const Server &) { return Attempts(); };
        for (int i = 0; i < 3; ++i)
            look();
        ASSERT_TRUE(isHeld());
        EXPECT_FALSE(rollout->canSetAside());
        EXPECT_EQ(soak::tableOf(*rollout->trial(), *rollout->state().plan, Wording().language()).at(1).last(),
                  u"checking the fix");
        cluster.uploads = [](const Server &) { return Attempts{.worked = 1, .seconds = 0.05}; };
        look();
        if (worked == 2) {
            EXPECT_EQ(advice(), "Checking the fix: 2 attempts have worked so far.");
            EXPECT_THAT(verdictOf(*cluster.last).toStdString(), testing::HasSubstr("checking the fix on app1"));
        }
    }
    EXPECT_FALSE(isHeld());
    EXPECT_TRUE(run());
}

TEST_F(OnHold, AFixThatDidNotWorkBringsTheDrainBack)
{
    holdUpgrade();
    rejoinWith({.broken = 1});
    look();
    EXPECT_TRUE(advice().starts_with("Uploads fail on app1")) << advice();
    EXPECT_TRUE(rollout->canSetAside());
}

TEST_F(OnHold, AFixWithoutADrainIsNoticedToo)
{
    holdUpgrade();
    cluster.uploads = [](const Server &) { return Attempts{.worked = 3, .seconds = 0.15}; };
    look();
    EXPECT_EQ(advice(), "Checking the fix: 3 attempts have worked so far.");
    EXPECT_TRUE(run());
}

/// The number of nodes, and of requests in each interval.
using HoldByAccessLog = testing::TestWithParam<std::pair<int, double>>;

TEST_P(HoldByAccessLog, ComesWithin30SecondsIfANodeFailsEveryRequest)
{
    const int nodes = GetParam().first;
    const double requests = GetParam().second;
    const auto heldAfter = [&](const std::vector<double> &failing) {
        SimulatedCluster cluster(nodes);
        WayReading way;
        way.way = &*std::ranges::find(activityWays(), activityNamed(u"read"_s), &ActivityWay::activity);
        way.total = {.worked = 500, .broken = 1};
        const auto read = [&](double share) {
            ClusterState state = *cluster.sweep();
            way.total += {.worked = requests * (1 - share), .broken = requests * share};
            auto readings = std::make_shared<ActivityReadings>();
            readings->log = WitnessReadings{.ways = {way}, .at = state.at};
            state.activities = readings;
            return state;
        };
        soak::Comparison comparison(soak::figuresBefore(read(0)), 5min);
        ClusterState first = read(0);
        first.at += 1s;
        comparison.observe(first, {{u"app1"_s}}, {});
        for (std::size_t i = 0; i < failing.size(); ++i) {
            comparison.observe(read(failing[i] / nodes), {{u"app1"_s}}, {});
            if (comparison.regression())
                return int(15 * (i + 1));
        }
        return 0;
    };
    EXPECT_EQ(heldAfter({1, 1, 1}), 30);
    EXPECT_EQ(heldAfter({1, 0, 0, 0}), 0) << "errors of the downtime, or one bad moment";
}

INSTANTIATE_TEST_SUITE_P(Guide, HoldByAccessLog,
                         testing::Values(std::pair(1, 3.0), std::pair(1, 300.0), std::pair(2, 4.0),
                                         std::pair(3, 48.0)));

TEST_F(OnHold, TheWayBackPutsNoBrokenNodeIntoTheProxy)
{
    holdUpgrade();
    ASSERT_TRUE(rollout->setAside());
    withheld = {GateKind::Confirmed};
    run(15);
    const Result<ProcedurePlan> back = planRollback(rollout->state(), *cluster.last);
    ASSERT_TRUE(back);
    withheld.clear();
    path += u"-back"_s;
    start(back.value());
    onEvent = [this](const RolloutEvent &) {
        EXPECT_FALSE(cluster.nodes[0].isInProxy && isUpgraded(cluster.nodes[0]));
    };
    EXPECT_TRUE(run());
    const ReportOutline end = outlineOf(rollout->state(), {});
    EXPECT_EQ(end.verdict, ReportOutline::Verdict::RolledBack);
    EXPECT_THAT(end.headline.toStdString(), testing::ContainsRegex("^Rolled back at .*on hold: Uploads fail on app1"));
}

TEST_F(OnHold, TheRollbackDoesNotBlameTheOldVersionForWhatWasLogged)
{
    holdUpgrade();
    cluster.bench.answer(1, u"log"_s, {LogFact{.status = LogFact::Status::Read, .newPatterns = {u"Unable to save"_s}}});
    look();
    EXPECT_EQ(newErrorsOf(*rollout).value_or(StepAdvice()).headline.english(), u"Errors logged only by 10.12.0:");
    const Result<ProcedurePlan> back = planRollback(rollout->state(), *cluster.last);
    path += u"-back"_s;
    start(back.value());
    for (int i = 0; i < 100 && !rollout->state().isOver(); ++i) {
        turn();
        EXPECT_FALSE(newErrorsOf(*rollout));
    }
    EXPECT_FALSE(isUpgraded(cluster.nodes[0]));
}

TEST_F(OnHold, TheTimeOnHoldDoesNotCountAsDrained)
{
    holdUpgrade();
    const std::vector<NodeAbsence> before = absencesOf(rollout->state(), cluster.clock.utc());
    ASSERT_TRUE(rollout->setAside());
    EXPECT_EQ(absencesOf(rollout->state(), cluster.clock.utc()), before);
    EXPECT_FALSE(isOutOfProxy(rollout->state(), u"app1"_s));
    EXPECT_TRUE(accountForRollback(rollout->state(), *cluster.last).contains(uR"("step":"Watch app1)"));
}

TEST_F(OnHold, ItWarnsOfWhatFailsOnTheOldNodes)
{
    failUploadsIf(isUpgraded);
    ProcedurePlan steps = plan(u"upgrade"_s);
    rememberTasks(steps.request, {{u"password-hash-pbkdf2"_s, {11, 0, 0}, PlanTask::Due::FirstStart, {}, {}}});
    start(steps);
    walk();
    EXPECT_TRUE(soak::adviceOnHold(*rollout).value_or(StepAdvice()).details.at(1).english().contains(u"password"));
}

TEST(IncidentsOfAProcedure, OneFaultIsOneLine)
{
    Impact impact;
    impact.noteIncident({u"errors"_s}, u"6.1 % fail on app-1 now."_s);
    impact.noteIncident({u"uploads"_s}, u"Uploads fail."_s);
    impact.noteIncident({u"disk"_s, u"uploads"_s, u"errors"_s}, u"7 % fail on app-1 now; no disk."_s);
    impact = Impact::fromJson(impact.toJson());
    impact.noteIncident({u"disk"_s}, u"8 % fail on app-1 now."_s);
    impact.noteIncident({u"other"_s}, u"8 % fail on app-2 now."_s);
    EXPECT_EQ(impact.incidents, QStringList({u"7 % fail on app-1 now; no disk."_s, u"8 % fail on app-2 now."_s}));
}

TEST_F(OnHold, AnOverrideCountsForOneNodeAndTheLastIsComparedWithThePast)
{
    holdUpgrade();
    ASSERT_TRUE(rollout->overrideGate(u"app1.soak.no-worse"_s, u"nobody needs uploads"_s));
    reopen();
    EXPECT_TRUE(walk().starts_with("app2.soak: Uploads fail on app2"));
}

TEST_F(OnHold, AfterDowntimeThereIsNothingToDrain)
{
    failUploadsIf(isUpgraded);
    start(plan(u"upgrade-with-downtime"_s));
    EXPECT_TRUE(walk().starts_with("all.soak: Uploads fail on app1 and app2"));
    EXPECT_FALSE(rollout->canSetAside());
}

TEST_F(OnHold, OldNodesThatSufferFromTheMigrationCount)
{
    failUploadsIf([](const Server &node) { return !isUpgraded(node) && node.migrations.size() > 3; });
    start(plan(u"upgrade"_s));
    EXPECT_TRUE(walk().starts_with("app1.soak: Uploads fail on app2 since the migration"));
    EXPECT_FALSE(rollout->canSetAside());
    EXPECT_TRUE(oldVersionEvidence(rollout->state(), *rollout->cluster()).english().endsWith(u"problems on app2."));
    EXPECT_TRUE(accountForRollback(rollout->state(), *rollout->cluster()).contains(uR"("cause":"Uploads fail)"));
}

TEST_F(OnHold, FailuresCountedOverBothVersionsAreNotBlamedOnTheOldOne)
{
    failUploadsIf(isUpgraded);
    start(plan(u"upgrade"_s));
    EXPECT_TRUE(walk().starts_with("app1.soak: Uploads fail on app1"));
    ClusterState seen = *rollout->cluster();
    seen.findings = {{Code::ActivityFailing, Severity::Warning, {}, {}, {}}};
    EXPECT_TRUE(oldVersionEvidence(rollout->state(), seen).isEmpty());
}

TEST_F(OnHold, WhatFailedBeforeIsNotBlamedOnTheChange)
{
    failUploadsIf(isUpgraded);
    failUploadsIf([](const Server &) { return true; });
    start(plan(u"upgrade"_s));
    EXPECT_EQ(walk(), "");
}

TEST_F(OnHold, TooFewRequestsAreAQuestionAtTheEndOfTheSoak)
{
    withheld = {GateKind::NoWorse};
    start(plan(u"upgrade"_s), 10min);
    ASSERT_TRUE(reach(u"app1.soak"_s));
    for (int i = 0; i < 30; ++i)
        turn();
    EXPECT_FALSE(rollout->question());
    EXPECT_FALSE(stallOf(*rollout, cluster.clock.utc()));
    EXPECT_FALSE(run(100));
    ASSERT_TRUE(rollout->question());
    EXPECT_EQ(rollout->question()->gate.id, u"app1.soak.no-worse"_s);
    EXPECT_TRUE(rollout->question()->result.isDoubtful) << "so nothing answers it automatically";
    EXPECT_EQ(rollout->question()->result.evidence.english(), u"Too few requests were seen to compare any activity."_s);
    withheld.clear();
    ASSERT_TRUE(run());
    EXPECT_FALSE(rollout->state().gates.at(u"app1.soak.no-worse"_s).isProven);
    EXPECT_TRUE(reportHtml(rollout->state(), cluster.clock.utc()).contains(u">not proven<"));
    EXPECT_TRUE(reportHtml(rollout->state(), cluster.clock.utc()).contains(u"one comparison was inconclusive"));
}

TEST_F(OnHold, WorkingReadsDoNotVouchForUploadsThatNobodyHasTried)
{
    failUploadsIf([](const Server &) { return false; });
    soak::Comparison comparison(soak::figuresBefore(*cluster.sweep(15s)), 5min);
    comparison.setSoak(soak::Comparison::Soak::Over);
    const auto resultAfter = [&](double uploads) {
        cluster.uploads = [uploads](const Server &) { return Attempts{.worked = uploads, .seconds = uploads / 20}; };
        for (int i = 0; i < 8; ++i)
            comparison.observe(*cluster.sweep(15s), {{u"app1"_s}, {u"app2"_s}, u"11.0.1"_s}, {});
        return soak::resultOf(comparison);
    };
    const GateResult open = resultAfter(0);
    EXPECT_TRUE(!open.holds() && open.isForPerson);
    EXPECT_EQ(open.evidence.english().toStdString(), "Too few requests were seen to compare this activity: Upload.");
    EXPECT_TRUE(resultAfter(6).holds());
}

TEST_F(OnHold, DoubtEndsEvenIfTheChangedNodeGivesNoMetrics)
{
    failUploadsIf(isUpgraded);
    soak::Comparison comparison(soak::figuresBefore(*cluster.last), 5min);
    failUploadsIf([](const Server &) { return true; });
    const auto watch = [&](int sweeps) {
        for (int i = 0; i < sweeps; ++i)
            comparison.observe(*cluster.sweep(15s), {{u"unread"_s}, {u"app2"_s}, u"11.0.1"_s, true}, {});
    };
    watch(4);
    EXPECT_TRUE(comparison.needsTime());
    watch(10);
    EXPECT_FALSE(comparison.needsTime());
    EXPECT_FALSE(soak::resultOf(comparison).isProven);
}

TEST_F(OnHold, APluginThatNoLongerRunsHoldsIt)
{
    for (Server &node : cluster.nodes)
        node.plugins = PluginsFact{{{u"zoom"_s, {}, u"1.0"_s, 2}}};
    start(plan(u"upgrade"_s));
    ASSERT_TRUE(reach(u"app1.start"_s));
    cluster.nodes[0].plugins = PluginsFact{{{u"zoom"_s, {}, u"1.0"_s, 3}}};
    EXPECT_EQ(walk(), "app1.soak: Plugin zoom does not run on app1: it ran before the change.");
}

class SettingOnHold : public OnHold, public testing::WithParamInterface<std::pair<std::string, std::string>>
{};

TEST_P(SettingOnHold, AFeatureThatIsSwitchedOffHoldsIt)
{
    failUploadsIf([](const Server &node) { return node.configHash == u"h1"; }, {.begun = 6});
    start(plan(u"config-change"_s, QString::fromStdString(GetParam().first)));
    const std::string held = walk();
    EXPECT_TRUE(held.starts_with(GetParam().second + ": Uploads fail")) << held;
}

INSTANTIATE_TEST_SUITE_P(Guide, SettingOnHold,
                         testing::Values(std::pair("one-at-a-time", "app1.soak"), std::pair("reload", "app2.soak"),
                                         std::pair("restart", "app2.soak"), std::pair("reload-in-database", "soak"),
                                         std::pair("restart-in-database", "app1.soak"),
                                         std::pair("interruption", "soak")));

} // namespace
} // namespace rollcall::test
