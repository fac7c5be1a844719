// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Commands of a step through a real sshd.
#include "guide/rollout/StepRunner.h"

#include "cluster/RuleSettings.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/RolloutSession.h"
#include "platform/SystemClock.h"
#include "support/SshServer.h"
#include "support/WaitFor.h"
#include "unit/guide/RolloutBench.h"

#include <QDirIterator>
#include <csignal>

namespace rollcall::test {
namespace {

class StepRunnerTest : public testing::Test
{
protected:
    StepRunnerTest()
    {
        const QByteArray folder = sshd.path({}).toUtf8();
        sshd.wrapper("echo $$ >" + folder + "/client\nset -- \"$@\" -c \"'HOME=" + folder + " PATH=" + folder +
                     ":/usr/bin:/bin exec sh'\"");
        sshd.write(u"sudo"_s, "#!/bin/sh\nshift\nexec \"$@\"\n");
        QFile::setPermissions(sshd.path(u"sudo"_s), QFile::ReadOwner | QFile::ExeOwner);
        qputenv("PATH", QByteArray(folder + ':' + usualPath));
        for (Node &node : file.nodes)
            node.ssh = u"bastion"_s;
        bench.options.redact = [](QString text) { return text.replace("opensesame"_L1, "HIDDEN"_L1); };
    }
    ~StepRunnerTest() override { qputenv("PATH", usualPath); }

    /// A step with these commands, on app1 and app2 in turn, and another step after it.
    void plan(const QStringList &commands, const Gate &gate = {.id = u"ok"_s, .kind = GateKind::Confirmed})
    {
        ProcedurePlan made = bench.plan(u"restart"_s);
        made.steps = {{.id = u"first"_s, .exit = {gate}, .traits = traits},
                      {.id = u"second"_s,
                       .commands = {{u"app1"_s, u"touch chained"_s}},
                       .exit = {{.id = u"end"_s, .kind = GateKind::Confirmed}}}};
        for (int i = 0; i < commands.size(); ++i)
            made.steps[0].commands.push_back({u"app%1"_s.arg(i % 2 + 1), commands[i]});
        bench.start(made);
        bench.look();
        restart();
    }
    void restart()
    {
        runner.emplace(*bench.rollout, clock);
        showFile();
    }
    void showFile()
    {
        ClusterState seen;
        seen.isFirstSweep = false;
        seen.file = std::make_shared<const ClusterFile>(file);
        runner->observe(seen);
    }
    const RolloutState &state() const { return bench.rollout->state(); }
    void consent() { ASSERT_TRUE(runner->run(runner->offer())); }
    void awaitOutput()
    {
        ASSERT_TRUE(waitFor([this] { return !state().runs.back().output.isEmpty(); }));
    }
    CommandRun result()
    {
        EXPECT_TRUE(waitFor([this] { return !state().openRun(); }));
        const Result<RolloutState> replayed = rolloutFrom(Journal::read(bench.path).value());
        EXPECT_TRUE(replayed && replayed.value().runs == state().runs)
            << (replayed ? "" : qPrintable(replayed.error().message));
        return state().runs.back();
    }

