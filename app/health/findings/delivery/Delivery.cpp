// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/RuleSettings.h"
#include "health/findings/Rules.h"

#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The messages from one node to another, and how they fared.
struct Pair
{
    TargetId from;
    TargetId to;
    const Delivery *delivery = nullptr;
};

/// Whether messages from and to this node can be expected. Nodes that are down, starting or
/// draining have other findings.
bool takesPart(const TargetInput &target)
{
    if (!target.settings->isNode() || !target.isLive())
        return false;
    const auto isServing = [](const Boxed<Known<HealthFact>> &health) {
        const HealthFact *fact = current(health);
        return !fact || fact->phase == HealthFact::Phase::Serving;
    };
    return isServing(target.facts->health) && isServing(target.facts->deepHealth);
}

/// All pairs of participating nodes, including each node with itself.
std::vector<Pair> pairsOf(const RuleInput &input)
{
    std::vector<Pair> pairs;
    std::map<QString, TargetId> byName;
    for (const TargetInput &target : input.targets) {
        if (takesPart(target))
            byName.emplace(target.settings->name, target.id);
    }
    for (const TargetInput &target : input.targets) {
        const DeliveryFact *fact = takesPart(target) ? current(target.facts->delivery) : nullptr;
        if (!fact)
            continue;
        for (const Delivery &delivery : fact->deliveries) {
            if (const auto from = byName.find(delivery.from); from != byName.end())
                pairs.push_back({from->second, target.id, &delivery});
        }
    }
    return pairs;
}

/// Removes and returns the largest group of pairs with a common receiver or sender. In case of a tie, the
/// receiver and the first node win.
std::vector<Pair> takeGroup(std::vector<Pair> &pairs)
{
    std::map<TargetId, int> to;
    std::map<TargetId, int> from;
    for (const Pair &pair : pairs) {
        ++to[pair.to];
        if (pair.from != pair.to)
            ++from[pair.from];
    }
    const auto most = [](const std::map<TargetId, int> &counts) {
        return std::max_element(counts.begin(), counts.end(),
                                [](const auto &a, const auto &b) { return a.second < b.second; });
    };
    const auto receiver = most(to);
    const auto sender = most(from);
    const bool isBySender = sender != from.end() && sender->second > receiver->second;
    const TargetId common = isBySender ? sender->first : receiver->first;
    const auto isOfGroup = [&](const Pair &pair) {
        return isBySender ? pair.from == common && pair.to != common : pair.to == common;
    };
    std::vector<Pair> group;
    std::copy_if(pairs.begin(), pairs.end(), std::back_inserter(group), isOfGroup);
    std::erase_if(pairs, isOfGroup);
    return group;
}

void addGroup(const RuleInput &input, Code code, const std::vector<Pair> &group, Findings &findings)
{
    std::vector<TargetId> from;
    std::vector<TargetId> to;
    bool isSelf = false;
    int sent = 0;
    int lost = 0;
    std::chrono::microseconds slowest{0};
    for (const Pair &pair : group) {
        isSelf = isSelf || pair.from == pair.to;
        if (pair.from != pair.to)
            from.push_back(pair.from);
        to.push_back(pair.to);
        sent += pair.delivery->sent;
        lost += pair.delivery->lost;
        slowest = std::max(slowest, pair.delivery->latency.value_or(slowest));
    }
    const auto inOrder = [](std::vector<TargetId> ids) {
        std::sort(ids.begin(), ids.end());
        ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
        return ids;
    };
    from = inOrder(std::move(from));
    to = inOrder(std::move(to));
    // If all the affected pairs share one node, that node is named rather than the ones at the other ends.
    std::vector<TargetId> named = from;
    named.insert(named.end(), to.begin(), to.end());
    if (from.size() > 1 && to.size() == 1)
        named = to;
    else if (to.size() > 1 && from.size() == 1)
        named = from;
    named = inOrder(std::move(named));
    Evidence evidence{.details = {{"from", namesOf(input, from)}, {"to", namesOf(input, to)}}};
    if (isSelf)
        evidence.details.set({"self", true});
    if (code == Code::DeliveryFailed) {
        evidence.details.set({"sent", sent, Details::Figure});
        evidence.details.set({"lost", lost, Details::Figure});
    } else {
        evidence.figures.ms = rounded(static_cast<double>(slowest.count()) / 1000);
        evidence.details.set({"limitMs", static_cast<qint64>(input.rules().deliverySlow.count())});
    }
    findings.add(code, named, evidence, from.size() > to.size() ? u"to"_s : u"from"_s);
}

