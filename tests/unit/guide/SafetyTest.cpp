// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "RolloutBench.h"
#include "audit/Audit.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/StepAdvice.h"

#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

TEST(Safety, AFaultAtAnyMomentWithdrawsWhatWouldCostANode)
{
    using Simulated = SimulatedCluster::SimulatedNode;
    const std::array<void (*)(Simulated &), 3> faults{[](Simulated &node) { node.isRunning = false; },
                                                      [](Simulated &node) { node.hasDatabase = false; },
                                                      [](Simulated &node) {
                                                          node.isRunning = false;
                                                          node.isHanging = true;
                                                      }};
    for (const auto fault : faults) {
        RolloutBench bench(3);
        bench.start(bench.plan(u"upgrade"_s), 15s);
        std::set<QString> tried;
        std::set<QString> refused;
        const auto strike = [&] {
            const RolloutState &state = bench.rollout->state();
            if (!state.current() ||
                !tried.insert(state.current()->id + phaseName(state.phase) + QString::number(bench.done.size())).second)
                return;
            const auto before = bench.cluster.nodes;
            for (const QString &name : state.plan->nodes) {
                if (!state.current()->drained.contains(name))
                    fault(bench.cluster.node(name));
            }
            bench.look();
            const ProcedureStep *step = state.current();
            ASSERT_NE(step, nullptr) << "it completed with broken nodes";
            if (QStringList{u"drain"_s, u"stop"_s, u"replace"_s, u"start"_s}.contains(step->name())) {
                EXPECT_TRUE(hazardOf(*bench.rollout)) << qPrintable(step->id);
                EXPECT_FALSE(bench.rollout->recordRun({.id = QString(32, u'a'), .step = step->id}))
                    << qPrintable(step->id);
                refused.insert(step->id);
            }
            bench.cluster.restore(before);
            bench.look();
        };
        for (int i = 0; i < 400 && !bench.rollout->state().isOver(); ++i) {
            bench.look();
            strike();
            bench.act();
            strike();
        }
        EXPECT_EQ(refused.size(), 12U);
        EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Completed);
    }
}

TEST(Safety, NoNodeIsStoppedWhileTheProxyServesNobody)
{
    RolloutBench bench(3);
    bench.start(bench.plan(u"upgrade"_s));
    ASSERT_TRUE(bench.reach(u"app1.stop"_s));
    bench.cluster.isProxyRunning = false;
    bench.look();
    EXPECT_EQ(hazardOf(*bench.rollout).value_or(StepAdvice()).headline.english(),
              u"Do not stop app1; put it back into the proxy."_s);
}

TEST(Safety, TheLastNodeGoesBackIntoTheProxyAndMustBeDrainedAgain)
{
    RolloutBench bench(3);
    bench.start(bench.plan(u"upgrade"_s));
    ASSERT_TRUE(bench.reach(u"app1.stop"_s));
    bench.perform(u"stop"_s, {u"app2"_s, u"app3"_s});
    bench.look();
    const ProcedureStep &drain = *bench.rollout->state().plan->step(u"app1.drain"_s);
    const auto hazard = [&bench] { return hazardOf(*bench.rollout).value_or(StepAdvice()); };
    EXPECT_EQ(hazard().headline.english(), u"Do not stop app1; put it back into the proxy."_s);
    EXPECT_EQ(hazard().commands, drain.back.commands);
    bench.look();
    bench.look();
    bench.perform(u"undrain"_s, {u"app1"_s});
    bench.perform(u"start"_s, {u"app2"_s, u"app3"_s});
    bench.look();
    EXPECT_EQ(hazard().commands, drain.commands);
    bench.perform(u"drain"_s, {u"app1"_s});
    ASSERT_TRUE(bench.run());
    const Impact impact = rolloutFrom(Journal::read(bench.path).value()).value().impact;
    EXPECT_EQ(impact.failed, 3);
    EXPECT_EQ(impact.longestGap, 45s);
    EXPECT_FALSE(impact.incidents.isEmpty());
    EXPECT_FALSE(reportHtml(bench.rollout->state(), {}).contains(u"app1.stop"));
}

