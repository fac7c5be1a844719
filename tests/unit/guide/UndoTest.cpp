// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Every procedure is given up at every moment, and the way back is followed to the letter: its commands are read and
// done on the simulated cluster, which has to be as it was then.
#include "RolloutBench.h"
#include "guide/procedure/Rehearsal.h"

#include <QRegularExpression>

namespace rollcall::test {
namespace {

struct Whole
{
    const char *procedure;
    const char *strategy;
    int nodes;
};
void PrintTo(const Whole &whole, std::ostream *out)
{
    *out << whole.procedure << ' ' << whole.strategy << ' ' << whole.nodes;
}

/// Somebody who does what the commands say, and notes what harms the users.
class Follower
{
public:
    explicit Follower(SimulatedCluster &cluster) : m_cluster(cluster) {}
    QStringList harm;

    void obey(const ProcedureCommand &command)
    {
        const QString &run = command.run;
        const auto has = [&run](const char *text) { return run.contains(QLatin1StringView(text)); };
        if (command.host == "proxy"_L1) {
            changeProxy(run);
            return;
        }
        if (has("mmctl config edit")) {
            for (auto &node : m_cluster.nodes)
                node.configHash = node.fileHash = u"h0"_s;
        }
        if (!command.host.startsWith("app"_L1))
            return;
        SimulatedCluster::SimulatedNode &node = m_cluster.node(command.host);
        const bool isServing = serves(node);
        if (has("systemctl stop") || has("systemctl disable --now")) {
            if (isServing && m_cluster.nodes.size() > 1)
                harm.append(command.host + u" is stopped while it serves"_s);
            node.isRunning = false;
        } else if (has("systemctl restart")) {
            // Alone it cannot be taken out of the proxy.
            if (isServing && std::ranges::count_if(m_cluster.nodes, [this](auto &each) { return serves(each); }) > 1)
                harm.append(command.host + u" is restarted while it serves"_s);
            node.isRunning = false;
            m_cluster.start(node);
        } else if (has("systemctl start")) {
            m_cluster.start(node);
        } else if (has("move_in old.part")) {
            if (node.isRunning)
                harm.append(command.host + u" runs while its files are replaced"_s);
            node.installed = u"10.11.2"_s;
        } else if (has("$before/config.json")) {
            node.fileHash = u"h0"_s;
        } else if (has("config reload")) {
            node.configHash = node.fileHash;
        }
    }

private:
    bool serves(const SimulatedCluster::SimulatedNode &node) const
    {
        return node.isRunning && node.isInProxy && m_cluster.isProxyRunning;
    }

    void changeProxy(const QString &run)
    {
        static const QRegularExpression Address(u"10\\.0\\.0\\.([0-9]+)"_s);
        if (run.contains("systemctl stop nginx"_L1))
            m_cluster.isProxyRunning = false;
        else if (run.contains("systemctl start nginx"_L1))
            m_cluster.isProxyRunning = true;
        else if (const auto match = Address.match(run); match.hasMatch() && run.contains(" sed "_L1))
            m_cluster.node(u"app"_s + match.captured(1)).isInProxy = run.contains("s/ down;/;/"_L1);
    }

