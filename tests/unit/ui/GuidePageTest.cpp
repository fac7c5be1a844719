// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "GuidePageFixture.h"
#include "guide/procedure/Script.h"
#include "ui/guide/GuideForm.h"
#include "ui/guide/GuideSheetView.h"
#include "ui/guide/RepeatGuard.h"
#include "ui/models/board/TileContent.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/NoticeBar.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QFile>
#include <QLineEdit>
#include <QPlainTextEdit>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

TEST_F(GuidePageTest, WithoutAClusterItOffersToOpenOne)
{
    cluster.clusters.close(cluster.key);
    open();
    EXPECT_TRUE(summary().contains(u"No cluster is open"_s));
    prompts.filesToOpen.clear();
    click(u"open:file"_s);
    EXPECT_FALSE(find<QPushButton>(u"guideStart"_s)->isVisibleTo(&window()));
}

TEST_F(GuidePageTest, AHeldNodeIsShownBesideTheOthersAndCanBeDrained)
{
    cluster.bench.cluster.breakUploadsByVersion();
    cluster.start();
    ASSERT_TRUE(cluster.runTo(u"app1.soak"_s));
    for (int i = 0; i < 5; ++i)
        cluster.sweep();
    open();
    EXPECT_TRUE(shows(u"36 of 36 failed"_s));
    EXPECT_TRUE(shows(u"10.11.2 on app2"_s));
    EXPECT_EQ(find<QPushButton>(u"guidePrimary"_s)->text(), u"Drain app1…"_s);
    click(u"guidePrimary"_s);
    EXPECT_EQ(cluster.step(), u"hold1.app1.drain"_s);
    EXPECT_TRUE(shows(u"Uploads fail on app1"_s));
}

TEST_F(GuidePageTest, AProductionClustersNameIsTypedBeforeTheStart)
{
    open();
    auto *procedure = find<QComboBox>(u"guideProcedure"_s);
    procedure->setCurrentIndex(procedure->findData(u"restart"_s));
    Q_EMIT procedure->activated(procedure->currentIndex());
    settle();
    prompts.confirms = false;
    click(u"guideStart"_s);
    ASSERT_EQ(prompts.confirmations.size(), 1U);
    EXPECT_EQ(prompts.confirmations.front().typed, u"production"_s);
    DialogPrompts().confirm(window().currentPage(), prompts.confirmations.front(), [] {});
    EXPECT_TRUE(shows(u"Type production to start"_s));
    delete find<QWidget>(u"confirmation"_s);
    window().activateWindow();
    EXPECT_EQ(cluster.guide->of(cluster.key), nullptr);
    prompts.confirms = true;
    click(u"guideStart"_s);
    ASSERT_NE(cluster.guide->of(cluster.key), nullptr);
    EXPECT_TRUE(shows(u"Step 1 of "_s));
    EXPECT_EQ(window().focusWidget(), find<QPushButton>(u"guidePrimary"_s));
    EXPECT_TRUE(shows(u"If you roll back now"_s));
    EXPECT_TRUE(prompts.errors.empty());
}

TEST_F(GuidePageTest, APlanIsThereAtOnceAndGoesIntoTheTicket)
{
    open();
    ASSERT_TRUE(waitFor([&] { return !find<QComboBox>(u"guideVersion"_s)->currentText().isEmpty(); }));
    settle();
    EXPECT_TRUE(shows(u"Before the upgrade"_s));
    const QString path = scratch.filePath(u"plan.md"_s);
    prompts.filesToSave.push_back(path);
    click(u"guideExport"_s);
    QFile file(path);
    ASSERT_TRUE(file.open(QFile::ReadOnly));
    EXPECT_TRUE(QString::fromUtf8(file.readAll()).contains(u"## Steps"_s));
    EXPECT_TRUE(prompts.proposals.front().endsWith(u".md"_s));
}

TEST_F(GuidePageTest, TheFirstStepListsItsTasksAfterARestartOfTheProgram)
{
    open();
    click(u"guideStart"_s);
    owned.reset();
    cluster.makeGuide();
    open();
    click(u"continue:"_s + cluster.guide->interrupted(cluster.key)->journal);
    EXPECT_TRUE(shows(u"Tasks for this step"_s) && shows(u"Count the thread memberships"_s));
    EXPECT_FALSE(shows(u"then vacuum"_s));
}

