// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/Rollout.h"

#include "RolloutBench.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"

#include <QFile>

namespace rollcall::test {
namespace {

QString placeOf(const Rollout &rollout)
{
    const ProcedureStep *step = rollout.state().current();
    QString text = phaseName(rollout.state().phase) + u' ' + (step ? step->id : u"-"_s);
    for (const GateStatus &each : rollout.gates()) {
        if (!each.passes())
            text += u"\n    " + each.gate.id + u": " + each.result.evidence.english();
    }
    return text;
}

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

class WholeRolloutTest : public testing::TestWithParam<Whole>
{};

TEST_P(WholeRolloutTest, EndsWhenEverythingWasSeen)
{
    const Whole whole = GetParam();
    RolloutBench bench(whole.nodes);
    if (QLatin1StringView(whole.procedure) == "add-node"_L1)
        bench.cluster.node(u"app2"_s).isRunning = bench.cluster.node(u"app2"_s).isInProxy = false;
    bench.start(bench.plan(QString::fromLatin1(whole.procedure), QString::fromLatin1(whole.strategy)));
    ASSERT_TRUE(bench.run()) << placeOf(*bench.rollout).toStdString();
    EXPECT_TRUE(bench.rollout->state().overrides.empty());
    EXPECT_TRUE(bench.rollout->expectations().isEmpty());
    for (std::size_t i = 0; i < bench.rollout->state().times.size(); ++i)
        EXPECT_TRUE(bench.rollout->state().times[i].doneAt.isValid());
}

INSTANTIATE_TEST_SUITE_P(All, WholeRolloutTest,
                         testing::Values(Whole{"upgrade", "one-at-a-time", 3}, Whole{"upgrade", "all-but-one", 3},
                                         Whole{"upgrade-with-downtime", "", 3}, Whole{"upgrade-with-downtime", "", 1},
                                         Whole{"restart", "", 2}, Whole{"config-change", "reload", 3},
                                         Whole{"config-change", "restart", 2},
                                         Whole{"config-change", "interruption", 2},
                                         Whole{"config-change", "reload-in-database", 2},
                                         Whole{"config-change", "restart-in-database", 2},
                                         Whole{"config-change", "interruption-in-database", 2},
                                         Whole{"add-node", "", 3}, Whole{"remove-node", "", 3}, Whole{"capture", "", 2},
                                         Whole{"config-change", "one-at-a-time", 3}, Whole{"config-repair", "", 3}));

/// A running node of the gate whose configuration can be compared with that of another of its version; null: there is
/// none.
SimulatedCluster::SimulatedNode *comparable(SimulatedCluster &cluster, const Gate &gate)
{
    for (const QString &name : gate.nodes) {
        auto &node = cluster.node(name);
        const auto alike = std::count_if(cluster.nodes.begin(), cluster.nodes.end(), [&node](const auto &other) {
            return other.isRunning && other.version == node.version;
        });
        if (node.isRunning && alike > 1)
            return &node;
    }
    return nullptr;
}

/// Keeps a condition from coming true, for the last of the nodes that it is about.
void withhold(RolloutBench &bench, const Gate &gate)
{
    SimulatedCluster &cluster = bench.cluster;
    SimulatedCluster::SimulatedNode &node =
        gate.nodes.isEmpty() ? cluster.nodes.front() : cluster.node(gate.nodes.back());
    switch (gate.kind) {
    case GateKind::Confirmed:
    case GateKind::Proved:
        bench.withheld.insert(gate.kind);
        break;
    case GateKind::Stopped:
        node.isRunning = true;
        break;
    case GateKind::Restarted: // and then it stops again
        node.isRunning = false;
        break;
    case GateKind::Healthy:
        node.hasDatabase = false;
        break;
    case GateKind::Version:
        node.version = node.installed = u"10.11.9"_s;
        break;
    case GateKind::SameConfiguration:
        if (SimulatedCluster::SimulatedNode *odd = comparable(cluster, gate))
            odd->configHash = u"odd%1"_s.arg(odd - cluster.nodes.data());
        break;
    case GateKind::ConfigurationChanged:
        node.configHash = u"h0"_s;
        break;
    case GateKind::Migrations:
        for (auto &each : cluster.nodes)
            each.migrations = {1, 2, 4};
        break;
    case GateKind::InCluster:
        node.isStrange = true;
        break;
    case GateKind::LeftCluster:
        node.isRunning = true;
        break;
    case GateKind::Goroutines:
        node.goroutines = 90000;
        break;
    case GateKind::OutOfProxy:
        node.isInProxy = true;
        break;
    case GateKind::InProxy:
        node.isInProxy = false;
        break;
    case GateKind::Drained:
        node.requests += 500;
        break;
    case GateKind::Clocks:
        node.clockOffsetMs = 9000;
        break;
    case GateKind::ProxyDown:
        cluster.isProxyRunning = true;
        break;
    case GateKind::ProxyUp:
    case GateKind::UsersServed:
        cluster.isProxyRunning = false;
        break;
    case GateKind::CaughtUp:
    case GateKind::NoWriters:
    case GateKind::PrimaryStopped:
    case GateKind::NoOtherPrimary:
    case GateKind::Promoted:
    case GateKind::NoWorse:
    case GateKind::BackgroundMigrations:
    case GateKind::SafeToStart:
    case GateKind::NoOpenTransactions:
    case GateKind::RolledOut:
    case GateKind::PluginOff:
    case GateKind::PluginOn:
    case GateKind::CallsCounted:
    case GateKind::CallsJudged:
        FAIL() << "the simulated cluster has no database servers, pods or plugins";
    }
}

/// A whole rollout, in which each exit gate of each step is kept from holding for a while. It never goes past it.
TEST_P(WholeRolloutTest, NeverPassesAConditionThatIsWithheld)
{
    const Whole whole = GetParam();
    RolloutBench bench(whole.nodes);
    if (QLatin1StringView(whole.procedure) == "add-node"_L1)
        bench.cluster.node(u"app2"_s).isRunning = bench.cluster.node(u"app2"_s).isInProxy = false;
    bench.start(bench.plan(QString::fromLatin1(whole.procedure), QString::fromLatin1(whole.strategy)), 30s);
    std::set<QString> tried;
    int withheld = 0;
    for (int i = 0; i < 500 && !bench.rollout->state().isOver(); ++i) {
        bench.look();
        const ProcedureStep *step = bench.rollout->state().current();
        const bool isBegun = step && bench.rollout->state().phase != RolloutPhase::Entering;
        // The same kind of step of another node is no other case.
        if (isBegun && tried.insert(step->id.section(u'.', -1)).second) {
            for (const Gate &gate : step->exit) {
                // Who runs alone is seen by nobody, and need not be; nor can its goroutines and clock be compared. And
                // the proxy had only this one to lead to since the step began.
                const bool isOfPeers = gate.kind == GateKind::InCluster || gate.kind == GateKind::Goroutines ||
                                       gate.kind == GateKind::Clocks || gate.kind == GateKind::InProxy;
                const bool isAlone = isOfPeers && std::ranges::count_if(bench.cluster.nodes, [](const auto &node) {
                                                      return node.isRunning;
                                                  }) < 2;
                const bool isIncomparable =
                    gate.kind == GateKind::SameConfiguration && !comparable(bench.cluster, gate);
                // What was said cannot be taken back. A comparison needs traffic; see HoldTest.cpp.
                if (isAlone || isIncomparable || gate.kind == GateKind::NoWorse ||
                    bench.rollout->state().statements.contains(gate.id))
                    continue;
                const auto nodes = bench.cluster.nodes;
                const bool isProxyRunning = bench.cluster.isProxyRunning;
                withhold(bench, gate);
                bench.act();
                for (int turn = 0; turn < 5; ++turn) {
                    withhold(bench, gate);
                    bench.turn();
                    ASSERT_TRUE(bench.rollout->state().current()) << gate.id.toStdString();
                    ASSERT_EQ(bench.rollout->state().current()->id, step->id) << gate.id.toStdString();
                }
                ++withheld;
                bench.withheld.clear();
                bench.cluster.restore(nodes);
                bench.cluster.isProxyRunning = isProxyRunning;
                bench.done.erase(step->id);
            }
        }
        bench.act();
    }
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Completed) << placeOf(*bench.rollout).toStdString();
    EXPECT_GE(withheld, 4);
}

TEST(Rollout, KilledAfterEveryEventItResumesWhereItWas)
{
    RolloutBench bench;
    bench.start(bench.plan(u"upgrade"_s), 30s);
    int kills = 0;
    bool isKilled = false;
    std::optional<RolloutState> last;
    bench.onEvent = [&](const RolloutEvent &event) {
        // Nobody watches a dead process: the quiet time begins anew after each, and would never end.
        isKilled = event.kind != RolloutEvent::Kind::TakenOver && event.kind != RolloutEvent::Kind::Disturbed;
        last = bench.rollout->state();
    };
    for (int i = 0; i < 2000 && !bench.rollout->state().isOver(); ++i) {
        isKilled = false;
        bench.turn();
        if (!isKilled)
            continue;
        bench.rollout.reset();
        bench.continueFrom(bench.path);
        ++kills;
        EXPECT_EQ(bench.rollout->state(), *last);
    }
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Completed) << placeOf(*bench.rollout).toStdString();
    EXPECT_GT(kills, 20);
    EXPECT_TRUE(Journal::read(bench.path)) << "and the journal is whole";
}

