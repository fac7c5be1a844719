// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/NodeGossip.h"

#include "demo/DemoNode.h"

#include <algorithm>

namespace rollcall::demo {

using namespace std::chrono_literals;
using gossip::WireState;

namespace {

std::optional<WireState> heldAfter(std::chrono::nanoseconds silence)
{
    if (silence < DemoNode::SuspectAfter)
        return WireState::Alive;
    if (silence < DemoNode::DeadAfter)
        return WireState::Suspect;
    if (silence < DemoNode::GoneAfter)
        return WireState::Dead;
    return std::nullopt;
}

} // namespace

void NodeGossip::setIsland(int island)
{
    if (m_island == island)
        return;
    m_island = island;
    m_inIslandSince = m_world.clock.now();
}

bool NodeGossip::isDeafTo(const DemoNode &other) const
{
    // One of its peers alone: the next, and behind the last the first.
    const auto next = static_cast<std::size_t>(m_node.index() + 1) % m_world.nodes.size();
    return m_node.has(Trouble::GossipOneWay) && m_world.nodes[next].get() == &other;
}

std::optional<TimePoint> NodeGossip::deafSince(const DemoNode &other) const
{
    std::optional<TimePoint> first;
    const auto consider = [&first](std::optional<TimePoint> since) {
        if (since && (!first || *since < *first))
            first = since;
    };
    consider(other.life().crashedAt());
    consider(m_node.since(Trouble::GossipAlone));
    consider(other.since(Trouble::GossipAlone));
    if (isDeafTo(other))
        consider(m_node.since(Trouble::GossipOneWay));
    if (m_island != other.layer().island())
        consider(std::max(m_inIslandSince, other.layer().m_inIslandSince));
    return first;
}

std::optional<WireState> NodeGossip::holds(const DemoNode &other) const
{
    std::optional<TimePoint> left = other.since(Trouble::GossipLeft);
    if (other.life().saidGoodbyeAt() && (!left || *other.life().saidGoodbyeAt() < *left))
        left = other.life().saidGoodbyeAt();
    if (&other == &m_node)
        return left ? WireState::Left : WireState::Alive; // never for suspect or dead
    const TimePoint now = m_world.clock.now();
    const std::optional<TimePoint> deaf = deafSince(other);
    const bool saidGoodbye = left && (!deaf || *left <= *deaf);
    const std::optional<TimePoint> lost = saidGoodbye ? left : deaf;
    if (!lost) {
        const std::optional<TimePoint> doubted = other.since(Trouble::GossipSuspect);
        return doubted && now - *doubted >= DemoNode::SuspectAfter ? WireState::Suspect : WireState::Alive;
    }
    if (*lost < m_node.life().startedAt())
        return std::nullopt; // it never knew it: nobody is told of the dead when joining
    if (!saidGoodbye)
        return heldAfter(now - *lost);
    // Before memberlist 0.3.1 who left is never forgotten.
    const bool isForgotten = !m_node.life().release().isRecorded() && now - *lost >= DemoNode::ForgottenAfter;
    return isForgotten ? std::nullopt : std::optional(WireState::Left);
}

bool NodeGossip::lists(const DemoNode &other) const
{
    const std::optional<WireState> held = holds(other);
    return m_island == other.layer().island() && (held == WireState::Alive || held == WireState::Suspect);
}

bool NodeGossip::isRegistered() const
{
    if (m_node.life().saidGoodbyeAt() || m_node.has(Trouble::GossipLeft))
        return false;
    return !m_node.life().crashedAt() || m_world.clock.now() - *m_node.life().crashedAt() < DemoNode::RegisteredFor;
}

bool NodeGossip::hears(const DemoNode &other) const
{
    return !deafSince(other) && !m_node.has(Trouble::GossipLeft) && !other.has(Trouble::GossipLeft);
}

quint32 NodeGossip::flaps() const
{
    const std::optional<TimePoint> doubted = m_node.since(Trouble::GossipSuspect);
    return doubted ? static_cast<quint32>((m_world.clock.now() - *doubted) / DemoNode::FlapTime) : 0;
}

quint32 NodeGossip::incarnation() const
{
    return m_incarnation + flaps();
}

bool NodeGossip::isHeldByPeers() const
{
    return std::any_of(m_world.nodes.begin(), m_world.nodes.end(), [this](const auto &node) {
        return node.get() != &m_node && node->isUp() && node->layer().holds(m_node);
    });
}

double NodeGossip::healthScore() const
{
    return m_island != 0 || m_node.has(Trouble::GossipAlone) || m_node.has(Trouble::GossipOneWay) ? 3 : 0;
}

void NodeGossip::gossipRefused(const QByteArray &complaint, const QByteArray &sender)
{
    constexpr std::size_t MostKept = 100;
    if (m_gossipErrors.size() == MostKept)
        m_gossipErrors.erase(m_gossipErrors.begin());
    m_gossipErrors.emplace_back("failed to receive: " + complaint + " from=" + sender, m_world.clock.utc());
}

std::vector<GossipMember> NodeGossip::gossipMembers()
{
    std::vector<GossipMember> members;
    for (const auto &node : m_world.nodes) {
        if (const std::optional<WireState> held = holds(*node))
            members.push_back({.name = node->layer().gossipName(),
                               .address = node->clusterAddress().toIPv4Address(),
                               .port = node->gossipPort(),
                               .state = *held,
                               .incarnation = node->layer().incarnation()});
    }
    // A real one goes through them in random order, too.
    std::shuffle(members.begin(), members.end(), m_world.random);
    return members;
}

bool NodeGossip::isHanging() const
{
    return m_node.has(Trouble::Hang);
}

QByteArray NodeGossip::gossipName() const
{
    return m_node.clusterId();
}

} // namespace rollcall::demo
