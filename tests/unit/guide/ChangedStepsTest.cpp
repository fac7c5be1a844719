// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Journals of a release whose procedures differed from today's.
#include "RolloutBench.h"
#include "guide/rollout/RolloutReport.h"

#include <QJsonDocument>

namespace rollcall::test {
namespace {

/// An upgrade that begins with other commands than today's.
struct FormerUpgrade : RolloutBench
{
    explicit FormerUpgrade(const QString &procedure = u"upgrade"_s) : former(plan(procedure))
    {
        for (ProcedureStep &step : former.steps) {
            for (auto *commands : {&step.commands, &step.back.commands}) {
                for (ProcedureCommand &command : *commands)
                    command.run += u" --former"_s;
            }
        }
    }
    void remove(const QString &id)
    {
        ASSERT_EQ(std::erase_if(former.steps, [&id](const ProcedureStep &step) { return step.id == id; }), 1U);
    }
    void rename(const QString &id, const QString &to)
    {
        std::ranges::find(former.steps, id, &ProcedureStep::id)->id = to;
    }
    /// Until the step has begun, or the first one after it that has to wait.
    void runUntil(const QString &id)
    {
        start(former, 10s);
        const auto index = static_cast<std::size_t>(former.step(id) - former.steps.data());
        for (int i = 0; i < 400 && !state().times[index].begunAt.isValid(); ++i)
            i % 2 == 0 ? look() : act();
        ASSERT_TRUE(state().times[index].begunAt.isValid());
    }
    void resumeToday()
    {
        rollout.reset();
        continueFrom(path);
        EXPECT_FALSE(QJsonDocument(state().plan->toJson()).toJson().contains("--former"));
    }
    const RolloutState &state() const { return rollout->state(); }

    ProcedurePlan former;
};

TEST(ChangedSteps, AnUpgradeResumesFromEveryStepAndReadsBack)
{
    for (const QString &procedure : {u"upgrade"_s, u"upgrade-with-downtime"_s}) {
        const ProcedurePlan today = RolloutBench().plan(procedure);
        for (const ProcedureStep &step : today.steps) {
            SCOPED_TRACE(procedure.toStdString() + ' ' + step.id.toStdString());
            FormerUpgrade upgrade(procedure);
            upgrade.runUntil(step.id);
            upgrade.act();
            const std::size_t reached = upgrade.state().step;
            upgrade.resumeToday();
            EXPECT_EQ(upgrade.state().step, reached);
            EXPECT_TRUE(upgrade.run());
            EXPECT_TRUE(rolloutFrom(Journal::read(upgrade.path).value()));
        }
    }
}

TEST(ChangedSteps, SafetyIsCheckedAgainOnce)
{
    FormerUpgrade upgrade;
    upgrade.runUntil(u"app1.stop"_s);
    upgrade.resumeToday();
    EXPECT_EQ(upgrade.state().changedAt, upgrade.state().step);
    upgrade.perform(u"stop"_s, {u"app2"_s});
    upgrade.look();
    EXPECT_EQ(upgrade.state().phase, RolloutPhase::Entering) << "app1 is the last node";
    upgrade.resumeToday();
    EXPECT_FALSE(Journal::read(upgrade.path).value().back().contains("plan"_L1)) << "nothing has changed since";
}

TEST(ChangedSteps, ANewStepOfTheNodeInHandComesFirst)
{
    FormerUpgrade upgrade;
    upgrade.rename(u"app1.drain"_s, u"app1.old.drain"_s);
    upgrade.rename(u"app2.drain"_s, u"app2.old.drain"_s);
    upgrade.runUntil(u"app2.replace"_s);
    upgrade.resumeToday();
    EXPECT_EQ(upgrade.state().current()->id, u"app2.drain");
    EXPECT_EQ(upgrade.state().plan->steps[upgrade.state().step + 1].id, u"app2.replace") << "app2.stop is proven";
    EXPECT_EQ(upgrade.rollout->expectations().works.size(), 1U) << "and still planned";
    EXPECT_FALSE(upgrade.state().plan->step(u"app1.drain"_s));
}

TEST(ChangedSteps, AStepThatIsGoneGivesWayToTheFirstUnprovenOne)
{
    FormerUpgrade upgrade;
    upgrade.rename(u"app2.stop"_s, u"app2.old.stop"_s);
    upgrade.runUntil(u"app2.old.stop"_s);
    upgrade.act();
    upgrade.resumeToday();
    EXPECT_EQ(upgrade.state().current()->id, u"app2.stop");
    EXPECT_TRUE(upgrade.run());
}

TEST(ChangedSteps, TheBackupIsMadeUpForOnlyBeforeTheMigration)
{
    FormerUpgrade early;
    early.remove(u"backup"_s);
    early.runUntil(u"app1.replace"_s);
    early.resumeToday();
    EXPECT_EQ(early.state().current()->id, u"backup");
    EXPECT_TRUE(early.run());

    FormerUpgrade late;
    late.remove(u"backup"_s);
    late.rename(u"app1.start"_s, u"app1.old.start"_s);
    late.runUntil(u"app1.old.start"_s);
    for (int i = 0; i < 2; ++i) {
        late.resumeToday();
        EXPECT_FALSE(late.state().plan->step(u"backup"_s));
    }
}

TEST(ChangedSteps, AFinishedJournalKeepsItsReportWhateverTheFileSays)
{
    FormerUpgrade upgrade;
    upgrade.runUntil(u"app1.stop"_s);
    CommandRun run{.id = QString(32, u'a'), .step = u"app1.stop"_s, .login = u"mm@app1"_s};
    ASSERT_TRUE(upgrade.rollout->recordRun(run));
    run.status = RunStatus::Exited;
    ASSERT_TRUE(upgrade.rollout->recordRun(run));
    ASSERT_TRUE(upgrade.run());
    const QDateTime now = upgrade.cluster.clock.utc();
    const QJsonObject report = reportJson(upgrade.state(), now);
    upgrade.resumeToday();
    EXPECT_EQ(reportJson(upgrade.state(), now), report);
    upgrade.cluster.bench.file.nodes.pop_back();
    upgrade.resumeToday();
    EXPECT_EQ(reportJson(upgrade.state(), now), report);
}

TEST(ChangedSteps, AnotherClusterWithTheSameNodeNamesIsRefused)
{
    FormerUpgrade upgrade;
    upgrade.former.cluster = u"staging"_s;
    upgrade.runUntil(u"app1.stop"_s);
    upgrade.rollout.reset();
    const auto refused = Rollout::continueFrom(upgrade.path, upgrade.cluster.bench.file, upgrade.cluster.clock, {});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, u"journal.foreign_plan");
}

TEST(ChangedSteps, SoIsOneElsewhereWhoseCommandsNameNoAddress)
{
    RolloutBench bench;
    bench.cluster.bench.file.proxy.kind = u"haproxy"_s;
    bench.start(bench.plan(u"restart"_s));
    bench.rollout.reset();
    ClusterFile other = bench.cluster.bench.file;
    for (Node &node : other.nodes) {
        EXPECT_TRUE(Rollout::continueFrom(bench.path, other, bench.cluster.clock, {})) << "a node may move";
        node.url.setPort(9065);
    }
    EXPECT_FALSE(Rollout::continueFrom(bench.path, other, bench.cluster.clock, {}));
}

} // namespace
} // namespace rollcall::test
