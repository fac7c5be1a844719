// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The procedures that a release began can be resumed. See tests/data/released/README.md.
#include "Shape.h"
#include "StoredFixture.h"

#include "guide/rollout/FormerJournals.h"
#include "guide/rollout/OngoingWork.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/Rollout.h"
#include "guide/rollout/SavedGoroutines.h"
#include "health/model/EvidenceJson.h"
#include "health/model/PlannedWorkJson.h"
#include "ui/models/guide/GuideSections.h"
#include "watch/replay/Replay.h"

#include <QJsonDocument>
#include <QProcess>
#include <span>
#include <sys/file.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

class Journals : public StoredFixture
{
protected:
    /// Resumes it, and expects it at that step with all the steps that it had.
    void expectResumed(const QString &journal, const ClusterFile &file, const QString &step)
    {
        const QString path = files.copy(journal);
        const RolloutState before = rolloutFrom(Journal::read(path).value()).value();
        const auto rollout = Rollout::continueFrom(path, file, clock, {});
        ASSERT_TRUE(rollout.ok()) << rollout.error().message.toStdString();
        const RolloutState &state = rollout.value()->state();
        EXPECT_FALSE(state.isOver());
        ASSERT_NE(state.current(), nullptr);
        EXPECT_EQ(state.current()->id, step);
        for (const ProcedureStep &each : before.plan->steps)
            EXPECT_EQ(std::ranges::count(state.plan->steps, former::successorOf(each.id), &ProcedureStep::id), 1)
                << each.id.toStdString();
    }

    /// What a process that was killed has left.
    PlannedWork workLeftIn(const QString &name, const ClusterFile &file) const
    {
        files.move(name);
        PlannedWork work = OngoingWork::read(file, files.path());
        QJsonObject stored = QJsonDocument::fromJson(files.read(name)).object();
        if (const QJsonValue about = stored.take(u"about"); about.isObject()) {
            const std::vector<OngoingWork::Author> authors = OngoingWork::authors(file, files.path());
            EXPECT_EQ(std::ranges::count(authors, about.toObject(), &OngoingWork::Author::about), 1);
        }
        for (const QString &key : {u"schema"_s, u"journal"_s, u"nodes"_s}) // these say whose work it is
            stored.remove(key);
        EXPECT_EQ(Shape(QJsonDocument(stored).toJson()).keysLostIn(Shape(QJsonDocument(toJson(work)).toJson())),
                  QStringList());
        return work;
    }

    /// The steps that are left have all of these words in their commands.
    void expectStillToRun(const QString &name, const QStringList &words)
    {
        const auto rollout =
            Rollout::continueFrom(files.copy(name + u".journal"_s), cluster(name + u".json"_s), clock, {});
        ASSERT_TRUE(rollout.ok()) << rollout.error().message.toStdString();
        const RolloutState &state = rollout.value()->state();
        QStringList commands;
        for (const ProcedureStep &step : std::span(state.plan->steps).subspan(state.step))
            commands += commandsOf(step);
        for (const QString &word : words)
            EXPECT_FALSE(commands.filter(word).isEmpty()) << word.toStdString();
    }

    /// Today's way back from that journal undoes the same steps as the release's, with commands on the same hosts.
    /// `corrected` replaces the release's steps where those were wrong.
    void expectRolledBack(const QString &name, const QStringList &corrected = {})
    {
        ClusterState now;
        now.file = std::make_shared<const ClusterFile>(cluster(name + u".json"_s));
        const auto rollout = Rollout::continueFrom(files.copy(name + u".journal"_s), *now.file, clock, {});
        ASSERT_TRUE(rollout.ok()) << rollout.error().message.toStdString();
        const Result<ProcedurePlan> back = planRollback(rollout.value()->state(), now);
        ASSERT_TRUE(back.ok()) << back.error().message.toStdString();
        const RolloutState own = rolloutFrom(Journal::read(files.copy(name + u"-rollback.journal"_s)).value()).value();
        EXPECT_EQ(back.value().request.undo, corrected.isEmpty() ? own.plan->request.undo : corrected);
        EXPECT_EQ(back.value().to, own.plan->to);
        for (const ProcedureStep &before : own.plan->steps) {
            const ProcedureStep *step = back.value().step(before.id);
            if (!corrected.isEmpty() && !corrected.contains(QString(before.id).remove(u"undo-"_s)))
                continue;
            ASSERT_NE(step, nullptr) << before.id.toStdString();
            for (const ProcedureCommand &command : before.commands)
                EXPECT_GT(std::ranges::count(step->commands, command.host, &ProcedureCommand::host), 0)
                    << before.id.toStdString();
        }
    }

