// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/Gate.h"

#include "guide/gates/Judging.h"
#include "guide/gates/PluginCalls.h"
#include "guide/soak/Hold.h"
#include "health/model/Databases.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;
using Verdict = GateResult::Verdict;

namespace {

struct Row
{
    GateKind kind;
    QLatin1StringView name;
};
constexpr std::array<Row, 33> rows{{
    {GateKind::Stopped, "stopped"_L1},
    {GateKind::Restarted, "restarted"_L1},
    {GateKind::Healthy, "healthy"_L1},
    {GateKind::Version, "version"_L1},
    {GateKind::SameConfiguration, "same-configuration"_L1},
    {GateKind::ConfigurationChanged, "configuration-changed"_L1},
    {GateKind::Migrations, "migrations"_L1},
    {GateKind::BackgroundMigrations, "background-migrations"_L1},
    {GateKind::InCluster, "in-cluster"_L1},
    {GateKind::LeftCluster, "left-cluster"_L1},
    {GateKind::Goroutines, "goroutines"_L1},
    {GateKind::OutOfProxy, "out-of-proxy"_L1},
    {GateKind::InProxy, "in-proxy"_L1},
    {GateKind::Drained, "drained"_L1},
    {GateKind::Clocks, "clocks"_L1},
    {GateKind::ProxyDown, "proxy-down"_L1},
    {GateKind::ProxyUp, "proxy-up"_L1},
    {GateKind::UsersServed, "users-served"_L1},
    {GateKind::Confirmed, "confirmed"_L1},
    {GateKind::Proved, "proved"_L1},
    {GateKind::CaughtUp, "caught-up"_L1},
    {GateKind::NoWriters, "no-writers"_L1},
    {GateKind::PrimaryStopped, "primary-stopped"_L1},
    {GateKind::NoOtherPrimary, "no-other-primary"_L1},
    {GateKind::Promoted, "promoted"_L1},
    {GateKind::RolledOut, "rolled-out"_L1},
    {GateKind::NoWorse, "no-worse"_L1},
    {GateKind::SafeToStart, "safe-to-start"_L1},
    {GateKind::NoOpenTransactions, "no-open-transactions"_L1},
    {GateKind::PluginOff, "plugin-off"_L1},
    {GateKind::PluginOn, "plugin-on"_L1},
    {GateKind::CallsCounted, "calls-counted"_L1},
    {GateKind::CallsJudged, "calls-judged"_L1},
}};

GateResult judged(const gates::Judging &judging)
{
    static const PluginCalls uncounted;
    const PluginCalls &calls = judging.context.calls ? *judging.context.calls : uncounted;
    switch (judging.gate.kind) {
    case GateKind::Stopped:
        return judging.state.file->kubernetes ? gates::ofWorkload(judging) : judging.eachNode(gates::stopped);
    case GateKind::RolledOut:
        return gates::ofWorkload(judging);
    case GateKind::NoWorse:
        return judging.context.trial
                   ? soak::resultOf(*judging.context.trial)
                   : gates::result(Verdict::Unknown,
                                   QT_TRANSLATE_NOOP("Wording", "Too few requests were seen to compare any activity."));
    case GateKind::SafeToStart:
        return gates::safeToStart(judging);
    case GateKind::NoOpenTransactions:
        return gates::noOpenTransactions(judging);
    case GateKind::PluginOff:
    case GateKind::PluginOn:
        return judging.eachNode(gates::pluginSwitched);
    case GateKind::CallsCounted:
        return calls.counted(judging.gate);
    case GateKind::CallsJudged:
        return calls.judged(judging.gate, judging.state, judging.context.since.value_or(judging.state.at));
    case GateKind::Restarted:
        return judging.eachNode(gates::restarted);
    case GateKind::Healthy:
        return judging.eachNode(gates::healthy);
    case GateKind::Version:
        return judging.eachNode(gates::version);
    case GateKind::SameConfiguration:
        return gates::sameConfiguration(judging);
    case GateKind::ConfigurationChanged:
        return judging.eachNode(gates::configurationChanged);
    case GateKind::Migrations:
        return gates::migrations(judging);
    case GateKind::BackgroundMigrations:
        return gates::backgroundMigrations(judging);
    case GateKind::InCluster:
        return judging.eachNode(gates::inCluster);
    case GateKind::LeftCluster:
        return judging.eachNode(gates::leftCluster);
    case GateKind::Goroutines:
        return judging.eachNode(gates::goroutines);
    case GateKind::OutOfProxy:
        return gates::outOfProxy(judging);
    case GateKind::InProxy:
        return gates::inProxy(judging);
    case GateKind::Drained:
        return judging.eachNode(gates::drained);
    case GateKind::Clocks:
        return judging.eachNode(gates::clock);
    case GateKind::ProxyDown:
        return gates::proxyDown(judging);
    case GateKind::ProxyUp:
        return gates::proxyUp(judging);
    case GateKind::UsersServed:
        return gates::usersServed(judging);
    case GateKind::CaughtUp:
    case GateKind::NoWriters:
    case GateKind::PrimaryStopped:
    case GateKind::NoOtherPrimary:
    case GateKind::Promoted:
        return gates::ofDatabase(judging);
    case GateKind::Confirmed:
    case GateKind::Proved:
        return judging.gate.proof == ProofKind::Checkpoint ? gates::replayedToTheEnd(judging) : gates::stated(judging);
    }
    return {};
}

bool isOfPerson(GateKind kind)
{
    return kind == GateKind::Confirmed || kind == GateKind::Proved;
}

} // namespace

