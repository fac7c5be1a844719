// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A site of one server has no cluster, and its proxy may keep answering for it.
#include "RolloutBench.h"

namespace rollcall::test {
namespace {

TEST(OneServer, GetsNoConditionsOfAClusterInAnyProcedure)
{
    for (const bool hasProxy : {true, false}) {
        const Bench site(1, hasProxy);
        const ProcedureBook book = ProcedureBook::builtIn(u"mattermost"_s).value();
        int planned = 0;
        for (const QString &procedure : book.procedures()) {
            for (const QString &strategy : book.strategies(procedure)) {
                const Result<ProcedurePlan> plan = book.plan(site.file, {.procedure = procedure,
                                                                         .strategy = strategy,
                                                                         .from = u"10.11.2"_s,
                                                                         .to = u"10.12.0"_s,
                                                                         .node = u"app1"_s,
                                                                         .keys = {u"TeamSettings.MaxUsersPerTeam"_s}});
                if (!plan) {
                    EXPECT_FALSE(plan.error().message.contains(u"nothing would prove"))
                        << qPrintable(procedure + plan.error().message);
                    continue;
                }
                ++planned;
                for (const ProcedureStep &step : plan.value().steps) {
                    for (const auto *list : {&step.entry, &step.exit}) {
                        for (const Gate &gate : *list) {
                            EXPECT_FALSE(needsPeers(gate.kind)) << qPrintable(gate.id);
                            EXPECT_FALSE(
                                gate.question.english().contains(QRegularExpression(u"the others|High Availability"_s)))
                                << qPrintable(gate.id);
                        }
                    }
                }
            }
        }
        EXPECT_GE(planned, 5);
    }
}

TEST(OneServer, IsRestartedWithoutAQuestion)
{
    RolloutBench bench(1);
    bench.cluster.nodes[0].hasMetrics = false;
    bench.withheld = {GateKind::Confirmed};
    bench.start(bench.plan(u"restart"_s));
    EXPECT_TRUE(bench.run(30));
}

TEST(OneServer, IsNamedInTheTitle)
{
    EXPECT_EQ(RolloutBench(1).plan(u"restart"_s).title.english(), u"Restart app1"_s);
}

/// Its only address is that of nginx, and the cluster file names no proxy.
class BehindNginx : public testing::Test
{
protected:
    void begin(const std::vector<std::vector<GateKind>> &steps)
    {
        ProcedurePlan plan;
        plan.nodes = {u"app1"_s};
        for (const std::vector<GateKind> &kinds : steps) {
            ProcedureStep step{.id = u"step%1"_s.arg(plan.steps.size()), .nodes = plan.nodes};
            for (const GateKind kind : kinds)
                step.exit.push_back({step.id + u'.' + gateKindName(kind), kind, plan.nodes, u"6.6.0"_s});
            plan.steps.push_back(step);
        }
        site.ping(1, u"6.5.0"_s);
        rollout = Rollout::start(plan, *site.state(), folder.filePath(u"journal"_s), clock, {}).value();
        see(200, u"6.5.0"_s);
    }
    /// What the step still waits for. Only Mattermost names a version.
    QStringList see(int status, const QString &version = {})
    {
        clock.advance(5s);
        site.elapsed = std::chrono::duration_cast<Milliseconds>(clock.now().time_since_epoch()) - Milliseconds(1h);
        for (const QString &probe : {u"ping"_s, u"ping.enhanced"_s}) {
            HealthFact health;
            health.healthy = status == 200;
            health.isDeep = probe != u"ping";
            if (version.isEmpty())
                site.observe(1, probe, site.outcome(Outcome::Kind::Unexpected, status));
            else
                site.observe(1, probe, site.outcome(Outcome::Kind::Answered, status),
                             {IdentityFact{version, version, version, u"c0"_s, true}, health});
        }
        rollout->observe(site.state());
        QStringList awaited;
        for (const GateStatus &each : rollout->gates()) {
            if (!each.passes())
                awaited << each.result.evidence.english();
        }
        return awaited;
    }

    Bench site{1};
    FakeClock clock;
    QTemporaryDir folder;
    std::unique_ptr<Rollout> rollout;
};

TEST_F(BehindNginx, ItIsStoppedUnder502AndRestartedOnceItAnswersItself)
{
    using enum GateKind;
    begin({{Stopped}, {Restarted, Version, Healthy}});
    EXPECT_EQ(see(503, u"6.5.0"_s), lines("app1 still answers."));
    EXPECT_TRUE(see(504).value(0).startsWith(u"app1 is silent"));
    see(502);
    EXPECT_EQ(see(502),
              lines("app1 does not answer yet.", "app1 has not reported its version since.", "app1 does not answer."));
    see(200, u"6.6.0"_s);
    EXPECT_EQ(rollout->state().phase, RolloutPhase::Completed);
}

TEST_F(BehindNginx, ARestartInOneStepIsSeenByItsGap)
{
    begin({{GateKind::Restarted}});
    EXPECT_EQ(see(200, u"6.5.0"_s), lines("app1 still runs the same process."));
    EXPECT_EQ(see(502), lines("app1 does not answer yet."));
    see(200, u"6.5.0"_s);
    EXPECT_EQ(rollout->state().phase, RolloutPhase::Completed);
}

} // namespace
} // namespace rollcall::test
