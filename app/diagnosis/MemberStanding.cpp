// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/MemberStanding.h"
#include "health/model/Entry.h"

#include "health/wording/Phrases.h"

#include <QJsonArray>
#include <algorithm>
#include <set>

namespace rollcall {

namespace {

/// Absent if `viewer` says nothing of `node`.
using PeerOpinion = std::function<std::optional<Belief>(const TargetState &viewer, const TargetState &node)>;

bool hasCurrentList(const TargetState &node)
{
    return (node.listed && node.listed->isCurrent) || (node.held && node.held->isCurrent);
}

bool isAwayByPlan(const ClusterState &state, TargetId node)
{
    return std::ranges::any_of(state.findings, [node](const Finding &each) {
        constexpr Codes OfAbsence{Code::NodeUnreachable, Code::NodeMissingFromCluster, Code::GossipDead,
                                  Code::GossipSuspect};
        return each.isPlanned && std::ranges::contains(each.targets, node) && OfAbsence.contains(each.code);
    });
}

MemberStanding pollPeers(const ClusterState &state, const TargetState &node, const PeerOpinion &opinion)
{
    using Kind = MemberStanding::Kind;
    QStringList against;
    QStringList inFavour;
    QStringList suspecting;
    Belief absence = Belief::NotSeen;
    for (const TargetStatePtr &peer : state.targets) {
        if (peer->id == node.id || !peer->settings.isNode() || peer->settings.product != node.settings.product)
            continue;
        const std::optional<Belief> belief = opinion(*peer, node);
        if (!belief)
            continue;
        (isMemberBelief(*belief) ? inFavour : against) << peer->settings.name;
        if (belief == Belief::Suspected)
            suspecting << peer->settings.name;
        if (belief == Belief::Dead || belief == Belief::Left)
            absence = *belief;
    }
    if (against.size() > inFavour.size())
        return {isAwayByPlan(state, node.id) ? Kind::Planned : Kind::Lost, absence, against, inFavour};
    if (!suspecting.isEmpty())
        return {isAwayByPlan(state, node.id) ? Kind::Planned : Kind::Suspected, Belief::Suspected, suspecting};
    if (inFavour.isEmpty())
        return {hasCurrentList(node) ? Kind::Member : Kind::Unknown};
    return {Kind::Member, Belief::Seen, against};
}

MemberStandings pollAll(const ClusterState &state, const PeerOpinion &opinion)
{
    using Kind = MemberStanding::Kind;
    MemberStandings standings;
    for (const TargetStatePtr &node : state.targets) {
        if (node->settings.isNode())
            standings[node->settings.name] = pollPeers(state, *node, opinion);
    }
    const auto isInCluster = [&standings](const QString &name) { return !standings.at(name).isAway(); };
    for (auto &[name, standing] : standings) {
        if (standing.kind == Kind::Member && std::ranges::any_of(standing.doubters, isInCluster))
            standing.kind = Kind::Disputed;
    }
    return standings;
}

/// What the findings of a state tell of its member lists.
struct ReportedLists
{
    std::map<std::pair<QString, QString>, Belief> doubts; ///< by viewer and node
    std::set<QString> viewers;
    std::set<QString> down;
    bool isFormed = true;
    bool isReadable = true;

    void note(const QString &viewer, const QString &node, Belief belief)
    {
        viewers.insert(viewer);
        if (const auto known = doubts.try_emplace({viewer, node}, belief).first; known->second == Belief::Suspected)
            known->second = belief;
    }

    void add(const ClusterFile &file, const Finding &finding)
    {
        const QString node = finding.targets.empty() ? QString() : file.targetName(finding.targets.front());
        const Code code = finding.code;
        isFormed = isFormed && code != Code::ClusterNotFormed;
        isReadable = isReadable && code != Code::ClusterDisabled && code != Code::ClusterAnonymous;
        if (code == Code::NodeUnreachable) {
            down.insert(node);
        } else if (code == Code::ClusterSplit) {
            for (const auto &[from, to] : *finding.evidence->links.missing)
                note(from, to, Belief::NotSeen);
        } else if (code == Code::NodeMissingFromCluster || code == Code::GossipDead || code == Code::GossipSuspect) {
            for (const QString &viewer : *finding.evidence->links.reportedBy)
                note(viewer, node, code == Code::GossipSuspect ? Belief::Suspected : Belief::NotSeen);
            for (const QString &viewer : *finding.evidence->links.listedBy)
                viewers.insert(viewer);
        }
    }

