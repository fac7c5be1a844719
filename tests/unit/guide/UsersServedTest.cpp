// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// No step drains or stops a node unless another one is healthy and gets users.
#include "RolloutBench.h"
#include "cluster/RuleSettings.h"
#include "diagnosis/VerdictWording.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/StepAdvice.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;

/// How much of the proxy can be seen.
struct Sight
{
    const char *name;
    bool namesNodes;
    int stickyTo;
    int users;
};
void PrintTo(const Sight &sight, std::ostream *out)
{
    *out << sight.name;
}

void see(RolloutBench &bench, const Sight &sight)
{
    bench.cluster.doesProxyTell = sight.namesNodes;
    bench.cluster.stickyTo = sight.stickyTo;
    bench.cluster.users = sight.users;
    bench.cluster.healthChecks = 0;
    for (int i = 0; i < 4; ++i) // until the connections of before are forgotten
        bench.cluster.sweep();
}

/// Looks, and answers for safety conditions as `--confirm-manual` does.
void lookAndConfirm(RolloutBench &bench, int times = 1)
{
    for (int i = 0; i < times; ++i) {
        bench.look();
        if (const GateStatus *asked = bench.rollout->question(); asked && asked->isEntry && !asked->result.isDoubtful)
            std::ignore = bench.rollout->confirm(QString(asked->gate.id));
    }
}

bool takesNodesAway(const ProcedureStep &step)
{
    return std::ranges::any_of(step.exit, [](const Gate &gate) {
        return gate.kind == GateKind::OutOfProxy || gate.kind == GateKind::Stopped;
    });
}

bool isOffered(const Rollout &rollout)
{
    return rollout.state().phase == RolloutPhase::Working && rollout.unsafeGates().empty();
}

/// Told without asking the guide.
bool isAnotherServing(RolloutBench &bench)
{
    const RolloutState &state = bench.rollout->state();
    return bench.cluster.isProxyRunning && std::ranges::any_of(state.plan->nodes, [&](const QString &name) {
               const auto &node = bench.cluster.node(name);
               return !state.current()->nodes.contains(name) && node.isRunning && node.isInProxy;
           });
}

/// Goes through a plan. At each step that takes a node away it tries every set of the other nodes out of the proxy.
/// Returns how often such a step was offered although no other node served.
int outagesOffered(RolloutBench &bench, int &tried)
{
    int offered = 0;
    std::set<QString> explored;
    for (int turn = 0; turn < 300 && !bench.rollout->state().isOver(); ++turn) {
        lookAndConfirm(bench);
        const ProcedureStep *step = bench.rollout->state().current();
        if (step && takesNodesAway(*step) && isOffered(*bench.rollout) && explored.insert(step->id).second) {
            QStringList others = bench.rollout->state().plan->nodes;
            others.removeIf([step](const QString &name) { return step->nodes.contains(name); });
            for (unsigned out = 1; out < 1U << others.size(); ++out) {
                for (qsizetype i = 0; i < others.size(); ++i)
                    bench.cluster.node(others[i]).isInProxy = (out & 1U << i) == 0;
                lookAndConfirm(bench, 4); // counters need two intervals
                ++tried;
                offered += takesNodesAway(*bench.rollout->state().current()) && isOffered(*bench.rollout) &&
                           !isAnotherServing(bench);
            }
            for (const QString &name : std::as_const(others))
                bench.cluster.node(name).isInProxy = true;
            lookAndConfirm(bench, 4);
        }
        // A person who knows the proxy answers what is left.
        if (const GateStatus *asked = bench.rollout->question();
            step && asked && (asked->isEntry || bench.done.contains(step->id)))
            std::ignore = bench.rollout->confirm(QString(asked->gate.id));
        else if (isOffered(*bench.rollout))
            bench.act();
    }
    return offered;
}

class ProxyExploration : public testing::TestWithParam<Sight>
{};

TEST_P(ProxyExploration, NoStateOfTheProxyGetsAnOutageOffered)
{
    for (const int nodes : {2, 3}) {
        RolloutBench bench(nodes);
        see(bench, GetParam());
        bench.start(bench.plan(u"restart"_s), 0s);
        int tried = 0;
        EXPECT_EQ(outagesOffered(bench, tried), 0) << nodes;
        EXPECT_GE(tried, nodes * nodes) << nodes;
        EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Completed) << nodes;
    }
}