TEST(Safety, ADrainingThatDoubtCutsShortIsUndone)
{
    RolloutBench bench(3);
    bench.start(bench.plan(u"upgrade"_s, u"all-but-one"_s));
    ASSERT_TRUE(bench.reach(u"others.drain"_s));
    CommandRun run{.id = QString(32, u'a'), .step = u"others.drain"_s, .login = u"mm@proxy"_s};
    ASSERT_TRUE(bench.rollout->recordRun(run));
    run.status = RunStatus::Exited;
    ASSERT_TRUE(bench.rollout->recordRun(run));
    bench.cluster.tokenless = {1, 2, 3};
    for (int i = 0; i < 20 && !hazardOf(*bench.rollout); ++i)
        bench.look();
    const StepAdvice hazard = hazardOf(*bench.rollout).value_or(StepAdvice());
    EXPECT_EQ(hazard.headline.english(), u"Wait: it is not known whether this step is still safe."_s);
    EXPECT_FALSE(hazard.commands.empty());
    EXPECT_EQ(hazard.commands, bench.rollout->state().current()->back.commands);
}

TEST(Safety, ARejectedProofTakesNoYes)
{
    RolloutBench bench;
    bench.start(bench.plan(u"upgrade"_s));
    ASSERT_TRUE(bench.reach(u"backup"_s));
    const QString gate = bench.rollout->question()->gate.id;
    EXPECT_FALSE(bench.rollout->prove(gate, u"pg_restore: error: input file is too short"_s).value().isGood);
    EXPECT_FALSE(bench.rollout->confirm(gate));
    EXPECT_EQ(bench.rollout->question()->gate.id, gate);
    EXPECT_TRUE(bench.rollout->prove(gate, listingOfDump(bench.cluster.clock.utc())).value().isGood);
    EXPECT_EQ(bench.rollout->question()->gate.id, u"backup.confirmed"_s);
}

TEST(Safety, CountersProveDrainingDespiteHealthChecks)
{
    RolloutBench bench(3);
    bench.cluster.doesProxyTell = false;
    bench.cluster.users = 30;
    bench.cluster.healthChecks = 15;
    bench.start(bench.plan(u"restart"_s));
    for (int i = 0; i < 8; ++i)
        bench.look();
    EXPECT_EQ(bench.rollout->state().current()->id, u"app1.drain"_s);
    EXPECT_EQ(bench.rollout->question(), nullptr) << "users are seen there";
    EXPECT_TRUE(bench.run());
    EXPECT_TRUE(bench.rollout->state().statements.empty());
}

TEST(Safety, ANodeThatClosesItsMetricsPortFirstRaisesNoQuestionAtOnce)
{
    RolloutBench bench(3);
    bench.cluster.doesProxyTell = false;
    bench.cluster.users = 30;
    bench.cluster.healthChecks = 15;
    bench.start(bench.plan(u"restart"_s));
    ASSERT_TRUE(bench.reach(u"app1.stop"_s));
    bench.cluster.node(u"app1"_s).hasMetrics = false;
    for (int i = 0; i < 3; ++i) {
        bench.look();
        EXPECT_EQ(bench.rollout->question(), nullptr) << i;
    }
    for (int i = 0; i < 8; ++i)
        bench.look();
    EXPECT_NE(bench.rollout->question(), nullptr) << "it did not stop after all";
}

TEST(Safety, ASilentSiteIsNoProofOfDraining)
{
    RolloutBench bench(3);
    bench.cluster.doesProxyTell = false;
    bench.cluster.healthChecks = 15;
    bench.start(bench.plan(u"restart"_s));
    ASSERT_TRUE(bench.vouchForOthers());
    for (int i = 0; i < 8; ++i)
        bench.look();
    ASSERT_NE(bench.rollout->question(), nullptr);
    ASSERT_TRUE(bench.rollout->confirm(u"app1.drain.out-of-proxy"_s));
    EXPECT_EQ(bench.rollout->state().current()->id, u"app1.stop"_s);
    EXPECT_EQ(bench.rollout->question(), nullptr) << "it is asked once";
}

TEST(Safety, CountersGetTheirTimeAfterCommandsThatRanLate)
{
    RolloutBench bench(3);
    bench.cluster.doesProxyTell = false;
    bench.cluster.healthChecks = 15;
    bench.start(bench.plan(u"restart"_s));
    ASSERT_TRUE(bench.vouchForOthers());
    for (int i = 0; i < 8; ++i)
        bench.look();
    ASSERT_NE(bench.rollout->question(), nullptr) << "the first five intervals are over";
    ASSERT_TRUE(bench.rollout->proveByRun(u"app1.drain.out-of-proxy"_s, {true, {}}));
    bench.look();
    EXPECT_EQ(bench.rollout->state().current()->id, u"app1.drain"_s);
    EXPECT_EQ(bench.rollout->question(), nullptr);
    for (int i = 0; i < 8; ++i)
        bench.look();
    EXPECT_EQ(bench.rollout->state().current()->id, u"app1.stop"_s) << "on a silent site the commands are enough";
}

