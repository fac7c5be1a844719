// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What is asked of the proxy: whether it runs, and whom it leads to.
#include "guide/gates/Judging.h"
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

GateResult withoutProxy()
{
    return result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "The cluster file names no proxy (publicUrl)."), {},
                  {}, true);
}

/// A node made it, not the proxy: only then it says which version it is.
bool isFromNode(const TargetState &proxy, const Outcome &outcome)
{
    const auto &identity = proxy.facts.identity;
    return outcome.isFromNode || (identity && identity->isCurrent && identity->at == outcome.at);
}

GateResult unattributed()
{
    return result(Verdict::Unknown,
                  QT_TRANSLATE_NOOP("Wording", "Which node the proxy leads to cannot be told: the answers of the nodes "
                                               "are alike, and the proxy names none. With nginx, add_header X-Upstream "
                                               "$upstream_addr always; would tell."),
                  {}, {}, true);
}

} // namespace

int connectionsWanted(const ClusterState &state)
{
    return std::clamp(connectionsToJudge(state.file->nodes.size()), FewestConnections,
                      static_cast<int>(ProxyDistribution::Longest));
}

int connectionsSeen(const Judging &judging)
{
    std::size_t most = 0;
    for (const Connections &connections : allRecent(judging))
        most = std::max(most, connections.size());
    return static_cast<int>(most);
}

GateResult outOfProxy(const Judging &judging)
{
    if (!judging.proxy)
        return withoutProxy();
    if (judging.nodes.empty() || std::find(judging.nodes.begin(), judging.nodes.end(), nullptr) != judging.nodes.end())
        return judging.eachNode(version); // says which one is missing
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
    if (oldest)
        return result(Verdict::Holds,
                      QT_TRANSLATE_NOOP("Wording", "None of the last {count} new connections through the proxy reached "
                                                   "{nodes}."),
                      {{u"count"_s, wanted}, {u"nodes"_s, namesValue(judging.gate.nodes)}}, oldest);
    if (isAnyEnough)
        return unattributed();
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
    if (most < wanted)
        return result(Verdict::Unknown,
                      QT_TRANSLATE_NOOP("Wording", "New connections through the proxy so far: {seen} of {count}."),
                      {{u"seen"_s, most}, {u"count"_s, wanted}});
    if (isAnyUnknown)
        return unattributed();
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
    if (last->answered() && isFromNode(*judging.proxy, *last))
        return result(Verdict::Holds, QT_TRANSLATE_NOOP("Wording", "A node answers through the proxy."), {}, last->at);
    return result(Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "No node answers through the proxy."), {}, last->at);
}

} // namespace rollcall::gates
