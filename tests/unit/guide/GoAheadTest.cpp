// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/GoAhead.h"

#include "RolloutBench.h"
#include "audit/HostAnswers.h"
#include "cluster/RuleSettings.h"
#include "guide/rollout/PastProcedures.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/RunProofs.h"
#include "guide/rollout/Standing.h"
#include "guide/rollout/StepAdvice.h"
#include "guide/run/RunListing.h"
#include "health/model/EvidenceJson.h"

#include <QUuid>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using testing::Contains;
using testing::IsEmpty;

class GoAheadTest : public testing::Test
{
protected:
    using Stop = RunStop::Kind;

    explicit GoAheadTest(int nodes = 3)
        : bench(nodes, [](ClusterFile &file) {
              for (Node &node : file.nodes)
                  node.ssh = node.name;
              file.ssh.proxy = file.ssh.database = u"edge"_s;
          })
    {
        bench.cluster.uploads = [](const auto &) { return Attempts{.worked = 6, .seconds = 0.3}; };
    }

    const RolloutState &state() const { return bench.rollout->state(); }
    QString step() const { return state().current() ? state().current()->id : QString(); }
    std::optional<Stop> stop() const { return run->stop() ? std::optional(run->stop()->kind) : std::nullopt; }

    void start(const QString &procedure = u"upgrade"_s) { start(bench.plan(procedure)); }
    void start(const ProcedurePlan &plan)
    {
        for (int i = 0; i < 3; ++i)
            bench.cluster.sweep();
        bench.start(plan, 30s);
        scope = RunScope::of(*state().plan, 0, *bench.cluster.last, false).value();
        run.emplace(*bench.rollout, bench.cluster.clock, scope,
                    GoAhead::Hands{.offer = [this] { return offer(); },
                                   .run = [this](const StepOffer &offer) { return execute(offer); },
                                   .trouble = [] { return QString(); },
                                   .check = [this](const auto &, const LoginCheck::Done &done) { done(refusal); }});
    }

    /// Until it ends, stops, or gets to this step.
    void go(const QString &until = u"none"_s)
    {
        for (int i = 0; i < 400 && !state().isOver() && step() != until && (i == 0 || !run->stop()); ++i)
            pass(1);
    }
    void pass(int sweeps)
    {
        for (int i = 0; i < sweeps; ++i) {
            bench.look();
            run->proceed();
        }
    }

    RolloutBench bench;
    RunScope scope;
    std::optional<GoAhead> run;
    std::optional<RunStop> refusal;
    QString failing; ///< its first command fails
    QString useless; ///< its commands succeed without an effect
    QString endless; ///< its first command does not end
    QString printed; ///< by every command, in place of the usual
    QStringList ran;

private:
    StepOffer offer()
    {
        StepRunner runner(*bench.rollout, bench.cluster.clock);
        runner.observe(*bench.cluster.last);
        return runner.offer();
    }

    Result<void> execute(const StepOffer &offer)
    {
        const ProcedureStep now = *state().current();
        ran << now.id;
        for (const StepOffer::Command &command : offer.commands) {
            CommandRun each{.id = QUuid::createUuid().toString(QUuid::Id128),
                            .step = now.id,
                            .command = command.index,
                            .login = command.remote.login};
            EXPECT_TRUE(bench.rollout->recordRun(each));
            if (now.id == endless)
                return {};
            each.status = RunStatus::Exited;
            each.exitStatus = now.id == failing ? 1 : 0;
            for (const Gate &gate : now.exit)
                each.output += gate.kind != GateKind::Proved ? QString()
                               : printed.isEmpty()           ? bench.outputFor(gate)
                                                             : printed;
            EXPECT_TRUE(bench.rollout->recordRun(each));
            if (now.id == failing)
                break;
        }
        if (now.id != failing && now.id != useless)
            bench.perform(now.name(), now.nodes);
        judgeRuns(*bench.rollout, bench.cluster.clock.utc());
        return {};
    }
};