TEST_P(ProxyExploration, TheOnlyNodeInTheProxyIsNotDrained)
{
    RolloutBench bench;
    bench.cluster.node(u"app2"_s).isInProxy = false;
    see(bench, GetParam());
    bench.start(bench.plan(u"restart"_s), 0s);
    lookAndConfirm(bench, 12);
    EXPECT_EQ(bench.rollout->state().current()->id, u"app1.drain"_s);
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Entering);
    EXPECT_TRUE(bench.rollout->state().statements.empty());
    if (GetParam().users > 0) {
        EXPECT_FALSE(bench.rollout->confirm(u"app1.drain.before.users-served.serving"_s)) << "the counters are clear";
    }
    bench.cluster.node(u"app2"_s).isInProxy = true;
    lookAndConfirm(bench, 8);
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Working);
}

INSTANTIATE_TEST_SUITE_P(UsersServed, ProxyExploration,
                         testing::Values(Sight{"named", true, 0, 0}, Sight{"counted", false, 0, 30},
                                         Sight{"unnamed and silent", false, 0, 0}, Sight{"sticky", true, 1, 30}));

TEST(UsersServed, TheExplorationNoticesIfTheConditionIsMissing)
{
    RolloutBench bench;
    ProcedurePlan plan = bench.plan(u"restart"_s);
    for (ProcedureStep &step : plan.steps)
        std::erase_if(step.entry, [](const Gate &gate) { return gate.kind == GateKind::UsersServed; });
    bench.start(plan, 0s);
    int tried = 0;
    EXPECT_GT(outagesOffered(bench, tried), 0);
}

TEST(UsersServed, EveryStepThatTakesANodeAwayHasTheCondition)
{
    RolloutBench bench(3);
    const ProcedureBook book = ProcedureBook::builtIn(u"mattermost"_s).value();
    int checked = 0;
    for (const auto &[procedure, strategy] :
         {std::pair(u"upgrade"_s, u"one-at-a-time"_s), std::pair(u"upgrade"_s, u"all-but-one"_s),
          std::pair(u"config-change"_s, u"reload"_s), std::pair(u"config-change"_s, u"one-at-a-time"_s),
          std::pair(u"config-repair"_s, QString()), std::pair(u"restart"_s, QString()),
          std::pair(u"add-node"_s, QString()), std::pair(u"remove-node"_s, QString())}) {
        const ProcedurePlan forward = bench.plan(procedure, strategy);
        ProcedureRequest request = forward.request;
        for (const ProcedureStep &step : forward.steps) {
            if (!step.back.text.isEmpty())
                request.undo.prepend(step.id);
        }
        for (const ProcedurePlan &plan : {forward, book.plan(bench.cluster.bench.file, request).value()}) {
            for (const ProcedureStep &step : plan.steps) {
                // These two are about a node that is stopped already, or has never had users.
                if (!takesNodesAway(step) || step.name() == u"disable" || step.name() == u"undo-start-new")
                    continue;
                EXPECT_EQ(std::ranges::count(step.entry, GateKind::UsersServed, &Gate::kind), 1) << qPrintable(step.id);
                ++checked;
            }
        }
    }
    EXPECT_GT(checked, 30);
}

TEST(UsersServed, ConnectionsFromBeforeTheStepDoNotCount)
{
    RolloutBench bench;
    bench.start(bench.plan(u"restart"_s));
    bench.cluster.node(u"app2"_s).isInProxy = false;
    bench.rollout->observe(bench.cluster.last);
    EXPECT_FALSE(isOffered(*bench.rollout));
    bench.look();
    EXPECT_FALSE(isOffered(*bench.rollout));
    EXPECT_EQ(bench.rollout->question(), nullptr) << "the proxy was seen to spread, so it is not sticky";
}

TEST(UsersServed, TheNodeThatIsReachedHasToBeTheHealthyOne)
{
    RolloutBench bench(3);
    bench.cluster.node(u"app2"_s).hasDatabase = false;
    bench.cluster.node(u"app3"_s).isInProxy = false;
    const Gate gate{.kind = GateKind::UsersServed, .nodes = {u"app2"_s, u"app3"_s}};
    EXPECT_EQ(evaluateGate(gate, *bench.cluster.sweep(), {}).verdict, GateResult::Verdict::NotYet);
    bench.cluster.node(u"app2"_s).hasDatabase = true;
    EXPECT_TRUE(evaluateGate(gate, *bench.cluster.sweep(), {}).holds());
}