    struct Ways
    {
        QStringList on;   ///< the names of the steps that are left
        QStringList back; ///< those of its rollback
        QString commands; ///< of both
    };
    Ways waysFrom(const QString &journal, const ClusterFile &file)
    {
        ClusterState now;
        now.file = std::make_shared<const ClusterFile>(file);
        const auto rollout = Rollout::continueFrom(files.copy(journal + u".journal"_s), file, clock, {});
        const Result<ProcedurePlan> back = rollout ? planRollback(rollout.value()->state(), now) : rollout.error();
        if (!back) {
            ADD_FAILURE() << back.error().message.toStdString();
            return {};
        }
        const RolloutState &state = rollout.value()->state();
        Ways ways;
        const auto add = [&ways](QStringList &names, std::span<const ProcedureStep> steps) {
            for (const ProcedureStep &step : steps) {
                names.append(step.name());
                ways.commands += commandsOf(step).join(u'\n');
            }
        };
        add(ways.on, std::span(state.plan->steps).subspan(state.step));
        add(ways.back, back.value().steps);
        return ways;
    }

    static QStringList commandsOf(const ProcedureStep &step)
    {
        QStringList commands;
        for (const ProcedureCommand &command : step.commands)
            commands.append(command.run);
        return commands;
    }
    static QStringList namesIn(const std::vector<PlannedWork::Work> &works)
    {
        QStringList names;
        for (const PlannedWork::Work &work : works)
            names.append(work.node);
        return names;
    }
};
using RealJournals = Journals;
using HeldJournals = Journals;
using LaterJournals = Journals;
using JournalsSince030 = Journals;
using JournalsOf050 = Journals;
INSTANTIATE_TEST_SUITE_P(Release, Journals, testing::ValuesIn(releases()), releaseName);
INSTANTIATE_TEST_SUITE_P(Release, RealJournals, testing::Values(releases().front()), releaseName);
INSTANTIATE_TEST_SUITE_P(Release, LaterJournals, testing::ValuesIn(releasesSince("0.2.0", "0.4.0")), releaseName);
INSTANTIATE_TEST_SUITE_P(Release, JournalsSince030, testing::ValuesIn(releasesSince("0.3.0", "0.4.0")), releaseName);
INSTANTIATE_TEST_SUITE_P(Release, HeldJournals, testing::ValuesIn(releasesSince("0.4.0", "0.6.0")), releaseName);
INSTANTIATE_TEST_SUITE_P(Release, JournalsOf050, testing::ValuesIn(releasesSince("0.5.0", "0.6.0")), releaseName);

TEST_P(Journals, AHalfDoneUpgradeGoesOnWhereItStood)
{
    const auto rollout = Rollout::continueFrom(files.copy(u"half-done.journal"_s), cluster(), clock, {});
    ASSERT_TRUE(rollout.ok()) << rollout.error().message.toStdString();
    const RolloutState &state = rollout.value()->state();
    ASSERT_NE(state.current(), nullptr);
    EXPECT_EQ(state.current()->id, u"node1.start"_s);
    EXPECT_FALSE(state.isOver());
    if (isFirstRelease()) {
        EXPECT_EQ(state.phase, RolloutPhase::Entering) << "the commands have changed, so safety is checked again";
    }
    EXPECT_TRUE(state.statements.contains(u"backup.confirmed"_s));
    const PlannedWork work = rollout.value()->expectations();
    ASSERT_EQ(work.works.size(), 1U);
    EXPECT_EQ(work.works.front().node, u"node1"_s);
}

TEST_P(Journals, AHalfDoneUpgradeIsRefusedForNodesElsewhere)
{
    ClusterFile file = cluster();
    for (Node &node : file.nodes)
        node.url.setHost(node.name + u".example.com"_s);
    const auto refused = Rollout::continueFrom(files.copy(u"half-done.journal"_s), file, clock, {});
    ASSERT_FALSE(refused.ok());
    EXPECT_TRUE(refused.error().message.endsWith(u"other addresses"));
}