TEST_F(GoAheadTest, DoesNotAnswerForUsersWhomNobodySaw)
{
    bench.cluster.uploads = {};
    start();
    go();
    pass(10);
    ASSERT_EQ(stop(), Stop::Question);
    EXPECT_EQ(step(), u"app1.soak"_s);
    EXPECT_EQ(evidenceJson(*evidenceOf(*run->stop(), *bench.rollout))[u"why"].toString(), u"question"_s);
    ASSERT_TRUE(bench.rollout->confirm(u"app1.soak.no-worse"_s));
    go();
    EXPECT_EQ(step(), u"app2.soak"_s);
}

class GoAheadAlone : public GoAheadTest
{
protected:
    GoAheadAlone() : GoAheadTest(1) {}

    /// A procedure of this kind that copies the database while the server is left alone.
    void startCopy(const QString &procedure)
    {
        ProcedurePlan plan = bench.plan(u"restart"_s);
        plan.procedure = plan.request.procedure = procedure;
        plan.steps = {{.id = u"copy"_s,
                       .commands = {{u"app1"_s, u"pg_dump"_s}},
                       .exit = {{.id = u"copied"_s, .isProvenByRun = true}}}};
        plan.steps[0].traits.add(PlanTrait::CopiesDatabase);
        endless = u"copy"_s;
        start(plan);
    }
};

TEST_F(GoAheadTest, RunsEachStepOnceAndAsksOnlyBeforehand)
{
    start();
    ASSERT_EQ(scope.questions.size(), 1U);
    EXPECT_EQ(scope.questions.front().id, u"notes.confirmed"_s);
    EXPECT_THAT(scope.unseen, IsEmpty());
    go();
    EXPECT_EQ(state().phase, RolloutPhase::Completed) << qPrintable(step());
    EXPECT_EQ(ran.size(), std::ssize(scope.steps));
    EXPECT_THAT(uncheckedOf(state()), IsEmpty());
}

TEST_F(GoAheadTest, OnAQuietSiteWithoutMetricsItSaysFirstAndLastWhatWentUnchecked)
{
    bench.cluster.doesProxyTell = false;
    for (SimulatedCluster::SimulatedNode &node : bench.cluster.nodes)
        node.hasMetrics = false;
    start();
    const RunListing listing = RunListing::of(*state().plan, scope, Wording().language());
    EXPECT_THAT(listing.questions,
                Contains(u"It cannot be seen where the proxy leads. Does it send users to app1, app2 and app3?"_s));
    EXPECT_THAT(listing.remarks.at(0).lines, Contains(u"No more requests from users"_s));
    for (const QString &node : state().plan->nodes) {
        go();
        ASSERT_EQ(stop(), Stop::Question);
        ASSERT_TRUE(bench.rollout->confirm(node + u".soak.no-worse"_s));
    }
    go();
    ASSERT_EQ(state().phase, RolloutPhase::Completed) << qPrintable(step() + run->stop()->advice.headline.english());
    EXPECT_THAT(reportHtml(state(), {}).toStdString(),
                testing::AllOf(testing::HasSubstr("Some conditions could not be checked."),
                               testing::HasSubstr("<li>No more requests from users: app1, app2 and app3")));
    EXPECT_EQ(rolloutFrom(Journal::read(bench.path).value()).value().statements, state().statements);
}

TEST_F(GoAheadTest, WhatBecomesUnseenLaterIsAsked)
{
    start();
    for (SimulatedCluster::SimulatedNode &node : bench.cluster.nodes)
        node.hasMetrics = false;
    go();
    EXPECT_EQ(stop(), Stop::Question);
    EXPECT_EQ(step(), u"app1.drain"_s);
    pass(3);
    EXPECT_EQ(evidenceJson(*evidenceOf(*run->stop(), *bench.rollout))[u"why"].toString(), u"question"_s);
    ASSERT_TRUE(bench.rollout->confirm(QString(bench.rollout->question()->gate.id)));
    go(u"app1.soak"_s);
    EXPECT_EQ(step(), u"app1.soak"_s);
}

