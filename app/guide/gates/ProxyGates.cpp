// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What is asked of the proxy: whether it runs, and whom it leads to.
#include "cluster/ProductProfile.h"
#include "guide/gates/Judging.h"
#include "guide/gates/Stickiness.h"
#include "guide/gates/Traffic.h"
#include "health/model/Balancer.h"
#include "health/tracking/ProxyDistribution.h"

#include <QCoreApplication>
#include <algorithm>
#include <set>

namespace rollcall::gates {

using namespace Qt::StringLiterals;
using Verdict = GateResult::Verdict;

namespace {

constexpr int FewestConnections = 20;

using Connections = std::vector<ProxyDistribution::Result>;

/// Those that count, oldest first, at most the newest `most`.
Connections recent(const Judging &judging, const Connections &all, int most)
{
    Connections some;
    for (const auto &connection : all) {
        if (!judging.context.since || connection.at > *judging.context.since)
            some.push_back(connection);
    }
    if (some.size() > static_cast<std::size_t>(most))
        some.erase(some.begin(), some.end() - most);
    return some;
}

bool isAttributed(const Connections &connections)
{
    return std::all_of(connections.begin(), connections.end(),
                       [](const auto &connection) { return connection.node.isValid(); });
}

/// Of HTTP and of WebSockets.
std::vector<Connections> allRecent(const Judging &judging)
{
    const int wanted = connectionsWanted(judging.state);
    return {recent(judging, judging.proxy->httpConnections, wanted),
            recent(judging, judging.proxy->websocketConnections, wanted)};
}

/// Since then, of the kind that tells most.
int connectionsSeen(const Judging &judging)
{
    std::size_t most = 0;
    for (const Connections &connections : allRecent(judging))
        most = std::max(most, connections.size());
    return static_cast<int>(most);
}

GateResult withoutProxy()
{
    return result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "The cluster file names no proxy (publicUrl)."), {},
                  {}, true);
}

bool mayBeSticky(const Judging &judging)
{
    return !judging.context.stickyNode.isEmpty() || isStickyOnPurpose(*judging.state.file);
}

GateResult unnamed(const Judging &judging)
{
    if (judging.proxy->facts.namesUpstreams)
        return result(Verdict::Unknown,
                      QT_TRANSLATE_NOOP("Wording", "Which node the proxy leads to cannot be told: the server that its "
                                                   "answers name is not in the cluster file."),
                      {}, {}, true);
    return result(Verdict::Unknown,
                  QT_TRANSLATE_NOOP("Wording",
                                    "Which node the proxy leads to cannot be told: its answers name none, and too few "
                                    "requests were counted. A header X-Upstream with the node's address would tell."),
                  {}, {}, true);
}

/// For a person, who alone knows whether the proxy is sticky.
GateResult onlyReached(const Judging &judging, TargetId node, const QStringList &missing)
{
    GateResult asked = result(
        Verdict::Unknown,
        QT_TRANSLATE_NOOP("Wording", "All new connections through the proxy reached {node}, and none reached {nodes}. "
                                     "That is normal only if the proxy keeps each client on one node (ip_hash)."),
        {{u"node"_s, judging.state.file->targetName(node)}, {u"nodes"_s, namesValue(missing)}}, {}, true);
    asked.isDoubtful = !isStickyOnPurpose(*judging.state.file);
    return asked;
}

/// For connections that cannot tell. `otherwise` is the result once it is clear that the counters cannot either.
GateResult byCounters(const Judging &judging, NodeResult (*judge)(const Judging &, const TargetState &),
                      const std::optional<GateResult> &otherwise = {})
{
    GateResult counted = judging.eachNode(judge);
    return !counted.isForPerson ? counted : otherwise ? *otherwise : unnamed(judging);
}

/// Whether waiting for more connections is useless.
bool areNodesUnnamed(const Judging &judging)
{
    const std::vector<Connections> kinds = allRecent(judging);
    return (!profileOf(judging.state.file->product).hasOwnHeaders && !judging.proxy->facts.namesUpstreams) ||
           (connectionsSeen(judging) >= 4 &&
            std::ranges::all_of(kinds, [](const Connections &each) { return each.empty() || !isAttributed(each); }));
}

