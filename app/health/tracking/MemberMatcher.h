// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/TargetFacts.h"
#include "health/tracking/MemberElimination.h"

#include <QHash>
#include <functional>
#include <span>
#include <vector>

namespace rollcall {

/// Whether a row of the API's list is a member. Current servers also list nodes that they only know from the database,
/// such as one that is cut off or has just died; those rows have no address.
inline bool isConnected(const Member &row)
{
    return !row.address.isEmpty();
}

/// One node's member list, mapped to the nodes of the cluster file.
struct MemberView
{
    bool isKnown = false;                               ///< there is a current list
    bool wasRead = false;                               ///< a list was read, current or not
    TimePoint at;                                       ///< when it was read
    std::size_t size = 0;                               ///< number of members
    std::vector<TargetId> nodes;                        ///< nodes of the file that are listed, in file order
    std::vector<std::pair<TargetId, std::size_t>> rows; ///< the same nodes with their row indices, in list order
    std::vector<TargetId> maybe;        ///< nodes that may be listed, because it is open which row is theirs; sorted
    std::vector<std::size_t> unclear;   ///< rows of nodes of the file, but it is open of which
    std::vector<std::size_t> strangers; ///< rows that can be no node of the file
    TargetId lowest;                    ///< the node with the lowest id in the list; invalid: not a node of the file
    QStringList strangerKeys;           ///< one key per row without a node, sorted, to compare lists
    /// Gossip only: every node of the file that is in the list, with its state; sorted. `nodes`, `size` and `strangers`
    /// then cover only those that count as members, alive or suspected.
    std::vector<std::pair<TargetId, gossip::MemberState>> held;

    bool lists(TargetId node) const;
    bool mayList(TargetId node) const;
    /// Lists nobody or only itself. A single row without a match counts as itself, because a node lists itself first.
    bool isAlone(TargetId self) const;
};

/// What a node says of itself, which helps to find it in the member lists.
struct NodeStatus
{
    bool isLive = false;
    bool hasList = false;       ///< its member list is current
    bool hasGossipList = false; ///< the same for its gossip layer
    QString version;            ///< empty: unknown
};

/// Matches the rows of member lists to nodes of the file: by address (and gossip port, where nodes share an address),
/// by host name, by an id or address learned from another row, and by elimination. Ids are learned from the current
/// lists each time, because a node gets a new one at each start.
class MemberMatcher
{
public:
    /// `targets` are indexed by TargetId; proxies match nothing.
    explicit MemberMatcher(const std::vector<TargetSettings> &targets);

    /// Sets the address that the connection was made to. Ignored behind a jump host or a proxy,
    /// where many targets share it.
    void setPeerAddress(TargetId target, const QString &address);

    /// Sets the host name that the node itself reports.
    void setHostname(TargetId target, const QString &name);

    /// `lists` is indexed by TargetId, null where there is no list. Fills in all of `views` except the times.
    void match(std::span<const MembershipFact *const> lists, std::span<const NodeStatus> nodes,
               std::vector<MemberView> &views);

    /// The same for the lists of the gossip layer. Call after match(), which learns ids and addresses from its rows.
    void matchGossip(std::span<const std::vector<gossip::Member> *const> lists, std::span<const NodeStatus> nodes,
                     std::vector<MemberView> &views);

    /// The node with this id as of the last match(); invalid if unknown.
    TargetId nodeOfId(const QString &id) const;

private:
    TargetId find(const Member &member) const;
    TargetId find(const gossip::Member &member) const;
    std::vector<TargetId> findAll(const std::vector<Member> &members) const;
    /// The rows of one list without a node, by their place in the list.
    using OpenRows = std::vector<std::pair<std::size_t, OpenRow>>;
    void noteNetworks(std::span<const OpenRows> open, const std::vector<MemberView> &views,
                      const std::function<QString(std::size_t, std::size_t)> &addressAt);
    MemberElimination eliminate(std::span<const OpenRows> open, const std::vector<MemberView> &views,
                                std::span<const NodeStatus> nodes, bool isGossip) const;
    static void settle(const MemberElimination &elimination, const OpenRows &open, MemberView &view);
    QStringList addressesOf(std::size_t target) const;
    void takeInProduct(std::size_t target);
    void buildIndex();

    struct Names
    {
        bool isProxy = false;
        QString product;
        QStringList addresses;
        QStringList hosts;
        QString peerAddress;
        QString hostname;   ///< as the node itself reports it
        int gossipPort = 0; ///< 0: none
    };
    std::vector<Names> m_names;
    bool m_isIndexOld = true;
    /// Products whose nodes list members. A node of another product on the same machine is no member.
    QStringList m_listing;
    // An address or name shared by several nodes is stored with an invalid id and matches none of them.
    QHash<QString, TargetId> m_byAddress;
    QHash<QString, TargetId> m_byHost;
    QHash<QString, TargetId> m_byLabel;
    QHash<QString, TargetId> m_byId;
    QHash<QString, TargetId> m_byGossip;     ///< `address:port`
    QHash<QString, TargetId> m_byRowAddress; ///< as given in the rows of the last match()
    QSet<QString> m_networks;                ///< in which members were found by their address
};

} // namespace rollcall