TEST_F(GoAheadTest, TasksThatFallDueInBetweenAreListedBeforehand)
{
    ProcedurePlan plan = bench.plan(u"upgrade"_s);
    rememberTasks(plan.request, {{.id = PlanTask::OpenTransactions, .since = {}, .title = {}, .action = {}}});
    const RunListing listing =
        RunListing::of(plan, RunScope::of(plan, 0, *bench.cluster.last, false).value(), Wording().language());
    EXPECT_TRUE(listing.remarks.back().heading.startsWith(u"The run does not wait for these tasks"));
    EXPECT_TRUE(listing.remarks.back().lines.front().contains(u"let open transactions and dumps finish"));
    EXPECT_TRUE(listing.effects.contains(u"Applies any migrations to the database."_s));
}

TEST_F(GoAheadTest, BriefTroubleThatKeepsReturningStopsIt)
{
    start(u"restart"_s);
    go(u"app1.soak"_s);
    for (int i = 0; i < 20 && !stop(); ++i) {
        bench.cluster.node(u"app1"_s).isRunning = i % 2 == 1;
        pass(1);
    }
    EXPECT_EQ(stop(), Stop::Unsafe);
    EXPECT_EQ(step(), u"app1.soak"_s);
}

TEST_F(GoAheadTest, NothingRunsUntilTheLoginsWork)
{
    refusal = RunStop{Stop::Login, {{}, {guideText("no")}}};
    start();
    EXPECT_EQ(scope.checks.size(), 4U);
    pass(10);
    EXPECT_EQ(stop(), Stop::Login);
    EXPECT_THAT(ran, IsEmpty());
    refusal.reset();
    run->goOn();
    go();
    EXPECT_EQ(state().phase, RolloutPhase::Completed);
}

TEST_F(GoAheadTest, AFailedCommandIsRunAgainOnlyOnRequest)
{
    start();
    failing = u"app2.stop"_s;
    go();
    failing.clear();
    pass(20);
    ASSERT_TRUE(bench.rollout->pause() && bench.rollout->resume());
    pass(3);
    EXPECT_EQ(stop(), Stop::Failed);
    EXPECT_EQ(ran.count(u"app2.stop"_s), 1);
    EXPECT_EQ(usersNow(*bench.rollout).english(), u"Users are served by app1 and app3."_s);
    EXPECT_EQ(changesSoFar(*bench.rollout).front().english(), u"Done: all steps for app1."_s);
    run->goOn();
    go();
    EXPECT_EQ(state().phase, RolloutPhase::Completed);
}

TEST_F(GoAheadTest, ABadDumpStopsIt)
{
    start();
    printed = u"pg_restore: error: could not read from input file: end of file\n"_s;
    go();
    EXPECT_EQ(stop(), Stop::Failed);
    EXPECT_EQ(ran, QStringList{u"backup"_s});
}

TEST_F(GoAheadTest, ItStaysStoppedWhenTheDangerHasPassed)
{
    start(u"restart"_s);
    go(u"app1.start-again"_s);
    go(u"app1.soak"_s);
    bench.cluster.node(u"app3"_s).isRunning = false;
    go();
    EXPECT_EQ(stop(), Stop::Unsafe);
    bench.cluster.start(bench.cluster.node(u"app3"_s));
    pass(20);
    EXPECT_EQ(stop(), Stop::Cleared);
    EXPECT_FALSE(ran.contains(u"app2.drain"_s));
    run->goOn();
    go();
    EXPECT_EQ(state().phase, RolloutPhase::Completed);
}

TEST_F(GoAheadTest, AnotherHostIsNotCovered)
{
    start(u"restart"_s);
    go(u"app1.soak"_s);
    const auto moved = std::make_shared<ClusterFile>(*bench.cluster.last->file);
    moved->nodes[1].ssh = u"elsewhere"_s;
    const ProcedureStep &later = *state().plan->step(u"app2.stop"_s);
    EXPECT_TRUE(scope.covers(wholeOfferOf(later, *bench.cluster.last->file)));
    EXPECT_FALSE(scope.covers(wholeOfferOf(later, *moved)));
}