/// Nothing if the proxy gives no statistics, or they lack one of the nodes.
std::optional<GateResult> byStatistics(const Judging &judging, bool isOutWanted)
{
    const auto &known = judging.proxy->facts.balancer;
    if (!current(known))
        return std::nullopt;
    std::vector<NodeResult> results;
    for (const TargetState *node : judging.nodes) {
        const auto rows = balancerRows(known->value, *judging.state.file, node->id);
        if (rows.empty())
            return std::nullopt;
        // DRAIN still lets sticky clients in, and `UP 1/3` has not passed its checks.
        const auto wrong = std::ranges::find_if_not(rows, [isOutWanted](const BalancerFact::Server &row) {
            return isOutWanted ? row.status.startsWith("MAINT"_L1) : getsNewClients(row) && !row.status.contains(u'/');
        });
        if (wrong == rows.end())
            results.push_back({Verdict::Holds,
                               QT_TRANSLATE_NOOP("Wording", "HAProxy reports {nodes} as {status}."),
                               nullptr,
                               {{u"status"_s, rows.front().status}},
                               known->at});
        else
            results.push_back(
                {Verdict::NotYet,
                 QT_TRANSLATE_NOOP("Wording", "HAProxy reports {nodes} as {status}, not {wanted}."),
                 nullptr,
                 {{u"status"_s, balancerStatus(*wrong)}, {u"wanted"_s, isOutWanted ? u"MAINT"_s : u"UP"_s}},
                 known->at});
    }
    return judging.fresh(*judging.proxy, known)
               ? judging.together(results)
               : result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "The proxy has not been asked since."));
}

/// About how many of this program's connections went through the proxy since then. Only the latest are kept.
double ownSince(const std::vector<TimePoint> &attempts, TimePoint from, TimePoint now)
{
    const auto count = double(std::ranges::count_if(attempts, [from](TimePoint at) { return at >= from; }));
    if (count < double(ProxyDistribution::Longest))
        return count;
    const auto kept = std::max<TimePoint::duration>(now - attempts.front(), std::chrono::seconds(1));
    return count * std::max(1.0, std::chrono::duration<double>(now - from) / kept);
}

/// Whether its peers got far more requests than this program's own explain, which a sticky proxy sends to one node.
bool areUsersElsewhere(const Judging &judging, const TargetState &node)
{
    const std::optional<Quiet> quiet = quietOf(judging, node, &Traffic::users);
    double own = 0;
    if (quiet && judging.proxy) {
        own = ownSince(judging.proxy->websocketAttempts, quiet->from, judging.state.at);
        if (!node.facts.metrics->value.monitorRequests)
            own += ownSince(judging.proxy->httpAttempts, quiet->from, judging.state.at);
    }
    return quiet && quiet->elsewhere >= 1.5 * own + connectionsWanted(judging.state);
}

/// The counters' word on whether the nodes get no users although their peers do.
std::optional<GateResult> missedByCounters(const Judging &judging)
{
    bool areUsers = true;
    bool areMonitorsKnown = true;
    for (const TargetState *node : judging.nodes) {
        if (leftOutByCounters(judging, *node).verdict != Verdict::Holds)
            return std::nullopt;
        areUsers = areUsers && areUsersElsewhere(judging, *node);
        areMonitorsKnown = areMonitorsKnown && areUsers && node->facts.metrics->value.monitorRequests;
    }
    GateResult missed = judging.eachNode(leftOutByCounters);
    missed.verdict = areMonitorsKnown ? Verdict::NotYet : Verdict::Unknown;
    missed.isForPerson = !areMonitorsKnown;
    missed.isDoubtful = missed.isForPerson && (areUsers || !isStickyOnPurpose(*judging.state.file));
    return missed;
}

/// Whether users reach one of the nodes, where connections cannot tell. `otherwise` is for a person.
GateResult anyByCounters(const Judging &judging, const GateResult &otherwise)
{
    if (const std::optional<GateResult> missed = missedByCounters(judging))
        return missed->isForPerson && otherwise.isDoubtful ? otherwise : *missed;
    for (const TargetState *node : judging.nodes) {
        const Gate single{.nodes = {nameOf(*node)}};
        if (GateResult one = Judging(single, judging.state, judging.context).eachNode(reachedByCounters); one.holds())
            return one;
    }
    // A doubt is told at once. Otherwise the counters get their time, unless a person has answered before.
    return otherwise.isDoubtful || judging.context.statement ? otherwise
                                                             : byCounters(judging, reachedByCounters, otherwise);
}

/// Nothing unless the statistics list every node.
std::optional<GateResult> anyByStatistics(const Judging &judging)
{
    for (const TargetState *node : judging.nodes) {
        const Gate single{.nodes = {nameOf(*node)}};
        if (auto told = byStatistics(Judging(single, judging.state, judging.context), false); told && told->holds())
            return told;
    }
    return byStatistics(judging, false);
}

