// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Whether the nodes form a cluster at all. An empty member list alone does not say: a server that is not clustered
// gives it, and so does a node whose peers are gone.
#include "health/findings/Rules.h"
#include "health/model/SiteShape.h"
#include "health/model/ValueTable.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Nodes = std::vector<TargetId>;

/// Whether the node's licence covers clustering; absent if unknown.
std::optional<bool> isLicensed(const TargetInput &node)
{
    const IdentityFact *identity = current(node.facts->identity);
    const LicenseFact *license = current(node.facts->license);
    // Each ping says whether there is a licence, a slower probe says what it covers.
    const std::optional<bool> hasAny = identity ? identity->licensed : std::nullopt;
    if (license && hasAny.value_or(license->isLicensed) == license->isLicensed)
        return license->isLicensed ? license->cluster : false;
    return hasAny == false ? hasAny : std::nullopt;
}

/// Whether clustering is switched on; absent if unknown. Without a licence it may read as off, whatever is configured.
std::optional<bool> isSwitchedOn(const TargetInput &node)
{
    const Known<SettingsFact> *newest = nullptr;
    for (const auto &[probe, known] : node.facts->settings) {
        if (known.isCurrent && known.value.clusterEnabled && (!newest || known.at > newest->at))
            newest = &known;
    }
    return newest ? newest->value.clusterEnabled : std::nullopt;
}

/// The vendor's builds do not cluster without a licence; others may. The vendor fills in the enterprise commit, if only
/// with `none`.
bool needsLicence(const TargetInput &node)
{
    const auto config = node.facts->settings.find(u"config.client"_s);
    return config != node.facts->settings.end() &&
           !config->second.value.values.value(u"BuildHashEnterprise"_s, u"none"_s).isEmpty();
}

bool seesOthers(const TargetInput &node)
{
    return (node.hasList() && !node.view->isAlone(node.id)) ||
           (node.hasList(BeliefSource::Gossip) && !node.gossip->isAlone(node.id));
}

/// The nodes by the address at which people reach them: the proxy's, otherwise the one that they are configured with.
std::map<QString, Nodes> byAddress(const RuleInput &input, const Nodes &peers)
{
    const ClusterFile &file = *input.file;
    std::map<QString, Nodes> groups;
    for (const TargetId id : peers) {
        const TargetInput &node = input.target(id);
        if (file.hasProxy() && input.target(file.proxyId()).settings->product == node.settings->product)
            groups[file.publicUrl.toString(QUrl::RemoveUserInfo | QUrl::StripTrailingSlash)].push_back(id);
        else if (const QString site = siteUrlOf(node); !site.isEmpty() && QUrl(site).host() != "localhost"_L1)
            groups[site].push_back(id);
    }
    return groups;
}

Nodes those(const RuleInput &input, const Nodes &nodes, const std::function<bool(const TargetInput &)> &isMeant)
{
    Nodes result;
    std::copy_if(nodes.begin(), nodes.end(), std::back_inserter(result),
                 [&](TargetId id) { return isMeant(input.target(id)); });
    return result;
}

/// The nodes that list no other, in a list that is recent enough to know of them.
Nodes aloneByList(const RuleInput &input, const Nodes &nodes)
{
    const Nodes listing = those(input, nodes, [](const TargetInput &node) { return node.hasList(); });
    return those(input, listing, [&](const TargetInput &node) {
        return std::ranges::all_of(listing,
                                   [&](TargetId other) { return isEvidence(*node.view, input.target(other)); });
    });
}

/// Where no list can be read, as without a token: all of the nodes if at most one has a licence for clustering.
Nodes aloneByLicence(const RuleInput &input, const Nodes &nodes)
{
    const bool isContradicted = std::ranges::any_of(nodes, [&input](TargetId id) {
        const TargetFacts &facts = *input.target(id).facts;
        const GossipFact *gossip = current(facts.gossip);
        return facts.membership || (gossip && gossip->access != GossipFact::Access::Silent);
    });
    const Nodes unable =
        those(input, nodes, [](const TargetInput &node) { return isLicensed(node) == false && needsLicence(node); });
    return !isContradicted && unable.size() + 1 >= nodes.size() ? nodes : Nodes();
}