TEST_P(Journals, FinishedUpgradesCanBeLookedAt)
{
    std::vector finished{std::pair(u"finished.journal"_s, u"production.json"_s)};
    if (isFirstRelease())
        finished.emplace_back(u"real-servers.journal"_s, u"real-servers.json"_s);
    for (const auto &[journal, file] : finished) {
        const auto rollout = Rollout::continueFrom(files.copy(journal), cluster(file), clock, {});
        ASSERT_TRUE(rollout.ok()) << rollout.error().message.toStdString();
        const RolloutState &state = rollout.value()->state();
        EXPECT_EQ(state.phase, RolloutPhase::Completed);
        EXPECT_EQ(state.times.size(), state.plan->steps.size());
        for (const RolloutState::StepTimes &step : state.times)
            EXPECT_TRUE(step.doneAt.isValid());
    }
}

TEST_P(RealJournals, ARealJournalOpensWithOtherCommandsWhereverItWasCut)
{
    ClusterFile file = cluster(u"real-servers.json"_s);
    file.proxy.kind = u"haproxy"_s;
    const QByteArrayList lines = files.read(u"real-servers.journal"_s).trimmed().split('\n');
    for (qsizetype count = lines.size(); count > 0; count -= 29) {
        QFile journal(files.filePath(u"cut.journal"_s));
        ASSERT_TRUE(journal.open(QFile::WriteOnly));
        journal.write(lines.first(count).join('\n'));
        journal.close();
        const RolloutState before = rolloutFrom(Journal::read(journal.fileName()).value()).value();
        const auto rollout = Rollout::continueFrom(journal.fileName(), file, clock, {});
        ASSERT_TRUE(rollout.ok()) << rollout.error().message.toStdString();
        const RolloutState &state = rollout.value()->state();
        EXPECT_EQ(state.step, before.step);
        std::vector<RolloutState::StepTimes> times;
        for (std::size_t i = 0; i < state.times.size(); ++i) {
            if (state.plan->steps[i].name() != u"convert-leftovers")
                times.push_back(state.times[i]);
        }
        EXPECT_TRUE(times == before.times);
        EXPECT_FALSE(QJsonDocument(state.plan->toJson()).toJson().contains("nginx -t"));
        if (!state.isOver()) {
            EXPECT_EQ(guide_sections::step(*rollout.value(), clock.now()).at(1).id, u"changed");
        }
    }
}

TEST_P(Journals, TheWorkOfARunningGuideIsUnderstood)
{
    QFile file(files.copy(u"upgrade.work.json"_s));
    ASSERT_TRUE(file.open(QFile::ReadOnly));
    ASSERT_EQ(::flock(file.handle(), LOCK_EX), 0); // as its process does
    const PlannedWork work = OngoingWork::read(cluster(), files.path());
    EXPECT_EQ(work.works, (std::vector<PlannedWork::Work>{{u"node1"_s, timeOf(QString::fromLatin1(release.workUntil)),
                                                           timeOf(QString::fromLatin1(release.workDueAt))}}));
    EXPECT_EQ(work.drains,
              (std::vector<PlannedWork::Work>{{u"node1"_s, timeOf(QString::fromLatin1(release.drainUntil))}}));
    ASSERT_TRUE(work.upgrade.has_value());
    EXPECT_EQ(work.upgrade->from, u"10.11.15"_s);
    EXPECT_EQ(work.upgrade->to, u"11.7.9"_s);
}

TEST_P(HeldJournals, AHeldUpgradeStaysOnHold)
{
    expectResumed(u"held.journal"_s, cluster(), u"node1.soak"_s);
    const QString journal = files.filePath(u"upgrade.journal"_s); // the name that it had
    ASSERT_TRUE(QFile::rename(files.copy(u"held.journal"_s), journal));
    const QJsonObject hold = evidenceJson(*workLeftIn(u"held.work.json"_s, cluster()).hold);
    EXPECT_EQ(hold[u"failed"].toInt(), release.heldFailures);
    const auto rollout = Rollout::continueFrom(journal, cluster(), clock, {});
    ASSERT_TRUE(rollout.ok());
    EXPECT_TRUE(holdsAllOf(evidenceJson(*rollout.value()->expectations().hold), hold));
}

TEST_P(LaterJournals, AnInterruptedUpgradeIsStillPlannedWork)
{
    expectResumed(u"half-done.journal"_s, cluster(), u"node1.start"_s);
    files.copy(u"upgrade.journal"_s); // the name that it had
    EXPECT_EQ(namesIn(workLeftIn(u"upgrade.work.json"_s, cluster()).works), QStringList{u"node1"_s});
}

