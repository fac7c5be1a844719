// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/StateBuilder.h"

#include "health/model/Balancer.h"
#include "health/model/Databases.h"

#include <QJsonArray>
#include <algorithm>
#include <map>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The value to display. For a live target, only current facts; otherwise the last known ones, shown with their age.
template <class T>
const T *shown(const Boxed<Known<T>> &known, bool isLive)
{
    return known && (known->isCurrent || !isLive) ? &known->value : nullptr;
}

std::optional<QString> text(const QString &value)
{
    return value.isEmpty() ? std::nullopt : std::optional(value);
}

std::optional<QString> searchBackendOf(const TargetFacts &facts, bool isLive)
{
    const auto *plain = shown(facts.health, isLive);
    const auto *deep = shown(facts.deepHealth, isLive);
    const bool isPlainNewer = plain && deep && facts.health->at > facts.deepHealth->at;
    if (plain && plain->searchBackend && (isPlainNewer || !deep || !deep->searchBackend))
        return plain->searchBackend;
    return deep ? deep->searchBackend : std::nullopt;
}

/// The known nodes that WebSockets through the proxy reached.
std::vector<TargetId> reachedByWebsocket(const Evaluator &evaluator, const TargetFacts &facts)
{
    std::vector<TargetId> result;
    const WebsocketFact *fact = current(facts.websocket);
    if (!fact)
        return result;
    const ClusterFile &file = evaluator.file();
    for (std::size_t i = 0; i < file.nodes.size(); ++i) {
        if (std::find(fact->reached.begin(), fact->reached.end(), file.nodes[i].name) != fact->reached.end())
            result.push_back(TargetId{static_cast<int>(i)});
    }
    return result;
}

/// Whether the proxy is down, or none of the last requests got through it.
bool reachesNobody(const Evaluator &evaluator, const TargetState &proxy)
{
    constexpr std::size_t Last = 8;
    const auto last = evaluator.proxyDistribution().exchanges(Last);
    return proxy.facts.reachability.kind == Reachability::Kind::Down ||
           (last.size() == Last && std::ranges::none_of(last, [](const ProxyDistribution::Exchange &exchange) {
                return exchange.end == ProxyConnectionFact::End::Node;
            }));
}

/// Whether a node that the proxy reached a while ago is known not to be reached any more.
bool isReachedNoMore(const Evaluator &evaluator, const TargetState &proxy, TargetId node)
{
    const Reachability &own = evaluator.facts(node).reachability;
    if (own.kind == Reachability::Kind::Down) {
        // It may be down only as seen from this computer.
        const auto isLater = [&](const ProxiedConnection &each) {
            return each.node == node && each.at > own.firstFailure;
        };
        return std::ranges::none_of(proxy.httpConnections, isLater) &&
               std::ranges::none_of(proxy.websocketConnections, isLater);
    }
    return std::ranges::any_of(proxy.findings, [node](const Finding &finding) {
        return finding.code == Code::ProxyNodeNotReached && std::ranges::count(finding.targets, node) > 0 &&
               finding.evidence->proxy.missedOver->contains("http"_L1);
    });
}

/// The nodes that the proxy was seen to reach, and still does as far as is known. Absent: it cannot be told.
std::optional<std::vector<TargetId>> reachedBy(const Evaluator &evaluator, const TargetState &proxy)
{
    std::vector<TargetId> reached = reachedByWebsocket(evaluator, proxy.facts);
    if (const TargetId last = evaluator.reachedByProxy(); last.isValid())
        reached.push_back(last);
    for (const auto *share : {&proxy.httpShare, &proxy.websocketShare}) {
        if (!*share)
            continue;
        for (const auto &[node, count] : (*share)->nodes)
            reached.push_back(node);
    }
    if (!reached.empty() && reachesNobody(evaluator, proxy))
        return std::vector<TargetId>();
    std::sort(reached.begin(), reached.end());
    reached.erase(std::unique(reached.begin(), reached.end()), reached.end());
    std::erase_if(reached, [&](TargetId node) { return isReachedNoMore(evaluator, proxy, node); });
    return reached.empty() ? std::nullopt : std::optional(std::move(reached));
}

