// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The shell that locks a host, in a folder of the test's own and with a sudo that changes nobody.
#include "guide/rollout/HostLock.h"

#include "guide/rollout/Rollback.h"
#include "unit/guide/RolloutBench.h"

#include <QDir>
#include <QProcess>

namespace rollcall::test {
namespace {

class HostLockTest : public testing::Test
{
protected:
    struct Ended
    {
        int status;
        QString output;
    };

    HostLockTest() { begin(ann); }

    void begin(RolloutBench &bench)
    {
        ProcedurePlan plan = bench.plan(u"restart"_s);
        plan.request.values.insert(u"stateFolder"_s, folder);
        bench.start(plan);
        bench.look();
    }
    void beginBob()
    {
        bob.cluster.sweep();
        begin(bob);
    }
    static void launch(QProcess &shell, const QString &command)
    {
        shell.setProcessChannelMode(QProcess::MergedChannels);
        shell.start(u"sh"_s, {u"-c"_s, QString(uR"(sudo() { "$@"; }; )"_s + command)});
    }
    static Ended run(const QString &command)
    {
        QProcess shell;
        launch(shell, command);
        EXPECT_TRUE(shell.waitForFinished());
        return {shell.exitCode(), QString::fromUtf8(shell.readAll())};
    }
    static QString change(const RolloutState &state, const QString &owner = u"ann@desk"_s)
    {
        return hostLock::guarded(state, {u"app1"_s, u"sudo sh <<'ROLLCALL'\n{\necho changed\n} </dev/null\nROLLCALL"_s},
                                 owner);
    }
    void hold(const QString &script) const { ASSERT_EQ(run(u"echo '%1' >%2/release"_s.arg(script, folder)).status, 0); }
    bool has(const QString &name) const { return QDir(folder).exists(name); }

