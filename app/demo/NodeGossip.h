// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/GossipPort.h"
#include "demo/SharedState.h"

namespace rollcall::demo {

/// What a node's gossip layer holds of the others.
class NodeGossip final : public GossipSpeaker
{
public:
    NodeGossip(DemoNode &node, SharedState &world) : m_node(node), m_world(world) {}

    /// 0: with all others. Nodes of different islands do not list each other.
    int island() const { return m_island; }
    void setIsland(int island);
    /// How its gossip layer holds the other, or itself; absent: it knows none of that name any more.
    std::optional<gossip::WireState> holds(const DemoNode &other) const;
    /// Whether it counts the other, or itself, as a member.
    bool lists(const DemoNode &other) const;
    /// Whether what the other sends to the cluster arrives here.
    bool hears(const DemoNode &other) const;
    /// Others held it for less than alive and hear it again: it says so with a higher incarnation.
    void refute() { ++m_incarnation; }
    /// Whether it is still in the database's list of nodes, from which it removes itself when it shuts down.
    bool isRegistered() const;
    quint32 incarnation() const;
    double healthScore() const;
    bool isHanging() const override;
    QByteArray gossipName() const override;
    std::vector<GossipMember> gossipMembers() override;
    void gossipRefused(const QByteArray &complaint, const QByteArray &sender) override;
    void settleIsland(TimePoint longAgo) { m_inIslandSince = longAgo; }
    /// With which a new process begins.
    quint32 nextIncarnation() const { return isHeldByPeers() ? m_incarnation + 1 : 1; }
    void setIncarnation(quint32 incarnation) { m_incarnation = incarnation; }
    const std::vector<std::pair<QByteArray, QDateTime>> &gossipErrors() const { return m_gossipErrors; }

private:
    /// Since when nothing comes through from the other, which may be down.
    std::optional<TimePoint> deafSince(const DemoNode &other) const;
    bool isDeafTo(const DemoNode &other) const;
    quint32 flaps() const;
    bool isHeldByPeers() const;

    DemoNode &m_node;
    SharedState &m_world;
    int m_island = 0;
    TimePoint m_inIslandSince;
    quint32 m_incarnation = 1;
    std::vector<std::pair<QByteArray, QDateTime>> m_gossipErrors; ///< for its log; bounded
};

} // namespace rollcall::demo