TEST(Safety, AStallBeforeAStepBeginsNamesWhatItWaitsFor)
{
    RolloutBench bench;
    bench.start(bench.plan(u"config-change"_s, u"restart"_s));
    const std::vector<ProcedureStep> &steps = bench.rollout->state().plan->steps;
    ASSERT_TRUE(bench.reach(steps[steps.size() - 2].id));
    std::optional<StepAdvice> stall;
    for (int i = 0; i < 40 && !stall; ++i) {
        auto state = std::make_shared<ClusterState>(*bench.cluster.sweep());
        for (TargetStatePtr &target : state->targets) {
            auto withoutList = std::make_shared<TargetState>(*target);
            withoutList->listed = withoutList->held = std::nullopt;
            withoutList->facts.reachability.answersSince = state->at; // or the question would go to the person
            target = withoutList;
        }
        bench.show(state);
        bench.act();
        stall = stallOf(*bench.rollout, bench.cluster.clock.utc());
    }
    ASSERT_TRUE(stall);
    EXPECT_EQ(bench.rollout->state().current(), &steps.back());
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Entering);
    EXPECT_THAT(stall->details.at(1).english().toStdString(), testing::HasSubstr("has not reported its member list"));
    EXPECT_FALSE(stall->details.back().english().contains(u"gossip")) << "nothing showed that as the cause";
}

TEST(Safety, OnlyTheFirstNodeMayBeMigrating)
{
    RolloutBench bench;
    bench.start(bench.plan(u"upgrade"_s));
    for (const QString &node : {u"app1"_s, u"app2"_s}) {
        ASSERT_TRUE(bench.reach(node + u".start"_s));
        EXPECT_FALSE(stallOf(*bench.rollout, bench.cluster.clock.utc()));
        for (int i = 0; i < 30; ++i)
            bench.look();
        const StepAdvice stall = stallOf(*bench.rollout, bench.cluster.clock.utc()).value_or(StepAdvice());
        ASSERT_EQ(stall.details.size(), 3U);
        EXPECT_EQ(bench.rollout->question(), nullptr) << "nobody can confirm anything of a server that is down";
        EXPECT_EQ(stall.details.back().english().contains(u"migrat"), node == u"app1");
        EXPECT_EQ(bench.rollout->state().current()->why.english().contains(u"no failure"), node == u"app1");
        EXPECT_EQ(stall.details.front().english().contains(u"app1 took"), node == u"app2");
    }
}

using testing::HasSubstr;

std::string joined(const std::vector<GuideText> &texts)
{
    QString all;
    for (const GuideText &text : texts)
        all += text.english() + u'\n';
    return all.toStdString();
}

TEST(Rollback, AFailedStartIsOneStoryFromItsRemedyToTheReport)
{
    RolloutBench bench(3);
    const ClusterStatePtr &seen = bench.cluster.last;
    bench.start(bench.plan(u"upgrade"_s), 15s);
    EXPECT_TRUE(oldVersionEvidence(bench.rollout->state(), *seen).isEmpty());
    ASSERT_TRUE(bench.reach(u"app2.start"_s));
    for (int i = 0; i < 20; ++i)
        bench.look();
    EXPECT_TRUE(std::ranges::none_of(bench.rollout->gates(),
                                     [](const GateStatus &each) { return !each.isEntry && each.passes(); }));

    auto explained = std::make_shared<ClusterState>(*seen);
    explained->findings.at(0).evidence.edit().log =
        LoggedFinding{.code = Code::LogStartFailed,
                      .evidence = Evidence{.said = {.logged = u"denied"_s}, .logged = {.known = u"config-owner"_s}},
                      .node = u"app2"_s,
                      .role = LoggedFinding::Role::End};
    bench.show(explained);
    const StepAdvice stall = stallOf(*bench.rollout, seen->utc).value_or(StepAdvice());
    EXPECT_THAT(joined(stall.details), HasSubstr("app2 cannot start: the server has no permission to read"));
    ASSERT_EQ(stall.commands.size(), 2U);
    EXPECT_THAT(stall.commands[0].run.toStdString(), HasSubstr("chown mattermost /opt/mattermost/config "));
    EXPECT_THAT(stall.commands[1].run.toStdString(), HasSubstr("systemctl start"));

    const auto advice = [&bench](const ClusterState &cluster) {
        const StepAdvice given = schemaAdvice(bench.rollout->state(), cluster).value_or(StepAdvice());
        return joined({given.headline}) + joined(given.details);
    };
    EXPECT_THAT(advice(*seen), testing::ContainsRegex("migration end, and keep.*10.11.2 .* healthy on app3"));
    ClusterState worse = *seen;
    worse.findings.push_back({Code::ActivitySlow, Severity::Warning, {TargetId{2}}, {}, {}});
    EXPECT_THAT(advice(worse), testing::ContainsRegex("find the cause.*problems on app3"));

    const QDateTime stoppedAt = bench.rollout->state().gates.at(u"app2.stop.stopped"_s).since;
    const ProcedurePlan back = planRollback(bench.rollout->state(), *seen).value();
    bench.path = rollbackJournalOf(bench.path);
    bench.start(back);
    bench.show(seen);
    bench.rollout.reset();
    bench.continueFrom(bench.path);
    for (int i = 0; i < 20 && !bench.cluster.nodes[1].isRunning; ++i) {
        bench.turn();
        EXPECT_EQ(seen->state, State::Warning);
        EXPECT_FALSE(seen->findings.at(0).evidence->work.isStalled);
    }
    const Milliseconds away(stoppedAt.msecsTo(seen->utc));
    ASSERT_TRUE(bench.run());
    EXPECT_THAT(
        joined(experienceOf(bench.rollout->state())),
        testing::ContainsRegex("abandoned at this step: Start .* on app2.*Incident: app2 is down.*config.json"));
    EXPECT_EQ(absencesOf(bench.rollout->state(), seen->utc).at(1).down, away + 15s);
}