TEST_F(GuidePageTest, TheLastPageListsTheTasksForAfterwards)
{
    ProcedurePlan plan = cluster.bench.plan(u"upgrade"_s);
    rememberTasks(plan.request, {{u"threadmemberships-cleanup"_s, {11, 7, 6}, PlanTask::Due::After, {}, {}}});
    ASSERT_TRUE(cluster.guide->start(cluster.key, plan, 1s));
    ASSERT_TRUE(cluster.runTo());
    open();
    EXPECT_TRUE(shows(u"After the upgrade"_s) && shows(u"then vacuum"_s));
}

TEST_F(GuidePageTest, QuestionsAreConfirmedAndOutputIsChecked)
{
    cluster.start();
    open();
    cluster.sweep();
    settle();
    ASSERT_EQ(cluster.step(), u"notes"_s);
    choose(Action::Confirm, gate(GateKind::Confirmed));
    cluster.sweep();
    settle();
    ASSERT_EQ(cluster.step(), u"backup"_s);
    const QString backup = gate(GateKind::Proved);
    auto *field = find<QPlainTextEdit>(u"field:"_s + backup);
    ASSERT_NE(field, nullptr);
    field->setPlainText(u"pg_restore: command not found"_s);
    cluster.sweep();
    settle();
    field = find<QPlainTextEdit>(u"field:"_s + backup);
    EXPECT_EQ(field->toPlainText(), u"pg_restore: command not found"_s) << "a sweep must not take it away";
    choose(Action::Prove, backup);
    EXPECT_EQ(gate(GateKind::Proved), backup);
    EXPECT_EQ(entry(Action::Confirm, backup), nullptr) << "a rejected proof takes no yes";
    find<QPlainTextEdit>(u"field:"_s + backup)->setPlainText(listingOfDump(cluster.clock().utc()));
    choose(Action::Prove, backup);
    EXPECT_EQ(gate(GateKind::Proved), QString());
    click(u"fold:met"_s);
    EXPECT_TRUE(shows(u"Proven"_s));
}

TEST_F(GuidePageTest, TheSameCommandOnSeveralNodesIsShownOnceWithAllOfThem)
{
    cluster.start(u"config-change"_s);
    open();
    cluster.sweep();
    settle();
    ASSERT_EQ(cluster.step(), u"backup-config"_s);
    const QStringList hosts = cluster.session().state().plan->nodes;
    ASSERT_GT(hosts.size(), 1);
    EXPECT_EQ(find<QWidget>(u"section:commands"_s)->findChildren<QPushButton *>(u"copyCommand"_s).size(), 1);
    EXPECT_TRUE(shows(u"On %1"_s.arg(hosts.join(u", "_s))));
}

TEST_F(GuidePageTest, ACommandIsCopiedAndTheFocusStaysWhereItWas)
{
    cluster.start(u"restart"_s);
    open();
    cluster.sweep();
    settle();
    auto *copy = find<QWidget>(u"section:commands"_s)->findChild<QPushButton *>(u"copyCommand"_s);
    ASSERT_NE(copy, nullptr);
    copy->setFocus();
    copy->click();
    settle();
    EXPECT_EQ(QApplication::clipboard()->text(), scriptsOf(cluster.session().state().current()->commands).front().run);
    cluster.sweep();
    settle();
    ASSERT_NE(QApplication::focusWidget(), nullptr);
    EXPECT_EQ(QApplication::focusWidget()->objectName(), u"copyCommand"_s);
}

TEST_F(GuidePageTest, AnOverrideNeedsAReason)
{
    cluster.start(u"restart"_s);
    open();
    cluster.sweep();
    settle();
    const QString out = gate(GateKind::OutOfProxy);
    ASSERT_FALSE(out.isEmpty());
    prompts.reason = u"short"_s;
    choose(Action::Override, out);
    EXPECT_TRUE(cluster.session().state().overrides.empty());
    prompts.reason = u"Agreed with the on-call team"_s;
    choose(Action::Override, out);
    ASSERT_EQ(cluster.session().state().overrides.size(), 1U);
    EXPECT_TRUE(shows(u"Agreed with the on-call team"_s));
}