Belief beliefOf(gossip::MemberState state)
{
    switch (state) {
    case gossip::MemberState::Alive:
        return Belief::Seen;
    case gossip::MemberState::Suspect:
        return Belief::Suspected;
    case gossip::MemberState::Dead:
        return Belief::Dead;
    case gossip::MemberState::Left:
        return Belief::Left;
    case gossip::MemberState::Unknown:
        return Belief::Unknown;
    }
    return Belief::Unknown;
}

std::optional<BeliefRow> listedBy(const MemberView &view, const TargetFacts &facts)
{
    if (!view.wasRead)
        return std::nullopt;
    BeliefRow row;
    // The view is only dated when the rules run, which an unchanged list does not make them do.
    row.at = facts.membership ? facts.membership->at : view.at;
    row.isCurrent = view.isKnown;
    row.of.reserve(view.nodes.size());
    for (const TargetId node : view.nodes)
        row.of.emplace_back(node, Belief::Seen);
    for (const TargetId node : view.maybe)
        row.of.emplace_back(node, Belief::Unknown);
    std::sort(row.of.begin(), row.of.end());
    for (const std::size_t index : view.strangers) {
        const Member &member = facts.membership->value.members[index];
        row.strangers.push_back({member.hostname.isEmpty() ? member.id : member.hostname, member.address});
    }
    return row;
}

std::optional<BeliefRow> heldBy(const MemberView &view, const TargetFacts &facts)
{
    if (!view.wasRead)
        return std::nullopt;
    BeliefRow row;
    row.at = facts.gossipList ? facts.gossipList->at : view.at;
    row.isCurrent = view.isKnown;
    row.of.reserve(view.held.size());
    for (const auto &[node, state] : view.held)
        row.of.emplace_back(node, beliefOf(state));
    if (!view.unclear.empty()) {
        std::map<TargetId, Belief> of(row.of.begin(), row.of.end());
        for (const TargetId node : view.nodes) // members, although it is open which row is whose
            of.try_emplace(node, Belief::Seen);
        for (const TargetId node : view.maybe)
            of.try_emplace(node, Belief::Unknown);
        row.of.assign(of.begin(), of.end());
    }
    for (const std::size_t index : view.strangers) {
        const gossip::Member &member = facts.gossipList->value[index];
        row.strangers.push_back({member.name, member.address, beliefOf(member.state)});
    }
    return row;
}

} // namespace