TEST(Safety, ANodeThatIsBeingAddedIsLeftOutUntilItStarts)
{
    RolloutBench bench(3);
    bench.cluster.node(u"app2"_s) = {.isRunning = false, .isInProxy = false};
    bench.cluster.sweep();
    const ClusterStatePtr before = bench.cluster.sweep();
    ASSERT_EQ(before->state, State::Critical);
    for (const Check &check : preflightOf(u"add-node"_s, *before, {}, {}, u"app2"_s))
        EXPECT_THAT(check.message.toStdString(), testing::Not(HasSubstr("app2")));
    bench.start(bench.plan(u"add-node"_s), 15s);
    bench.show(bench.cluster.last);
    bench.look();
    EXPECT_EQ(bench.cluster.last->state, State::Ok);
    ASSERT_TRUE(bench.run());
    EXPECT_EQ(bench.rollout->impact().incidents, QStringList());
}

TEST(Rollback, BringsAStoppedNodeBackWhileAllOthersAreDown)
{
    RolloutBench bench(3);
    bench.start(bench.plan(u"upgrade"_s));
    ASSERT_TRUE(bench.reach(u"app1.start"_s));
    bench.perform(u"stop"_s, {u"app2"_s, u"app3"_s});
    bench.look();
    bench.look();
    const ProcedurePlan back = planRollback(bench.rollout->state(), *bench.cluster.last).value();
    bench.path = rollbackJournalOf(bench.path);
    bench.start(back);
    for (int i = 0; i < 30; ++i)
        bench.turn();
    EXPECT_TRUE(bench.cluster.nodes[0].isRunning && bench.cluster.nodes[0].isInProxy)
        << qPrintable(bench.rollout->state().current()->id);
}

TEST(Rollback, LeadsBackFromEveryStepAndResumes)
{
    for (const QString &procedure : {u"upgrade"_s, u"upgrade-with-downtime"_s}) {
        const ProcedurePlan forward = RolloutBench().plan(procedure);
        for (const ProcedureStep &step : std::span(forward.steps).subspan(2)) {
            SCOPED_TRACE(qPrintable(step.id));
            RolloutBench bench;
            bench.cluster.uploads = [](const auto &) { return Attempts{.worked = 6, .seconds = 0.3}; };
            for (int i = 0; i < 3; ++i)
                bench.cluster.sweep();
            bench.start(forward, 15s);
            ASSERT_TRUE(bench.reach(step.id));
            bench.act();
            bench.look();
            const Result<ProcedurePlan> back = planRollback(bench.rollout->state(), *bench.cluster.last);
            ASSERT_TRUE(back);
            EXPECT_EQ(schemaNotice(back.value()).english().contains(u"has moved"),
                      bench.cluster.nodes[0].migrations.size() > 3);
            bench.path = rollbackJournalOf(bench.path);
            bench.start(back.value());
            bench.turn();
            bench.rollout.reset();
            bench.continueFrom(bench.path);
            for (int i = 0; i < 100 && !bench.rollout->state().isOver(); ++i) {
                bench.turn();
                for (const auto &node : bench.cluster.nodes)
                    EXPECT_FALSE(bench.cluster.isProxyRunning && node.isInProxy && !node.isRunning);
            }
            EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Completed);
            for (const auto &node : bench.cluster.nodes)
                EXPECT_TRUE(node.isRunning && node.isInProxy && node.version == u"10.11.2");
        }
    }
}

} // namespace

} // namespace rollcall::test
