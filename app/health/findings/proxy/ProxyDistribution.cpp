// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ProductProfile.h"
#include "health/findings/Rules.h"

#include "health/model/Balancer.h"
#include "health/tracking/UserTraffic.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Over = ProxyConnectionFact::Over;

QString nameOf(Over over)
{
    return over == Over::Http ? u"http"_s : u"websocket"_s;
}

/// The connections of one kind, none of which reached the node.
struct Miss
{
    Over over = Over::Http;
    ProxyMisses tally;
};

/// One finding. Nodes are combined if all connections went to the same other node.
struct Said
{
    std::vector<TargetId> nodes;
    std::vector<Miss> misses;
    TargetId only; ///< the only node that was reached; invalid: several were
};

TargetId onlyNodeOf(const std::vector<Miss> &misses)
{
    TargetId only;
    for (const Miss &miss : misses) {
        const TargetId one = miss.tally.counts.begin()->first;
        if (miss.tally.counts.size() != 1 || (only.isValid() && only != one))
            return {};
        only = one;
    }
    return only;
}

void say(const RuleInput &input, const Said &said, Findings &findings)
{
    QStringList over;
    QJsonObject connections;
    QJsonObject shares;
    for (const Miss &miss : said.misses) {
        QJsonObject share;
        for (const auto &[node, count] : miss.tally.counts)
            share.insert(input.target(node).settings->name, count);
        over.append(nameOf(miss.over));
        connections.insert(nameOf(miss.over), miss.tally.known);
        shares.insert(nameOf(miss.over), share);
    }
    Evidence evidence{.proxy = {.missedOver = over},
                      .details = {{"connections", connections, Details::Figure}, {"shares", shares, Details::Figure}}};
    if (said.only.isValid())
        evidence.details.set({"only", input.target(said.only).settings->name});
    std::vector<TargetId> targets = said.nodes;
    targets.push_back(input.file->proxyId());
    findings.add(Code::ProxyNodeNotReached, std::move(targets), std::move(evidence));
}

/// The nodes that count no request of a user while most others are busy, and that no connection of ours reached either.
void sayByCounters(const RuleInput &input, const std::vector<TargetId> &serving, Findings &findings)
{
    constexpr std::chrono::minutes Idle{1};
    Said said;
    std::size_t busy = 0;
    for (const TargetId node : serving) {
        const TargetFacts &facts = *input.target(node).facts;
        if (!facts.traffic || !current(facts.metrics))
            continue;
        if (facts.traffic->idleFor() < Idle) {
            // Not by the last reading alone: after a quiet night, some nodes are simply read before the others.
            busy += facts.traffic->busyFor() >= Idle + input.file->interval ? 1 : 0;
        } else if (ProxyMisses tally = input.proxyDistribution->missesOf(node, Over::Http);
                   !tally.wasReached && *input.proxyDistribution->servesSince(node) <= input.now - Idle) {
            said.nodes.push_back(node);
            said.misses = {{Over::Http, std::move(tally)}};
        }
    }
    if (!said.nodes.empty() && 2 * busy > serving.size())
        say(input, said, findings);
}

} // namespace

static void ruleNodeNotReached(const RuleInput &input, Findings &findings)
{
    if (!input.proxyDistribution || !input.file->hasProxy() || !input.target(input.file->proxyId()).isLive())
        return;
    std::vector<TargetId> serving;
    for (const auto &peers : input.peers) {
        std::copy_if(peers.begin(), peers.end(), std::back_inserter(serving),
                     [&](TargetId id) { return input.proxyDistribution->servesSince(id).has_value(); });
    }
    if (const BalancerFact *statistics = current(input.target(input.file->proxyId()).facts->balancer)) {
        bool areAllListed = true;
        bool isAnyLeftOut = false;
        for (const TargetId node : serving) {
            const auto rows = balancerRows(*statistics, *input.file, node);
            areAllListed = areAllListed && !rows.empty();
            if (rows.empty() || std::ranges::any_of(rows, getsNewClients))
                continue;
            isAnyLeftOut = true;
            findings.add(Code::ProxyNodeNotReached, {node, input.file->proxyId()},
                         Evidence{.details = {{"proxyStatus", fit(balancerStatus(rows.front()))}}});
        }
        if (areAllListed || isAnyLeftOut)
            return;
    }
    if (serving.size() < 2)
        return;
    // With more nodes than this, the stored connections are too few to judge.
    if (connectionsToJudge(serving.size()) > static_cast<int>(ProxyDistribution::Longest))
        return sayByCounters(input, serving, findings);
    if (!profileOf(input.file->product).hasOwnHeaders) // the proxies of other products are often sticky on purpose
        return;

    std::map<TargetId, std::vector<Miss>> missesOf;
    for (const Over over : {Over::Http, Over::WebSocket}) {
        for (const TargetId node : serving) {
            ProxyMisses tally = input.proxyDistribution->missesOf(node, over);
            // The proxy may also use nodes that no longer count as serving.
            std::size_t nodes = serving.size();
            for (const auto &[other, count] : tally.counts)
                nodes += std::find(serving.begin(), serving.end(), other) == serving.end() ? 1 : 0;
            // Up to a tenth of the connections may be unidentified. With more, this node may be among them.
            const int needed = tally.wasReached ? connectionsToMiss(nodes) : connectionsToJudge(nodes);
            if (tally.known >= needed && tally.unknown * 10 <= tally.known)
                missesOf[node].push_back({over, std::move(tally)});
        }
    }
    std::vector<Said> all;
    for (auto &entry : missesOf) {
        const TargetId node = entry.first;
        std::vector<Miss> &misses = entry.second;
        const TargetId only = onlyNodeOf(misses);
        const auto isAlike = [&](const Said &said) {
            return only.isValid() && said.only == only &&
                   std::equal(said.misses.begin(), said.misses.end(), misses.begin(), misses.end(),
                              [](const Miss &a, const Miss &b) { return a.over == b.over; });
        };
        if (const auto like = std::find_if(all.begin(), all.end(), isAlike); like != all.end())
            like->nodes.push_back(node);
        else
            all.push_back({{node}, std::move(misses), only});
    }
    for (const Said &said : all)
        say(input, said, findings);
}

std::span<const Rule> proxyDistributionRules()
{
    static constexpr Rule rules[] = {ruleNodeNotReached};
    return rules;
}

} // namespace rollcall