TEST_F(GuidePageTest, PausesResumesAndAborts)
{
    cluster.start(u"restart"_s);
    open();
    click(u"guidePause"_s);
    EXPECT_TRUE(cluster.session().state().isPaused);
    EXPECT_TRUE(summary().contains(u"paused"_s));
    click(u"guidePause"_s);
    EXPECT_FALSE(cluster.session().state().isPaused);
    ASSERT_TRUE(cluster.runTo(u"app1.start-again"_s));
    settle();
    choose(Action::Abort);
    EXPECT_EQ(cluster.session().state().phase, RolloutPhase::Aborted);
    EXPECT_TRUE(shows(u"Still to be undone, in this order"_s));
    EXPECT_TRUE(shows(u"Start Mattermost on app1 again."_s));
    click(u"guideClose"_s);
    EXPECT_EQ(cluster.guide->of(cluster.key), nullptr);
    EXPECT_TRUE(find<QPushButton>(u"guideStart"_s)->isVisibleTo(&window()));
}

TEST_F(GuidePageTest, TheCurrentStepIsOnEveryPageAndLeadsToTheGuide)
{
    window();
    auto *link = find<QPushButton>(u"runningStep"_s);
    EXPECT_FALSE(link->isVisible());
    cluster.start(u"restart"_s);
    cluster.sweep();
    settle();
    for (const char *page : {"board", "incidents", "trends", "gossip"}) {
        window().showPage(QString::fromLatin1(page));
        settle();
        EXPECT_TRUE(link->isVisible()) << page;
    }
    EXPECT_TRUE(link->text().contains(u"Step 1 of "_s));
    link->click();
    settle();
    EXPECT_EQ(window().currentPage()->id(), u"guide"_s);
    EXPECT_FALSE(link->isVisible()) << "the page itself shows it";
}

TEST_F(GuidePageTest, AfterARestartOfTheProgramItOffersToContinue)
{
    cluster.start(u"restart"_s);
    ASSERT_TRUE(cluster.runTo(u"app1.stop"_s));
    cluster.makeGuide();
    window();
    auto *band = find<NoticeBar>(u"guideBand"_s);
    ASSERT_TRUE(band->isVisible());
    EXPECT_TRUE(band->findChild<QLabel *>()->text().contains(u"was interrupted at step 2 of"_s))
        << band->findChild<QLabel *>()->text().toStdString();
    band->findChild<QPushButton *>()->click();
    settle();
    click(u"continue:"_s + cluster.guide->interrupted(cluster.key)->journal);
    ASSERT_NE(cluster.guide->of(cluster.key), nullptr);
    EXPECT_EQ(cluster.step(), u"app1.stop"_s);
    EXPECT_TRUE(prompts.errors.empty());
}

TEST_F(GuidePageTest, ARehearsalSoaksForSeconds)
{
    cluster.isBuiltIn = true;
    open();
    const auto *form = window().findChild<GuideForm *>();
    EXPECT_EQ(form->soak(), std::chrono::seconds(10));
    cluster.isBuiltIn = false;
    window().currentPage()->tick();
    EXPECT_EQ(form->soak(), std::chrono::minutes(2));
}

TEST_F(GuidePageTest, AWholeRestartIsRehearsedByButtonsToItsReport)
{
    cluster.isBuiltIn = true;
    cluster.start(u"restart"_s);
    open();
    for (int i = 0; i < 200 && !cluster.session().state().isOver(); ++i) {
        cluster.sweep();
        settle();
        const RolloutState &state = cluster.session().state();
        if (state.isOver() || !state.current())
            break;
        const QString id = state.current()->id;
        auto *button = entry(GuideAction::Other::Rehearse, id);
        if (!button || cluster.done.contains(id))
            continue;
        cluster.commands.clear();
        click(u"guidePrimary"_s);
        settle();
        EXPECT_FALSE(cluster.commands.isEmpty()) << id.toStdString();
        cluster.perform(); // what the built-in cluster would do
    }
    ASSERT_EQ(cluster.session().state().phase, RolloutPhase::Completed);
    EXPECT_TRUE(summary().contains(QRegularExpression(u"^Complete at [^.]*\\.$"_s))) << summary().toStdString();
    for (const auto &[name, beginning] :
         {std::pair(u"report.html"_s, u"<!DOCTYPE html>"_s), {u"report.json"_s, u"{"_s}}) {
        const QString path = scratch.filePath(name);
        prompts.filesToSave.push_back(path);
        click(u"guideExport"_s);
        QFile file(path);
        ASSERT_TRUE(file.open(QFile::ReadOnly)) << name.toStdString();
        EXPECT_TRUE(QString::fromUtf8(file.readAll()).startsWith(beginning)) << name.toStdString();
    }
}