TEST_F(GoAheadTest, AStepThatAsksAgainEndsTheScopeAndOneByHandIsNeverInIt)
{
    ProcedurePlan plan = bench.plan(u"restart"_s);
    plan.steps[1].isByHand = true;
    plan.steps[3].traits.add(PlanTrait::AsksAgain);
    const RunScope first = RunScope::of(plan, 0, *bench.cluster.last, false).value();
    EXPECT_EQ(first.steps.size(), 2U);
    EXPECT_TRUE(first.isYours(plan.steps[1].id) && !first.find(plan.steps[1].id));
    EXPECT_EQ(first.until->id, plan.steps[3].id);
    EXPECT_NE(RunScope::of(plan, 3, *bench.cluster.last, false).value().find(plan.steps[3].id), nullptr);
}

TEST_F(GoAheadTest, AHoldDrainsTheNodeAndGoesNoFurther)
{
    bench.cluster.breakUploadsByVersion();
    start();
    go(u"app1.soak"_s);
    const TimePoint inProxy = bench.cluster.clock.now();
    go();
    EXPECT_EQ(stop(), Stop::Held);
    EXPECT_LE(bench.cluster.clock.now() - inProxy, 30s);
    pass(30);
    EXPECT_EQ(ran.last(), u"hold1.app1.drain"_s);
    EXPECT_EQ(usersNow(*bench.rollout).english(), u"Users are served by app2 and app3."_s);
    EXPECT_FALSE(evidenceOf(*run->stop(), *bench.rollout)) << "the hold has its own alert";
}

TEST_F(GoAheadTest, AHoldLeavesTheNodeInIfNoOtherCanServe)
{
    bench.cluster.breakUploadsByVersion();
    start();
    go(u"hold1.app1.drain"_s);
    bench.cluster.node(u"app1"_s).isInProxy = true;
    ran.clear();
    for (const QString &name : {u"app2"_s, u"app3"_s})
        bench.cluster.node(name).isRunning = false;
    pass(20);
    EXPECT_THAT(ran, IsEmpty());
}

TEST_F(GoAheadAlone, AFailureFromBeforeTheStartIsNotThatOfTheStart)
{
    start(u"restart"_s);
    useless = u"app1.start-again"_s;
    go();
    ASSERT_EQ(step(), useless);
    const QDateTime started = state().runs.back().startedAt;
    const ClusterState down = *bench.cluster.last;
    const auto isDown = [](const Finding &each) { return each.code == Code::NodeUnreachable; };
    ASSERT_TRUE(std::ranges::any_of(down.findings, isDown));

    const auto stopsIfLoggedAt = [&](const QDateTime &at) {
        auto seen = std::make_shared<ClusterState>(down);
        LoggedFinding logged{.code = Code::LogStartFailed, .node = u"app1"_s, .role = LoggedFinding::Role::End};
        logged.evidence.edit().at = at;
        std::ranges::find_if(seen->findings, isDown)->evidence.edit().log = logged;
        bench.show(seen);
        return overdueOf(*bench.rollout, scope, 15s, {}, Wording()).has_value();
    };
    EXPECT_FALSE(stopsIfLoggedAt(started.addSecs(-30)));
    EXPECT_TRUE(stopsIfLoggedAt(started));

    const auto failsIfReadAt = [&](const QDateTime &at) {
        ClusterState seen = down;
        auto node = std::make_shared<TargetState>(*seen.targets.front());
        const QJsonObject unit{{u"state"_s, u"inactive"_s}, {u"readAt"_s, at.toMSecsSinceEpoch()}};
        node->facts.host = HostFact{HostFact::Status::Read, {{u"unit"_s, unit}}};
        seen.targets.front() = node;
        std::ranges::find_if(seen.findings, isDown)->evidence.edit().host.cause = u"held"_s;
        return failureOf({u"app1"_s}, state(), seen).has_value();
    };
    EXPECT_FALSE(failsIfReadAt(started.addSecs(-30)));
    EXPECT_TRUE(failsIfReadAt(started.addSecs(5)));
}

