// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A rehearsed upgrade to a version with a flaw.
#include "WatchedDemo.h"
#include "commands/DemoConsole.h"
#include "commands/GuideFollow.h"
#include "diagnosis/ProblemWording.h"
#include "diagnosis/UserImpact.h"
#include "guide/procedure/Rehearsal.h"
#include "incidents/IncidentTracker.h"

#include <QJsonDocument>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

/// The fault with its symptom, and whether the cluster is the usual one, or an older and busier one.
using BadVersion = testing::TestWithParam<std::tuple<std::pair<std::string, std::string>, bool>>;

TEST_P(BadVersion, IsHeldAtTheFirstNode)
{
    using namespace Qt::StringLiterals;
    using enum demo::NodeTask;
    const auto [flaw, symptom] = std::get<0>(GetParam());
    const DemoCluster::Options cluster =
        std::get<1>(GetParam()) ? DemoCluster::Options() : DemoCluster::Options{.version = u"10.11.15"_s, .load = 30};
    WatchedDemo watched(cluster, true);
    ASSERT_TRUE(watched.demo.inject(QString::fromStdString("new-version-" + flaw)).ok());
    const QTemporaryDir folder;
    QFile printed(folder.filePath(u"printed"_s));
    ASSERT_TRUE(printed.open(QFile::ReadWrite));
    Output out(printed.handle());
    GuideFollow::Options options{.confirmsManual = true, .readsAnswers = false};
    options.session.journal = folder.filePath(u"journal"_s);
    options.session.workFolder = folder.path();
    options.session.plan =
        ProcedureBook::builtIn(u"mattermost"_s)
            .value()
            .plan(watched.watch().file(), {.procedure = u"upgrade"_s, .from = cluster.version, .to = u"11.7.9"_s})
            .value();
    options.perform = [&watched](const ProcedurePlan &plan, const ProcedureStep &step, const GoAhead::Done &) {
        const QMap<QString, DemoCluster::NodeTask> tasks{
            {u"drain"_s, Drain}, {u"stop"_s, Stop}, {u"start"_s, Start}, {u"undrain"_s, Undrain}};
        if (step.name() == u"replace") {
            EXPECT_TRUE(watched.demo.upgrade(step.nodes.first(), plan.to).ok());
        } else if (tasks.contains(step.name())) {
            EXPECT_TRUE(watched.demo.perform(tasks[step.name()], step.nodes.first()).ok());
        }
    };
    GuideFollow guide(watched.watch(), watched.clock, {out, out}, options);
    guide.start();
    EXPECT_TRUE(watched.runUntil(std::chrono::minutes(8), [&watched] {
        return std::ranges::count(watched.state().confirmedFindings(), Code::UpgradeHeld, &Finding::code) > 0;
    }));
    EXPECT_EQ(headlineOf(watched.state(), Wording()).toStdString(), "The upgrade is on hold: " + symptom + " on node1");
    EXPECT_EQ(diagnosisOf(watched.state())->problems.size(), 1U);
    // The comparison with the other nodes can be certain one reading before the board is.
    EXPECT_TRUE(flaw != "breaks-uploads" || watched.runUntil(std::chrono::seconds(20), [&watched] {
        return userImpactOf(watched.state(), Wording()).text.contains(u"fail");
    }));
    const UserImpact impact = userImpactOf(watched.state(), Wording());
    EXPECT_THAT(impact.level, testing::AnyOf(UserImpact::Level::Unknown, UserImpact::Level::Degraded));
    EXPECT_EQ(impact.text.contains(u"fail"), flaw == "breaks-uploads") << impact.text.toStdString();
    EXPECT_EQ(QJsonDocument(impact.activities).toJson().contains(R"("slow")"), flaw == "slows-posts");
    printed.seek(0);
    EXPECT_THAT(printed.readAll().toStdString(),
                testing::HasSubstr("Type drain, rollback, or: override node1.soak.no-worse"));

    guide.answer(u"drain"_s);
    EXPECT_TRUE(watched.runUntil(std::chrono::minutes(3), [&guide] { return guide.rollout()->question() != nullptr; }));
    EXPECT_TRUE(watched.demo.nodeStates().front().isDrained);
    watched.runUntil(std::chrono::seconds(2), [] { return false; });
    const UserImpact drained = userImpactOf(watched.state(), Wording());
    EXPECT_EQ(drained.text.toStdString(), "The proxy sends no new requests to node1.");
    EXPECT_THAT(QJsonDocument(drained.activities).toJson().toStdString(),
                testing::Not(testing::ContainsRegex("\"(failing|slow)\"")));
    const qint64 drainedAt = watched.clock.utc().toMSecsSinceEpoch();
    watched.runUntil(std::chrono::seconds(flaw == "breaks-uploads" ? 70 : 0), [] { return false; });
    const std::list<IncidentTrack> &tracks = watched.watch().incidents().tracks();
    ASSERT_EQ(tracks.size(), 1U);
    for (const UptimeSpan &felt : tracks.front().incident.felt())
        EXPECT_LE(felt.to, drainedAt + 1000);
    EXPECT_EQ(std::ranges::count(watched.state().confirmedFindings(), Code::ErrorsHigh, &Finding::code), 0);
    guide.answer(u"yes"_s);
    EXPECT_TRUE(watched.runUntil(std::chrono::minutes(3), [&guide] { return guide.rollout()->trial() != nullptr; }));
    EXPECT_TRUE(watched.runUntil(std::chrono::minutes(4), [&guide] { return guide.rollout()->canSetAside(); }))
        << "nothing was fixed";
    printed.seek(0);
    EXPECT_EQ(printed.readAll().count("Type drain, rollback"), 2);

    guide.answer(u"drain"_s);
    EXPECT_TRUE(watched.runUntil(std::chrono::minutes(3), [&guide] { return guide.rollout()->question() != nullptr; }));
    ASSERT_TRUE(watched.demo.mend(QString::fromStdString("new-version-" + flaw)).ok());
    guide.answer(u"yes"_s);
    EXPECT_TRUE(watched.runUntil(std::chrono::minutes(8),
                                 [&guide] { return guide.rollout()->state().current()->id == u"node2.drain"; }));
    printed.seek(0);
    const QByteArray text = printed.readAll();
    EXPECT_EQ(text.count("Type drain, rollback"), 2) << text.toStdString();
    EXPECT_TRUE(text.contains("! Checking the fix"));
}