void addAll(const RuleInput &input, Code code, std::vector<Pair> bad, std::size_t judged, Findings &findings)
{
    // If nothing is delivered, that is one problem, not one for each node.
    const auto between = static_cast<std::size_t>(
        std::count_if(bad.begin(), bad.end(), [](const Pair &pair) { return pair.from != pair.to; }));
    if (between == judged && between == bad.size() && judged > 2) {
        addGroup(input, code, bad, findings);
        return;
    }
    while (!bad.empty())
        addGroup(input, code, takeGroup(bad), findings);
}

} // namespace

static void ruleDelivery(const RuleInput &input, Findings &findings)
{
    std::vector<Pair> failing;
    std::vector<Pair> slow;
    std::size_t judged = 0; ///< pairs of two different nodes
    for (const Pair &pair : pairsOf(input)) {
        if (pair.delivery->sent == 0)
            continue;
        judged += pair.from != pair.to ? 1 : 0;
        if (pair.delivery->lostInARow >= input.attempts)
            failing.push_back(pair);
        else if (pair.delivery->lostInARow == 0 && pair.delivery->latency > input.rules().deliverySlow)
            slow.push_back(pair);
    }
    addAll(input, Code::DeliveryFailed, std::move(failing), judged, findings);
    addAll(input, Code::DeliverySlow, std::move(slow), judged, findings);
}

static void ruleWebsockets(const RuleInput &input, Findings &findings)
{
    std::set<int> nodesOwn;                           ///< statuses with which nodes refuse the upgrade
    for (const TargetInput &target : input.targets) { // the proxy is last
        const WebsocketFact *fact = target.isLive() ? current(target.facts->websocket) : nullptr;
        // If the url itself has a problem, that is the finding to report.
        if (!fact || !fact->isRefused || !isUrlWell(*target.facts))
            continue;
        const Reachability &reachability = target.facts->reachability;
        if (reachability.beganWhileWatched && target.facts->websocket->at < reachability.answersSince)
            continue; // it is from before the node came back
        const bool isProxy = target.settings->isProxy;
        // The proxy only passes on a node's refusal.
        if (isProxy && nodesOwn.contains(fact->status))
            continue;
        if (!isProxy && fact->status != 0)
            nodesOwn.insert(fact->status);
        Evidence evidence;
        if (fact->status != 0)
            evidence.answer.status = fact->status;
        if (!fact->detail.isEmpty())
            evidence.said.detail = fit(fact->detail);
        findings.add(isProxy ? Code::ProxyWebsocketRefused : Code::NodeWebsocketRefused, {target.id}, evidence);
    }
}

static void ruleOrigin(const RuleInput &input, Findings &findings)
{
    if (!input.file->hasProxy())
        return;
    const TargetInput &proxy = input.target(input.file->proxyId());
    const WebsocketFact *fact = proxy.isLive() ? current(proxy.facts->websocket) : nullptr;
    if (!fact || fact->refusedOrigin.isEmpty())
        return;
    Evidence evidence{.details = {{"origin", fit(fact->refusedOrigin)}}};
    for (const TargetInput &node : input.targets) {
        if (!node.settings->isNode() || !node.isLive() || node.settings->product != proxy.settings->product)
            continue;
        // The proxy may have passed these very WebSockets to a node that refuses all.
        if (const WebsocketFact *own = current(node.facts->websocket); own && own->isRefused)
            return;
        const QString site = siteUrlOf(node);
        if (!site.isEmpty() && QUrl(site).adjusted(QUrl::RemovePath) != QUrl(fact->refusedOrigin))
            evidence.details.set({"siteUrl", fit(site)});
    }
    findings.add(Code::ProxyOriginRefused, {proxy.id}, evidence);
}

std::span<const Rule> deliveryRules()
{
    static constexpr Rule rules[] = {ruleDelivery, ruleWebsockets, ruleOrigin};
    return rules;
}

} // namespace rollcall