bool needsPeers(GateKind kind)
{
    using enum GateKind;
    return std::ranges::count(std::array{SameConfiguration, InCluster, LeftCluster, Goroutines, Clocks, InProxy},
                              kind) > 0;
}

QString gateKindName(GateKind kind)
{
    for (const Row &row : rows) {
        if (row.kind == kind)
            return row.name;
    }
    return {};
}

std::optional<GateKind> gateKindFromName(QStringView name)
{
    for (const Row &row : rows) {
        if (row.name == name)
            return row.kind;
    }
    return std::nullopt;
}

QString verdictName(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Holds:
        return u"holds"_s;
    case Verdict::NotYet:
        return u"not-yet"_s;
    case Verdict::Unknown:
        return u"unknown"_s;
    }
    return {};
}

Baseline baselineOf(const ClusterState &state)
{
    Baseline baseline;
    for (const TargetStatePtr &target : state.targets) {
        if (!target->settings.isNode())
            continue;
        NodeBefore before{target->version.value_or(QString()), target->configHash.value_or(QString())};
        if (const SchemaFact *schema = current(target->facts.schema))
            before.migrations = schema->migrations;
        if (const ConfigFact *config = current(target->facts.config))
            before.configDigest = gates::digestOf(*config);
        if (const TargetState *primary = primaryOf(state))
            before.lastMigration = primary->facts.database->value.migration;
        baseline.emplace(target->settings.name, std::move(before));
    }
    return baseline;
}

GateResult evaluateGate(const Gate &gate, const ClusterState &state, const GateContext &context)
{
    const Gate present = gates::withPresentPods(gate, state);
    const gates::Judging judging(present, state, context);
    if (isOfPerson(gate.kind))
        return judged(judging);
    const bool needsWatch = gate.kind != GateKind::NoWorse; // a gap in watching ends no hold
    if (needsWatch && state.isPaused)
        return gates::result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "The watch is paused."));
    if (needsWatch && state.isOffline)
        return gates::result(Verdict::Unknown,
                             QT_TRANSLATE_NOOP("Wording", "This computer has no connection to the cluster."));
    GateResult result = judged(judging);
    // A person's word counts only where nothing can be seen: it never outweighs what is.
    if (result.verdict == Verdict::Unknown && result.isForPerson && context.statement) {
        const bool isOwnProof = context.statement->proof && gate.kind != GateKind::UsersServed;
        if (result.isDoubtful && !context.statement->isDespiteDoubt && !isOwnProof)
            return result;
        if (isOwnProof) {
            result = gates::stated(judging);
            result.isForPerson = gate.takesOutput() && !result.holds();
            return result;
        }
        result = gates::result(
            Verdict::Holds,
            context.statement->isWaiver
                ? QT_TRANSLATE_NOOP("Wording",
                                    "Not checked: Rollcall cannot see it, and {person} let the run go on without it.")
                : QT_TRANSLATE_NOOP("Wording", "{person} confirmed it; it cannot be seen from outside."),
            {{u"person"_s, context.statement->by}});
        result.isProven = false;
    }
    return result;
}

std::set<TargetId> wantedFor(const Gate &gate, const ClusterState &state, const GateContext &context)
{
    const GateResult result = evaluateGate(gate, state, context);
    if (result.holds() || result.isForPerson || isOfPerson(gate.kind))
        return {};
    const Gate present = gates::withPresentPods(gate, state);
    const gates::Judging judging(present, state, context);
    std::set<TargetId> wanted;
    switch (gate.kind) {
    case GateKind::Stopped:
        if (state.file->kubernetes)
            wanted.insert(state.file->workloadId());
        [[fallthrough]];
    case GateKind::Restarted:
    case GateKind::Version:
    case GateKind::Clocks:
    case GateKind::SafeToStart:
    case GateKind::Healthy:
    case GateKind::Migrations:
    case GateKind::Goroutines:
    case GateKind::Drained:
    case GateKind::PluginOff:
    case GateKind::PluginOn:
        for (const TargetState *node : judging.nodes) {
            if (node)
                wanted.insert(node->id);
        }
        break;
    case GateKind::RolledOut:
        if (state.file->kubernetes)
            wanted.insert(state.file->workloadId());
        break;
    case GateKind::SameConfiguration:
    case GateKind::ConfigurationChanged:
    case GateKind::InCluster:
    case GateKind::LeftCluster:
        for (const TargetStatePtr &target : state.targets) {
            if (target->settings.isNode() && target->facts.reachability.isLive())
                wanted.insert(target->id);
        }
        break;
    case GateKind::BackgroundMigrations:
        for (const TargetStatePtr &target : state.targets) {
            if (gates::awaitsBackgroundMigrations(judging, *target))
                wanted.insert(target->id);
        }
        break;
    case GateKind::OutOfProxy:
    case GateKind::InProxy:
    case GateKind::UsersServed:
    case GateKind::ProxyDown:
    case GateKind::ProxyUp:
        if (judging.proxy)
            wanted.insert(judging.proxy->id);
        break;
    case GateKind::CaughtUp:
    case GateKind::NoWriters:
    case GateKind::PrimaryStopped:
    case GateKind::NoOtherPrimary:
    case GateKind::NoOpenTransactions:
    case GateKind::Promoted:
        for (const TargetStatePtr &server : databasesOf(state))
            wanted.insert(server->id);
        break;
    case GateKind::CallsCounted:
    case GateKind::CallsJudged:
    case GateKind::NoWorse:
    case GateKind::Confirmed:
    case GateKind::Proved:
        break;
    }
    return wanted;
}

} // namespace rollcall
