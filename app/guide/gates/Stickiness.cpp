// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/Stickiness.h"

#include "cluster/RuleSettings.h"
#include "guide/gates/Judging.h"

#include <algorithm>
#include <set>

namespace rollcall::gates {

QString stickyNodeOf(const ClusterState &state)
{
    const auto isUp = [](const TargetStatePtr &target) {
        return target->settings.isNode() && target->facts.reachability.isLive();
    };
    if (!state.file->hasProxy() || state.file->kubernetes || std::ranges::count_if(state.targets, isUp) < 2)
        return {};
    const TargetState &proxy = state.target(state.file->proxyId());
    const auto wanted = static_cast<std::size_t>(connectionsWanted(state));
    std::set<TargetId> reached;
    bool areEnough = false;
    for (const auto *connections : {&proxy.httpConnections, &proxy.websocketConnections}) {
        std::size_t named = 0;
        for (const ProxiedConnection &each : std::span(*connections).last(std::min(wanted, connections->size()))) {
            if (each.node.isValid()) {
                reached.insert(each.node);
                ++named;
            }
        }
        areEnough = areEnough || named == wanted;
    }
    return areEnough && reached.size() == 1 ? state.file->targetName(*reached.begin()) : QString();
}

bool isProxySpreading(const ClusterState &state)
{
    constexpr int MostChangesByDraining = 5;
    if (!state.file->hasProxy())
        return false;
    const TargetState &proxy = state.target(state.file->proxyId());
    return std::ranges::any_of(std::array{&proxy.httpConnections, &proxy.websocketConnections}, [](const auto *all) {
        int changes = 0;
        TargetId last;
        for (const ProxiedConnection &each : *all) {
            if (each.node.isValid())
                changes += std::exchange(last, each.node) != each.node ? 1 : 0;
        }
        return changes > MostChangesByDraining + 1; // the first connection is no change
    });
}

bool isStickyOnPurpose(const ClusterFile &file)
{
    return severityFromName(file.rules->severity.value(codeName(Code::ProxyNodeNotReached))) == Severity::Info;
}

} // namespace rollcall::gates
