// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "GuidePageFixture.h"
#include "support/SampleTrial.h"
#include "ui/guide/TrialDialog.h"

#include <QComboBox>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

TEST_F(GuidePageTest, WhatAPlanAsksOfTheUserNeedsNoScrolling)
{
    open();
    ASSERT_EQ(window().size(), QSize(1280, 800));
    for (const auto &[trial, text] : {std::pair(std::optional(sampleTrial()), u"About 40 s"_s),
                                      {sampleTrial(true), u"does not exist"_s},
                                      {std::nullopt, u"What will happen"_s}}) {
        ASSERT_TRUE(cluster.guide->keepTrial(cluster.guide->trialPath(cluster.key), trial));
        settle();
        EXPECT_TRUE(shows(text)) << qPrintable(text);
        for (const QString &name :
             {u"section:outlook"_s, u"section:blockers"_s, u"section:trial"_s, u"section:tasks"_s}) {
            if (const auto *part = find<QWidget>(name); part && part->isVisible())
                EXPECT_EQ(part->visibleRegion().boundingRect().height(), part->height()) << qPrintable(text + name);
        }
    }
    EXPECT_FALSE(shows(u"then vacuum"_s));
    click(u"fold:rest"_s);
    EXPECT_TRUE(shows(u"then vacuum"_s));
}

TEST_F(GuidePageTest, ABlockerIsInSight)
{
    cluster.bench.cluster.node(u"app2"_s).hasDatabase = false;
    cluster.sweep();
    const auto *blockers = open().findChild<QWidget *>(u"section:blockers"_s);
    ASSERT_NE(blockers, nullptr);
    EXPECT_EQ(blockers->visibleRegion().boundingRect().height(), blockers->height());
}

TEST_F(GuidePageTest, YesBringsATaskUpAndKeepsTheFocus)
{
    open();
    click(u"fold:rest"_s);
    click(u"fold:conditions"_s);
    EXPECT_EQ(find<QWidget>(u"tick:mmctl-commands"_s), nullptr);
    find<QAbstractButton>(u"answer2:scripts with mmctl"_s)->setFocus();
    for (const QString &next : {u"answer1:scripts with mmctl"_s, u"answer0:scripts with mmctl"_s}) {
        QTest::keyClick(window().focusWidget(), Qt::Key_Left);
        settle();
        EXPECT_EQ(window().focusWidget(), find<QWidget>(next));
    }
    EXPECT_NE(find<QWidget>(u"tick:mmctl-commands"_s), nullptr);
}

TEST_F(GuidePageTest, ATrialReachesItsOwnClusterAndLastsUntilItIsForgotten)
{
    GuidePage &page = open();
    click(u"guideTry"_s);
    const ClusterKey other = cluster.clusters.add(ClusterFixture(u"staging"_s, 2, cluster.clock()));
    page.showCluster(other);
    settle();
    auto *dialog = window().findChild<TrialDialog *>();
    ASSERT_NE(dialog, nullptr);
    Q_EMIT dialog->tried(sampleTrial(true));
    EXPECT_FALSE(cluster.guide->trial(other));
    cluster.clusters.close(other);
    owned.reset();
    cluster.makeGuide();
    open();
    EXPECT_FALSE(find<QPushButton>(u"guideStart"_s)->isEnabled());
    const QString kept = cluster.guide->trialPath(cluster.key);
    prompts.filesToOpen = {scratch.filePath(u"result.json"_s)};
    ASSERT_TRUE(QFile::copy(kept, prompts.filesToOpen.front()));
    click(u"forget:trial"_s);
    EXPECT_FALSE(QFile::exists(kept));
    EXPECT_TRUE(find<QPushButton>(u"guideStart"_s)->isEnabled());
    click(u"fold:rest"_s);
    click(u"result:trial"_s);
    EXPECT_EQ(cluster.guide->trial(cluster.key), sampleTrial(true));
}

TEST_F(GuidePageTest, ThePlanRemembersARollback)
{
    ASSERT_TRUE(cluster.holdAndDrain());
    ASSERT_TRUE(cluster.session().perform({Action::RollBack}));
    EXPECT_EQ(cluster.guide->rollbacks(cluster.key).size(), 1U);
    cluster.makeGuide();
    open();
    EXPECT_TRUE(shows(u"was rolled back on"_s) && shows(u"Uploads fail"_s));
}

class GuidePageWithLogins : public GuidePageTest
{
protected:
    GuidePageWithLogins() : GuidePageTest(true) {}
};

TEST_F(GuidePageWithLogins, AsksBeforeItReadsTheInstallationAndThenFollowsIt)
{
    cluster.hosts.say = [this](FakeCollection &collection, const HostCommand &command) {
        if (!cluster.clusters.agreed.empty() && command.name.startsWith(InstallationPrefix))
            Q_EMIT collection.output(command, "Site.program=missing\n");
        Q_EMIT collection.ended(command, {HostOutcome::Status::Ok});
    };
    open();
    click(u"hosts:plan.installation_unread"_s);
    ASSERT_EQ(prompts.confirmations.size(), 1U);
    ASSERT_EQ(cluster.clusters.agreed.size(), 1U);
    EXPECT_TRUE(cluster.clusters.agreed.front().front().name.contains(u"Site.program"));
    EXPECT_TRUE(waitFor([this] { return shows(u"/opt/mattermost"_s) && find<QWidget>(u"section:blockers"_s); }));
    EXPECT_FALSE(find<QPushButton>(u"guideStart"_s)->isEnabled());
}

} // namespace
} // namespace rollcall::test
