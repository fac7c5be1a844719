// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/GuidedCluster.h"
#include "support/PrintTo.h"
#include "ui/models/guide/GuideSections.h"

#include <algorithm>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

using testing::IsEmpty;
using testing::Not;

QStringList texts(const std::vector<GuideSection> &sections)
{
    QStringList all;
    for (const GuideSection &section : sections) {
        all << section.heading;
        for (const GuideRow &row : section.rows)
            all << row.text << row.details;
    }
    return all;
}

bool hasAction(GuidedCluster &cluster, GuideAction::What action)
{
    return std::ranges::count(guide_sections::actions(cluster.session(), true), action, &GuideAction::what) > 0;
}

std::vector<GuideSection> shown(GuidedCluster &cluster)
{
    return guide_sections::step(cluster.session().rollout(), cluster.clock().now());
}

TEST(GuideSessionTest, TellsTheWatchAndOtherProcessesWhatIsPlanned)
{
    GuidedCluster cluster;
    cluster.start();
    EXPECT_TRUE(cluster.clusters.planned[cluster.key].isEmpty());
    ASSERT_TRUE(cluster.runTo(u"app1.stop"_s));
    const PlannedWork planned = cluster.clusters.planned[cluster.key];
    ASSERT_EQ(planned.drains.size(), 1U);
    EXPECT_EQ(planned.drains.front().node, u"app1"_s);
    const ClusterFile &file = *cluster.clusters.state(cluster.key)->file;
    EXPECT_EQ(OngoingWork::read(file, cluster.folder.filePath(u"work"_s)).drains.size(), 1U);
    ASSERT_TRUE(cluster.session().perform({.kind = ProcedureAction::Kind::Abort, .text = u"Wrong evening"_s}));
    EXPECT_TRUE(cluster.clusters.planned[cluster.key].isEmpty());
    EXPECT_TRUE(OngoingWork::read(file, cluster.folder.filePath(u"work"_s)).isEmpty());
}

TEST(GuideSessionTest, ProbesEarlyWhatAGateWaitsForButNotAllTheTime)
{
    GuidedCluster cluster;
    cluster.start(u"restart"_s);
    ASSERT_TRUE(cluster.runTo(u"app1.stop"_s));
    cluster.clusters.probed.clear();
    cluster.sweep();
    ASSERT_THAT(cluster.clusters.probed, Not(IsEmpty()));
    EXPECT_EQ(cluster.clusters.probed.front(), std::pair(cluster.key, TargetId{0}));
    cluster.clusters.probed.clear();
    cluster.clusters.publish(cluster.key, cluster.bench.cluster.last);
    EXPECT_THAT(cluster.clusters.probed, IsEmpty());
    cluster.clock().advance(RolloutSession::BetweenProbes);
    cluster.clusters.publish(cluster.key, cluster.bench.cluster.last);
    EXPECT_THAT(cluster.clusters.probed, Not(IsEmpty()));
}

TEST(GuideSessionTest, SaysOnceWhoConfirmed)
{
    GuidedCluster cluster;
    cluster.start();
    cluster.sweep();
    cluster.answer();
    ASSERT_TRUE(
        cluster.session().perform({ProcedureAction::Kind::Confirm, cluster.session().rollout().question()->gate.id}));
    const QStringList lines = texts(shown(cluster)).filter(u"confirmed it"_s);
    ASSERT_THAT(lines, Not(IsEmpty()));
    EXPECT_TRUE(lines.first().startsWith(u"Not proven · "));
}

TEST(GuideSessionTest, LeadsToTheEndAndIsKeptForItsReport)
{
    GuidedCluster cluster;
    cluster.start();
    ASSERT_TRUE(cluster.runTo());
    EXPECT_TRUE(cluster.clusters.planned[cluster.key].isEmpty());
    const QStringList report =
        texts(guide_sections::report(cluster.session().rollout(), cluster.guide->utc()).sections);
    EXPECT_TRUE(report.filter(u"app1: out of the proxy for"_s).size() == 1) << report.join(u'\n').toStdString();
    cluster.guide->close(cluster.key);
    EXPECT_EQ(cluster.guide->of(cluster.key), nullptr);
    cluster.makeGuide();
    EXPECT_EQ(cluster.guide->interrupted(cluster.key), nullptr) << "it is over";
}

