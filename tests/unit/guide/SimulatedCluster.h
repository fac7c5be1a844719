// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/gates/Gate.h"
#include "guide/procedure/Procedure.h"
#include "support/FakeClock.h"
#include "unit/health/Bench.h"

#include <set>

namespace rollcall::test {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// Mattermost nodes behind a proxy that do what they are told, and say so to the real evaluator. A test stops, upgrades
/// and breaks them; sweep() is one round of a watch.
class SimulatedCluster
{
public:
    struct SimulatedNode
    {
        bool isRunning = true;
        bool isInProxy = true;
        bool isHanging = false; ///< silent instead of refusing
        bool isStrange = false; ///< nobody lists it
        bool hasDatabase = true;
        bool hasMetrics = true;
        QString version = u"10.11.2"_s;
        QString installed = u"10.11.2"_s; ///< what starts next
        QString configHash = u"h0"_s;
        QString fileHash = u"h0"_s; ///< of the file on its disk, which counts from the next start on
        std::vector<int> migrations{1, 2, 3};
        double goroutines = 400;
        double requests = 1000;
        double startedAt = 0; ///< seconds since 1970
        int clockOffsetMs = 0;
        int starts = 1;
        double userRequests = 0;
        AttemptsByWay attempts = {};
        std::optional<PluginsFact> plugins = {};
    };

    /// Completes the cluster file before it is first used.
    using Describe = std::function<void(ClusterFile &)>;

    explicit SimulatedCluster(int count, const Describe &describe = {})
        : bench(count, true), nodes(static_cast<std::size_t>(count))
    {
        bench.file.publicUrl = QUrl(u"http://10.0.0.100"_s);
        if (describe)
            describe(bench.file);
        if (count < 10)
            sweep(); // so that there is a state to begin with
    }

    FakeClock clock;
    Bench bench;
    std::vector<SimulatedNode> nodes;
    bool isProxyRunning = true;
    bool doesProxyTell = true;       ///< which node it leads to
    bool hasWebSockets = false;      ///< the watch opens as many through the proxy, and the nodes count them as users
    bool refusesWebSockets = false;  ///< the proxy drops their Upgrade header, so the nodes answer 404
    int stickyTo = 0;                ///< the node that this computer is bound to while it is in the proxy; 0: none
    int users = 0;                   ///< requests per sweep to each node that is in the proxy
    std::optional<int> healthChecks; ///< pings per sweep to each node; absent: the nodes do not count by handler
    std::set<int> tokenless;         ///< nodes that list nobody

    /// Each sweep, every node in the proxy gets 20 reads and these uploads. Empty: nothing is counted.
    std::function<Attempts(const SimulatedNode &)> uploads;

    void breakUploadsByVersion()
    {
        uploads = [](const SimulatedNode &node) {
            return node.version == u"10.11.2" ? Attempts{.worked = 6, .seconds = 0.3} : Attempts{.broken = 6};
        };
    }

    SimulatedNode &node(const QString &name) { return nodes[static_cast<std::size_t>(name.mid(3).toInt() - 1)]; }

    void start(SimulatedNode &node)
    {
        if (node.isRunning)
            return;
        node.isRunning = true;
        node.version = node.installed;
        node.configHash = node.fileHash;
        node.requests = 10;
        node.userRequests = 0;
        node.startedAt = static_cast<double>(clock.utc().toMSecsSinceEpoch()) / 1000;
        ++node.starts;
        if (node.version != u"10.11.2")
            migrate();
    }
    /// The database is one: whoever is asked tells the same.
    void migrate()
    {
        for (SimulatedNode &node : nodes)
            node.migrations = {1, 2, 3, 4};
    }

    /// As they were, but for what only grows.
    void restore(std::vector<SimulatedNode> before)
    {
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            before[i].requests = nodes[i].requests;
            before[i].starts = nodes[i].starts;
            before[i].startedAt = nodes[i].startedAt;
        }
        nodes = std::move(before);
    }