/// The disk as it is when the machine dies at any moment: after each line, and in the middle of the next.
TEST(Rollout, EveryPieceOfAJournalGivesTheStateOfThatMoment)
{
    RolloutBench bench;
    std::vector<RolloutState> states;
    bench.onEvent = [&](const RolloutEvent &) { states.push_back(bench.rollout->state()); };
    bench.start(bench.plan(u"upgrade"_s), 30s);
    states.push_back(bench.rollout->state()); // Started came before anybody listened
    ASSERT_TRUE(bench.run());
    QFile file(bench.path);
    ASSERT_TRUE(file.open(QFile::ReadOnly));
    const QList<QByteArray> lines = file.readAll().split('\n');
    ASSERT_EQ(static_cast<std::size_t>(lines.size()), states.size() + 1);
    QByteArray text;
    constexpr std::size_t Stride = 9; // each takes reading the whole plan again
    for (std::size_t i = 0; i < states.size(); ++i) {
        text += lines[static_cast<qsizetype>(i)] + '\n';
        if (i % Stride != 0)
            continue;
        const QByteArray &next = lines[static_cast<qsizetype>(i) + 1];
        for (const qsizetype part : {qsizetype(0), next.size() / 2}) {
            const QString path = bench.folder.filePath(u"%1-%2.journal"_s.arg(i).arg(part));
            QFile copy(path);
            ASSERT_TRUE(copy.open(QFile::WriteOnly));
            copy.write(text + next.first(part));
            copy.close();
            auto continued = Rollout::continueFrom(path, bench.cluster.bench.file, bench.cluster.clock, bench.options);
            ASSERT_TRUE(continued) << continued.error().message.toStdString();
            EXPECT_EQ(continued.value()->state(), states[i]) << i;
            EXPECT_TRUE(Journal::read(path)) << "what was cut off is gone";
            copy.remove();
        }
    }
}