TEST_F(GoAheadTest, AHostWhereSudoRefusedIsUnread)
{
    HostAnswers answers;
    answers.add(u"app1"_s, u"NTPSynchronized=yes\n"_s);
    answers.add(u"app2"_s, u"NTPSynchronized=yes\nSite.sudo=refused\n"_s);
    EXPECT_EQ(unreadNodes(bench.plan(u"restart"_s), answers), QStringList{u"app2"_s});
}

TEST_F(GoAheadAlone, AServerThatDoesNotStartIsCriticalAndCanBeTriedAgain)
{
    start(u"restart"_s);
    useless = u"app1.start-again"_s;
    go();
    ASSERT_EQ(stop(), Stop::NoStart);
    EXPECT_TRUE(usersNow(*bench.rollout).english().startsWith(u"Users have been cut off for"));
    PlannedWork work = bench.rollout->expectations();
    work.stop = evidenceOf(*run->stop(), *bench.rollout);
    bench.cluster.bench.evaluator().expect(work);
    const ClusterStatePtr seen = bench.cluster.sweep();
    const auto finding = std::ranges::find(seen->findings, Code::UpgradeStopped, &Finding::code);
    ASSERT_NE(finding, seen->findings.end());
    EXPECT_EQ(finding->severity, Severity::Critical);
    useless.clear();
    run->goOn();
    go();
    EXPECT_EQ(state().phase, RolloutPhase::Completed);
}

TEST_F(GoAheadAlone, TheHostsWordEndsAStopWhileRequestsHang)
{
    start(u"restart"_s);
    bench.cluster.nodes[0].isHanging = true;
    for (int i = 0; i < 20 && bench.cluster.nodes[0].isRunning; ++i)
        pass(1);
    const QString stopping = step();
    bench.show(bench.cluster.last);
    EXPECT_EQ(step(), stopping) << "a server that runs on has had no time to answer";
    bench.cluster.clock.advance(Rollout::StopGrace);
    bench.show(bench.cluster.last);
    EXPECT_EQ(step(), u"app1.start-again"_s);
}

TEST_F(GoAheadTest, AServerThatAnswersAfterItsStopIsStoppedAgainOnRequest)
{
    start(u"restart"_s);
    useless = u"app1.stop"_s;
    for (int i = 0; i < 20 && !ran.contains(useless); ++i)
        pass(1);
    pass(1);
    ASSERT_EQ(stop(), Stop::Stalled);
    EXPECT_EQ(run->stop()->advice.headline.english(), u"app1 has answered since its service was stopped."_s);
    bench.cluster.nodes[0].isRunning = false;
    bench.cluster.nodes[0].isHanging = true;
    pass(2);
    EXPECT_EQ(step(), useless) << "its silence proves nothing now";
    useless.clear();
    run->goOn();
    go();
    EXPECT_EQ(state().phase, RolloutPhase::Completed);
    EXPECT_EQ(ran.count(u"app1.stop"_s), 2);
}

TEST_F(GoAheadAlone, AServiceThatRunsIsNotSaidToHaveFailedToStart)
{
    start(u"restart"_s);
    useless = u"app1.start-again"_s;
    go();
    const auto advice = [this] { return stallOf(*bench.rollout, bench.cluster.clock.utc())->details.back().english(); };
    EXPECT_TRUE(advice().startsWith(u"The service was not started"));
    const QJsonObject host{{u"unit"_s, QJsonObject{{u"state"_s, u"running"_s}}}};
    bench.cluster.bench.answer(1, u"inspection"_s, {HostFact{HostFact::Status::Read, host}});
    pass(1);
    EXPECT_TRUE(advice().startsWith(u"The host says that the service runs.")) << qPrintable(advice());
}

