// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/Rules.h"

#include "cluster/RuleSettings.h"
#include "health/findings/components/PartRules.h"
#include "health/findings/load/DumpRules.h"
#include "health/findings/load/Overload.h"
#include "health/wording/Wording.h"

#include <algorithm>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

FindingId ProposedFinding::id() const
{
    FindingId id = finding.id();
    if (!variant.isEmpty())
        id.subject = variant;
    return id;
}

Findings::Findings(const Rules &rules)
{
    for (auto entry = rules.severity.begin(); entry != rules.severity.end(); ++entry) {
        const auto code = codeFromName(entry.key());
        const auto severity = severityFromName(entry.value());
        if (code && severity)
            m_overrides.emplace(*code, *severity);
    }
}

void Findings::add(Code code, std::vector<TargetId> targets, EvidencePtr evidence, QString variant)
{
    add(defaultSeverity(code), code, std::move(targets), std::move(evidence), std::move(variant));
}

void Findings::add(Severity severity, Code code, std::vector<TargetId> targets, EvidencePtr evidence, QString variant)
{
    if (!m_overrides.empty()) {
        if (const auto known = m_overrides.find(code); known != m_overrides.end())
            severity = known->second;
    }
    proposed.push_back(ProposedFinding{
        Finding{code, severity, std::move(targets), std::move(evidence), {}}, std::move(variant), {}, {}});
}

void Findings::addToConfirm(Code code, std::vector<TargetId> targets, EvidencePtr evidence, std::vector<TargetId> lists,
                            BeliefSource source, QString variant)
{
    add(code, std::move(targets), std::move(evidence), std::move(variant));
    proposed.back().toConfirm = std::move(lists);
    proposed.back().source = source;
}

const std::vector<Rule> &allRules()
{
    static const std::vector<Rule> rules = [] {
        std::vector<Rule> all;
        for (const std::span<const Rule> some :
             {secretRules(),   reachabilityRules(), healthRules(),   membershipRules(), formationRules(),
              gossipRules(),   consistencyRules(),  pluginRules(),   proxyRules(),      proxyDistributionRules(),
              peerRules(),     requestRules(),      answerRules(),   deliveryRules(),   probeRules(),
              databaseRules(), backendRules(),      overloadRules(), partRules(),       dumpRules()})
            all.insert(all.end(), some.begin(), some.end());
        return all;
    }();
    return rules;
}

bool isEvidence(const MemberView &list, const TargetInput &node)
{
    const Reachability &reachability = node.facts->reachability;
    return !reachability.beganWhileWatched || list.at >= reachability.answersSince;
}

QString siteUrlOf(const TargetInput &node)
{
    for (const auto &[probe, known] : node.facts->settings) {
        if (known.isCurrent && !known.value.siteUrl.isEmpty())
            return QUrl(known.value.siteUrl).toString(QUrl::RemoveUserInfo | QUrl::StripTrailingSlash);
    }
    return {};
}

QStringList namesOf(const RuleInput &input, std::span<const TargetId> targets)
{
    QStringList names;
    for (const TargetId id : targets)
        names.append(input.target(id).settings->name);
    return names;
}

Evidence::Compared::Groups Grouping::names(const ClusterFile &file) const
{
    Evidence::Compared::Groups names;
    for (const auto &[value, nodes] : groups) {
        QStringList &group = names[value];
        for (const TargetId id : nodes)
            group.append(file.targetName(id));
    }
    return names;
}

Evidence Grouping::asVersions(const ClusterFile &file) const
{
    return {.compared = {.versions = names(file), .majority = majority}};
}

Evidence Grouping::asHashes(const ClusterFile &file) const
{
    return {.compared = {.hashes = names(file), .majority = majority}};
}

Grouping groupBy(const RuleInput &input, std::span<const TargetId> nodes,
                 const std::function<QString(const TargetInput &)> &valueOf)
{
    return Grouping::of(nodes, [&](TargetId id) { return valueOf(input.target(id)); });
}

Grouping Grouping::of(std::span<const TargetId> nodes, const std::function<QString(TargetId)> &valueOf)
{
    Grouping result;
    std::size_t known = 0;
    auto last = result.groups.end(); // equal values usually follow each other
    for (const TargetId id : nodes) {
        const QString value = valueOf(id);
        if (value.isEmpty())
            continue;
        ++known;
        if (last == result.groups.end() || last->first != value)
            last = result.groups.try_emplace(value).first;
        last->second.push_back(id);
    }
    for (const auto &[value, members] : result.groups) {
        if (members.size() * 2 > known)
            result.majority = value;
    }
    if (!result.differs())
        return result;
    for (const auto &[value, members] : result.groups) {
        if (value != result.majority)
            result.named.insert(result.named.end(), members.begin(), members.end());
    }
    std::sort(result.named.begin(), result.named.end());
    return result;
}

QString fit(const QString &text)
{
    return Wording::plain(text);
}

double rounded(double value, double step)
{
    // Divides by the inverse to get 0.3 instead of 0.30000000000000004.
    const double inverse = std::round(1 / step);
    return std::round(value * inverse) / inverse;
}

} // namespace rollcall
