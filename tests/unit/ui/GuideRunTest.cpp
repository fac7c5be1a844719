// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "GuidePageFixture.h"
#include "guide/run/RunListing.h"
#include "ui/parts/ButtonRole.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QLineEdit>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

class GuideRunTest : public GuidePageTest
{
protected:
    GuideRunTest()
    {
        cluster.isBuiltIn = true;
        cluster.addUsers();
    }

    void runRestart()
    {
        Q_EMIT open().wanted({.page = u"guide"_s, .search = u"restart"_s});
        click(u"guideRun"_s);
    }
    QList<QPoint> places()
    {
        settle();
        QList<QPoint> all;
        for (const QString &name : {u"guidePause"_s, u"guideRollBack"_s, u"guideMore"_s})
            all << (find<QWidget>(name)->isVisible() ? find<QWidget>(name)->mapTo(&window(), QPoint()) : QPoint());
        return all;
    }
};

TEST_F(GuideRunTest, OneDialogShowsTheCommandsAndTheRestGoesByItself)
{
    runRestart();
    ASSERT_EQ(prompts.confirmations.size(), 1U);
    EXPECT_EQ(prompts.confirmations.front().typed, u"production"_s);
    for (const ProcedureStep &step : cluster.session().state().plan->steps) {
        for (const ProcedureCommand &command : step.commands)
            EXPECT_TRUE(prompts.questions.front().contains(RunListing::linesOf(command.run).join(u'\n')))
                << qPrintable(command.run);
    }
    cluster.letRun();
    EXPECT_EQ(cluster.session().state().phase, RolloutPhase::Completed);
    EXPECT_EQ(prompts.confirmations.size(), 1U);
    click(u"guideClose"_s);
    EXPECT_TRUE(shows(u"what its steps last took here"_s));
}

TEST_F(GuideRunTest, ItsButtonNeedsTheNameAndEveryAnswer)
{
    prompts.confirms = false;
    open();
    click(u"guideRun"_s);
    DialogPrompts().confirm(window().currentPage(), prompts.confirmations.at(0), [] {});
    const auto *dialog = find<QWidget>(u"confirmation"_s);
    const QList<QAbstractButton *> buttons = dialog->findChild<QDialogButtonBox *>()->buttons();
    const QAbstractButton *run = *std::ranges::find(buttons, u"&Run"_s, &QAbstractButton::text);
    dialog->findChild<QLineEdit *>()->setText(u"production"_s);
    EXPECT_FALSE(run->isEnabled());
    dialog->findChild<QCheckBox *>()->click();
    EXPECT_TRUE(run->isEnabled());
    delete dialog;
}

TEST_F(GuideRunTest, AStopShowsTwoWaysOnAndMovesNoButton)
{
    runRestart();
    const QList<QPoint> before = places();
    cluster.done.insert(u"app2.start-again"_s);
    cluster.letRun();
    cluster.sweep();
    EXPECT_EQ(places(), before);
    for (const QString &text : {u"The run has stopped"_s, u"Users are served by app1"_s, u"Two ways on"_s,
                                u"Done: Stop Mattermost on app2"_s})
        EXPECT_TRUE(shows(text)) << qPrintable(text);
    EXPECT_EQ(cluster.clusters.planned[cluster.key].stop[u"why"].toString(), u"no-start"_s);
    EXPECT_EQ(buttonRoleOf(find<QPushButton>(u"guideRollBack"_s)), ButtonRole::Primary);
    click(u"guidePause"_s);
    EXPECT_EQ(places(), before);
    click(u"guidePause"_s);

    cluster.done.clear();
    EXPECT_EQ(find<QPushButton>(u"guidePrimary"_s)->text(), u"Try Again"_s);
    click(u"guidePrimary"_s);
    cluster.letRun();
    EXPECT_EQ(cluster.session().state().phase, RolloutPhase::Completed);
}

TEST_F(GuideRunTest, RollingBackAsksOnceMoreWithoutTheName)
{
    runRestart();
    cluster.letRun(u"app2.start-again"_s);
    prompts.confirms = false;
    click(u"guideRollBack"_s);
    EXPECT_EQ(cluster.session().stop(), nullptr) << "a refusal lets it go on";
    prompts.confirms = true;
    click(u"guideRollBack"_s);
    EXPECT_EQ(prompts.confirmations.back().typed, QString());
    EXPECT_TRUE(prompts.questions.back().contains(u"$ sudo systemctl start"_s));
    cluster.letRun();
    EXPECT_TRUE(cluster.session().state().plan->isRollback());
    EXPECT_EQ(cluster.session().state().phase, RolloutPhase::Completed);
    click(u"guideClose"_s);
    EXPECT_FALSE(shows(u"Not timed on this site"_s)) << "the way forward was timed";
}

TEST_F(GuideRunTest, AWayBackThatHasChangedIsNoLongerTheOneShown)
{
    runRestart();
    cluster.letRun(u"app1.stop"_s);
    const ProcedureAction shown = cluster.session().prepare({Action::RollBack}).value();
    cluster.session().decline(shown);
    cluster.letRun(u"app2.stop"_s);
    EXPECT_EQ(cluster.session().perform(shown).error().code, u"rollback.changed"_s);
    EXPECT_TRUE(cluster.session().isHalted());
    EXPECT_TRUE(cluster.session().perform(cluster.session().prepare({Action::RollBack}).value()));
    EXPECT_TRUE(cluster.session().state().plan->isRollback());
}

TEST_F(GuideRunTest, ClosingTheWindowBeginsNoFurtherStep)
{
    runRestart();
    cluster.letRun(u"app1.soak"_s);
    EXPECT_TRUE(cluster.guide->resumeCommand(cluster.key).startsWith(u"rollcall guide --demo --run --resume "));
    window().close();
    cluster.commands.clear();
    for (int i = 0; i < 30; ++i)
        cluster.sweep();
    EXPECT_EQ(cluster.step(), u"app2.drain"_s);
    EXPECT_EQ(cluster.commands, QStringList());
    EXPECT_EQ(cluster.clusters.planned[cluster.key].stop[u"why"].toString(), u"ended"_s);
}

TEST_F(GuideRunTest, WithoutLoginsItLeadsStepByStep)
{
    cluster.isBuiltIn = false;
    open();
    EXPECT_FALSE(find<QPushButton>(u"guideRun"_s)->isEnabled());
    EXPECT_EQ(buttonRoleOf(find<QPushButton>(u"guideStart"_s)), ButtonRole::Primary);
}

} // namespace
} // namespace rollcall::test