TEST(UsersServed, ASilentStickySiteIsAskedOnceAndTheAnswerOutlastsTheProcess)
{
    RolloutBench bench;
    see(bench, {"", true, 1, 0});
    bench.start(bench.plan(u"restart"_s), 0s);
    lookAndConfirm(bench, 8);
    const GateStatus *asked = bench.rollout->question();
    ASSERT_NE(asked, nullptr);
    EXPECT_THAT(asked->result.evidence.english().toStdString(), HasSubstr("reached app1, and none reached app2"));
    ASSERT_TRUE(bench.rollout->confirm(QString(asked->gate.id)));
    bench.rollout.reset();
    bench.continueFrom(bench.path);
    for (int i = 0; i < 100 && !bench.rollout->state().isOver(); ++i) {
        bench.turn();
        if ((asked = bench.rollout->question())) {
            ASSERT_NE(asked->gate.kind, GateKind::UsersServed) << qPrintable(asked->gate.id);
            ASSERT_TRUE(bench.rollout->confirm(QString(asked->gate.id)));
        }
    }
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Completed);
}

TEST(UsersServed, AProxyThatIsStickyOnPurposeRaisesNoDoubt)
{
    RolloutBench bench;
    bench.cluster.bench.file.rules->severity.insert(u"proxy.node_not_reached"_s, u"info"_s);
    bench.cluster.hasWebSockets = true;
    see(bench, {"", true, 1, 0});
    bench.start(bench.plan(u"restart"_s), 0s);
    lookAndConfirm(bench, 8);
    EXPECT_TRUE(isOffered(*bench.rollout));
}

TEST(UsersServed, OwnWebSocketsThatAreRefusedAreNotTakenForUsers)
{
    RolloutBench bench;
    bench.cluster.hasWebSockets = bench.cluster.refusesWebSockets = true;
    see(bench, {"", true, 1, 0});
    bench.start(bench.plan(u"restart"_s), 0s);
    lookAndConfirm(bench, 8);
    ASSERT_TRUE(bench.rollout->confirm(u"app1.drain.before.users-served.serving"_s));
    lookAndConfirm(bench, 20);
    EXPECT_TRUE(isOffered(*bench.rollout));
}

TEST(UsersServed, StickinessDoesNotExplainThatANodeHasNoUsers)
{
    RolloutBench bench;
    bench.cluster.bench.file.rules->severity.insert(u"proxy.node_not_reached"_s, u"info"_s);
    bench.cluster.node(u"app2"_s).isInProxy = false;
    bench.cluster.hasWebSockets = true;
    see(bench, {"", true, 1, 300});
    bench.start(bench.plan(u"restart"_s), 0s);
    lookAndConfirm(bench, 20);
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Entering);
    EXPECT_EQ(bench.rollout->question(), nullptr);
}

TEST(UsersServed, AFewStrayRequestsDoNotTurnARefusalIntoAQuestion)
{
    RolloutBench bench;
    bench.cluster.node(u"app2"_s).isInProxy = false;
    see(bench, {"", false, 0, 30});
    bench.start(bench.plan(u"restart"_s));
    for (int round = 0; round < 3; ++round) {
        lookAndConfirm(bench, 8);
        bench.cluster.node(u"app2"_s).requests += 6;
        bench.cluster.node(u"app2"_s).userRequests += 6;
    }
    EXPECT_TRUE(bench.rollout->state().statements.empty());
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Entering);
}

/// A new watch has seen connections through the proxy, but no answer to its request for metrics.
void lookBeforeMetrics(RolloutBench &bench)
{
    ClusterState state = *bench.cluster.sweep();
    for (TargetStatePtr &target : state.targets) {
        TargetState early = *target;
        early.facts.metrics.reset();
        early.facts.outcomes.erase(u"metrics"_s);
        target = std::make_shared<const TargetState>(std::move(early));
    }
    bench.rollout->observe(std::make_shared<const ClusterState>(std::move(state)));
}

TEST(UsersServed, NobodyIsAskedWhileTheFirstMetricsAreOnTheirWay)
{
    RolloutBench bench;
    bench.cluster.node(u"app2"_s).isInProxy = false;
    see(bench, {"", false, 0, 30});
    bench.start(bench.plan(u"restart"_s));
    lookBeforeMetrics(bench);
    EXPECT_EQ(bench.rollout->question(), nullptr);
    lookAndConfirm(bench, 8);
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Entering);
}

TEST(UsersServed, MetricsThatNeverComeLeaveTheQuestionToAPerson)
{
    RolloutBench bench;
    see(bench, {"", false, 0, 30});
    bench.start(bench.plan(u"restart"_s));
    for (int i = 0; i < 6; ++i)
        lookBeforeMetrics(bench);
    EXPECT_NE(bench.rollout->question(), nullptr);
}