TEST(Rollout, AColleagueGoesOnWithTheJournal)
{
    RolloutBench bench;
    bench.start(bench.plan(u"upgrade"_s), 30s);
    for (int i = 0; i < 20; ++i)
        bench.turn();
    const QString copy = bench.folder.filePath(u"from-ann.journal"_s);
    ASSERT_TRUE(QFile::copy(bench.path, copy));
    bench.rollout.reset();
    bench.options.person = u"bob@laptop"_s;
    bench.continueFrom(copy);
    ASSERT_TRUE(bench.run()) << placeOf(*bench.rollout).toStdString();
    EXPECT_EQ(bench.rollout->state().people, (QStringList{u"ann@desk"_s, u"bob@laptop"_s}));

    ClusterFile other = bench.cluster.bench.file;
    other.nodes.front().name = u"elsewhere"_s;
    bench.rollout.reset();
    EXPECT_TRUE(Rollout::continueFrom(copy, other, bench.cluster.clock, bench.options)) << "a finished one opens";
    const auto refused = Rollout::continueFrom(bench.path, other, bench.cluster.clock, bench.options);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, u"rollout.other_cluster");
}

TEST(Rollout, OneProcessAtATime)
{
    RolloutBench bench;
    bench.start(bench.plan(u"restart"_s));
    const auto second = Rollout::continueFrom(bench.path, bench.cluster.bench.file, bench.cluster.clock, bench.options);
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().code, u"journal.in_use");
    const auto over =
        Rollout::start(bench.plan(u"restart"_s), *bench.cluster.last, bench.path, bench.cluster.clock, bench.options);
    ASSERT_FALSE(over);
    EXPECT_EQ(over.error().code, u"journal.exists");
}

