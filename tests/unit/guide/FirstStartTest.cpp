// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/FirstStart.h"
#include "RolloutBench.h"
#include "guide/rollout/MigrationProgress.h"
#include "guide/rollout/Rollback.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using testing::HasSubstr;

class FirstStart : public testing::Test
{
protected:
    FirstStart()
    {
        other.file.database.servers.emplace_back().name = u"db"_s;
        database.access = DatabaseFact::Access::Read;
        database.lockExpires = 0;
        database.migration = u"141 last_old"_s;
        trial.schemaName = u"last_old"_s;
        trial.migrations = {{142, u"quick"_s, 0.02, true}, {143, u"slow"_s, 1.9, true, {{u"channels"_s, true}}}};
    }
    /// The simulated cluster, and a database beside it.
    ClusterStatePtr sweep()
    {
        const auto state = std::make_shared<ClusterState>(*bench.cluster.sweep(1s));
        other.elapsed = bench.cluster.bench.elapsed;
        other.answer(other.file.targetCount(), u"ping"_s, {database});
        state->file = other.state()->file;
        state->targets.push_back(other.state()->targets.back());
        return state;
    }
    ProcedurePlan plan()
    {
        ProcedureRequest request = bench.plan(u"upgrade"_s).request;
        firstStart::remember(request, *sweep(), trial, true);
        return ProcedureBook::builtIn(u"mattermost"_s).value().plan(bench.cluster.bench.file, request).value();
    }
    void enter()
    {
        bench.start(plan());
        ASSERT_TRUE(bench.reach(u"app1.replace"_s));
        bench.act();
        ASSERT_EQ(bench.rollout->state().current()->id, u"app1.start"_s);
    }
    bool mayStartBehind(double seconds)
    {
        database.sessions = {{.pid = 77, .user = u"reports"_s, .seconds = seconds}};
        bench.rollout->observe(sweep());
        return bench.rollout->unsafeGates().empty();
    }
    static std::string said(const std::optional<StepAdvice> &advice)
    {
        QString text;
        for (const GuideText &each : advice ? advice->details : std::vector<GuideText>())
            text += each.english();
        return text.toStdString();
    }

    RolloutBench bench;
    Bench other{2, true};
    DatabaseFact database;
    TrialResult trial;
};

TEST_F(FirstStart, WaitsForAReaderFromItsFirstSecond)
{
    enter();
    EXPECT_NE(bench.rollout->question(), nullptr) << "the database is unread so far";
    for (int age = 1; age <= 25; ++age)
        ASSERT_FALSE(mayStartBehind(age)) << age;
    EXPECT_THAT(said(hazardOf(*bench.rollout)), HasSubstr("Session 77 (reports)"));
    EXPECT_TRUE(mayStartBehind(0));
    EXPECT_FALSE(mayStartBehind(6)) << "the server has not been started yet";
    database.lockExpires = 15;
    EXPECT_TRUE(mayStartBehind(7)) << "this may be the migration itself";
    EXPECT_TRUE(bench.run());
}

TEST_F(FirstStart, ShortTransactionsDoNotHoldIt)
{
    enter();
    mayStartBehind(2);
    mayStartBehind(2);
    EXPECT_TRUE(mayStartBehind(2));
    EXPECT_TRUE(mayStartBehind(4));
}

TEST_F(FirstStart, OnlyALockingOneIsChecked)
{
    const auto isChecked = [this](const QString &node) {
        return plan().gate(node + u".start.before.no-open-transactions"_s) != nullptr;
    };
    EXPECT_TRUE(isChecked(u"app1"_s));
    EXPECT_FALSE(isChecked(u"app2"_s));
    trial.migrations.pop_back();
    EXPECT_FALSE(isChecked(u"app1"_s));
}

TEST_F(FirstStart, AResumedUpgradeNamesTheMigration)
{
    enter();
    bench.rollout.reset();
    bench.continueFrom(bench.path);
    EXPECT_FALSE(bench.rollout->state().changedAt);
    const auto after = [this](const QString &finished) {
        database.migration = finished;
        bench.rollout->observe(sweep());
        return said(migrationOf(*bench.rollout));
    };
    EXPECT_THAT(after(u"141 last_old"_s), HasSubstr("quick (1 of 2)"));
    EXPECT_THAT(after(u"142 quick"_s), HasSubstr("slow (2 of 2), which took 1.9 s on the copy"));
    EXPECT_THAT(after(u"143 slow"_s), HasSubstr("last migration in the trial"));
    EXPECT_THAT(after(u"150 strange"_s), testing::Not(HasSubstr("Next")));
}

TEST_F(FirstStart, ARollbackKnowsFromTheDatabaseWhatTheNodesDidNotList)
{
    enter();
    ASSERT_TRUE(mayStartBehind(0));
    ASSERT_TRUE(bench.reach(u"app1.undrain"_s));
    RolloutState state = bench.rollout->state();
    state.before = baselineOf(*sweep());
    for (auto &[name, node] : state.before)
        node.migrations.clear();
    state.gates.erase(u"app1.start.migrations.changed"_s);
    const auto notice = [&](const QString &last) {
        database.migration = last;
        ClusterState now = *sweep();
        return schemaNotice(planRollback(state, now).value()).english().toStdString();
    };
    EXPECT_THAT(notice(u"141 last_old"_s), HasSubstr("has not moved"));
    EXPECT_THAT(notice(u"143 slow"_s), HasSubstr("has moved"));
    EXPECT_THAT(notice({}), HasSubstr("may have moved"));
}

TEST_F(FirstStart, WithoutALoginItSaysWhatWasNotChecked)
{
    database.access = DatabaseFact::Access::NoLogin;
    enter();
    EXPECT_THAT(said(migrationOf(*bench.rollout)), testing::ContainsRegex("not checked.*longest migration was slow"));
    EXPECT_TRUE(bench.run());
}

} // namespace
} // namespace rollcall::test