    const QString untilGo =
        u"echo before; echo x >>count; until [ -e go ] || [ ! -e count ]; do sleep 0.1; done; echo after"_s;
    const QByteArray usualPath = qgetenv("PATH");
    SshServer sshd;
    SystemClock clock;
    RolloutBench bench;
    ClusterFile file = bench.cluster.bench.file;
    PlanTraits traits; ///< of the first step
    std::optional<StepRunner> runner;
};

/// Guides that each run one script as root on app1, and then wait for a yes.
class LockedHostTest : public StepRunnerTest
{
protected:
    std::unique_ptr<RolloutSession> guide(const QString &name)
    {
        ProcedurePlan made = bench.plan(u"restart"_s);
        made.request.values.insert(u"stateFolder"_s, sshd.path(u"state"_s));
        made.steps = {{.id = u"first"_s,
                       .title = guideText("Change it"),
                       .commands = {{u"app1"_s, u"sudo sh <<'ROLLCALL'\n{\n# it's a script\necho %1 >>ran\n"
                                                "} </dev/null\nROLLCALL"_s.arg(name)}},
                       .exit = {{.id = u"ok"_s}}}};
        auto seen = std::make_shared<ClusterState>(*bench.cluster.last);
        seen->file = std::make_shared<const ClusterFile>(file);
        auto session = RolloutSession::open({.state = [seen] { return seen; },
                                             .expect = [](const PlannedWork &) {},
                                             .probeNow = [](TargetId) {},
                                             .withoutSecrets = [](const QString &text) { return text; }},
                                            clock,
                                            {.plan = made,
                                             .journal = bench.folder.filePath(name + u".journal"_s),
                                             .workFolder = bench.folder.filePath(name)})
                           .value();
        session->observe();
        return session;
    }
    static void runStep(RolloutSession &session)
    {
        ASSERT_TRUE(session.runner().run(session.runner().offer()));
        ASSERT_TRUE(waitFor([&session] { return !session.rollout().state().openRun(); }));
    }
    static void awaitUnlocking(const RolloutSession &session)
    {
        ASSERT_TRUE(waitFor([&session] { return !session.isUnlocking(); }));
    }
    bool isLocked() const { return QFile::exists(sshd.path(u"state/lock"_s)); }
};

TEST_F(LockedHostTest, ASecondGuideWaitsUntilTheFirstIsComplete)
{
    const auto ann = guide(u"ann"_s);
    runStep(*ann);
    const auto bob = guide(u"bob"_s);
    bob->run(bob->scope().value());
    ASSERT_TRUE(waitFor([&bob] { return bob->goAhead()->stop() != nullptr; }));
    const RunStop refusal = *bob->goAhead()->stop();
    EXPECT_EQ(refusal.kind, RunStop::Kind::Login);
    EXPECT_TRUE(refusal.advice.details.at(0).english().contains(u"is changing app1, and was at the step “Change it”"));
    bob->endRun();
    runStep(*bob);
    const CommandRun refused = bob->rollout().state().runs.back();
    EXPECT_EQ(refused.status, RunStatus::NotStarted);
    EXPECT_TRUE(outcomeText(refused).english().endsWith(QString(u"sudo rm " + sshd.path(u"state/lock"_s))))
        << qPrintable(refused.output);

    ASSERT_TRUE(ann->rollout().confirm(u"ok"_s));
    awaitUnlocking(*ann);
    EXPECT_TRUE(ann->locksLeft().empty());
    runStep(*bob);
    EXPECT_EQ(sshd.read(u"ran"_s), "ann\nbob\n");
}

TEST_F(LockedHostTest, AnAbortReleasesTheStopOrSaysWhatIsLeft)
{
    const auto ann = guide(u"ann"_s);
    runStep(*ann);
    sshd.write(u"state/release"_s, "rm \"$0\"\n");
    ASSERT_TRUE(isLocked() && ann->rollout().abort({}));
    awaitUnlocking(*ann);
    EXPECT_FALSE(isLocked() || QFile::exists(sshd.path(u"state/release"_s)));

    const auto bob = guide(u"bob"_s);
    runStep(*bob);
    sshd.stop();
    ASSERT_TRUE(bob->rollout().abort({}));
    awaitUnlocking(*bob);
    ASSERT_EQ(bob->locksLeft().size(), 1U);
    EXPECT_TRUE(bob->locksLeft()[0].english().endsWith(QString(u"sudo rm " + sshd.path(u"state/lock"_s))));
}

TEST_F(StepRunnerTest, ACopyOutlastsTheTimeLimit)
{
    file.rules->upgradeLimit = 1s;
    traits.add(PlanTrait::CopiesDatabase);
    plan({u"sleep 3"_s});
    consent();
    EXPECT_TRUE(result().hasSucceeded());
}

TEST_F(StepRunnerTest, RunsExactlyTheCommandsUpToTheFirstFailure)
{
    plan({uR"(printf '%s' "it's" '$HOME `x` \ ü' >&2)"_s, u"test -e fixed || exit 124"_s, u"echo third"_s});
    consent();
    EXPECT_EQ(result().exitStatus, 124);
    ASSERT_EQ(state().runs.size(), 2U);
    EXPECT_EQ(state().runs[0].output, u"it's$HOME `x` \\ ü\n"_s);
    sshd.write(u"fixed"_s, {});
    EXPECT_EQ(runner->offer().commands.size(), 2U);
    consent();
    EXPECT_EQ(result().output, u"third\n"_s);
    EXPECT_EQ(state().step, 0U) << "success is no proof";
}

TEST_F(StepRunnerTest, ADrainingThatStoppedHalfWayIsOfferedWhole)
{
    plan({u"echo edit"_s, u"echo reload"_s}, {.id = u"out"_s, .kind = GateKind::OutOfProxy, .nodes = {u"app1"_s}});
    CommandRun run{.id = QString(32, u'a'), .step = u"first"_s, .login = u"bastion"_s};
    ASSERT_TRUE(bench.rollout->recordRun(run));
    run.status = RunStatus::Exited;
    ASSERT_TRUE(bench.rollout->recordRun(run));
    EXPECT_EQ(runner->offer().commands.size(), 2U);
}

TEST_F(StepRunnerTest, AStepWaitsForItsCommandAndTheNextOneForANewConsent)
{
    plan({untilGo});
    const StepOffer offer = runner->offer();
    consent();
    ASSERT_TRUE(bench.rollout->confirm(u"ok"_s));
    EXPECT_EQ(state().step, 0U);
    sshd.write(u"go"_s, {});
    result();
    EXPECT_FALSE(runner->run(offer));
    bench.look();
    EXPECT_EQ(state().step, 1U);
    EXPECT_EQ(state().runs.size(), 1U);
    const StepOffer second = runner->offer();
    file.nodes[0].ssh = u"elsewhere"_s;
    showFile();
    EXPECT_FALSE(runner->run(second));
}

TEST_F(StepRunnerTest, AConsentIsVoidIfAnotherNodeFailsMeanwhile)
{
    bench.start(bench.plan(u"restart"_s));
    for (int i = 0; i < 100 && state().current()->id != u"app1.stop"; ++i) {
        bench.act();
        bench.look();
    }
    restart();
    const StepOffer offer = runner->offer();
    ASSERT_FALSE(offer.commands.empty());
    sshd.stop(); // these are real commands
    bench.perform(u"stop"_s, {u"app2"_s});
    bench.look();
    EXPECT_FALSE(runner->run(offer));
    EXPECT_TRUE(runner->offer().commands.empty());
}

TEST_F(StepRunnerTest, ALostConnectionLosesAndRepeatsNothing)
{
    plan({untilGo + u"; exit 7"_s});
    consent();
    awaitOutput();
    ::kill(sshd.read(u"client"_s).trimmed().toInt(), SIGKILL);
    sshd.stop();
    ASSERT_TRUE(waitFor([this] { return !runner->trouble().isEmpty(); }));
    sshd.write(u"go"_s, {});
    sshd.start();
    EXPECT_EQ(result().exitStatus, 7);
    EXPECT_EQ(result().output, u"before\nafter\n"_s);
    EXPECT_EQ(sshd.read(u"count"_s), "x\n");
}

TEST_F(StepRunnerTest, AfterARestartTheResultIsFoundButTheConsentIsGone)
{
    plan({untilGo, u"true"_s});
    consent();
    awaitOutput();
    restart();
    sshd.write(u"go"_s, {});
    EXPECT_EQ(result().output, u"before\nafter\n"_s);
    EXPECT_TRUE(runner->offer().isRest);
    consent();
    restart(); // before it was sent
    EXPECT_EQ(result().status, RunStatus::NoRecord);
}

TEST_F(StepRunnerTest, ACommandOutlastsTheLimitButNotACancel)
{
    file.rules->upgradeLimit = 1s;
    plan({u"sleep 3; "_s + untilGo, u"true"_s});
    showFile();
    consent();
    awaitOutput();
    runner->cancel();
    EXPECT_EQ(result().status, RunStatus::Cancelled);
    sshd.stop();
    consent();
    EXPECT_EQ(result().status, RunStatus::NotStarted);
    EXPECT_EQ(state().runs.size(), 2U);
}

TEST_F(StepRunnerTest, ACommandThatAwaitsItsLoginIsDroppedButNotOneThatRuns)
{
    plan({untilGo});
    consent();
    runner->dropUnsent();
    EXPECT_EQ(state().runs.back().status, RunStatus::NotStarted);
    consent();
    awaitOutput();
    runner->dropUnsent();
    runner->cancel();
    EXPECT_EQ(result().status, RunStatus::Cancelled);
}

TEST_F(StepRunnerTest, AJournalCannotChooseTheHost)
{
    plan({u"true"_s});
    ASSERT_TRUE(
        bench.rollout->recordRun({.id = QString(32, u'a'), .step = u"first"_s, .login = u"-oProxyCommand=x"_s}));
    restart();
    EXPECT_FALSE(runner->trouble().isEmpty());
    EXPECT_TRUE(runner->children().isEmpty());
    runner->abandon();
    EXPECT_EQ(result().status, RunStatus::Abandoned);
    EXPECT_FALSE(CommandRun::fromJson(CommandRun{.id = u"../.ssh"_s}.toJson()));
}

TEST_F(StepRunnerTest, LongOutputKeepsItsEndsAndNoSecret)
{
    sshd.write(u"secret"_s, "opensesame\n");
    plan({u"cat secret; seq 60000; cat person secret"_s});
    consent();
    const QString output = result().output;
    EXPECT_TRUE(output.startsWith("HIDDEN\n1\n"_L1) && output.endsWith("HIDDEN\n"_L1));
    EXPECT_LT(output.size(), 200'000);
    EXPECT_FALSE(output.toUtf8().contains(sshd.read(u"person"_s).split('\n')[3]));
    EXPECT_TRUE(waitFor([this] {
        return !QDirIterator(sshd.path(u".rollcall-runs"_s), {u"output"_s}, QDir::Files, QDirIterator::Subdirectories)
                    .hasNext();
    }));
}

TEST_F(StepRunnerTest, TheOutputOfAnAbandonedCommandIsDeletedAtTheNextLogin)
{
    plan({untilGo});
    consent();
    awaitOutput();
    runner->abandon();
    const QString output = sshd.path(u".rollcall-runs/%1/output"_s.arg(result().id));
    sshd.write(u"go"_s, "");
    ASSERT_TRUE(QFile::exists(output));
    restart();
    consent();
    result();
    EXPECT_FALSE(QFile::exists(output));
}

TEST_F(StepRunnerTest, OutputIsProofOnlyIfThatOfEachHostIs)
{
    sshd.write(u"version"_s, "Build Number: 10.11.2\n");
    plan({u"cat version # mattermost version"_s, u"echo Build Number: 10.12.0 # mattermost version"_s},
         {.id = u"ok"_s, .kind = GateKind::Proved, .expected = u"10.12.0"_s, .proof = ProofKind::InstalledVersion});
    consent();
    result();
    EXPECT_EQ(state().step, 0U);
    sshd.write(u"version"_s, "Build Number: 10.12.0\n");
    consent();
    result();
    EXPECT_EQ(state().step, 1U);
}

TEST_F(StepRunnerTest, AFullDiskIsNamedAndARepositorysKeyIsHidden)
{
    plan(
        {u"echo 'Err:2 https://packages.example/priv/MadeUpKey/acme/deb jammy'; echo x >/dev/full || cp /bin/sh /dev/full"_s});
    consent();
    const CommandRun run = result();
    EXPECT_TRUE(run.output.startsWith(u"Err:2 https://packages.example/«hidden")) << qPrintable(run.output);
    EXPECT_TRUE(outcomeText(run).english().contains(u"a disk is full")) << qPrintable(run.output);
}

} // namespace
} // namespace rollcall::test