TEST_F(GuidePageTest, AnUpgradeWithoutUsersEndsInconclusive)
{
    cluster.start();
    ASSERT_TRUE(cluster.runTo());
    open();
    EXPECT_TRUE(summary().endsWith(u"At least one comparison was inconclusive.")) << summary().toStdString();
    EXPECT_TRUE(shows(u"confirmed it; it cannot be seen"_s));
}

TEST_F(GuidePageTest, ThePrimaryButtonStaysInSightAndInPlace)
{
    cluster.start();
    open();
    std::set<std::pair<int, int>> places;
    while (!cluster.session().state().isOver() && !HasFailure()) {
        settle();
        const auto *button = find<QPushButton>(u"guidePrimary"_s);
        ASSERT_EQ(button->visibleRegion().boundingRect(), button->rect()) << cluster.step().toStdString();
        const QPoint corner = button->mapTo(&window(), button->rect().bottomRight());
        places.emplace(corner.x(), corner.y());
        EXPECT_EQ(window().focusWidget(), button) << cluster.step().toStdString();
        cluster.perform();
        cluster.answer();
        cluster.sweep();
    }
    EXPECT_EQ(places.size(), 1U);
    EXPECT_EQ(window().size(), QSize(1280, 800));
    settle();
    EXPECT_TRUE(shows(u"test requests failed"_s));
    click(u"fold:rest"_s);
    EXPECT_TRUE(shows(u"What users experienced"_s));
}

TEST_F(GuidePageTest, AnUnsafeStepIsWithdrawnAndCanBeRolledBack)
{
    cluster.start(u"restart"_s);
    open();
    cluster.sweep();
    cluster.perform();
    for (int i = 0; i < 6; ++i)
        cluster.sweep();
    ASSERT_EQ(cluster.step(), u"app1.stop"_s);
    cluster.bench.cluster.node(u"app2"_s).isRunning = false;
    cluster.sweep();
    settle();
    EXPECT_TRUE(summary().startsWith(u"Do not stop app1; put it back into the proxy."));
    EXPECT_EQ(find<QWidget>(u"section:commands"_s), nullptr);
    click(u"guideRollBack"_s);
    cluster.sweep();
    EXPECT_EQ(cluster.step(), u"app1.undo-drain"_s);
}

TEST_F(GuidePageTest, ARepeatedPressDoesNotAnswerTheNextQuestion)
{
    cluster.start();
    open();
    cluster.sweep();
    settle();
    auto *button = find<QPushButton>(u"guidePrimary"_s);
    const auto answersAfter = [&](Milliseconds pause, Qt::Key key, bool isHeld = false) {
        cluster.clock().advance(pause);
        QTest::simulateEvent(button, true, key, {}, {}, isHeld);
        QTest::simulateEvent(button, false, key, {}, {}, isHeld);
        settle();
        return cluster.session().state().statements.size();
    };
    ASSERT_EQ(answersAfter(RepeatGuard::KeyPause, Qt::Key_Space), 1U);
    cluster.sweep();
    settle();
    ASSERT_EQ(cluster.step(), u"backup"_s);
    ASSERT_EQ(button->text(), u"The dump is complete"_s);
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Enter})
        EXPECT_EQ(answersAfter(RepeatGuard::KeyPause, key), 1U) << "Enter confirms nothing";
    EXPECT_EQ(answersAfter(RepeatGuard::KeyPause, Qt::Key_Space, true), 1U) << "held down";
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Space, Qt::Key_Enter, Qt::Key_Space})
        EXPECT_EQ(answersAfter(RepeatGuard::KeyPause / 2, key), 1U) << "hammered";
    QTest::mouseClick(button, Qt::LeftButton);
    EXPECT_EQ(answersAfter({}, Qt::Key_Space), 1U);
    EXPECT_EQ(answersAfter(RepeatGuard::KeyPause, Qt::Key_Space), 2U);
}