TEST(GuideSessionTest, AnInterruptedProcedureIsFoundAndContinuesWhereItWas)
{
    GuidedCluster cluster;
    cluster.start();
    ASSERT_TRUE(cluster.runTo(u"app1.start"_s));
    const RolloutState before = cluster.session().state();
    EXPECT_EQ(cluster.guide->interrupted(cluster.key), nullptr) << "it is in progress";
    cluster.makeGuide();
    const GuideSessions::Interrupted *found = cluster.guide->interrupted(cluster.key);
    ASSERT_NE(found, nullptr);
    EXPECT_EQ(found->step, before.step);
    ASSERT_TRUE(cluster.guide->resume(cluster.key, QString(found->journal)));
    EXPECT_EQ(cluster.step(), u"app1.start"_s);
    EXPECT_FALSE(cluster.clusters.planned[cluster.key].works.empty()) << "at once, or the stopped node is a fault";
    EXPECT_EQ(cluster.guide->interrupted(cluster.key), nullptr);
    EXPECT_TRUE(cluster.runTo());
}

TEST(GuideSessionTest, AnInterruptedProcedureIsOfferedForItsOwnClusterAndUntilItIsSetAside)
{
    GuidedCluster cluster;
    cluster.start();
    const ClusterKey other = cluster.clusters.add(ClusterFixture(u"staging"_s, 2, cluster.clock()));
    cluster.makeGuide();
    EXPECT_EQ(cluster.guide->interrupted(other), nullptr);
    ASSERT_NE(cluster.guide->interrupted(cluster.key), nullptr);
    ASSERT_TRUE(cluster.guide->setAside(QString(cluster.guide->interrupted(cluster.key)->journal)));
    EXPECT_EQ(cluster.guide->interrupted(cluster.key), nullptr);
    cluster.makeGuide();
    EXPECT_EQ(cluster.guide->interrupted(cluster.key), nullptr);
}

TEST(GuideSessionTest, TheBuiltInClusterLearnsThatNothingIsLeftToContinue)
{
    for (const bool isBuiltIn : {false, true}) {
        GuidedCluster cluster;
        cluster.isBuiltIn = isBuiltIn;
        const auto isInterrupted = [&cluster] {
            std::optional<bool> found;
            cluster.guide->findInterrupted(cluster.bench.cluster.bench.file, [&found](bool is) { found = is; });
            EXPECT_TRUE(waitFor([&found] { return found.has_value(); }));
            return found == true;
        };
        cluster.start();
        cluster.makeGuide();
        ASSERT_TRUE(isInterrupted());
        int told = 0;
        QObject::connect(cluster.guide.get(), &GuideSessions::rehearsalSetAside, [&told] { ++told; });
        ASSERT_TRUE(cluster.guide->setAside(QString(cluster.guide->interrupted(cluster.key)->journal)));
        EXPECT_EQ(told, isBuiltIn ? 1 : 0);
        EXPECT_FALSE(isInterrupted());
    }
}

TEST(GuideSessionTest, ClosingTheClusterInterruptsItsProcedure)
{
    GuidedCluster cluster;
    cluster.start();
    cluster.clusters.close(cluster.key);
    EXPECT_EQ(cluster.guide->of(cluster.key), nullptr);
    cluster.key = cluster.clusters.add(ClusterFixture(u"production"_s, 2, cluster.clock()));
    EXPECT_TRUE(waitFor([&] { return cluster.guide->interrupted(cluster.key) != nullptr; }));
}

TEST(GuideSessionTest, TheUsersPartIsDoneOnTheBuiltInClusterAlone)
{
    GuidedCluster cluster;
    cluster.start();
    ASSERT_TRUE(cluster.runTo(u"app1.drain"_s));
    EXPECT_THAT(cluster.guide->rehearsal(cluster.key), IsEmpty()) << "these are real machines";
    cluster.isBuiltIn = true;
    std::optional<Result<void>> done;
    cluster.guide->rehearse(cluster.key, [&done](const Result<void> &result) { done = result; });
    EXPECT_EQ(cluster.commands, QStringList{u"drain app1"_s});
    ASSERT_TRUE(done && *done);
    cluster.refusal = u"no node of this name"_s;
    cluster.guide->rehearse(cluster.key, [&done](const Result<void> &result) { done = result; });
    ASSERT_FALSE(*done);
    EXPECT_EQ(done->error().message, cluster.refusal);
}