/// An upgrade with `--confirm-manual`, where no metrics or log count what users do.
class UncountedUsers : public testing::Test
{
protected:
    void upgrade(bool hasCanary, bool isBad)
    {
        using namespace Qt::StringLiterals;
        const QString from = u"10.11.15"_s;
        watched.emplace(DemoCluster::Options{.nodes = 2, .version = from, .canary = hasCanary}, false);
        ClusterFile file = watched->watch().file();
        for (Node &node : file.nodes)
            node.metrics = MetricsSettings{.enabled = false};
        watched->watch().setFile(file);
        ASSERT_TRUE(!isBad || watched->demo.inject(u"new-version-breaks-uploads"_s).ok());
        GuideFollow::Options options{.confirmsManual = true, .readsAnswers = false};
        options.session.journal = m_folder.filePath(u"journal"_s);
        options.session.workFolder = m_folder.path();
        options.session.soak = std::chrono::seconds(10);
        options.session.plan = ProcedureBook::builtIn(u"mattermost"_s)
                                   .value()
                                   .plan(file, {.procedure = u"upgrade"_s, .from = from, .to = u"11.7.9"_s})
                                   .value();
        options.perform = [this](const ProcedurePlan &plan, const ProcedureStep &step, const GoAhead::Done &) {
            for (const QString &line : rehearsalOf(plan, step))
                EXPECT_TRUE(DemoConsole(watched->demo).obey(line).isOk) << line.toStdString();
        };
        guide.emplace(watched->watch(), watched->clock, Terminal{m_out, m_out}, options);
        guide->start();
        ASSERT_TRUE(watched->runUntil(std::chrono::minutes(8),
                                      [this] { return guide->rollout() && guide->rollout()->trial(); }));
        watched->runUntil(std::chrono::minutes(2), [this] { return step() != "node1.soak"; });
    }
    std::string step() const { return guide->rollout()->state().current()->id.toStdString(); }
    std::string evidence() const
    {
        return guide->rollout()
            ->state()
            .gates.at(QStringLiteral("node1.soak.no-worse"))
            .evidence.english()
            .toStdString();
    }

private:
    QTemporaryDir m_folder;
    QFile m_printed{m_folder.filePath(QStringLiteral("printed"))};
    Output m_out{m_printed.open(QFile::WriteOnly) ? m_printed.handle() : -1};

protected:
    std::optional<WatchedDemo> watched;
    std::optional<GuideFollow> guide;
};

TEST_F(UncountedUsers, OnlyAPersonEndsTheSoak)
{
    ASSERT_NO_FATAL_FAILURE(upgrade(false, true));
    EXPECT_EQ(step(), "node1.soak");
    EXPECT_TRUE(guide->rollout()->impact().toJson().value(u"failedOfUsers").isNull());
    guide->answer(QStringLiteral("yes"));
    EXPECT_EQ(step(), "node2.drain");
}

TEST_F(UncountedUsers, LeavingTheQuestionRaisesAnAlert)
{
    ASSERT_NO_FATAL_FAILURE(upgrade(false, true));
    guide->interrupt();
    EXPECT_TRUE(guide->hasStopped());
    EXPECT_TRUE(watched->runUntil(std::chrono::seconds(10), [this] {
        return std::ranges::count(watched->state().confirmedFindings(), Code::UpgradeStopped, &Finding::code) > 0;
    }));
}

TEST_F(UncountedUsers, TheCanaryProvesAGoodVersion)
{
    ASSERT_NO_FATAL_FAILURE(upgrade(true, false));
    EXPECT_EQ(step(), "node2.drain");
    EXPECT_THAT(evidence(), testing::HasSubstr("the canary has posted, uploaded and downloaded"));
}

TEST_F(UncountedUsers, TheCanaryStopsABadVersion)
{
    ASSERT_NO_FATAL_FAILURE(upgrade(true, true));
    EXPECT_EQ(step(), "node1.soak");
    EXPECT_THAT(evidence(), testing::StartsWith("The canary's test has failed on node1: a file cannot be stored"));
    EXPECT_FALSE(guide->rollout()->question());
}

INSTANTIATE_TEST_SUITE_P(Guide, BadVersion,
                         testing::Combine(testing::Values(std::pair("breaks-uploads", "uploads fail"),
                                                          std::pair("slows-posts", "posting is slow"),
                                                          std::pair("leaks", "goroutines keep rising")),
                                          testing::Bool()));

} // namespace
} // namespace rollcall::test