void addNotFormed(const RuleInput &input, const QString &address, const Nodes &nodes, Findings &findings)
{
    const Nodes unlicensed = those(input, nodes, [](const TargetInput &node) { return isLicensed(node) == false; });
    const Nodes off = those(input, nodes, [](const TargetInput &node) { return isSwitchedOn(node) == false; });
    const Nodes able = those(
        input, nodes, [](const TargetInput &node) { return isSwitchedOn(node) == true && isLicensed(node) != false; });
    const bool isBroken = able.size() > 1;
    Evidence evidence{.said = {.reason = isBroken ? u"gossip"_s : u"unknown"_s},
                      .details = {{"address", fit(address)}}};
    if (!isBroken && (!unlicensed.empty() || !off.empty())) {
        evidence.said.reason = unlicensed.empty() ? u"disabled"_s : u"licence"_s;
        evidence.details.set({"lacking", namesOf(input, unlicensed.empty() ? off : unlicensed)});
    }
    findings.add(isBroken ? Severity::Critical : Severity::Warning, Code::ClusterNotFormed, nodes, evidence, address);
}

} // namespace

static void ruleNotFormed(const RuleInput &input, Findings &findings)
{
    for (const Nodes &peers : input.peers) {
        // As soon as two nodes see each other, it is a cluster, if perhaps a split one.
        if (peers.size() < 2 ||
            std::ranges::any_of(peers, [&input](TargetId id) { return seesOthers(input.target(id)); }))
            continue;
        for (const auto &[address, nodes] : byAddress(input, peers)) {
            if (const Nodes alone = aloneByList(input, nodes); alone.size() > 1) {
                addNotFormed(input, address, alone, findings);
                findings.proposed.back().toConfirm = alone;
            } else if (const Nodes unable = aloneByLicence(input, nodes); unable.size() > 1) {
                addNotFormed(input, address, unable, findings);
            }
        }
    }
}

static void ruleDisabled(const RuleInput &input, Findings &findings)
{
    Nodes listing;
    for (const Nodes &peers : input.peers) {
        for (const TargetId id : peers) {
            const TargetInput &node = input.target(id);
            if (seesOthers(node) || (node.hasList() && node.view->size > 0))
                return;
            if (node.hasList())
                listing.push_back(id);
        }
    }
    if (listing.size() == 1) {
        // The last one left of a cluster lists nobody either.
        const TargetInput &only = input.target(listing.front());
        const bool hasPeers = std::ranges::any_of(input.targets, [&only](const TargetInput &other) {
            return other.id != only.id && other.settings->isNode() && other.settings->product == only.settings->product;
        });
        if (hasPeers ? isSwitchedOn(only) != false : isSingleServer(*input.file, *only.settings, *only.facts))
            return;
    }
    if (!listing.empty())
        findings.add(Code::ClusterDisabled, {}, {});
}

static void ruleLicenceEnd(const RuleInput &input, Findings &findings)
{
    constexpr int WarningDays = 30;
    QDateTime end;
    for (const TargetInput &target : input.targets) {
        const LicenseFact *license = target.isLive() ? current(target.facts->license) : nullptr;
        if (license && license->expiresAt.isValid() && (!end.isValid() || license->expiresAt < end))
            end = license->expiresAt;
    }
    if (end.isValid() && end <= input.utc.addDays(WarningDays))
        findings.add(Code::LicenseExpires, {},
                     Evidence{.details = {{"date", end.date().toString(Qt::ISODate)}, {"expired", end < input.utc}}});
}

/// What a row only recommends is a note: it must not make a working cluster look ill.
static void ruleValues(const RuleInput &input, Findings &findings)
{
    for (const ValueRule &rule : valueRules()) {
        if (!rule.places.contains(u"watch"))
            continue;
        std::vector<Finding> found;
        for (const TargetInput &node : input.targets) {
            if (node.isLive() && node.settings->isNode() && node.settings->product == rule.table)
                rule.judge(
                    node.id, [&node](const QString &key) { return watchedValue(*node.facts, key); }, found);
        }
        for (const Finding &each : found)
            findings.add(rule.row[u"fails"].toBool() ? each.severity : Severity::Info, each.code, each.targets,
                         each.evidence, rule.id);
    }
}

std::span<const Rule> formationRules()
{
    static constexpr Rule rules[] = {ruleValues, ruleLicenceEnd, ruleNotFormed, ruleDisabled};
    return rules;
}

} // namespace rollcall