    /// One interval passes, and every question is asked once. 20 connections go through the proxy.
    ClusterStatePtr sweep(Milliseconds time = 15s)
    {
        clock.advance(time);
        bench.elapsed = std::chrono::duration_cast<Milliseconds>(clock.now().time_since_epoch()) - Milliseconds(1h);
        for (int i = 1; i <= static_cast<int>(nodes.size()); ++i)
            ask(i);
        askProxy();
        return last = bench.state();
    }
    ClusterStatePtr last;

private:
    void ask(int number)
    {
        SimulatedNode &node = nodes[static_cast<std::size_t>(number - 1)];
        if (!node.isRunning) {
            const NetFailure failure = node.isHanging ? NetFailure::Timeout : NetFailure::Refused;
            bench.fail(number, failure);
            bench.fail(number, failure, u"ping.enhanced"_s);
            bench.fail(number, failure, u"cluster.status"_s);
            bench.fail(number, failure, u"metrics"_s);
            bench.fail(number, failure, u"schema.version"_s);
            return;
        }
        const IdentityFact identity{node.version, node.version, node.version, u"c0"_s, true};
        HealthFact health;
        health.healthy = true;
        bench.answer(number, u"ping"_s, {identity, health, ClockFact{Milliseconds(node.clockOffsetMs)}});
        health.isDeep = true;
        health.healthy = node.hasDatabase;
        health.components = {{u"database"_s, node.hasDatabase, {}}, {u"filestore"_s, true, {}}};
        bench.answer(number, u"ping.enhanced"_s, {identity, health, ClockFact{Milliseconds(node.clockOffsetMs)}});
        if (!tokenless.contains(number))
            bench.list(number, listOf(number));
        bench.answer(number, u"schema.version"_s,
                     {SchemaFact{QString::number(node.migrations.back()), node.migrations, u"newest"_s}});
        MetricsFact metrics;
        metrics.goroutines = node.goroutines;
        node.userRequests += node.isInProxy ? users : 0;
        node.requests += (node.isInProxy ? users : 0) + healthChecks.value_or(0);
        metrics.httpRequests = node.requests += 4; // the watch's own
        if (healthChecks)
            metrics.monitorRequests = node.requests - node.userRequests;
        metrics.websockets = 12;
        if (uploads && node.isInProxy) {
            AttemptsByWay way;
            countAttempts(way, "uploadData", "200", RequestFigure::Count, 1);
            node.attempts[way.firstKey()] += uploads(node);
            countAttempts(node.attempts, "getPost", "200", RequestFigure::Count, 20);
        }
        metrics.attempts = node.attempts;
        if (node.plugins)
            bench.answer(number, u"plugins.statuses"_s, {*node.plugins});
        if (!node.hasMetrics)
            bench.fail(number, NetFailure::Refused, u"metrics"_s);
        else
            bench.answer(number, u"metrics"_s, {metrics});
    }

    std::vector<Member> listOf(int by) const
    {
        std::vector<Member> members;
        for (int i = 1; i <= static_cast<int>(nodes.size()); ++i) {
            const SimulatedNode &node = nodes[static_cast<std::size_t>(i - 1)];
            const bool isSeen = i == by || !(node.isStrange || nodes[static_cast<std::size_t>(by - 1)].isStrange);
            if (!node.isRunning || !isSeen)
                continue;
            Member member = bench.member(i, node.configHash + node.version);
            member.id += u'-' + QString::number(node.starts);
            member.version = node.version;
            member.schemaVersion = QString::number(node.migrations.back());
            members.push_back(std::move(member));
        }
        return members;
    }

    void askProxy()
    {
        std::vector<int> reached;
        for (int i = 1; i <= static_cast<int>(nodes.size()); ++i) {
            const SimulatedNode &node = nodes[static_cast<std::size_t>(i - 1)];
            if (node.isRunning && node.isInProxy)
                reached.push_back(i);
        }
        if (!isProxyRunning || reached.empty()) {
            bench.fail(0, NetFailure::Refused);
            return;
        }
        if (stickyTo != 0)
            reached = {std::ranges::count(reached, stickyTo) > 0 ? stickyTo : reached.front()};
        const auto identityOf = [this](int number) {
            const SimulatedNode &node = nodes[static_cast<std::size_t>(number - 1)];
            return IdentityFact{node.version, node.version, node.version, u"c0"_s, true};
        };
        HealthFact health;
        health.healthy = true;
        bench.answer(0, u"ping"_s, {identityOf(reached.front()), health});
        for (std::size_t i = 0; i < 20; ++i) {
            const int to = reached[i % reached.size()];
            ProxyConnectionFact fact;
            if (doesProxyTell)
                fact.hints = {u"10.0.0.%1:8065"_s.arg(to)};
            fact.identity = identityOf(to);
            nodes[static_cast<std::size_t>(to - 1)].requests += 1;
            bench.answer(0, u"proxy.spread"_s, {fact});
            if (!hasWebSockets)
                continue;
            fact.over = ProxyConnectionFact::Over::WebSocket;
            if (refusesWebSockets) {
                fact.end = ProxyConnectionFact::End::Error;
                fact.status = 404;
            }
            nodes[static_cast<std::size_t>(to - 1)].requests += 1;
            nodes[static_cast<std::size_t>(to - 1)].userRequests += 1;
            bench.answer(0, u"proxy.spread"_s, {fact});
        }
    }
};

} // namespace rollcall::test
