// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/Audit.h"
#include "audit/ValueRules.h"
#include "bundle/findings/Judged.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// A state that holds nothing but configurations.
ClusterState stateOf(const BundleFacts &facts)
{
    ClusterState state;
    state.utc = facts.at;
    state.file = std::make_shared<const ClusterFile>(facts.file);
    for (int i = 0; i < facts.file.targetCount(); ++i) {
        auto target = std::make_shared<TargetState>();
        target->id = TargetId{i};
        target->settings = facts.file.settings(target->id);
        if (target->settings.isNode()) {
            ConfigFact config;
            const NodeFacts &node = facts.nodes[target->id.index()];
            config.values = node.settings;
            for (const auto &[key, value] : node.diagnostics.asKeyValueRange())
                config.values.insert(key, value); // in lower case, unlike settings
            if (!node.version.isEmpty())
                target->version = node.version;
            if (!config.values.isEmpty())
                target->facts.config = Known<ConfigFact>{std::move(config), {}, u"config"_s};
        }
        state.targets.push_back(std::move(target));
    }
    return state;
}

} // namespace

std::vector<Judged> judgeValues(const BundleFacts &facts)
{
    constexpr std::size_t MostQuotes = 5;
    std::vector<Judged> all;
    for (const auto &[key, finding] : valueFindings(AuditInput(stateOf(facts), facts.hosts, Wording()))) {
        all.emplace_back().finding = finding;
        for (const TargetId id : std::span(finding.targets).first(std::min(finding.targets.size(), MostQuotes))) {
            const NodeFacts &node = facts.nodes[id.index()];
            all.back().quotes << u"%1: %2 is %3"_s.arg(node.name, key, Wording::plain(node.settings.value(key), 80));
        }
    }
    return all;
}

std::vector<Check> judgeReadiness(const BundleFacts &facts)
{
    // Much of it makes no sense for a server that stands alone.
    const bool isCluster =
        facts.nodes.size() > 1 && std::any_of(facts.nodes.begin(), facts.nodes.end(), [](const auto &node) {
            return node.settings.value(u"ClusterSettings.Enable"_s) == "true"_L1;
        });
    std::vector<Check> failed;
    for (Check &check : auditCluster(stateOf(facts), facts.hosts)) {
        const bool isBad = check.result == Check::Result::Warn || check.result == Check::Result::Fail;
        const bool isOfCluster = (check.id.startsWith("cluster."_L1) && !check.evidence.contains(u"values")) ||
                                 check.id == "data.shared_files"_L1;
        if (isBad && check.isOffline && (isCluster || !isOfCluster))
            failed.push_back(std::move(check));
    }
    return failed;
}

} // namespace rollcall
