// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/SiteShape.h"

namespace rollcall {

using namespace Qt::StringLiterals;

bool isOnlyBehindProxy(const ClusterFile &file)
{
    return file.nodes.size() == 1 && file.nodes.front().connectTo.isEmpty() && file.nodes.front().url == file.publicUrl;
}

bool isPublicAddress(const ClusterFile &file, TargetId target)
{
    if (file.hasProxy())
        return file.isProxy(target);
    return file.isNode(target) && isLoneAddress(file);
}

bool isLoneAddress(const ClusterFile &file)
{
    return !file.hasProxy() && file.nodes.size() == 1 && file.nodes.front().url.port(443) == 443;
}

bool runsUnlicensed(const TargetFacts &facts)
{
    if (facts.identity && facts.identity->value.licensed)
        return facts.identity->value.licensed == false;
    return facts.license && !facts.license->value.isLicensed;
}

bool isWithoutRoles(const QString &sku)
{
    return sku == "entry"_L1 || sku == "professional"_L1;
}

bool lacksRoles(const TargetFacts &facts)
{
    return runsUnlicensed(facts) || (facts.license && isWithoutRoles(facts.license->value.sku));
}

bool isSingleServer(const ClusterState &state)
{
    return !state.targets.empty() &&
           isSingleServer(*state.file, state.targets.front()->settings, state.targets.front()->facts);
}

bool isSingleServer(const ClusterFile &file, const TargetSettings &node, const TargetFacts &facts)
{
    if (file.nodes.size() != 1 || file.kubernetes || !file.repeatedNodes.empty())
        return false;
    if ((node.gossip && node.gossipIsWritten) || (facts.membership && facts.membership->value.members.size() > 1))
        return false;
    bool isOff = runsUnlicensed(facts) || (facts.license && facts.license->value.cluster == false);
    for (const auto &[probe, known] : facts.settings) {
        if (known.value.clusterEnabled == true)
            return false;
        isOff = isOff || known.value.clusterEnabled == false;
    }
    return isOff && !(facts.config && facts.config->value.values.value(u"ClusterSettings.Enable"_s) == u"true");
}

bool isFreeServer(const ClusterState &state)
{
    if (!isSingleServer(state))
        return false;
    const TargetFacts &facts = state.targets.front()->facts;
    return (!facts.metrics || facts.metrics->value.isProfile) &&
           (runsUnlicensed(facts) || (facts.license && facts.license->value.metrics == false));
}

} // namespace rollcall
