// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "SimulatedCluster.h"
#include "guide/gates/Stickiness.h"
#include "guide/rollout/Rollout.h"
#include "incidents/IncidentTracker.h"

#include <QTemporaryDir>

namespace rollcall::test {

/// What the backup's check prints of a dump made at that moment.
inline QString listingOfDump(const QDateTime &utc)
{
    return u";\n; Archive created at %1 UTC\n;     dbname: mattermost\n;     TOC Entries: 3\n;\n"
           "215; 1259 16390 TABLE public posts mmuser\n3456; 0 16390 TABLE DATA public posts mmuser\n"
           "The whole dump was read.\n"_s.arg(utc.toString(u"yyyy-MM-dd HH:mm:ss"_s));
}

/// A whole rollout: the simulated cluster, and a person who does what the steps say. A test withholds one condition.
class RolloutBench
{
public:
    explicit RolloutBench(int nodes = 2, const SimulatedCluster::Describe &describe = {}) : cluster(nodes, describe) {}

    ProcedurePlan plan(const QString &procedure, const QString &strategy = {})
    {
        ProcedureRequest request;
        request.procedure = procedure;
        request.strategy = strategy;
        request.from = u"10.11.2"_s;
        request.to = u"10.12.0"_s;
        request.keys = {u"TeamSettings.MaxUsersPerTeam"_s};
        request.node = u"app2"_s;
        if (const QString sticky = cluster.last ? gates::stickyNodeOf(*cluster.last) : QString(); !sticky.isEmpty())
            request.values.insert(gates::StickyNode, sticky);
        const Result<ProcedureBook> book = ProcedureBook::builtIn(u"mattermost"_s);
        EXPECT_TRUE(book) << (book ? "" : book.error().message.toStdString());
        const Result<ProcedurePlan> made = book.value().plan(cluster.bench.file, request);
        EXPECT_TRUE(made) << (made ? "" : made.error().message.toStdString());
        return made.value();
    }

    void start(ProcedurePlan made, Milliseconds soak = 60s)
    {
        options.soak = soak;
        options.person = u"ann@desk"_s;
        auto begun = Rollout::start(std::move(made), *cluster.sweep(), path, cluster.clock, options);
        ASSERT_TRUE(begun) << begun.error().message.toStdString();
        take(std::move(begun).value());
    }
    void continueFrom(const QString &from)
    {
        auto continued = Rollout::continueFrom(from, cluster.bench.file, cluster.clock, options);
        ASSERT_TRUE(continued) << continued.error().message.toStdString();
        take(std::move(continued).value());
    }
    void take(std::unique_ptr<Rollout> other)
    {
        rollout = std::move(other);
        QObject::connect(rollout.get(), &Rollout::happened, rollout.get(), [this](const RolloutEvent &event) {
            events.push_back(event);
            if (onEvent)
                onEvent(event);
        });
    }

    /// A watch that knows what is being done sees the cluster once more.
    void look()
    {
        cluster.bench.evaluator().expect(rollout->expectations());
        show(cluster.sweep());
    }
    void show(const ClusterStatePtr &state)
    {
        incidents.take(*state);
        incidents.attachTo(*state);
        rollout->observe(state);
    }

    IncidentTracker incidents;
    /// The same, then what the person does by then.
    void turn()
    {
        look();
        act();
    }
    /// Whether it came to its end.
    bool run(int turns = 400)
    {
        for (int i = 0; i < turns && !rollout->state().isOver(); ++i)
            turn();
        return rollout->state().phase == RolloutPhase::Completed;
    }

    /// Until this step has begun; its commands are not run.
    bool reach(const QString &step)
    {
        for (int i = 0; i < 400 && !rollout->state().isOver(); ++i) {
            look();
            if (rollout->state().current() && rollout->state().current()->id == step &&
                rollout->state().phase != RolloutPhase::Entering)
                return true;
            act();
        }
        return false;
    }

    /// Where the proxy cannot be seen: waits for the question whether the others get users, and says yes.
    bool vouchForOthers()
    {
        for (int i = 0; i < 10 && !rollout->question(); ++i)
            look();
        const GateStatus *asked = rollout->question();
        return asked && asked->gate.kind == GateKind::UsersServed && rollout->confirm(QString(asked->gate.id));
    }

    /// The commands of the step in hand, once; and the answers to what it asks.
    void act()
    {
        const RolloutState &state = rollout->state();
        const ProcedureStep *step = state.current();
        if (!step)
            return;
        if (state.phase != RolloutPhase::Entering && done.insert(step->id).second)
            perform(step->id.section(u'.', -1), step->nodes.isEmpty() ? state.plan->nodes : step->nodes);
        const std::vector<GateStatus> gates = rollout->gates();
        for (const GateStatus &each : gates) {
            if (rollout->state().current() != step || each.passes() || withheld.contains(each.gate.kind) ||
                each.isEntry != (state.phase == RolloutPhase::Entering))
                continue;
            if (each.gate.kind == GateKind::Confirmed ||
                (each.gate.kind == GateKind::NoWorse && each.result.isForPerson))
                std::ignore = rollout->confirm(each.gate.id);
            else if (each.gate.kind == GateKind::Proved)
                std::ignore = rollout->prove(each.gate.id, outputFor(each.gate));
        }
    }

