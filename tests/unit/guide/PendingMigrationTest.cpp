// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/checks/Checks.h"
#include "guide/plan/Preparation.h"
#include "health/wording/AdviceContext.h"
#include "unit/health/Bench.h"

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

class PendingMigration : public testing::Test
{
protected:
    void SetUp() override { bench.file.product = u"portus"_s; }
    void report(int node, bool isPending)
    {
        HealthFact health;
        health.isDeep = true;
        health.healthy = !isPending;
        health.components = {{u"database"_s, !isPending, isPending ? u"database is initializing"_s : QString()}};
        bench.ping(node);
        bench.answer(node, u"health"_s, {health});
    }
    Preparation restart()
    {
        return prepare(*bench.state(), {.choices = {.procedure = u"restart"_s}}, GuideRules::load(u"portus"_s));
    }

    Bench bench{3};
};

TEST_F(PendingMigration, NoAdviceStartsANodeEvenAfterItDied)
{
    report(1, true);
    report(3, true);
    bench.down(1, NetFailure::Timeout);
    bench.fail(1, NetFailure::Timeout, u"health"_s);
    bench.down(2, NetFailure::Refused);
    const ClusterStatePtr state = bench.state();
    ASSERT_GE(state->findings.size(), 3U);
    for (const Finding &finding : state->findings) {
        Problem problem;
        problem.roots = {finding};
        for (const auto &steps :
             {Wording().advice(bench.file, finding), conclusionOf(*state, problem, Wording()).steps}) {
            EXPECT_TRUE(steps.at(0).text.startsWith(u"Do not start or restart"));
            EXPECT_EQ(std::ranges::count(steps, QString(), &Step::command), std::ssize(steps));
        }
    }
}

TEST_F(PendingMigration, AStartComesWithAWarningIfNothingIsKnown)
{
    bench.pingAll();
    bench.down(1, NetFailure::Timeout);
    const Wording wording;
    const Phrases phrases(wording.language(), &bench.file);
    EXPECT_TRUE(AdviceContext(phrases, bench.state()->findings.at(0))
                    .step(SharedSteps::Start)
                    .text.contains(u"no migration is pending"));
}

TEST_F(PendingMigration, HoldsBackTheStartOfAStoppedNode)
{
    const ProcedurePlan steps = ProcedureBook::builtIn(u"portus"_s)
                                    .value()
                                    .plan(bench.file, {.procedure = u"start"_s, .node = u"app1"_s})
                                    .value();
    EXPECT_TRUE(steps.gate(u"app1.start-stopped.before.safe-to-start"_s));
}

TEST_F(PendingMigration, RefusesARestartAndStopsOneThatIsUnderWay)
{
    bench.pingAll();
    const ProcedurePlan steps = restart().steps->value();
    const auto expectGates = [&](GateResult::Verdict verdict) {
        for (const QString &id : {u"app1.stop"_s, u"app1.start-again"_s}) {
            const Gate *gate = steps.gate(id + u".before.safe-to-start"_s);
            ASSERT_NE(gate, nullptr);
            EXPECT_EQ(evaluateGate(*gate, *bench.state(), {}).verdict, verdict);
        }
    };
    expectGates(GateResult::Verdict::Unknown);
    report(1, false);
    bench.down(1, NetFailure::Refused);
    bench.fail(1, NetFailure::Refused, u"health"_s);
    expectGates(GateResult::Verdict::Holds);
    report(2, true);
    expectGates(GateResult::Verdict::NotYet);
    const Preparation refused = restart();
    EXPECT_EQ(refused.decision, Plan::Decision::Refuse);
    EXPECT_EQ(refused.plan.reasons.at(0).code(), u"plan.migration_pending"_s);
    EXPECT_FALSE(refused.steps->ok());
}

} // namespace
} // namespace rollcall::test