TargetStatePtr buildTargetState(const Evaluator &evaluator, const Evaluation &evaluation, TargetId target)
{
    auto state = std::make_shared<TargetState>();
    state->id = target;
    state->settings = evaluator.settings(target);
    state->facts = evaluator.facts(target);
    state->state = evaluation.targetStates[target.index()];
    state->findings.reserve(evaluation.findingsOf[target.index()].size());
    for (const std::size_t index : evaluation.findingsOf[target.index()])
        state->findings.push_back(evaluation.findings[index]);

    const TargetFacts &facts = state->facts;
    const Reachability &reachability = facts.reachability;
    const bool isLive = reachability.isLive();
    if (const auto *identity = shown(facts.identity, isLive)) {
        state->version = text(identity->version);
        state->build = text(identity->build);
        state->clientConfigHash = text(identity->clientConfigHash);
    } else if (const auto *health = shown(facts.health, isLive);
               health && !facts.identity && state->settings.isNode()) {
        state->version = text(health->release);
    }
    if (const auto *schema = shown(facts.schema, isLive))
        state->schemaVersion = text(schema->version);
    if (facts.hostname)
        state->hostname = text(facts.hostname->value.name);
    if (const Member *row = evaluator.row(target)) {
        state->configHash = text(row->configHash);
        if (!row->hostname.isEmpty())
            state->hostname = row->hostname;
        state->clusterId = text(row->id);
        state->gossipAddress = text(row->address);
        state->gossipPort = row->port;
        if (!row->schemaVersion.isEmpty())
            state->schemaVersion = row->schemaVersion;
    }
    if (const auto *metrics = shown(facts.metrics, isLive)) {
        state->goroutines = metrics->goroutines;
        state->threads = metrics->threads;
    }
    state->searchBackend = searchBackendOf(facts, isLive);
    if (const auto *clock = shown(facts.clock, isLive))
        state->clockOffset = clock->offset;
    if (facts.certificate && facts.certificate->notAfter.isValid())
        state->certificateExpiresAt = facts.certificate->notAfter;
    if (state->settings.isProxy) {
        state->httpShare = evaluator.proxyDistribution().share(ProxyConnectionFact::Over::Http);
        state->websocketShare = evaluator.proxyDistribution().share(ProxyConnectionFact::Over::WebSocket);
        state->httpConnections = evaluator.proxyDistribution().results(ProxyConnectionFact::Over::Http);
        state->websocketConnections = evaluator.proxyDistribution().results(ProxyConnectionFact::Over::WebSocket);
        state->httpAttempts = evaluator.proxyDistribution().attempts(ProxyConnectionFact::Over::Http);
        state->websocketAttempts = evaluator.proxyDistribution().attempts(ProxyConnectionFact::Over::WebSocket);
        state->reaches = reachedBy(evaluator, *state);
        if (const BalancerFact *statistics = isLive ? current(facts.balancer) : nullptr) {
            std::vector<TargetId> reached;
            bool areAllListed = true;
            for (int i = 0; i < static_cast<int>(evaluator.file().nodes.size()); ++i) {
                const auto rows = balancerRows(*statistics, evaluator.file(), TargetId{i});
                areAllListed = areAllListed && !rows.empty();
                if (std::ranges::any_of(rows, getsNewClients))
                    reached.push_back(TargetId{i});
            }
            if (areAllListed)
                state->reaches = reached;
        }
    } else if (state->settings.isDatabase) {
        for (std::size_t i = 0; i < evaluator.file().database.servers.size(); ++i) {
            if (const TargetFacts &other = evaluator.facts(evaluator.file().databaseId(i)); isPrimaryOf(other, facts))
                state->lagBytes = lagBehind(other, facts.database->value.position, facts.database->at).bytes;
        }
    } else if (state->settings.isNode()) {
        const MemberView &listed = evaluator.view(target);
        const MemberView &held = evaluator.gossipView(target);
        if (listed.isKnown)
            state->sees = listed.nodes;
        else if (held.isKnown)
            state->sees = held.nodes;
        state->isPresumedLeader = listed.isKnown && listed.lowest == target;
        state->listed = listedBy(listed, facts);
        state->held = heldBy(held, facts);
    }
    state->hasAnswered = reachability.lastContactUtc.isValid();
    state->updatedAt = reachability.lastContact;
    if (state->hasAnswered && facts.latency.count() > 0)
        state->latencyMs = static_cast<double>(facts.latency.count()) / 1000;
    return state;
}

std::shared_ptr<ClusterState> buildClusterState(ClusterMoment moment, const Evaluation &evaluation,
                                                std::vector<TargetStatePtr> targets)
{
    auto state = std::make_shared<ClusterState>();
    state->file = std::move(moment.file);
    state->state = evaluation.state;
    state->isOffline = evaluation.isOffline;
    state->isPaused = moment.isPaused;
    state->isFirstSweep = moment.isFirstSweep;
    state->targets = std::move(targets);
    state->findings = evaluation.findings;
    state->activities = evaluation.activities;
    state->plannedWork = std::move(moment.plannedWork);
    state->at = moment.at;
    state->startedAt = moment.startedAt;
    state->utc = moment.utc;
    return state;
}

ClusterStatePtr buildClusterState(ClusterMoment moment, const Evaluator &evaluator, const Evaluation &evaluation)
{
    std::vector<TargetStatePtr> targets;
    const int count = evaluator.file().targetCount();
    targets.reserve(static_cast<std::size_t>(count));
    for (int i = 0; i < count; ++i)
        targets.push_back(buildTargetState(evaluator, evaluation, TargetId{i}));
    return buildClusterState(std::move(moment), evaluation, std::move(targets));
}

} // namespace rollcall