/// Runs until a step is in hand and its commands may be run.
void runTo(RolloutBench &bench, const QString &step)
{
    for (int i = 0; i < 300; ++i) {
        const ProcedureStep *current = bench.rollout->state().current();
        if (current && current->id == step && bench.rollout->state().phase != RolloutPhase::Entering)
            return;
        bench.turn();
    }
    FAIL() << placeOf(*bench.rollout).toStdString();
}

TEST(Rollout, PausedItGoesNoFurther)
{
    RolloutBench bench;
    bench.start(bench.plan(u"restart"_s), 30s);
    runTo(bench, u"app1.stop"_s);
    ASSERT_TRUE(bench.rollout->pause(u"lunch"_s));
    EXPECT_FALSE(bench.rollout->pause());
    for (int i = 0; i < 10; ++i)
        bench.turn();
    EXPECT_EQ(bench.rollout->state().current()->id, u"app1.stop");
    EXPECT_TRUE(bench.rollout->gates().back().result.holds()) << "gates are judged all the same";
    ASSERT_TRUE(bench.rollout->resume());
    EXPECT_NE(bench.rollout->state().current()->id, u"app1.stop") << "at once: it holds";
    EXPECT_TRUE(bench.run());
}

TEST(Rollout, AnOverrideNeedsAReasonAndStaysToTheEnd)
{
    RolloutBench bench;
    bench.cluster.doesProxyTell = false;
    bench.start(bench.plan(u"restart"_s), 30s);
    ASSERT_TRUE(bench.vouchForOthers());
    runTo(bench, u"app1.drain"_s);
    bench.turn();
    bench.turn();
    const QString gate = u"app1.drain.out-of-proxy"_s;
    const Result<void> silent = bench.rollout->overrideGate(gate, u"  ok "_s);
    ASSERT_FALSE(silent);
    EXPECT_EQ(silent.error().code, u"rollout.reason");
    EXPECT_FALSE(bench.rollout->overrideGate(u"app1.stop.stopped"_s, u"another step's gate"_s));
    ASSERT_TRUE(bench.rollout->overrideGate(
        gate, u"The balancer's page shows it as drained, token=xoxb-1234567890-abcdefghijklmnop"_s));
    ASSERT_EQ(bench.rollout->state().overrides.size(), 1U);
    EXPECT_FALSE(bench.rollout->state().overrides[0].reason.contains(u"abcdefghijklmnop"))
        << bench.rollout->state().overrides[0].reason.toStdString();
    // What cannot be seen may be confirmed instead.
    for (int i = 0; i < 300 && !bench.rollout->state().isOver(); ++i) {
        bench.turn();
        const std::vector<GateStatus> gates = bench.rollout->gates();
        for (const GateStatus &each : gates) {
            if (each.result.isForPerson && !each.passes())
                std::ignore = bench.rollout->confirm(each.gate.id);
        }
    }
    ASSERT_EQ(bench.rollout->state().phase, RolloutPhase::Completed) << placeOf(*bench.rollout).toStdString();
    const QJsonObject report = reportJson(bench.rollout->state(), bench.cluster.clock.utc());
    EXPECT_EQ(report.value("overrides"_L1).toArray().size(), 1);
    const QString page = reportHtml(bench.rollout->state(), bench.cluster.clock.utc());
    EXPECT_TRUE(page.contains(u"balancer&#39;s"_s) || page.contains(u"balancer's"_s));
    EXPECT_TRUE(page.contains(u"confirmed, not proven"_s));
}

TEST(Rollout, WhatIsSeenCannotBeConfirmed)
{
    RolloutBench bench;
    bench.start(bench.plan(u"restart"_s), 30s);
    runTo(bench, u"app1.drain"_s);
    const Result<void> refused = bench.rollout->confirm(u"app1.drain.out-of-proxy"_s);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, u"rollout.seen");
}

