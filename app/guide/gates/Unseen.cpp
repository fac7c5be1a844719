// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/Unseen.h"

#include "guide/gates/Judging.h"
#include "guide/gates/Stickiness.h"

#include <algorithm>

namespace rollcall::gates {

namespace {

/// Otherwise only the nodes' counters tell where it leads, and those need users.
bool doesProxyTell(const Judging &judging)
{
    if (!judging.proxy)
        return false;
    const auto isNamed = [](const auto &connection) { return connection.node.isValid(); };
    const auto &connections = judging.proxy->httpConnections;
    return current(judging.proxy->facts.balancer) ||
           (!connections.empty() && std::ranges::all_of(connections, isNamed) &&
            stickyNodeOf(judging.state).isEmpty() && !isStickyOnPurpose(*judging.state.file));
}

} // namespace

bool mayBeUnseen(GateKind kind, const QStringList &nodes, const ClusterState &state)
{
    const Gate gate{.kind = kind, .nodes = nodes};
    const GateContext anyTime;
    const Judging judging(gate, state, anyTime);
    // A node that is down shows nothing now, but will be like the others.
    std::vector<const TargetState *> live;
    for (const TargetStatePtr &target : state.targets) {
        if (target->settings.isNode() && target->facts.reachability.isLive() &&
            (target->settings.isPod() || nodes.contains(target->settings.name)))
            live.push_back(target.get());
    }
    const auto anyLacks = [&live](auto &&has) { return live.empty() || !std::ranges::all_of(live, has); };
    switch (kind) {
    case GateKind::InProxy:
    case GateKind::UsersServed:
        return !doesProxyTell(judging);
    case GateKind::ProxyUp:
    case GateKind::ProxyDown:
        return !judging.proxy;
    case GateKind::Drained:
    case GateKind::Goroutines:
        return anyLacks([](const TargetState *node) { return current(node->facts.metrics) != nullptr; });
    case GateKind::Migrations:
        return anyLacks([](const TargetState *node) {
            const SchemaFact *schema = current(node->facts.schema);
            return schema && !schema->migrations.empty();
        });
    case GateKind::InCluster:
    case GateKind::LeftCluster:
        return anyLacks([](const TargetState *node) { return node->listed && node->listed->strangers.empty(); });
    case GateKind::SameConfiguration:
        return anyLacks([](const TargetState *node) { return node->configHash || current(node->facts.config); });
    default:
        return false;
    }
}

} // namespace rollcall::gates