TEST(UsersServed, OwnRequestsThatAreCountedEarlyDoNotWithdrawAStep)
{
    RolloutBench bench;
    see(bench, {"", false, 0, 30});
    bench.start(bench.plan(u"restart"_s));
    ASSERT_TRUE(bench.reach(u"app1.stop"_s));
    bench.cluster.node(u"app1"_s).requests += 6;
    bench.cluster.node(u"app1"_s).userRequests += 6;
    bench.look();
    EXPECT_TRUE(isOffered(*bench.rollout));
    bench.look();
    EXPECT_FALSE(isOffered(*bench.rollout)) << "the next sample did not explain them";
}

TEST(UsersServed, IsProvenAnewAfterResuming)
{
    for (const QString &step : {u"app1.drain"_s, u"app1.stop"_s}) {
        RolloutBench bench;
        see(bench, {"", false, 0, 30});
        bench.start(bench.plan(u"restart"_s));
        ASSERT_TRUE(bench.reach(step));
        bench.rollout.reset();
        bench.cluster.node(u"app1"_s).isInProxy = true;
        bench.cluster.node(u"app2"_s).isInProxy = false;
        bench.cluster.sweep(10min);
        bench.continueFrom(bench.path);
        for (int i = 0; i < 8; ++i) {
            lookAndConfirm(bench);
            EXPECT_FALSE(isOffered(*bench.rollout)) << qPrintable(step) << i;
        }
    }
}

TEST(UsersServed, ConnectionsThatNeverReachedANodeDoNotProveItsDraining)
{
    RolloutBench bench;
    see(bench, {"", true, 2, 30});
    bench.start(bench.plan(u"restart"_s), 0s);
    lookAndConfirm(bench, 4);
    EXPECT_EQ(bench.rollout->state().gates.at(u"app1.drain.out-of-proxy"_s).verdict, GateResult::Verdict::NotYet);
}

TEST(Outage, TheStepThatItFollowedIsToBeUndone)
{
    RolloutBench bench;
    bench.start(bench.plan(u"upgrade"_s), 10min);
    const ProcedurePlan &plan = *bench.rollout->state().plan;
    for (const QString &step : {u"app1.stop"_s, u"app1.undrain"_s}) {
        ASSERT_TRUE(bench.reach(step));
        EXPECT_FALSE(outageOf(*bench.rollout));
        bench.act();
        bench.look();
        bench.cluster.isProxyRunning = false;
        bench.look();
        const StepAdvice advice = outageOf(*bench.rollout).value_or(StepAdvice());
        EXPECT_THAT(advice.headline.english().toStdString(), HasSubstr("began to fail after"));
        EXPECT_EQ(advice.commands, plan.step(step)->back.commands) << qPrintable(step);
        bench.cluster.isProxyRunning = true;
        bench.look();
        EXPECT_FALSE(outageOf(*bench.rollout));
    }
    for (int i = 0; i < 8; ++i)
        bench.look();
    bench.cluster.isProxyRunning = false;
    bench.look();
    const StepAdvice later = outageOf(*bench.rollout).value_or(StepAdvice());
    EXPECT_EQ(later.headline.english(), u"Requests through the proxy are failing."_s) << "no step is blamed";
    EXPECT_TRUE(later.commands.empty());
}

TEST(Outage, IsInTheJournalEvenIfNothingElseHappensAndBlamesNoStepThatWasNotRun)
{
    RolloutBench bench;
    bench.start(bench.plan(u"restart"_s));
    ASSERT_TRUE(bench.reach(u"app1.start-again"_s));
    for (int i = 0; i < 4; ++i)
        bench.look();
    bench.cluster.isProxyRunning = false;
    for (int i = 0; i < 4; ++i)
        bench.look();
    EXPECT_TRUE(outageOf(*bench.rollout).value().commands.empty());
    bench.cluster.isProxyRunning = true;
    bench.look();
    const Impact recorded = rolloutFrom(Journal::read(bench.path).value()).value().impact;
    EXPECT_EQ(recorded.failed, 4);
    EXPECT_EQ(recorded.longestGap, 60s);
    EXPECT_FALSE(recorded.incidents.isEmpty());
}

TEST(Outage, PlannedDowntimeIsNone)
{
    RolloutBench bench;
    bench.start(bench.plan(u"upgrade-with-downtime"_s), 0s);
    int down = 0;
    for (int i = 0; i < 100 && !bench.rollout->state().isOver(); ++i) {
        bench.turn();
        down += bench.rollout->outage().has_value();
        EXPECT_FALSE(outageOf(*bench.rollout));
        EXPECT_FALSE(bench.rollout->expectations().isRolling);
    }
    EXPECT_GT(down, 2);
}