TEST(GuideSessionTest, AStepShowsItsCommandsOnceItMayBegin)
{
    GuidedCluster cluster;
    cluster.start(u"restart"_s);
    cluster.sweep(); // shows that app2 gets users
    cluster.sweep();
    ASSERT_EQ(cluster.step(), u"app1.drain"_s);
    ASSERT_EQ(cluster.session().state().phase, RolloutPhase::Working);
    const std::vector<GuideSection> sections = shown(cluster);
    EXPECT_TRUE(hasAction(cluster, GuideAction::Other::Rehearse));
    EXPECT_TRUE(hasAction(cluster, ProcedureAction::Kind::Override));
    const auto commands = std::find_if(sections.begin(), sections.end(),
                                       [](const GuideSection &section) { return section.id == u"commands"; });
    ASSERT_NE(commands, sections.end());
    EXPECT_EQ(commands->rows.front().commands, cluster.session().state().current()->commands);
    EXPECT_FALSE(texts(sections).filter(u"Waiting for"_s).isEmpty());
}

TEST(GuideSessionTest, ThePrimaryAnswerIsNoIfWhatIsSeenSpeaksAgainstYes)
{
    GuidedCluster cluster;
    cluster.bench.cluster.node(u"app2"_s).isInProxy = false;
    for (int i = 0; i < 4; ++i) // until the connections to app2 are forgotten
        cluster.sweep();
    cluster.start(u"restart"_s);
    cluster.sweep();
    EXPECT_TRUE(guide_sections::actions(cluster.session(), false).front().is(ProcedureAction::Kind::Pause));
    EXPECT_TRUE(hasAction(cluster, ProcedureAction::Kind::Confirm));
}

TEST(GuideSessionTest, AnOverrideIsShownWithItsReasonToTheEnd)
{
    GuidedCluster cluster;
    cluster.start(u"restart"_s);
    cluster.sweep();
    const std::vector<GateStatus> gates = cluster.session().rollout().gates();
    const auto open = std::find_if(gates.begin(), gates.end(), [](const GateStatus &gate) { return !gate.passes(); });
    ASSERT_NE(open, gates.end());
    ASSERT_TRUE(
        cluster.session().perform({ProcedureAction::Kind::Override, open->gate.id, u"Agreed with the on-call team"_s}));
    ASSERT_TRUE(cluster.runTo(u"app2.drain"_s));
    EXPECT_EQ(texts(shown(cluster)).filter(u"Agreed with the on-call team"_s).size(), 1);
    ASSERT_TRUE(cluster.runTo());
    EXPECT_EQ(texts(guide_sections::report(cluster.session().rollout(), cluster.guide->utc()).sections)
                  .filter(u"Agreed with the on-call team"_s)
                  .size(),
              1);
}

TEST(GuideSessionTest, AfterAnAbortTheReportSaysWhatIsLeftToUndo)
{
    GuidedCluster cluster;
    cluster.start(u"restart"_s);
    ASSERT_TRUE(cluster.runTo(u"app1.start-again"_s));
    ASSERT_TRUE(cluster.session().perform({ProcedureAction::Kind::Abort}));
    const std::vector<GuideSection> report =
        guide_sections::report(cluster.session().rollout(), cluster.guide->utc()).sections;
    ASSERT_EQ(report.at(1).id, u"undo"_s);
    ASSERT_EQ(report.at(1).rows.size(), 2U);
    EXPECT_EQ(report.at(1).rows[0].text, u"Start Mattermost on app1 again."_s);
    EXPECT_THAT(report.at(1).rows[0].commands, Not(IsEmpty()));
    EXPECT_EQ(report.at(1).rows[1].text, u"Put app1 back into the proxy."_s);
}

TEST(GuideSessionTest, LossesAreNotListedAsThingsToUndo)
{
    GuidedCluster cluster;
    ProcedurePlan plan = cluster.bench.plan(u"upgrade"_s);
    plan.request.to = u"11.0.1"_s;
    ASSERT_TRUE(cluster.guide->start(cluster.key, plan, 30s));
    ASSERT_TRUE(cluster.runTo(u"app1.undrain"_s));
    ASSERT_TRUE(cluster.session().perform({ProcedureAction::Kind::Abort}));
    const std::vector<GuideSection> report =
        guide_sections::report(cluster.session().rollout(), cluster.guide->utc()).sections;
    for (const GuideRow &row : report.at(1).rows)
        EXPECT_THAT(row.details, IsEmpty());
    ASSERT_EQ(report.at(2).id, u"losses"_s);
    EXPECT_TRUE(report.at(2).rows.at(0).text.contains(u"needs a new password"));
}

} // namespace