TEST_P(LaterJournals, AHalfDoneRollbackGoesOnWhereItStood)
{
    const auto upgrade = Rollout::continueFrom(files.copy(u"upgrade.journal"_s), cluster(), clock, {});
    ASSERT_TRUE(upgrade.ok()) << upgrade.error().message.toStdString();
    EXPECT_EQ(upgrade.value()->state().phase, RolloutPhase::Aborted);
    const QString journal = u"upgrade-rollback.journal"_s;
    EXPECT_EQ(rollbackJournalOf(upgrade.value()->journalPath()), files.filePath(journal));
    expectResumed(journal, cluster(), u"node1.undo-stop"_s);
    const auto back = Rollout::continueFrom(files.filePath(journal), cluster(), clock, {});
    EXPECT_EQ(lossNotices(*back.value()->state().plan).size(), 2U) << "passwords and thread memberships";

    const PlannedWork work = workLeftIn(u"rollback.work.json"_s, cluster());
    EXPECT_EQ(namesIn(work.works), QStringList{u"node1"_s});
    EXPECT_EQ(work.upgrade.value_or(PlannedWork::Upgrade()).to, u"10.11.15"_s);
}

TEST_P(LaterJournals, AHalfDoneFailoverGoesOnWhereItStood)
{
    const ClusterFile file = cluster(u"failover.json"_s);
    expectResumed(u"failover.journal"_s, file, u"stop-primary"_s);
    EXPECT_EQ(namesIn(workLeftIn(u"failover.work.json"_s, file).works), u"node1 node2 node3 db1 db2"_s.split(u' '));
}

TEST_P(LaterJournals, AHalfDoneUpgradeOfPodsGoesOnWhereItStood)
{
    const ClusterFile file = cluster(u"kubernetes.json"_s);
    expectResumed(u"kubernetes.journal"_s, file, u"roll"_s);
    EXPECT_EQ(workLeftIn(u"kubernetes.work.json"_s, file).upgrade.value_or(PlannedWork::Upgrade()).to, u"11.7.9"_s);
}

TEST_P(JournalsSince030, AHalfDoneConfigurationChangeGoesOnWhereItStood)
{
    const ClusterFile file = cluster(u"aws.json"_s);
    expectResumed(u"config-change.journal"_s, file, u"node3.restart-kept"_s);
    EXPECT_EQ(namesIn(workLeftIn(u"config-change.work.json"_s, file).works), u"node1 node2 node3"_s.split(u' '));
}

TEST_P(JournalsSince030, AwsTargetsReturnWithTheirSavedPorts)
{
    files.copy(u"rollcall-production-node1.target"_s);
    files.copy(u"rollcall-production-node2.target"_s);
    const auto rollout =
        Rollout::continueFrom(files.copy(u"config-change.journal"_s), cluster(u"aws.json"_s), clock, {});
    ASSERT_TRUE(rollout.ok()) << rollout.error().message.toStdString();
    const std::vector<ProcedureStep> &steps = rollout.value()->state().plan->steps;
    const auto undrain = std::ranges::find(steps, u"others.undrain"_s, &ProcedureStep::id);
    ASSERT_NE(undrain, steps.end());
    ASSERT_TRUE(QFile::link(u"/bin/echo"_s, files.path() + u"/aws"_s));
    QStringList script;
    for (const ProcedureCommand &command : undrain->commands)
        script.append(command.run);

    QProcess shell;
    shell.setEnvironment({u"HOME="_s + files.path(), u"PATH=%1:/usr/bin:/bin"_s.arg(files.path())});
    shell.start(u"/bin/sh"_s, {u"-c"_s, script.join(u'\n')});
    ASSERT_TRUE(shell.waitForFinished());
    const QStringList calls = QString::fromUtf8(shell.readAll()).split(u'\n').filter(u" register-targets "_s);
    EXPECT_EQ(calls.filter(u"Id=i-0abc1,Port=8065"_s).size(), 1);
    EXPECT_EQ(calls.filter(u"Id=i-0abc2,Port=8065"_s).size(), 1);
}

TEST_P(JournalsSince030, GoroutinesAreSavedWithEveryKey)
{
    const auto replay = Replay::open(files.copy(u"night.recording"_s));
    ASSERT_TRUE(replay.ok()) << replay.error().message.toStdString();
    QFileInfoList saved;
    while (saved.isEmpty()) {
        const Result<bool> went = replay.value()->next();
        ASSERT_TRUE(went.ok() && went.value()) << "no dump was saved";
        ASSERT_TRUE(saveGoroutines(*replay.value()->state(), files.filePath(u"restart.journal"_s)).ok());
        saved = QDir(files.path()).entryInfoList({u"restart.journal.goroutines-node2-*.json"_s});
    }
    QFile dump(saved.front().filePath());
    ASSERT_TRUE(dump.open(QFile::ReadOnly));
    EXPECT_EQ(Shape(files.read(u"goroutines.json"_s)).keysLostIn(Shape(dump.readAll())), QStringList());
}

