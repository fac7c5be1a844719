// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Which gates of steps that are done have to go on holding.
#include "guide/rollout/RolloutState.h"

#include <algorithm>
#include <set>

namespace rollcall {

namespace {

bool isLasting(GateKind kind)
{
    switch (kind) {
    case GateKind::Healthy:
    case GateKind::Version:
    case GateKind::SameConfiguration:
    case GateKind::ConfigurationChanged:
    case GateKind::InCluster:
        return true;
    case GateKind::Stopped:
    case GateKind::Restarted:
    case GateKind::Migrations:
    case GateKind::BackgroundMigrations:
    case GateKind::LeftCluster:
    case GateKind::Goroutines:
    case GateKind::OutOfProxy:
    case GateKind::InProxy:
    case GateKind::Drained:
    case GateKind::Clocks:
    case GateKind::ProxyDown:
    case GateKind::ProxyUp:
    case GateKind::UsersServed:
    case GateKind::CaughtUp:
    case GateKind::NoWriters:
    case GateKind::PrimaryStopped:
    case GateKind::NoOtherPrimary:
    case GateKind::Promoted:
    case GateKind::RolledOut:
    case GateKind::NoWorse:
    case GateKind::SafeToStart:
    case GateKind::NoOpenTransactions:
    case GateKind::PluginOff:
    case GateKind::PluginOn:
    case GateKind::CallsCounted:
    case GateKind::CallsJudged:
    case GateKind::Confirmed:
    case GateKind::Proved:
        return false;
    }
    return false;
}

bool has(const std::vector<Gate> &gates, const QString &id, bool isAnyKind)
{
    return std::any_of(gates.begin(), gates.end(),
                       [&](const Gate &gate) { return gate.id == id && (isAnyKind || isLasting(gate.kind)); });
}

} // namespace

const ProcedureStep *RolloutState::stepWith(const QString &gate) const
{
    const ProcedureStep *in = current();
    if (in && (has(in->entry, gate, true) || has(in->exit, gate, true)))
        return in;
    for (std::size_t i = 0; plan && i < step; ++i) {
        if (has(plan->steps[i].exit, gate, false))
            return &plan->steps[i];
    }
    return nullptr;
}

std::vector<Gate> RolloutState::lastingGates() const
{
    std::vector<Gate> lasting;
    std::set<std::pair<GateKind, QString>> known;
    std::set<QString> running; // by what was seen of them after they were stopped, if they were
    std::set<QString> down;
    if (const ProcedureStep *in = current(); in && times[step].begunAt.isValid()) {
        for (const Gate &gate : in->exit) {
            for (const QString &node : gate.nodes)
                known.emplace(gate.kind, node);
        }
    }
    for (const QString &node : plan->nodes) {
        if (phase == RolloutPhase::Entering && isBeingWorkedOn(node)) // entered again after the steps changed
            down.insert(node);
    }
    for (std::size_t i = step; i-- > 0;) {
        const std::vector<Gate> &exits = plan->steps[i].exit;
        for (const Gate &gate : exits) {
            for (const QString &node : gate.nodes) {
                if (gate.kind == GateKind::Stopped && !running.contains(node))
                    down.insert(node);
                if (gate.kind == GateKind::Healthy && !down.contains(node))
                    running.insert(node);
            }
        }
        for (const Gate &gate : exits) {
            if (!isLasting(gate.kind))
                continue;
            Gate part = gate;
            part.nodes.clear();
            for (const QString &node : gate.nodes) {
                if (!down.contains(node) && known.emplace(gate.kind, node).second)
                    part.nodes.append(node);
            }
            const bool isOverridden = std::any_of(overrides.begin(), overrides.end(),
                                                  [&gate](const GateOverride &each) { return each.gate == gate.id; });
            if (!part.nodes.isEmpty() && !isOverridden)
                lasting.push_back(std::move(part));
        }
    }
    return lasting;
}

} // namespace rollcall