GateResult anyByConnections(const Judging &judging)
{
    const int wanted = connectionsWanted(judging.state);
    std::set<TargetId> reached;
    bool areEnough = false;
    for (const Connections &connections : allRecent(judging)) {
        for (auto each = connections.rbegin(); each != connections.rend(); ++each) {
            if (std::ranges::count(judging.nodes, each->node, &TargetState::id) > 0)
                return result(Verdict::Holds, QT_TRANSLATE_NOOP("Wording", "The proxy leads to {node}."),
                              {{u"node"_s, judging.state.file->targetName(each->node)}}, each->at);
            if (each->node.isValid())
                reached.insert(each->node);
        }
        areEnough = areEnough || (std::ssize(connections) >= wanted && isAttributed(connections));
    }
    if (areEnough && reached.size() == 1 && mayBeSticky(judging))
        return anyByCounters(judging, onlyReached(judging, *reached.begin(), judging.gate.nodes));
    if (areEnough)
        return result(Verdict::NotYet,
                      QT_TRANSLATE_NOOP("Wording", "None of the last {count} new connections through the proxy reached "
                                                   "{nodes}."),
                      {{u"count"_s, wanted}, {u"nodes"_s, namesValue(judging.gate.nodes)}});
    if (areNodesUnnamed(judging) || connectionsSeen(judging) >= wanted)
        return anyByCounters(judging, unnamed(judging));
    return result(Verdict::Unknown,
                  QT_TRANSLATE_NOOP("Wording", "New connections through the proxy so far: {seen} of {count}."),
                  {{u"seen"_s, connectionsSeen(judging)}, {u"count"_s, wanted}});
}

} // namespace

int connectionsWanted(const ClusterState &state)
{
    return std::clamp(connectionsToJudge(state.file->nodes.size()), FewestConnections,
                      static_cast<int>(ProxyDistribution::Longest));
}

GateResult outOfProxy(const Judging &judging)
{
    if (!judging.proxy)
        return withoutProxy();
    if (judging.nodes.empty() || std::find(judging.nodes.begin(), judging.nodes.end(), nullptr) != judging.nodes.end())
        return judging.eachNode(version); // says which one is missing
    if (const std::optional<GateResult> told = byStatistics(judging, true))
        return *told;
    const int wanted = connectionsWanted(judging.state);
    const std::vector<Connections> kinds = allRecent(judging);
    bool isAnyEnough = false;
    std::optional<TimePoint> oldest;
    for (const Connections &connections : kinds) {
        for (auto each = connections.rbegin(); each != connections.rend(); ++each) {
            const bool isOut = std::any_of(judging.nodes.begin(), judging.nodes.end(),
                                           [&](const TargetState *node) { return node && node->id == each->node; });
            if (isOut)
                return result(Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "The proxy still leads to {node}."),
                              {{u"node"_s, judging.state.file->targetName(each->node)}}, each->at);
        }
        if (connections.size() < static_cast<std::size_t>(wanted))
            continue;
        isAnyEnough = true;
        if (isAttributed(connections))
            oldest = std::min(oldest.value_or(connections.front().at), connections.front().at);
    }
    // These connections would not have reached the nodes before the draining either.
    if (const QString &sticky = judging.context.stickyNode;
        oldest && !sticky.isEmpty() && judging.gate.nodes != QStringList{sticky})
        return byCounters(
            judging, leftOutByCounters,
            result(Verdict::Unknown,
                   QT_TRANSLATE_NOOP("Wording", "The proxy keeps this computer on {node}, and too few requests were "
                                                "counted to tell where it sends users."),
                   {{u"node"_s, sticky}}, {}, true));
    if (oldest)
        return result(Verdict::Holds,
                      QT_TRANSLATE_NOOP("Wording", "None of the last {count} new connections through the proxy reached "
                                                   "{nodes}."),
                      {{u"count"_s, wanted}, {u"nodes"_s, namesValue(judging.gate.nodes)}}, oldest);
    if (isAnyEnough || areNodesUnnamed(judging))
        return byCounters(judging, leftOutByCounters);
    return result(Verdict::Unknown,
                  QT_TRANSLATE_NOOP("Wording", "New connections through the proxy so far: {seen} of {count}."),
                  {{u"seen"_s, connectionsSeen(judging)}, {u"count"_s, wanted}});
}