TEST(Outage, TheProxyGetsAMinuteAfterPlannedDowntime)
{
    RolloutBench bench;
    bench.start(bench.plan(u"upgrade-with-downtime"_s), 10min);
    ASSERT_TRUE(bench.reach(u"all.start-proxy"_s));
    for (const QString &gate : {u"all.start-proxy.proxy-up"_s, u"all.start-proxy.in-proxy"_s})
        ASSERT_TRUE(bench.rollout->overrideGate(gate, u"it is about to start"_s));
    bench.look();
    EXPECT_FALSE(outageOf(*bench.rollout));
    for (int i = 0; i < 4; ++i)
        bench.look();
    EXPECT_TRUE(outageOf(*bench.rollout));
}

TEST(Stall, ANodeThatDoesNotStartIsAWarningAndAnIncidentOfTheReport)
{
    RolloutBench bench;
    bench.start(bench.plan(u"upgrade"_s));
    ASSERT_TRUE(bench.reach(u"app1.replace"_s));
    for (int i = 0; i < 30; ++i)
        bench.look();
    EXPECT_EQ(bench.cluster.last->state, State::Ok) << "nobody has been asked to start it yet";
    ASSERT_TRUE(bench.reach(u"app1.start"_s));
    while (!stallOf(*bench.rollout, bench.cluster.clock.utc().addSecs(16))) {
        bench.look();
        ASSERT_EQ(bench.cluster.last->state, State::Ok);
    }
    EXPECT_TRUE(bench.rollout->impact().incidents.isEmpty());
    for (int i = 0; i < 3; ++i)
        bench.look();
    EXPECT_EQ(bench.cluster.last->state, State::Warning);
    EXPECT_THAT(verdictOf(*bench.cluster.last).toStdString(),
                testing::AllOf(testing::StartsWith("app1 is down"), HasSubstr("the upgrade has stalled")));
    ASSERT_TRUE(bench.run());
    EXPECT_THAT(reportHtml(bench.rollout->state(), {}).toStdString(), HasSubstr("Incident: app1 is down"));
}

TEST(Rollback, NamesTheCommandThatFailedAndCountsOneGap)
{
    RolloutBench bench(1);
    bench.start(bench.plan(u"upgrade-with-downtime"_s), 0s);
    ASSERT_TRUE(bench.reach(u"app1.replace"_s));
    CommandRun run{.id = QString(32, u'a'), .step = u"app1.replace"_s, .login = u"app1"_s};
    ASSERT_TRUE(bench.rollout->recordRun(run));
    for (int i = 0; i < 8; ++i)
        bench.look();
    run.status = RunStatus::Exited;
    run.exitStatus = 1;
    ASSERT_TRUE(bench.rollout->recordRun(run));
    const Milliseconds before = bench.rollout->impact().longestGap;
    const ProcedurePlan back = planRollback(bench.rollout->state(), *bench.cluster.last).value();
    EXPECT_EQ(priorAccountOf(back)[u"cause"].toString(), u"Failed on app1 with exit status 1.");
    bench.path = rollbackJournalOf(bench.path);
    bench.start(back);
    for (int i = 0; i < 3; ++i)
        bench.look();
    ASSERT_TRUE(bench.run());
    EXPECT_GE(before, 2min);
    EXPECT_GE(bench.rollout->impact().longestGap, before + 1min);
}

TEST(Rollback, IsCalledOne)
{
    RolloutBench bench;
    bench.start(bench.plan(u"upgrade"_s), 0s);
    ASSERT_TRUE(bench.reach(u"app2.undrain"_s));
    const ProcedurePlan back = planRollback(bench.rollout->state(), *bench.cluster.last).value();
    bench.path = rollbackJournalOf(bench.path);
    bench.start(back);
    QString said;
    for (int i = 0; i < 100 && !bench.rollout->state().isOver(); ++i) {
        bench.turn();
        said += verdictOf(*bench.cluster.last);
        for (const Finding &finding : bench.cluster.last->findings)
            said += Wording().message(bench.cluster.bench.file, finding);
    }
    EXPECT_THAT(said.toStdString(), HasSubstr("app2 is stopped for the rollback"));
    EXPECT_THAT(said.toStdString(), HasSubstr("The rollback from 10.12.0 to 10.11.2 is in progress"));
    EXPECT_THAT(said.toStdString(), testing::Not(HasSubstr("upgrad")));
}

} // namespace
} // namespace rollcall::test