    std::optional<Belief> opinion(const TargetState &viewer, const TargetState &node) const
    {
        if (!isFormed)
            return Belief::NotSeen;
        if (const auto doubt = doubts.find({viewer.settings.name, node.settings.name}); doubt != doubts.end())
            return doubt->second;
        if (down.contains(viewer.settings.name) || !(hasCurrentList(viewer) || viewers.contains(viewer.settings.name)))
            return std::nullopt;
        return Belief::Seen;
    }
};

QString listOfNodes(const Phrases &phrases, const QStringList &names)
{
    QStringList plain;
    for (const QString &name : names)
        plain << Wording::plain(name, 64);
    return phrases.list(plain, 3);
}

} // namespace

MemberStandings standingsOf(const ClusterState &state)
{
    return pollAll(state, [](const TargetState &viewer, const TargetState &node) {
        const std::optional<Belief> belief = beliefOf(viewer, node.id);
        // Where the API only lacks a node, gossip may know why.
        if (belief != Belief::NotSeen || !viewer.held || !viewer.held->isCurrent)
            return belief;
        const bool knowsWhy =
            viewer.held->belief(node.id) == Belief::Dead || viewer.held->belief(node.id) == Belief::Left;
        return knowsWhy ? viewer.held->belief(node.id) : belief;
    });
}

MemberStandings storedStandingsOf(const ClusterState &state)
{
    ReportedLists lists;
    for (const Finding &finding : state.confirmedFindings())
        lists.add(*state.file, finding);
    if (state.isOffline || !lists.isReadable)
        return {};
    MemberStandings standings = pollAll(state, std::bind_front(&ReportedLists::opinion, &lists));
    for (const TargetStatePtr &node : state.targets) {
        if (node->settings.isNode() && lists.down.contains(node->settings.name))
            standings[node->settings.name] = {isAwayByPlan(state, node->id) ? MemberStanding::Kind::Planned
                                                                            : MemberStanding::Kind::Down};
    }
    return standings;
}

QString standingText(const MemberStanding &standing, const Wording &wording)
{
    const Phrases phrases(wording.language(), nullptr);
    if (standing.belief == Belief::Suspected)
        return phrases.say({QT_TRANSLATE_NOOP("Wording", "suspected by {by}")},
                           {{"by", listOfNodes(phrases, standing.doubters)}});
    const bool isAlive = standing.belief == Belief::Seen;
    const QStringList &minority = isAlive ? standing.doubters : standing.supporters;
    QStringList clauses{isAlive ? phrases.text({QT_TRANSLATE_NOOP("Wording", "alive")})
                                : wording.beliefWord(standing.belief)};
    if (!minority.isEmpty())
        clauses << phrases.say({QT_TRANSLATE_N_NOOP("Wording", "{by} disagrees"), "{by} disagree"},
                               int(minority.size()), {{"by", listOfNodes(phrases, minority)}});
    return phrases.joined(clauses);
}

QString standingChangeText(const QStringList &nodes, const MemberStanding &standing, const Wording &wording)
{
    const Phrases phrases(wording.language(), nullptr);
    const auto say = [&](const Text &text, const QStringList &subject) {
        return phrases.say(text, int(subject.size()),
                           {{"by", listOfNodes(phrases, standing.doubters)}, {"nodes", listOfNodes(phrases, nodes)}});
    };
    switch (standing.kind) {
    case MemberStanding::Kind::Unknown:
        return {};
    case MemberStanding::Kind::Member:
        return say({QT_TRANSLATE_N_NOOP("Wording", "{nodes} rejoined")}, nodes);
    case MemberStanding::Kind::Planned:
        return say({QT_TRANSLATE_N_NOOP("Wording", "{nodes} left for planned work")}, nodes);
    case MemberStanding::Kind::Down:
        return say({QT_TRANSLATE_N_NOOP("Wording", "{nodes} stopped answering")}, nodes);
    case MemberStanding::Kind::Suspected:
        return say({QT_TRANSLATE_N_NOOP("Wording", "{by} suspected {nodes}")}, standing.doubters);
    case MemberStanding::Kind::Disputed:
    case MemberStanding::Kind::Lost:
        break;
    }
    if (std::ranges::is_permutation(nodes, standing.doubters))
        return phrases.say({QT_TRANSLATE_NOOP("Wording", "{nodes} lost sight of each other")},
                           {{"nodes", listOfNodes(phrases, nodes)}});
    return say({QT_TRANSLATE_N_NOOP("Wording", "{by} lost {nodes}")}, standing.doubters);
}

} // namespace rollcall