TEST_F(GuidePageTest, RollingBackLeadsOnceAHeldNodeIsDrained)
{
    ASSERT_TRUE(cluster.holdAndDrain());
    open();
    EXPECT_EQ(buttonRoleOf(find<QPushButton>(u"guideRollBack"_s)), ButtonRole::Primary);
    EXPECT_FALSE(summary().contains(u"Do not run"));
    EXPECT_EQ(find<QPushButton>(u"guidePrimary"_s)->text(), u"The cause is fixed"_s);
    EXPECT_EQ(buttonRoleOf(find<QPushButton>(u"guidePrimary"_s)), ButtonRole::Plain);
    click(u"guideRollBack"_s);
    EXPECT_TRUE(prompts.confirmations.back().destroys) << "so that Cancel is the default";
    EXPECT_EQ(cluster.session().state().plan->procedure, u"rollback"_s);
}

TEST_F(GuidePageTest, WhileAFixIsCheckedNoButtonLeads)
{
    ASSERT_TRUE(cluster.holdAndDrain());
    cluster.bench.cluster.uploads = [](const auto &) { return Attempts{.worked = 1, .seconds = 0.05}; };
    ASSERT_TRUE(cluster.runTo(u"app1.soak"_s));
    cluster.sweep();
    open();
    EXPECT_TRUE(shows(u"Checking the fix: 2 attempts have worked so far."_s));
    EXPECT_FALSE(shows(u"out of the proxy"_s));
    EXPECT_EQ(entry(Action::SetAside), nullptr);
    EXPECT_EQ(buttonRoleOf(find<QPushButton>(u"guidePrimary"_s)), ButtonRole::Plain);
}

TEST_F(GuidePageTest, TheBoardShowsADrainedHoldAndLeadsToItsGuide)
{
    ASSERT_TRUE(cluster.holdAndDrain());
    cluster.sweep();
    const ClusterState &state = *cluster.bench.cluster.last;
    EXPECT_TRUE(TileContent::make(state, *state.targets.front(), false, state.at).reason.startsWith(u"Drained"));
    const QList<QPushButton *> buttons = window().findChildren<QPushButton *>();
    const auto button = std::ranges::find(buttons, u"Open the Guide"_s, &QPushButton::text);
    ASSERT_NE(button, buttons.end());
    ASSERT_TRUE((*button)->isVisible());
    (*button)->click();
    settle();
    EXPECT_EQ(window().currentPage()->id(), u"guide"_s);
}

TEST_F(GuidePageTest, ALinkChoosesAProcedureAndStartsNothing)
{
    GuidePage &page = open();
    for (const QString &procedure : {u"remove-node"_s, u"no-such-procedure"_s}) {
        Q_EMIT page.wanted({.page = u"guide"_s, .target = TargetId{1}, .search = procedure});
        EXPECT_EQ(find<QComboBox>(u"guideProcedure"_s)->currentData().toString(), u"remove-node"_s);
        EXPECT_EQ(find<QComboBox>(u"guideNode"_s)->currentText(), u"app2"_s);
    }
    EXPECT_EQ(cluster.guide->of(cluster.key), nullptr);
}

TEST_F(GuidePageTest, ALinkLeadsPastAProcedureThatIsOverButNotPastOneUnderWay)
{
    ASSERT_TRUE(cluster.holdAndDrain());
    GuidePage &page = open();
    QString said;
    const QObject listener;
    QObject::connect(&page, &Page::announced, &listener, [&said](const QString &text) { said = text; });
    const Link link{.page = u"guide"_s, .search = u"upgrade 11.7.8"_s};
    Q_EMIT page.wanted(link);
    ASSERT_NE(cluster.guide->of(cluster.key), nullptr);
    EXPECT_TRUE(said.contains(u"under way"));

    ASSERT_TRUE(cluster.session().perform({Action::Abort}));
    Q_EMIT page.wanted({.page = u"guide"_s});
    EXPECT_NE(cluster.guide->of(cluster.key), nullptr) << "a link without a plan leads to the report";
    Q_EMIT page.wanted(link);
    settle();
    EXPECT_EQ(cluster.guide->of(cluster.key), nullptr);
    EXPECT_EQ(find<QComboBox>(u"guideProcedure"_s)->currentData().toString(), u"upgrade"_s);
    EXPECT_TRUE(find<QComboBox>(u"guideVersion"_s)->currentText().startsWith(u"11.7.8"));
}