    QString outputFor(const Gate &gate) const
    {
        switch (gate.proof) {
        case ProofKind::DatabaseBackup:
            return listingOfDump(cluster.clock.utc());
        case ProofKind::Checksum:
            return u"mattermost-10.12.0-linux-amd64.tar.gz: OK\n"_s;
        case ProofKind::InstalledVersion:
            return u"Version: %1\nBuild Number: %1\n"_s.arg(gate.expected);
        case ProofKind::BackupVersion:
            return u"version=10.11.2\n"_s;
        case ProofKind::PostgresVersion:
            return gate.expected + u".4\n"_s;
        case ProofKind::MysqlBackup:
        case ProofKind::Losses:
            return u"Not in the backup: posts=3 files=1 accounts=0"_s;
        case ProofKind::SavedUploads:
        case ProofKind::StagedUploads:
        case ProofKind::RestoredUploads:
            return u"named=2\nstored=2\nmissing=0\nnewestMissing=0\nlost=0\n"_s;
        case ProofKind::DatabaseCopy:
            return u"tables=112\nrows=1376\nroles=2\nextensions=3\npostgresql="_s + gate.expected;
        case ProofKind::Census:
            return u"places=4\nsampled=5\ngone=0\nunsure=0\nunchanged=1\n"_s;
        case ProofKind::Connection:
            return u"connections=5\nwritten=yes\n"_s;
        case ProofKind::Output:
        case ProofKind::Checkpoint:
            break;
        case ProofKind::ProxyConfig:
            return u"nginx: configuration file /etc/nginx/nginx.conf test is successful\n"_s;
        }
        return {};
    }

    void perform(const QString &step, const QStringList &names)
    {
        const auto all = [&](auto &&change) {
            for (const QString &name : names)
                change(cluster.node(name));
        };
        using Node = SimulatedCluster::SimulatedNode;
        static const QMap<QString, QString> Opposites{{u"undo-drain"_s, u"undrain"_s},
                                                      {u"undo-undrain"_s, u"drain"_s},
                                                      {u"undo-stop"_s, u"start"_s},
                                                      {u"undo-stop-all"_s, u"start"_s},
                                                      {u"undo-start"_s, u"stop"_s},
                                                      {u"undo-stop-proxy"_s, u"start-proxy"_s},
                                                      {u"undo-start-proxy"_s, u"stop-proxy"_s}};
        if (Opposites.contains(step))
            perform(Opposites[step], names);
        else if (step == "undo-replace"_L1)
            all([](Node &node) { node.installed = u"10.11.2"_s; });
        else if (step == "drain"_L1)
            all([](Node &node) { node.isInProxy = false; });
        else if (step == "undrain"_L1 || step == "join-proxy"_L1)
            all([](Node &node) { node.isInProxy = true; });
        else if (step == "stop"_L1 || step == "stop-all"_L1)
            all([](Node &node) { node.isRunning = false; });
        else if (step == "replace"_L1)
            all([](Node &node) { node.installed = u"10.12.0"_s; });
        else if (step == "start"_L1 || step == "start-again"_L1 || step == "start-new"_L1 || step == "start-on-copy"_L1)
            all([this](Node &node) { cluster.start(node); });
        else if (step == "restart-kept"_L1)
            all([this](Node &node) {
                node.isRunning = false;
                cluster.start(node);
            });
        else if (step == "stop-proxy"_L1)
            cluster.isProxyRunning = false;
        else if (step == "start-proxy"_L1)
            cluster.isProxyRunning = true;
        else if (step == "edit-config"_L1 || step == "copy-config"_L1)
            all([](Node &node) { node.fileHash = u"h1"_s; });
        else if (step == "apply-config"_L1)
            all([this](Node &node) { node.fileHash = cluster.nodes.front().fileHash; });
        else if (step == "reload"_L1)
            all([](Node &node) { node.configHash = node.fileHash; });
        else if (step == "set-config"_L1)
            all([](Node &node) { node.configHash = node.fileHash = u"h1"_s; });
    }

    SimulatedCluster cluster;
    QTemporaryDir folder;
    QString path = folder.filePath(u"upgrade.journal"_s);
    Rollout::Options options;
    std::unique_ptr<Rollout> rollout;
    std::vector<RolloutEvent> events;
    std::function<void(const RolloutEvent &)> onEvent;
    std::set<QString> done;      ///< steps whose commands were run
    std::set<GateKind> withheld; ///< what the person does not say or do
};

} // namespace rollcall::test
