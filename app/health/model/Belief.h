// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "base/Ids.h"

#include <QString>
#include <functional>
#include <span>
#include <utility>
#include <vector>

namespace rollcall {

/// What one node believes about another.
enum class Belief {
    Unknown, ///< no answer to go by
    NotSeen, ///< missing from the node's list
    Seen,
    Suspected, ///< gossip only: unresponsive, may yet be declared dead
    Dead,      ///< gossip only
    Left,      ///< gossip only: left the cluster on purpose
};
/// English word for JSON: `unknown`, `absent`, `alive`, `suspect`, `dead`, `left`.
QString beliefName(Belief belief);
/// Whether the belief says nothing either way: no answer, or a state that this version does not know.
constexpr bool isUndecided(Belief belief)
{
    return belief == Belief::Unknown;
}
/// Whether a node with this belief still counts the other as a member.
constexpr bool isMemberBelief(Belief belief)
{
    return belief == Belief::Seen || belief == Belief::Suspected;
}

/// Where a node's list comes from: its API (`/cluster/status`), or its gossip layer.
enum class BeliefSource { Api, Gossip };

/// One node's member list, mapped to the nodes of the cluster file.
struct BeliefRow
{
    /// Sorted by target. Targets missing here are NotSeen.
    std::vector<std::pair<TargetId, Belief>> of;
    /// A member that matches no node of the file.
    struct UnknownMember
    {
        QString name; ///< as reported by the node
        QString address;
        Belief belief = Belief::Seen;
        bool operator==(const UnknownMember &) const = default;
    };
    std::vector<UnknownMember> strangers; ///< in the order of the list
    TimePoint at;                         ///< when it was read
    bool isCurrent = true;                ///< false: a later attempt failed; ignored by the rules and shown greyed out

    Belief belief(TargetId node) const;
    bool operator==(const BeliefRow &) const = default;
};

/// `from` does not count `to` as a member.
struct MissingLink
{
    TargetId from;
    TargetId to;
    auto operator<=>(const MissingLink &) const = default;
};

/// How the views of several nodes fit together.
struct BeliefShape
{
    /// Groups of nodes that see each other both ways, directly or through others; a single island means that nobody is
    /// cut off. In file order, by first member.
    std::vector<std::vector<TargetId>> islands;
    std::vector<MissingLink> missing; ///< sorted
    std::vector<MissingLink> oneWay;  ///< the links of `missing` where `to` does see `from`; sorted
    std::vector<TargetId> loners;     ///< nodes that see none of the others

    bool isWhole() const { return missing.empty(); }
};

/// `sees(a, b)` returns whether a counts b as a member. It is only called for two different members of
/// `nodes`, which must be sorted.
BeliefShape shapeOf(std::span<const TargetId> nodes, const std::function<bool(TargetId, TargetId)> &sees);

} // namespace rollcall