TEST(Rollout, AnyRedBeginsTheQuietTimeAnew)
{
    RolloutBench bench(3);
    bench.start(bench.plan(u"restart"_s), 120s);
    runTo(bench, u"app1.soak"_s);
    for (int i = 0; i < 4; ++i)
        bench.turn();
    ASSERT_EQ(bench.rollout->state().phase, RolloutPhase::Soaking);
    EXPECT_LT(*bench.rollout->soakLeft(), 120s);
    bench.cluster.node(u"app3"_s).hasDatabase = false; // another one: that is no work of ours
    bench.turn();
    EXPECT_EQ(*bench.rollout->soakLeft(), 120s);
    bench.cluster.node(u"app3"_s).hasDatabase = true;
    bench.turn();
    for (int i = 0; i < 7; ++i)
        bench.turn();
    EXPECT_EQ(bench.rollout->state().current()->id, u"app1.soak") << "105 s of quiet are not 120";
    bench.turn();
    EXPECT_NE(bench.rollout->state().current()->id, u"app1.soak");
    const auto disturbed = std::count_if(bench.events.begin(), bench.events.end(), [](const RolloutEvent &event) {
        return event.kind == RolloutEvent::Kind::Disturbed;
    });
    EXPECT_EQ(disturbed, 1);
}

TEST(Rollout, NobodyWatchedIsNoQuietTime)
{
    RolloutBench bench;
    bench.start(bench.plan(u"restart"_s), 120s);
    runTo(bench, u"app1.soak"_s);
    bench.turn();
    bench.cluster.clock.advance(10min);
    bench.turn();
    EXPECT_EQ(bench.rollout->state().current()->id, u"app1.soak");
    EXPECT_GE(*bench.rollout->soakLeft(), 105s);
}

TEST(Rollout, APulledImageIsNoStepOfTheWayBack)
{
    RolloutBench bench(2, [](ClusterFile &file) { file.install = {.kind = InstallSettings::Kind::Docker}; });
    bench.start(bench.plan(u"upgrade"_s), 30s);
    ASSERT_TRUE(bench.reach(u"app1.stop"_s));
    const ProcedurePlan back = planRollback(bench.rollout->state(), *bench.cluster.last).value();
    EXPECT_EQ(back.request.undo, lines("app1.stop", "app1.drain"));

    ProcedureRequest older = back.request;
    older.undo << u"all.prepare"_s;
    EXPECT_EQ(
        ProcedureBook::builtIn(u"mattermost"_s).value().plan(bench.cluster.bench.file, older).value().steps.size(),
        back.steps.size());
}

TEST(Rollout, AbortSaysWhatRemainsToBeUndone)
{
    RolloutBench bench;
    bench.start(bench.plan(u"upgrade"_s), 30s);
    const auto undo = [&bench] {
        QStringList ids;
        for (const ProcedureStep *step : bench.rollout->remainingUndo())
            ids.append(step->id);
        return ids;
    };
    runTo(bench, u"app1.stop"_s);
    bench.withheld.insert(GateKind::Proved);
    runTo(bench, u"app1.replace"_s);
    bench.withheld.clear();
    EXPECT_EQ(undo(), lines("app1.replace", "app1.stop", "app1.drain", "all.prepare"));
    runTo(bench, u"app1.soak"_s);
    const QStringList whole =
        lines("app1.undrain", "app1.start", "app1.replace", "app1.stop", "app1.drain", "all.prepare");
    EXPECT_EQ(undo(), whole) << "it serves again: first out of the proxy";
    ASSERT_TRUE(bench.rollout->abort(u"the search is broken"_s));
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Aborted);
    EXPECT_EQ(undo(), whole);
    EXPECT_FALSE(bench.rollout->resume()) << "what is over is over";
    EXPECT_TRUE(bench.rollout->expectations().isEmpty());
}

TEST(Rollout, TellsTheWatchWhatIsExpected)
{
    RolloutBench bench(3);
    bench.start(bench.plan(u"upgrade"_s), 30s);
    EXPECT_TRUE(bench.rollout->expectations().isEmpty());
    runTo(bench, u"app1.drain"_s);
    PlannedWork expected = bench.rollout->expectations();
    ASSERT_EQ(expected.drains.size(), 1U);
    EXPECT_EQ(expected.drains[0].node, u"app1");
    EXPECT_TRUE(expected.works.empty());
    EXPECT_FALSE(expected.upgrade);
    runTo(bench, u"app1.start"_s);
    expected = bench.rollout->expectations();
    ASSERT_EQ(expected.works.size(), 1U);
    EXPECT_EQ(expected.works[0].node, u"app1");
    EXPECT_GT(expected.works[0].until, bench.cluster.clock.utc());
    ASSERT_TRUE(expected.upgrade);
    EXPECT_EQ(expected.upgrade->from, u"10.11.2");
    EXPECT_EQ(expected.upgrade->to, u"10.12.0");
    const QDateTime since = expected.upgrade->since;
    runTo(bench, u"app2.drain"_s);
    expected = bench.rollout->expectations();
    ASSERT_TRUE(expected.upgrade);
    EXPECT_EQ(expected.upgrade->since, since) << "the limit is that of the whole upgrade";
    EXPECT_TRUE(expected.works.empty());
    EXPECT_EQ(expected.drains.size(), 1U);
}

