// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A step that nobody carries out must not end, in any procedure on any kind of site.
#include "RolloutBench.h"
#include "guide/procedure/BookFiles.h"
#include "guide/rollout/Rollback.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>

namespace rollcall::test {
namespace {

/// What the gates of earlier steps have shown. It starts with a cluster that serves.
class ShownState
{
public:
    /// Whether the gate asks for something that was not so before.
    bool changesWith(const Gate &gate)
    {
        switch (gate.kind) {
        case GateKind::Confirmed:
        case GateKind::Proved:
        case GateKind::BackgroundMigrations:
        case GateKind::Restarted:
            return true;
        case GateKind::Stopped:
        case GateKind::Healthy:
            return set(gate.nodes, u"stopped"_s, gate.kind == GateKind::Stopped);
        case GateKind::OutOfProxy:
        case GateKind::InProxy:
            return set(gate.nodes, u"out"_s, gate.kind == GateKind::OutOfProxy);
        case GateKind::ProxyDown:
        case GateKind::ProxyUp:
            return set({u"proxy"_s}, u"stopped"_s, gate.kind == GateKind::ProxyDown);
        case GateKind::PrimaryStopped:
        case GateKind::CaughtUp:
            return set({gate.expected}, u"stopped"_s, gate.kind == GateKind::PrimaryStopped);
        case GateKind::PluginOff:
        case GateKind::PluginOn:
            return set({gate.expected}, u"disabled"_s, gate.kind == GateKind::PluginOff);
        case GateKind::ConfigurationChanged:
            return set(gate.nodes, u"changed"_s, true);
        case GateKind::Promoted:
        case GateKind::RolledOut:
            return !gate.expected.isEmpty() && set({gate.expected}, u"reached"_s, true);
        default: // follows from one of those, or holds all along
            return false;
        }
    }

    bool set(const QStringList &subjects, const QString &aspect, bool isSo)
    {
        bool isNews = false;
        for (const QString &subject : subjects)
            isNews |= std::exchange(m_facts[{subject, aspect}], isSo) != isSo;
        return isNews;
    }

private:
    std::map<std::pair<QString, QString>, bool> m_facts;
};

void expectEffects(const ProcedurePlan &plan, ShownState &shown)
{
    for (const ProcedureStep &step : plan.steps) {
        bool showsEffect = false;
        for (const Gate &gate : step.exit)
            showsEffect |= shown.changesWith(gate);
        EXPECT_TRUE(showsEffect || step.by == ProcedureStep::Performer::Program)
            << qPrintable(plan.request.procedure) << ' ' << qPrintable(plan.strategy) << ' ' << qPrintable(step.id);
    }
}

ClusterFile siteWith(const QString &product, const QByteArray &keys)
{
    ClusterFile file =
        ClusterFile::parse(R"({"schema": 1, "name": "chat", "publicUrl": "http://10.0.0.9", )" + keys + '}', {})
            .value();
    file.product = product;
    file.database.servers = {{u"db1"_s, u"10.0.1.1"_s}, {u"db2"_s, u"10.0.1.2"_s}};
    return file;
}

TEST(StepEffect, EveryStepAndItsWayBackWaitForSomethingNew)
{
    const QByteArray one = R"("nodes": [{"name": "a", "url": "http://10.0.0.1"})";
    const QByteArray two = one + R"(, {"name": "b", "url": "http://10.0.0.2"})";
    const QByteArray compose = R"(], "install": {"service": "chat", "composeFiles": ["/d/c.yml"]})";
    const QByteArrayList sites{
        two + R"(], "install": {"service": "chat"})", two + R"(], "install": {"service": "chat", "kind": "package"})",
        two + compose, one + compose, R"("kubernetes": {"context": "c", "namespace": "n", "selector": "app=chat"})"};
    ProcedureRequest request{.from = u"11.7.1"_s,
                             .to = u"11.7.9"_s,
                             .node = u"b"_s,
                             .keys = {u"SqlSettings.Trace"_s},
                             .values = {{u"oldPrimary"_s, u"db1"_s},
                                        {u"newPrimary"_s, u"db2"_s},
                                        {u"hasStandbys"_s, u"yes"_s},
                                        {u"reboots"_s, u"yes"_s},
                                        {u"command"_s, u"true"_s},
                                        {u"hasOperator"_s, u"no"_s},
                                        {u"plugin"_s, u"zoom"_s},
                                        {u"stamp"_s, u"20270105T120000Z"_s},
                                        {u"pgFrom"_s, u"13"_s},
                                        {u"pgTo"_s, u"17"_s}}};
    for (const QString &name :
         u"standbyNames standbyCount standbyList workload container repository oldImage replicas newestPod"_s.split(
             u' '))
        request.values.insert(name, u"1"_s);
    for (const QString &product : ProcedureBook::builtInProducts()) {
        const ProcedureBook book = ProcedureBook::builtIn(product).value();
        QSet<QString> checked;
        for (const QByteArray &keys : sites) {
            const ClusterFile file = siteWith(product, keys);
            for (const QString &procedure : book.procedures()) {
                for (const QString &strategy : book.strategies(procedure) + QStringList{QString()}) {
                    request.procedure = procedure;
                    request.strategy = strategy;
                    const Result<ProcedurePlan> plan = book.plan(file, request);
                    if (!plan)
                        continue;
                    checked.insert(procedure + u' ' + plan.value().strategy);
                    ShownState shown;
                    shown.set({u"b"_s}, u"out"_s, procedure == u"add-node" || procedure == u"undrain");
                    shown.set({u"b"_s}, u"stopped"_s, procedure == u"start");
                    expectEffects(plan.value(), shown);
                    RolloutState done;
                    done.plan = std::make_shared<const ProcedurePlan>(plan.value());
                    const QDateTime then = QDateTime::fromSecsSinceEpoch(1);
                    done.times.assign(done.plan->steps.size(), {then, then, then});
                    ProcedureRequest back = done.plan->request;
                    for (const ProcedureStep *step : stepsToUndo(done))
                        back.undo.append(step->id);
                    if (!back.undo.isEmpty() && procedure != u"database-failover") // a promotion is final
                        expectEffects(book.plan(file, back).value(), shown);
                }
            }
        }
        QFile source(u":/procedures/%1.json"_s.arg(product));
        ASSERT_TRUE(source.open(QFile::ReadOnly));
        const QJsonObject whole = procedures::withInherited(QJsonDocument::fromJson(source.readAll()).object());
        EXPECT_EQ(checked.size(), whole[u"procedures"].toArray().size()) << qPrintable(product);
    }
}

TEST(StepEffect, ARemovalWaitsUntilTheServiceIsDisabled)
{
    RolloutBench bench(3);
    bench.start(bench.plan(u"remove-node"_s));
    ASSERT_TRUE(bench.reach(u"app2.disable"_s));
    for (int i = 0; i < 10; ++i)
        bench.look();
    ASSERT_FALSE(bench.rollout->state().isOver());
    EXPECT_TRUE(bench.run());
}

} // namespace
} // namespace rollcall::test