TEST_P(JournalsOf050, AHalfDoneUpgradeOfTarballsGoesOnOrBack)
{
    const ClusterFile file = cluster(u"tarball.json"_s);
    expectResumed(u"tarball.journal"_s, file, u"all.convert-leftovers"_s);
    expectStillToRun(u"tarball"_s, {u"/srv/mattermost"_s, u"user='chat'"_s, u"systemctl stop chat"_s});
    const PlannedWork work = workLeftIn(u"tarball.work.json"_s, file);
    EXPECT_EQ(namesIn(work.works), QStringList{u"node2"_s});
    EXPECT_EQ(work.upgrade.value_or(PlannedWork::Upgrade()).to, u"11.7.9"_s);

    expectRolledBack(u"tarball"_s);
    expectResumed(u"tarball-rollback.journal"_s, file, u"all.convert-leftovers"_s);
}

TEST_P(JournalsOf050, HalfDoneMaintenanceGoesOnOrBack)
{
    const ClusterFile file = cluster(u"maintain.json"_s);
    expectResumed(u"maintain.journal"_s, file, u"node2.reboot"_s);
    expectStillToRun(u"maintain"_s, {u"sudo apt-get -y upgrade"_s, u"reboot"_s});
    const PlannedWork work = workLeftIn(u"maintain.work.json"_s, file);
    EXPECT_EQ(namesIn(work.works), QStringList{u"node2"_s});
    EXPECT_EQ(namesIn(work.drains), QStringList{u"node2"_s});

    expectRolledBack(u"maintain"_s);
    expectResumed(u"maintain-rollback.journal"_s, file, u"node2.undo-own-work"_s);
}

TEST_P(JournalsOf050, AHalfDoneUpgradeOfGitLabGoesOnOrBack)
{
    const ClusterFile file = cluster(u"gitlab.json"_s);
    expectResumed(u"gitlab.journal"_s, file, u"gl2.roll-next"_s);
    expectStillToRun(u"gitlab"_s, {u"gitlab-ee=18.2.8"_s, u"gitlab:db:configure"_s});
    const PlannedWork work = workLeftIn(u"gitlab.work.json"_s, file);
    EXPECT_EQ(namesIn(work.works), QStringList{u"gl2"_s});
    EXPECT_EQ(work.upgrade.value_or(PlannedWork::Upgrade()).to, u"18.2.8"_s);

    // The release began by sending users to the half-upgraded gl2.
    expectRolledBack(u"gitlab"_s, {u"gl1.roll-first"_s, u"gl2.drain"_s, u"praefect1.roll-storage"_s,
                                   u"gitaly2.roll-storage"_s, u"gitaly1.roll-storage"_s});
    expectResumed(u"gitlab-rollback.journal"_s, file, u"gl2.undo-drain"_s);
}

using JournalsOf060 = Journals;
INSTANTIATE_TEST_SUITE_P(Release, JournalsOf060, testing::Values(releaseNamed("0.6.0")), releaseName);

TEST_P(JournalsOf060, AHalfDoneRunGoesOnOrBack)
{
    const Ways ways = waysFrom(u"run"_s, cluster(u"server.json"_s));
    EXPECT_EQ(ways.on.join(u' '), u"replace start soak verify convert-leftovers tidy");
    EXPECT_EQ(ways.back.join(u' '), u"undo-replace undo-stop-all convert-leftovers undo-prepare verify-back");
}

TEST_P(JournalsOf060, ARestoreKeepsTheNamesOfItsDatabases)
{
    const Ways cut = waysFrom(u"restore"_s, cluster(u"server.json"_s));
    EXPECT_EQ(cut.on.join(u' '), u"switch-to-backup start-restored prove-restore verify-running");
    EXPECT_EQ(cut.back.join(u' '), u"undo-switch-to-backup undo-stop-all verify-back");
    const Ways finished = waysFrom(u"restore-finished"_s, cluster(u"server.json"_s));
    EXPECT_EQ(finished.back.join(u' '), u"undo-start-restored undo-switch-to-backup undo-stop-all verify-back");
    for (const QString &commands : {cut.commands, finished.commands}) {
        EXPECT_TRUE(commands.contains(u"incoming='mattermost_before_20270105T185813Z'"));
        EXPECT_TRUE(commands.contains(u"outgoing='mattermost_restored_20270105T185813Z'"));
    }
}