TEST(Rollout, AfterTheFirstNodeItTellsHowLongTheRestTakes)
{
    RolloutBench bench(3);
    bench.start(bench.plan(u"upgrade"_s), 30s);
    runTo(bench, u"app1.soak"_s);
    EXPECT_FALSE(bench.rollout->timeLeft());
    runTo(bench, u"app2.drain"_s);
    const QDateTime from = bench.cluster.clock.utc();
    const std::optional<TimeRange> left = bench.rollout->timeLeft();
    ASSERT_TRUE(left);
    ASSERT_TRUE(bench.run());
    const Milliseconds took(from.msecsTo(bench.rollout->state().endedAt));
    EXPECT_LT(left->least, took);
    EXPECT_GT(left->most + 60s, took) << "the check at the end is not of any node";
    EXPECT_FALSE(bench.rollout->timeLeft());
}

TEST(Rollout, TheReportTellsHowLongEachNodeWasAway)
{
    RolloutBench bench;
    bench.start(bench.plan(u"upgrade"_s), 30s);
    ASSERT_TRUE(bench.run());
    const std::vector<NodeAbsence> absences = absencesOf(bench.rollout->state(), bench.cluster.clock.utc());
    ASSERT_EQ(absences.size(), 2U);
    for (const NodeAbsence &each : absences) {
        EXPECT_GT(each.down, 0s);
        EXPECT_GT(each.outOfProxy, each.down);
        EXPECT_LT(each.outOfProxy, 10min);
        EXPECT_TRUE(each.isOver);
    }
    const QJsonObject report = reportJson(bench.rollout->state(), bench.cluster.clock.utc());
    EXPECT_EQ(report.value("phase"_L1), u"completed"_s);
    EXPECT_EQ(report.value("people"_L1).toArray(), (QJsonArray{u"ann@desk"_s}));
    int gates = 0;
    const QJsonArray steps = report.value("steps"_L1).toArray();
    for (const auto &step : steps) {
        const QJsonArray of = step.toObject().value("gates"_L1).toArray();
        for (const auto &gate : of) {
            ++gates;
            EXPECT_EQ(gate.toObject().value("verdict"_L1), u"holds"_s);
            EXPECT_FALSE(gate.toObject().value("evidence"_L1).toString().isEmpty());
        }
    }
    EXPECT_GT(gates, 40);
}

TEST(Rollout, TheReportIsTextWhateverTheNodesSay)
{
    RolloutBench bench;
    ProcedurePlan plan = bench.plan(u"capture"_s);
    plan.title.text = u"<script>alert(1)</script>"_s;
    plan.cluster = u"<img src=x>"_s;
    bench.start(plan);
    bench.turn();
    ASSERT_TRUE(bench.rollout->abort(u"<b>why</b> it ended"_s));
    const QString page = reportHtml(bench.rollout->state(), bench.cluster.clock.utc());
    for (const auto &text : {"<script", "<img", "<b>"})
        EXPECT_FALSE(page.contains(QLatin1StringView(text))) << text;
    EXPECT_TRUE(page.contains(u"&lt;b&gt;why"));
}

TEST(Rollout, WithoutTheJournalNothingHappens)
{
    RolloutBench bench;
    const QString path = bench.folder.filePath(u"no/such/folder.journal"_s);
    const auto begun = Rollout::start(bench.plan(u"restart"_s), *bench.cluster.last, path, bench.cluster.clock, {});
    ASSERT_FALSE(begun);
    EXPECT_EQ(begun.error().code, u"journal.unwritable");
}

} // namespace
} // namespace rollcall::test
