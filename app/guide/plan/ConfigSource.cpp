// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/ConfigSource.h"

#include "guide/gates/OwnSettings.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using ConfigGroup = std::vector<const TargetState *>;

/// Neither the hash nor the compared configuration covers this section.
QStringList differingClusterSettings(const TargetState &one, const TargetState &other)
{
    const auto valuesOf = [](const TargetState &node) {
        const auto known = node.facts.settings.find(u"config"_s);
        return known != node.facts.settings.end() && known->second.isCurrent ? known->second.value.values
                                                                             : QMap<QString, QString>();
    };
    const QMap<QString, QString> ours = valuesOf(one);
    const QMap<QString, QString> theirs = valuesOf(other);
    QStringList keys;
    for (auto it = ours.begin(); it != ours.end(); ++it) {
        if (it.key().startsWith("ClusterSettings."_L1) && theirs.value(it.key(), *it) != *it)
            keys.append(it.key());
    }
    return keys;
}

bool haveSameConfig(const TargetState &one, const TargetState &other)
{
    return one.configHash && one.configHash == other.configHash && differingClusterSettings(one, other).isEmpty() &&
           differenceBetween(one, other).value_or(ConfigDifference()).keys.isEmpty();
}

ConfigGroup comparablePeers(const ClusterState &state, const TargetState &odd)
{
    ConfigGroup peers;
    for (const TargetStatePtr &peer : state.targets) {
        if (peer->id != odd.id && peer->settings.isNode() && peer->facts.reachability.isLive() &&
            (peer->configHash || current(peer->facts.config)) && (!odd.version || peer->version == odd.version))
            peers.push_back(peer.get());
    }
    return peers;
}

bool isLikeMost(const TargetState &odd, const ConfigGroup &peers)
{
    const auto isLikeOdd = [&odd](const TargetState *peer) { return haveSameConfig(odd, *peer); };
    return !peers.empty() && odd.facts.reachability.isLive() &&
           2 * std::ranges::count_if(peers, isLikeOdd) >= std::ssize(peers);
}

/// More than half of the peers, or none. Hashes come first, because they cover secrets too.
ConfigGroup agreeingPeers(const ConfigGroup &peers)
{
    for (const bool isByHash : {true, false}) {
        for (const TargetState *candidate : peers) {
            ConfigGroup group;
            std::ranges::copy_if(peers, std::back_inserter(group), [&](const TargetState *peer) {
                return peer == candidate || haveSameConfig(*candidate, *peer) ||
                       (!isByHash && haveEqualSettings(*candidate, *peer) &&
                        differingClusterSettings(*candidate, *peer).isEmpty());
            });
            if (2 * group.size() > peers.size())
                return group;
        }
    }
    return {};
}

QStringList ownSettingsAmong(const ConfigGroup &nodes)
{
    QStringList own;
    for (const TargetState *node : nodes)
        own += differenceBetween(*nodes.front(), *node).value_or(ConfigDifference()).own;
    return wholeSettings(own);
}

void setOwnSettings(ProcedureRequest &request, QStringList own)
{
    own = wholeSettings(identitySettings() + own);
    own.removeIf([&request](const QString &path) { return request.keys.contains(path, Qt::CaseInsensitive); });
    request.values.insert(u"ownSettings"_s, own.join(u' '));
}

} // namespace

Result<void> chooseConfigSource(ProcedureRequest &request, const ClusterState &state)
{
    request.keys.clear();
    const auto named = std::ranges::find_if(state.targets, [&request](const TargetStatePtr &target) {
        return target->settings.isNode() && target->settings.name == request.node;
    });
    if (named == state.targets.end())
        return {};
    const TargetState &odd = **named;
    const auto refusal = [&request](const QString &why) {
        return Error{u"procedure.value"_s, why.arg(Wording::plain(request.node))};
    };
    const ConfigGroup peers = comparablePeers(state, odd);
    if (peers.empty())
        return refusal(u"a repair needs a token, and a running node with the same version as %1"_s);
    ConfigGroup group = agreeingPeers(peers);
    if (isLikeMost(odd, peers))
        return refusal(u"%1 already has the configuration of most nodes"_s);
    if (group.empty())
        return refusal(u"the peers of %1 differ among themselves; choose the values with a configuration change"_s);
    const TargetState &source = *group.front();
    group.push_back(&odd);
    const QStringList own = ownSettingsAmong(group);
    request.keep = source.settings.name;
    request.keys = wholeSettings(differenceBetween(source, odd).value_or(ConfigDifference()).keys +
                                 differingClusterSettings(source, odd));
    request.keys.removeIf([&own](const QString &path) { return own.contains(path); });
    setOwnSettings(request, own);
    return {};
}

void keepOwnSettings(ProcedureRequest &request, const ClusterState &state)
{
    ConfigGroup nodes;
    for (const TargetStatePtr &target : state.targets) {
        if (target->settings.isNode() && current(target->facts.config))
            nodes.push_back(target.get());
    }
    setOwnSettings(request, ownSettingsAmong(nodes));
}

bool isRepairable(const ClusterState &state, const Finding &finding)
{
    if (!isSettingsMismatch(finding.code) || !finding.evidence->compared.majority->has_value() ||
        finding.evidence->file || finding.targets.empty())
        return false;
    const TargetState &odd = state.target(finding.targets.front());
    return finding.code == Code::ConfigMismatch || !isLikeMost(odd, comparablePeers(state, odd));
}

TargetId oddNodeOf(const ClusterState &state)
{
    for (const Finding &finding : state.findings) {
        if (isRepairable(state, finding))
            return finding.targets.front();
    }
    return {};
}

} // namespace rollcall