TEST_F(GuidePageTest, ALinkRestartsOnlyItsNodeAndBringsItsSettings)
{
    GuidePage &page = open();
    Q_EMIT page.wanted({.page = u"guide"_s, .target = TargetId{1}, .search = u"restart"_s});
    settle();
    EXPECT_TRUE(shows(u"Take app2 out"_s));
    EXPECT_FALSE(shows(u"Take app1 out"_s));
    Q_EMIT page.wanted({.page = u"guide"_s, .search = u"config-change SqlSettings.Trace LogSettings.FileLevel"_s});
    EXPECT_EQ(find<QLineEdit>(u"guideKeys"_s)->text(), u"SqlSettings.Trace, LogSettings.FileLevel"_s);
    EXPECT_TRUE(find<QPushButton>(u"guideStart"_s)->isEnabled());
}

TEST_F(GuidePageTest, MaintenanceTakesACommandAndARebootButNotTheUpgradesVersion)
{
    Q_EMIT open().wanted({.page = u"guide"_s, .search = u"maintain"_s});
    EXPECT_EQ(find<QLineEdit>(u"guideOwnVersion"_s)->text(), QString());
    find<QLineEdit>(u"guideCommand"_s)->insert(u"sudo patch-all"_s);
    find<QCheckBox>(u"guideReboots"_s)->click();
    settle();
    EXPECT_TRUE(shows(u"Run your command on app1"_s) && shows(u"Reboot app1"_s));
    EXPECT_TRUE(find<QPushButton>(u"guideStart"_s)->isEnabled());
}

TEST_F(GuidePageTest, PlanAndStartDialogSayFirstThatThereIsDowntime)
{
    Q_EMIT open().wanted({.page = u"guide"_s, .search = u"config-change FileSettings.DriverName"_s});
    settle();
    EXPECT_TRUE(shows(u"There will be downtime"_s));
    click(u"guideStart"_s);
    ASSERT_EQ(prompts.confirmations.size(), 1U);
    EXPECT_TRUE(prompts.confirmations.front().text.startsWith(u"There will be downtime"_s));
}

TEST_F(GuidePageTest, TheComparisonLeadsToARepair)
{
    window().showPage(u"compare"_s);
    Q_EMIT find<QPushButton>(u"compareFix"_s)->clicked();
    settle();
    EXPECT_EQ(find<QComboBox>(u"guideProcedure"_s)->currentData().toString(), u"config-repair"_s);
    EXPECT_EQ(summary(), u"Choose the node."_s) << "of two nodes, either may be the odd one";
}

TEST_F(GuidePageTest, LaterStepsCanBeReadWithoutBeingOffered)
{
    cluster.start(u"restart"_s);
    ASSERT_TRUE(cluster.runTo(u"app1.stop"_s));
    open();
    EXPECT_FALSE(shows(u"Stop Mattermost on app2"_s));
    const QString primary = find<QPushButton>(u"guidePrimary"_s)->text();
    click(u"fold:steps"_s);
    EXPECT_TRUE(shows(u"Stop Mattermost on app2"_s));
    EXPECT_EQ(find<QPushButton>(u"guidePrimary"_s)->text(), primary);
}

TEST_F(GuidePageTest, FitsIntoANarrowWindow)
{
    cluster.start(u"restart"_s);
    open();
    cluster.sweep();
    window().resize(640, 560);
    settle();
    EXPECT_EQ(window().width(), 640);
    const auto *sheet = find<GuideSheetView>(u"guideSheet"_s);
    EXPECT_EQ(sheet->sections().front().id, u"why"_s) << "the step comes before the stages";
    EXPECT_GT(sheet->height(), 150);
}

} // namespace