TEST_P(JournalsOf060, TheCopyOfADatabaseIsPartOfItsSwitch)
{
    for (const QString &journal : {u"database-copying"_s, u"database-copied"_s}) {
        const Ways ways = waysFrom(journal, cluster(u"server.json"_s));
        EXPECT_EQ(ways.on.join(u' '), u"switch-database start-on-copy prove-database verify-running");
        EXPECT_EQ(ways.back.join(u' '), u"undo-switch-database undo-stop-all verify-back");
        EXPECT_TRUE(ways.commands.contains(u"new_cluster='main_20270105T185847Z'"));
    }
    EXPECT_EQ(waysFrom(u"database-finished"_s, cluster(u"server.json"_s)).back.join(u' '),
              u"undo-start-on-copy undo-switch-database undo-stop-all verify-back");
}

TEST_P(JournalsOf060, ACopyInAContainerKeepsItsName)
{
    ClusterFile file = cluster(u"server.json"_s);
    file.name = rolloutFrom(Journal::read(files.copy(u"compose-database.journal"_s)).value()).value().plan->cluster;
    file.install = InstallSettings{.kind = InstallSettings::Kind::Docker, .service = u"mattermost"_s};
    file.install->composeFiles = {u"/opt/mattermost-docker/docker-compose.yml"_s};
    const Ways ways = waysFrom(u"compose-database"_s, file);
    EXPECT_EQ(ways.on.value(0), u"switch-database");
    EXPECT_EQ(ways.back.join(u' '), u"undo-switch-database undo-stop-all verify-back");
    EXPECT_TRUE(ways.commands.contains(u"container='postgres-20270105T185756Z'"));
}

using JournalsOf070 = Journals;
INSTANTIATE_TEST_SUITE_P(Release, JournalsOf070, testing::Values(releaseNamed("0.7.0")), releaseName);

TEST_P(JournalsOf070, AHalfDoneRunGoesOnOrBack)
{
    const Ways ways = waysFrom(u"run"_s, cluster(u"server.json"_s));
    EXPECT_EQ(ways.on.join(u' '), u"replace start soak verify tidy");
    EXPECT_EQ(ways.back.join(u' '), u"undo-replace undo-stop-all undo-prepare verify-back");
}

TEST_P(JournalsOf070, ARestoreKeepsTheNamesOfItsDatabases)
{
    const Ways cut = waysFrom(u"restore"_s, cluster(u"server.json"_s));
    EXPECT_EQ(cut.on.join(u' '), u"switch-to-backup start-restored purge-caches prove-restore verify-running");
    EXPECT_EQ(cut.back.join(u' '), u"undo-switch-to-backup undo-stop-all verify-back");
    const Ways finished = waysFrom(u"restore-finished"_s, cluster(u"server.json"_s));
    EXPECT_EQ(finished.back.join(u' '), u"undo-start-restored undo-switch-to-backup undo-stop-all verify-back");
    for (const QString &commands : {cut.commands, finished.commands}) {
        EXPECT_TRUE(commands.contains(u"incoming='rollcall_before_20270110T111708Z_mattermost'"));
        EXPECT_TRUE(commands.contains(u"outgoing='rollcall_restored_20270110T111708Z_mattermost'"));
    }
}

TEST_P(JournalsOf070, ChangesOfSettingsGoOnOrBack)
{
    const ClusterFile file = cluster(u"server.json"_s);
    EXPECT_EQ(waysFrom(u"config-change"_s, file).on.join(u' '), u"stop-alone start-again soak verify-serving");
    for (const auto &[journal, key] : {std::pair(u"first-change-finished"_s, u"SqlSettings.MaxOpenConns"_s),
                                       std::pair(u"second-change-finished"_s, u"SqlSettings.MaxIdleConns"_s),
                                       std::pair(u"config-change"_s, u"SqlSettings.QueryTimeout"_s)}) {
        const Ways ways = waysFrom(journal, file);
        EXPECT_EQ(ways.back.join(u' '), u"undo-edit-alone verify-back");
        EXPECT_TRUE(ways.commands.contains(key)) << key.toStdString();
    }
}

} // namespace
} // namespace rollcall::test
