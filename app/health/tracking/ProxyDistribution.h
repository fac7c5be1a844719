// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/ProxyShare.h"
#include "health/tracking/TargetTracker.h"

#include <QHash>
#include <QString>
#include <array>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <vector>

namespace rollcall {

/// How many connections are needed before a node without any is unlikely to be a coincidence: below 1 % with a
/// balancer that picks at random.
int connectionsToJudge(std::size_t nodes);
/// The same for a node that was reached before. It is judged anew with every connection, so coincidences have to be
/// much rarer: below one in a million.
int connectionsToMiss(std::size_t nodes);

/// The connections of one kind since a node was last reached, or since it became available.
struct ProxyMisses
{
    int known = 0;
    int unknown = 0;                ///< connections whose node could not be identified, answered or refused
    std::map<TargetId, int> counts; ///< the other nodes that were reached
    bool wasReached = false;        ///< the node was reached before
};

/// Tracks which nodes the proxy chooses for new connections, based on the most recent exchanges.
class ProxyDistribution
{
public:
    static constexpr std::size_t Longest = 64; ///< results kept of each kind
    static constexpr std::chrono::minutes Oldest{10};

    using Result = ProxiedConnection;
    /// One exchange, whoever answered.
    struct Exchange
    {
        TimePoint at;
        ProxyConnectionFact::End end = ProxyConnectionFact::End::Node;
        int status = 0;
        QString probe;
    };

    /// Both are indexed by TargetId and must outlive this object.
    ProxyDistribution(const std::vector<TargetSettings> &settings, const std::vector<TargetTracker> &targets);

    /// Adds one exchange of the probe with this id. Returns whether the rules' input may have changed.
    bool add(const ProxyConnectionFact &fact, const QString &probe, TimePoint at);
    /// Sets the host names that the nodes report in the member lists, by TargetId.
    void setHostnames(std::span<const std::optional<Member>> rows);
    /// Updates which nodes are serving and since when, identifies the node of earlier results where that is now
    /// possible, and drops results that are too old.
    void review(TimePoint now, const Rules &rules);
    /// Counts only later connections against the node, which was put back into the proxy.
    void noteReturn(TargetId node, TimePoint now);
    /// Takes over the results of `old`. `origins` maps this file's targets to the old file's,
    /// `successors` the other way round.
    void adopt(const ProxyDistribution &old, std::span<const TargetId> origins, std::span<const TargetId> successors);

    /// Oldest first.
    std::vector<Result> results(ProxyConnectionFact::Over over) const;
    /// When connections were tried, including those that were refused or failed. Oldest first.
    std::vector<TimePoint> attempts(ProxyConnectionFact::Over over) const;
    /// The last HTTP exchanges except refusals, at most `most`, oldest first.
    std::vector<Exchange> exchanges(std::size_t most) const;
    /// Whether some connection looks like one to a stranger, and the nodes have yet to say again who they are.
    bool isStrangerSuspected() const;
    /// Absent if there were no connections of this kind.
    std::optional<ProxyShare> share(ProxyConnectionFact::Over over) const;
    /// Since when the node has been healthy enough for a proxy to use it: since it was first seen, or since it came
    /// back. Absent if it is not healthy enough now.
    std::optional<TimePoint> servesSince(TargetId node) const { return m_servesSince[node.index()]; }
    /// For a node that serves.
    ProxyMisses missesOf(TargetId node, ProxyConnectionFact::Over over) const;
    /// Whether a node that used to be reached has been missed conspicuously often. More connections would tell.
    bool isDoubtful() const;

private:
    struct Entry
    {
        TimePoint at;
        ProxyConnectionFact fact;
        QString probe;
        TargetId node;
        bool isIdentityOpen = true; ///< some nodes have not reported their identity yet
        bool isFamiliar = false;    ///< some node had this identity at the time, or could have had it

        bool isOfNode() const { return fact.end == ProxyConnectionFact::End::Node; }
    };
    using Window = std::deque<Entry>;

    bool isOfProxysProduct(std::size_t target) const;
    bool serves(std::size_t target, const Rules &rules) const;
    void resolve(Entry &entry) const;
    TargetId named(const QString &hint) const;
    void byIdentity(Entry &entry) const;
    void compare(Entry &entry) const;
    bool haveAllSpokenSince(TimePoint time) const;
    void buildIndex() const;

    const std::vector<TargetSettings> &m_settings;
    const std::vector<TargetTracker> &m_targets;
    QString m_product; ///< product of the nodes behind the proxy
    std::array<Window, 2> m_windows;
    std::vector<std::optional<TimePoint>> m_servesSince;
    /// Until when each node refused WebSockets. A refusal through the proxy does not show which node it came from.
    std::vector<TimePoint> m_refusedUntil;
    std::vector<bool> m_isKnown;         ///< whether the node has ever been reviewed after it answered or failed
    std::vector<QString> m_hostnames;    ///< in the member lists
    std::vector<QString> m_ownHostnames; ///< as the nodes report them themselves
    // Built on demand. Keys shared by several nodes are stored with an invalid id and match none of them.
    mutable bool m_isIndexOld = true;
    mutable QHash<QString, TargetId> m_byPlace; ///< `host:port`
    mutable QHash<QString, TargetId> m_byHost;  ///< addresses, host names, names
    mutable QHash<QString, TargetId> m_byLabel; ///< host names up to the first dot
};

} // namespace rollcall