    QTemporaryDir host;
    const QString folder = host.filePath(u"rollcall"_s);
    RolloutBench ann;
    RolloutBench bob;
};

TEST_F(HostLockTest, ASecondGuideIsRefusedBeforeItsCommand)
{
    beginBob();
    const QString owner = u"ann's $(desk) `x`"_s;
    EXPECT_EQ(run(change(ann.rollout->state(), owner)).output, u"changed\n"_s);
    const RolloutState &second = bob.rollout->state();
    for (const QString &command : {change(second), hostLock::checked(second, {u"app1"_s, u"sudo echo changed"_s})}) {
        const Ended refused = run(command);
        EXPECT_EQ(refused.status, 75);
        EXPECT_FALSE(refused.output.contains(u"changed\n"));
        const QString sentence = hostLock::refusalIn(refused.output, u"app1"_s).value_or(GuideText()).english();
        EXPECT_TRUE(sentence.startsWith(QString(owner + u" is changing app1"))) << qPrintable(refused.output);
        EXPECT_TRUE(sentence.contains(ann.rollout->state().current()->title.english()));
        EXPECT_TRUE(sentence.endsWith(u"sudo rm %1/lock"_s.arg(folder)));
    }
    ASSERT_EQ(run(u"sudo rm %1/lock"_s.arg(folder)).status, 0);
    EXPECT_EQ(run(change(second)).output, u"changed\n"_s);
}

TEST_F(HostLockTest, OfManyThatStartTogetherOneGetsIt)
{
    std::array<QProcess, 8> shells;
    RolloutState state = ann.rollout->state();
    for (QProcess &shell : shells) {
        state.startedAt = state.startedAt.addMSecs(1);
        launch(shell, change(state));
    }
    for (QProcess &shell : shells)
        ASSERT_TRUE(shell.state() == QProcess::NotRunning || shell.waitForFinished());
    EXPECT_EQ(std::ranges::count(shells, 0, &QProcess::exitCode), 1);
    EXPECT_EQ(std::ranges::count(shells, 75, &QProcess::exitCode), 7);
}

TEST_F(HostLockTest, TheJournalAndItsRollbackTakeItOver)
{
    ASSERT_TRUE(ann.reach(u"app1.stop"_s));
    CommandRun stop{.id = QString(32, u'a'), .step = u"app1.stop"_s, .login = u"app1"_s, .lockedHost = u"app1"_s};
    ASSERT_TRUE(ann.rollout->recordRun(stop));
    ASSERT_EQ(run(change(ann.rollout->state())).status, 0);
    stop.status = RunStatus::Exited;
    ASSERT_TRUE(ann.rollout->recordRun(stop));

    const RolloutState read = rolloutFrom(Journal::read(ann.path).value()).value();
    EXPECT_EQ(run(change(read, u"bob@home"_s)).status, 0);

    bob.cluster.sweep();
    bob.start(planRollback(read, *ann.cluster.last).value());
    EXPECT_EQ(run(change(bob.rollout->state())).status, 0);
    EXPECT_EQ(hostLock::hostsOf(bob.rollout->state()), QStringList{u"app1"_s});
}

TEST_F(HostLockTest, OnlyItsOwnersAbortReleasesTheStop)
{
    beginBob();
    ASSERT_EQ(run(change(ann.rollout->state())).status, 0);
    hold(u"rm \"$0\""_s);
    ASSERT_TRUE(bob.rollout->abort({}) && ann.rollout->abort({}));
    EXPECT_EQ(run(hostLock::unlocking(bob.rollout->state(), u"app1"_s)).status, 0);
    EXPECT_TRUE(has(u"lock"_s) && has(u"release"_s));
    EXPECT_EQ(run(hostLock::unlocking(ann.rollout->state(), u"app1"_s)).status, 0);
    EXPECT_FALSE(has(u"lock"_s) || has(u"release"_s));
}

TEST_F(HostLockTest, ItStaysIfTheReleaseFailsOrIsNotToBeTrusted)
{
    ASSERT_EQ(run(change(ann.rollout->state())).status, 0);
    ASSERT_TRUE(ann.rollout->abort({}));
    const QString unlocking = hostLock::unlocking(ann.rollout->state(), u"app1"_s);
    hold(u"exit 3"_s);
    EXPECT_EQ(run(unlocking).status, 3);
    hold(u"rm \"$0\""_s);
    run(u"chmod o+w "_s + folder);
    EXPECT_EQ(run(unlocking).status, 1);
    EXPECT_TRUE(has(u"lock"_s) && has(u"release"_s));
    EXPECT_EQ(run(hostLock::unlockingByHand(ann.rollout->state(), u"app1"_s)).status, 0);
    EXPECT_FALSE(has(u"lock"_s) || has(u"release"_s));
}

TEST_F(HostLockTest, CompletionRemovesIt)
{
    ASSERT_EQ(run(change(ann.rollout->state())).status, 0);
    ASSERT_TRUE(ann.run());
    EXPECT_EQ(run(hostLock::unlocking(ann.rollout->state(), u"app1"_s)).status, 0);
    EXPECT_TRUE(QDir(folder).isEmpty());
}

TEST_F(HostLockTest, OnlyACompletedRunThatReleasesStopsFinishesARelease)
{
    ASSERT_EQ(run(change(ann.rollout->state())).status, 0);
    ASSERT_TRUE(ann.run());
    hold(u"rm \"$0\""_s);
    RolloutState state = ann.rollout->state();
    EXPECT_EQ(run(hostLock::unlocking(state, u"app1"_s)).status, 0);
    EXPECT_TRUE(has(u"release"_s));
    ProcedurePlan upgrade = ann.plan(u"upgrade"_s);
    upgrade.request.values.insert(u"stateFolder"_s, folder);
    state.plan = std::make_shared<const ProcedurePlan>(upgrade);
    EXPECT_EQ(run(hostLock::unlocking(state, u"app1"_s)).status, 0);
    EXPECT_FALSE(has(u"release"_s));
}

TEST_F(HostLockTest, OnlySudoNeedsItAndOnlyAPlainFolderHasIt)
{
    EXPECT_EQ(hostLock::guarded(ann.rollout->state(), {u"app1"_s, u"cat /etc/sudo "_s}, {}), u"cat /etc/sudo "_s);
    EXPECT_TRUE(hostLock::isNeededBy(u"cd / && x=$(sudo -u postgres psql)"_s));
    for (const QString &bad : {u"tmp"_s, u"/"_s, u"/tmp/../etc"_s, u"/tmp/a b"_s, u"/tmp/$(id)"_s, u"/tmp/a\n"_s}) {
        ProcedurePlan plan;
        plan.request.values.insert(u"stateFolder"_s, bad);
        EXPECT_EQ(hostLock::folderOf(plan, u"app1"_s), u"/var/lib/rollcall"_s) << qPrintable(bad);
    }
}

} // namespace
} // namespace rollcall::test