TEST_F(GoAheadAlone, UsersAreSaidToBeServedOnlyOnceTheDatabaseWasSeenAgain)
{
    startCopy(u"upgrade-database"_s);
    pass(2);
    EXPECT_EQ(usersNow(*bench.rollout).english(), u"Users are served by app1."_s);
    CommandRun copy = state().runs.back();
    copy.status = RunStatus::Rebooted;
    ASSERT_TRUE(bench.rollout->recordRun(copy));
    EXPECT_EQ(usersNow(*bench.rollout).english(), u"It is not known whether users are served."_s);
}

TEST_F(GoAheadAlone, ARollbackThatHasDoneNothingLeavesTheChangesInPlace)
{
    start(u"restart"_s);
    go(u"app1.start-again"_s);
    const ProcedurePlan back = planRollback(state(), *bench.cluster.last).value();
    run.reset();
    bench.path += u"-back"_s;
    start(back);
    bench.look();
    EXPECT_EQ(changesSoFar(*bench.rollout).front().english(),
              u"The changes that are to be rolled back are still in place."_s);
}

TEST_F(GoAheadAlone, AnOutageFromBeforeTheRunDoesNotStopIt)
{
    bench.cluster.nodes[0].isRunning = false;
    startCopy(u"backup"_s);
    pass(10);
    EXPECT_TRUE(bench.rollout->outage());
    EXPECT_EQ(stop(), std::nullopt);
    bench.cluster.start(bench.cluster.nodes[0]);
    pass(10);
    bench.cluster.nodes[0].isRunning = false;
    pass(10);
    EXPECT_EQ(stop(), Stop::Unsafe) << "this one is new";
}

TEST_F(GoAheadAlone, ARestoreGoesOnWhenTheServerGoesDown)
{
    startCopy(u"restore"_s);
    pass(3);
    bench.cluster.nodes[0].isRunning = false;
    pass(10);
    EXPECT_TRUE(bench.rollout->outage());
    EXPECT_EQ(stop(), std::nullopt);
}

TEST_F(GoAheadAlone, ALongCopyRaisesAnAlertAndGoesOn)
{
    startCopy(u"backup"_s);
    const ClusterFile file = *bench.cluster.last->file;
    pass(20);
    EXPECT_EQ(stop(), std::nullopt);
    bench.cluster.clock.advance(file.rules->upgradeLimit);
    pass(1);
    ASSERT_EQ(stop(), Stop::Slow);
    EXPECT_EQ(evidenceJson(*evidenceOf(*run->stop(), *bench.rollout))[u"why"].toString(), u"slow"_s);
    CommandRun copy = state().runs.back();
    copy.status = RunStatus::Exited;
    ASSERT_TRUE(bench.rollout->recordRun(copy));
    judgeRuns(*bench.rollout, bench.cluster.clock.utc());
    EXPECT_EQ(state().phase, RolloutPhase::Completed);
}

TEST_F(GoAheadAlone, AnInterruptedStepGivesNoEstimate)
{
    start(u"restart"_s);
    go(u"app1.start-again"_s);
    ASSERT_TRUE(bench.rollout->pause());
    pass(100);
    ASSERT_TRUE(bench.rollout->resume());
    go();
    ASSERT_EQ(state().phase, RolloutPhase::Completed);
    EXPECT_EQ(Pace::of(*state().plan, {pastTimesOf(state())}).away, std::nullopt);
}

TEST_F(GoAheadAlone, ItsTimesAreTheNextPlansEstimateOnThisSiteOnly)
{
    start(u"restart"_s);
    go();
    PastTimes times = pastTimesOf(state());
    const Pace restart = Pace::of(*state().plan, {times});
    EXPECT_EQ(restart.away, 30s);
    EXPECT_THAT(restart.untimed, IsEmpty());
    EXPECT_EQ(Pace::of(bench.plan(u"upgrade-with-downtime"_s), {times}).untimed,
              (std::vector{guideText("a backup"), guideText("a download")}));
    times.addresses = {u"10.9.9.9:8065"_s};
    EXPECT_EQ(Pace::of(*state().plan, {times}).away, std::nullopt);
}

} // namespace
} // namespace rollcall::test