GateResult inProxy(const Judging &judging)
{
    if (!judging.proxy)
        return withoutProxy();
    if (judging.nodes.empty() || std::find(judging.nodes.begin(), judging.nodes.end(), nullptr) != judging.nodes.end())
        return judging.eachNode(version); // says which one is missing
    if (const std::optional<GateResult> told = byStatistics(judging, false))
        return *told;
    std::set<TargetId> reached;
    bool isAnyUnknown = false;
    int most = 0;
    std::optional<TimePoint> oldest;
    for (const Connections &connections : allRecent(judging)) {
        most = std::max(most, static_cast<int>(connections.size()));
        for (const auto &connection : connections) {
            isAnyUnknown = isAnyUnknown || !connection.node.isValid();
            reached.insert(connection.node);
            oldest = std::min(oldest.value_or(connection.at), connection.at);
        }
    }
    QStringList missing;
    for (std::size_t i = 0; i < judging.nodes.size(); ++i) {
        const TargetState *node = judging.nodes[i];
        if (!node || !reached.contains(node->id))
            missing.append(judging.gate.nodes[static_cast<qsizetype>(i)]);
    }
    const QJsonObject values{{u"nodes"_s, namesValue(missing.isEmpty() ? judging.gate.nodes : missing)},
                             {u"count"_s, most}};
    if (missing.isEmpty())
        return result(Verdict::Holds, QT_TRANSLATE_NOOP("Wording", "The proxy leads to {nodes} again."), values,
                      oldest);
    const int wanted = connectionsWanted(judging.state);
    if (areNodesUnnamed(judging) || (isAnyUnknown && most >= wanted))
        return byCounters(judging, reachedByCounters);
    if (most < wanted)
        return result(Verdict::Unknown,
                      QT_TRANSLATE_NOOP("Wording", "New connections through the proxy so far: {seen} of {count}."),
                      {{u"seen"_s, most}, {u"count"_s, wanted}});
    if (reached.size() == 1 && mayBeSticky(judging))
        return byCounters(judging, reachedByCounters, onlyReached(judging, *reached.begin(), missing));
    return result(Verdict::NotYet,
                  QT_TRANSLATE_NOOP("Wording", "None of the last {count} new connections through the proxy reached "
                                               "{nodes}."),
                  values, oldest);
}

GateResult proxyDown(const Judging &judging)
{
    if (!judging.proxy)
        return withoutProxy();
    const Outcome *last = judging.lastExchange(*judging.proxy);
    if (!last)
        return result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "The proxy has not been asked since."));
    if (last->failure == NetFailure::Refused)
        return result(Verdict::Holds, QT_TRANSLATE_NOOP("Wording", "The proxy refuses connections."), {}, last->at);
    if (!isFromNode(*judging.proxy, *last) && last->status >= 502 && last->status <= 504)
        return result(Verdict::Holds,
                      QT_TRANSLATE_NOOP("Wording", "The proxy answers {status} by itself: it sends nobody to a node."),
                      {{u"status"_s, last->status}}, last->at);
    if (last->isContact())
        return result(Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "The proxy still answers."), {}, last->at);
    return result(Verdict::NotYet,
                  QT_TRANSLATE_NOOP("Wording", "The proxy is silent. A stopped one refuses connections."), {},
                  last->at);
}

GateResult proxyUp(const Judging &judging)
{
    if (!judging.proxy)
        return withoutProxy();
    const Outcome *last = judging.lastExchange(*judging.proxy);
    if (!last)
        return result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "The proxy has not been asked since."));
    if (profileOf(judging.state.file->product).hasOwnHeaders ? last->answered() && isFromNode(*judging.proxy, *last)
                                                             : last->isContact() && last->status < 500)
        return result(Verdict::Holds, QT_TRANSLATE_NOOP("Wording", "A node answers through the proxy."), {}, last->at);
    return result(Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "No node answers through the proxy."), {}, last->at);
}

GateResult usersServed(const Judging &judging)
{
    // Health and the proxy's last answer need not be newer than the step.
    const GateContext anyTime;
    const Judging present(judging.gate, judging.state, anyTime);
    Gate ofHealthy{.kind = GateKind::UsersServed};
    for (const TargetState *node : present.nodes) {
        if (node && healthy(present, *node).verdict == Verdict::Holds)
            ofHealthy.nodes.append(nameOf(*node));
    }
    if (ofHealthy.nodes.isEmpty())
        return present.eachNode(healthy);
    const Judging reach(ofHealthy, judging.state, judging.context);
    if (!reach.proxy)
        return anyByCounters(reach, withoutProxy());
    if (GateResult up = proxyUp(present); !up.holds())
        return up;
    if (const std::optional<GateResult> told = anyByStatistics(reach))
        return *told;
    return anyByConnections(reach);
}

} // namespace rollcall::gates