    SimulatedCluster &m_cluster;
};

QStringList stateOf(const SimulatedCluster &cluster)
{
    QStringList state{cluster.isProxyRunning ? u"proxy"_s : u"no proxy"_s};
    for (const auto &node : cluster.nodes)
        state.append(u"%1 %2 %3 %4 %5"_s.arg(node.isRunning ? u"runs"_s : u"stopped"_s,
                                             node.isInProxy ? u"in"_s : u"out"_s, node.installed, node.configHash,
                                             node.fileHash));
    return state;
}

class UndoTest : public testing::TestWithParam<Whole>
{};

TEST_P(UndoTest, LeadsBackFromEveryMomentWithoutHarm)
{
    const Whole whole = GetParam();
    RolloutBench bench(whole.nodes);
    if (QLatin1StringView(whole.procedure) == "add-node"_L1)
        bench.cluster.node(u"app2"_s).isRunning = bench.cluster.node(u"app2"_s).isInProxy = false;
    const QStringList before = stateOf(bench.cluster);
    bench.start(bench.plan(QString::fromLatin1(whole.procedure), QString::fromLatin1(whole.strategy)), 30s);
    const auto tryUndo = [&] {
        if (bench.rollout->state().isOver())
            return;
        const auto nodes = bench.cluster.nodes;
        const bool isProxyRunning = bench.cluster.isProxyRunning;
        Follower follower(bench.cluster);
        QStringList ids;
        for (const ProcedureStep *step : bench.rollout->remainingUndo()) {
            ids.append(step->id);
            for (const ProcedureCommand &command : step->back.commands)
                follower.obey(command);
        }
        const QString at = bench.rollout->state().current()->id + u": "_s + ids.join(u", "_s);
        EXPECT_EQ(follower.harm, QStringList()) << at.toStdString();
        EXPECT_EQ(stateOf(bench.cluster), before) << at.toStdString();
        bench.cluster.nodes = nodes;
        bench.cluster.isProxyRunning = isProxyRunning;
    };
    for (int i = 0; i < 400 && !bench.rollout->state().isOver() && !HasFailure(); ++i) {
        bench.look();
        tryUndo(); // nothing of the step is done yet
        bench.act();
        tryUndo();
    }
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Completed);
}

TEST(Undo, OfASettingInTheDatabaseRestartsNodesThatWereNotReached)
{
    const auto undoneAfterTheChange = [](const QString &strategy) {
        RolloutBench bench(2);
        ProcedureRequest request = bench.plan(u"config-change"_s, strategy).request;
        request.isConfigInDatabase = true;
        bench.start(ProcedureBook::builtIn(u"mattermost"_s).value().plan(bench.cluster.bench.file, request).value());
        for (int i = 0; i < 20 && bench.rollout->remainingUndo().size() + bench.rollout->state().step < 2; ++i) {
            bench.act();
            bench.look();
        }
        QStringList ids;
        for (const ProcedureStep *step : bench.rollout->remainingUndo())
            ids << step->id;
        return ids.join(u' ').toStdString();
    };
    EXPECT_EQ(undoneAfterTheChange(u"reload-in-database"_s), "set-config");
    EXPECT_EQ(undoneAfterTheChange(u"restart-in-database"_s),
              "set-config app2.undrain app2.start-again app2.stop app2.drain "
              "app1.undrain app1.start-again app1.stop app1.drain");
    EXPECT_EQ(undoneAfterTheChange(u"interruption-in-database"_s), "all.stop-all");
}

/// What is only over once it was seen in the cluster has to be done there, or the rehearsal waits for ever.
TEST_P(UndoTest, EveryStepThatIsWatchedCanBeRehearsed)
{
    const Whole whole = GetParam();
    RolloutBench bench(whole.nodes);
    const ProcedurePlan plan = bench.plan(QString::fromLatin1(whole.procedure), QString::fromLatin1(whole.strategy));
    if (!checkRehearsal(plan)) {
        EXPECT_EQ(plan.procedure, u"add-node");
        return;
    }
    for (const ProcedureStep &step : plan.steps) {
        const bool isWatched = std::ranges::any_of(step.exit, [](const Gate &gate) {
            return gate.kind != GateKind::Confirmed && gate.kind != GateKind::Proved;
        });
        // A node that was stopped before stays so.
        if (step.by == ProcedureStep::Performer::Person && isWatched && !step.id.endsWith(".disable"_L1))
            EXPECT_FALSE(rehearsalOf(plan, step).isEmpty()) << step.id.toStdString();
        for (const QString &command : rehearsalOf(plan, step))
            EXPECT_FALSE(command.contains(u'{')) << command.toStdString();
    }
}

INSTANTIATE_TEST_SUITE_P(All, UndoTest,
                         testing::Values(Whole{"upgrade", "one-at-a-time", 3}, Whole{"upgrade", "all-but-one", 3},
                                         Whole{"upgrade-with-downtime", "", 3}, Whole{"upgrade-with-downtime", "", 1},
                                         Whole{"restart", "", 2}, Whole{"config-change", "reload", 3},
                                         Whole{"config-change", "restart", 3},
                                         Whole{"config-change", "interruption", 3},
                                         Whole{"config-change", "reload-in-database", 2},
                                         Whole{"config-change", "restart-in-database", 2},
                                         Whole{"config-change", "interruption-in-database", 2},
                                         Whole{"add-node", "", 3}, Whole{"remove-node", "", 3}, Whole{"capture", "", 2},
                                         Whole{"config-change", "one-at-a-time", 3}, Whole{"config-repair", "", 3}));

} // namespace
} // namespace rollcall::test
