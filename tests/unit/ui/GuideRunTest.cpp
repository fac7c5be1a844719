// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "GuidePageFixture.h"
#include "health/model/EvidenceJson.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/CodeBlock.h"

#include <QCheckBox>
#include <QClipboard>
#include <QLineEdit>
#include <QListWidget>
#include <gmock/gmock.h>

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

    void review(const QString &procedure)
    {
        Q_EMIT open().wanted({.page = u"guide"_s, .search = procedure});
        click(u"guideRun"_s);
    }

    void runRestart()
    {
        review(u"restart"_s);
        ASSERT_TRUE(approveReview(window()));
        settle();
    }

    /// What the review shows in the fixed font, when each of its steps is chosen in turn.
    QStringList reviewedLines()
    {
        QStringList lines;
        auto *list = find<QListWidget>(u"reviewSteps"_s);
        for (int row = 0; row < list->count(); ++row) {
            list->setCurrentRow(row);
            for (const CodeBlock *block : openReview(window())->findChildren<CodeBlock *>())
                lines += block->code().split(u'\n');
        }
        return lines;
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

TEST_F(GuideRunTest, OnePageShowsTheScriptsAndTheRestGoesByItself)
{
    review(u"restart"_s);
    ASSERT_TRUE(openReview(window()));
    EXPECT_EQ(openReview(window())->review().question.typed, u"production"_s);
    const QStringList shown = reviewedLines();
    EXPECT_EQ(shown.count(u"sudo systemctl stop mattermost"_s), 1) << "it is said once for all nodes";
    approveReview(window());
    for (const ProcedureStep &step : cluster.session().state().plan->steps) {
        for (const ProcedureCommand &command : step.commands) {
            for (const QString &line : command.run.split(u'\n'))
                EXPECT_TRUE(shown.contains(line)) << qPrintable(line);
        }
    }
    cluster.letRun(u"app2.stop"_s);
    settle();
    ASSERT_TRUE(find<QWidget>(u"guideMap"_s));
    EXPECT_TRUE(find<QWidget>(u"guideMap"_s)->isVisible());
    cluster.letRun();
    EXPECT_EQ(cluster.session().state().phase, RolloutPhase::Completed);
    EXPECT_TRUE(prompts.confirmations.empty());
    EXPECT_FALSE(find<QWidget>(u"guideMap"_s));
    click(u"guideCopy"_s);
    EXPECT_THAT(QApplication::clipboard()->text().toStdString(),
                testing::ContainsRegex(
                    "^production: Restart.*Complete at.*from start to end.*- 0 of [0-9]+ test requests failed"));
    click(u"guideClose"_s);
    EXPECT_TRUE(shows(u"what its steps last took here"_s));
}

TEST_F(GuideRunTest, ItsButtonNeedsTheNameAndEveryAnswer)
{
    open();
    click(u"guideRun"_s);
    const auto *run = find<QPushButton>(u"reviewRun"_s);
    find<QLineEdit>(u"reviewName"_s)->setText(u"production"_s);
    EXPECT_FALSE(run->isEnabled());
    openReview(window())->findChild<QCheckBox *>()->click();
    EXPECT_TRUE(run->isEnabled());
    find<QLineEdit>(u"reviewName"_s)->setText(u"yes"_s);
    EXPECT_FALSE(run->isEnabled());
    EXPECT_TRUE(shows(u"Replaces the program, and keeps the old one."_s));
    EXPECT_TRUE(shows(u"Deletes its own download."_s));

    prompts.filesToSave = {scratch.filePath(u"scripts"_s)};
    click(u"reviewExport"_s);
    EXPECT_TRUE(QFile::exists(scratch.filePath(u"scripts/README"_s)));
    click(u"reviewBack"_s);
    EXPECT_FALSE(openReview(window()));
    EXPECT_FALSE(cluster.guide->of(cluster.key));
}

TEST_F(GuideRunTest, TheReviewOfAPatchIsShort)
{
    for (auto &node : cluster.bench.cluster.nodes)
        node.version = u"10.11.25"_s;
    cluster.sweep();
    review(u"upgrade 10.11.26"_s);
    QStringList texts;
    for (const QLabel *label : openReview(window())->findChildren<QLabel *>())
        texts << (label->isVisible() ? label->text() : QString());
    for (const QAbstractButton *button : openReview(window())->findChildren<QAbstractButton *>())
        texts << (button->isVisible() ? button->text() : QString());
    const auto *list = find<QListWidget>(u"reviewSteps"_s);
    for (int row = 0; row < list->count(); ++row)
        texts << list->item(row)->text();
    const QString all = texts.join(u' ');
    const qsizetype words = all.count(QRegularExpression(uR"((?<!\S)\pL)"_s));
    RecordProperty("words", int(words));
    EXPECT_LE(words, 200) << qPrintable(all);
}

TEST_F(GuideRunTest, AStepThatFailedByHandPausesAndShowsTheWaysOn)
{
    cluster.start();
    cluster.runTo(u"app1.stop"_s);
    cluster.sweep();
    open();
    EXPECT_TRUE(find<QWidget>(u"guideStepper"_s)->isVisible());
    click(u"guideFailed"_s);
    EXPECT_EQ(summary(), u"This step has failed: Replace the software on app1"_s);
    for (const QString &text : {u"Two ways on"_s, u"What has changed so far"_s})
        EXPECT_TRUE(shows(text)) << qPrintable(text);
    EXPECT_EQ(find<QPushButton>(u"guidePrimary"_s)->text(), u"Try Again"_s);
    click(u"guidePrimary"_s);
    EXPECT_FALSE(cluster.session().state().isPaused);
    EXPECT_EQ(cluster.step(), u"app1.replace"_s);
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
    EXPECT_EQ(evidenceJson(*cluster.clusters.planned[cluster.key].stop)[u"why"].toString(), u"no-start"_s);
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
    click(u"guideRollBack"_s);
    EXPECT_TRUE(cluster.session().isHalted());
    click(u"reviewBack"_s);
    EXPECT_EQ(cluster.session().stop(), nullptr) << "a refusal lets it go on";
    click(u"guideRollBack"_s);
    EXPECT_EQ(openReview(window())->review().question.typed, QString());
    EXPECT_THAT(reviewedLines(), testing::Contains(u"sudo systemctl start --no-block mattermost"_s));
    approveReview(window());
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
    EXPECT_EQ(evidenceJson(*cluster.clusters.planned[cluster.key].stop)[u"why"].toString(), u"ended"_s);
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
