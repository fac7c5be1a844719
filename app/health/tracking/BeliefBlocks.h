// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

#include <vector>

namespace rollcall {

/// The nodes of one product, shown as one matrix. Products do not list each other's nodes, so each gets its own block.
struct BeliefBlock
{
    QString product;
    std::vector<TargetId> nodes; ///< in the order of the file
    bool hasApi = false;         ///< whether any node ever reported a list through its API
    bool hasGossip = false;      ///< the same for gossip

    bool has(BeliefSource source) const { return source == BeliefSource::Api ? hasApi : hasGossip; }
    bool operator==(const BeliefBlock &) const = default;
};

/// One block for each product with at least one node that ever reported a list; in file order, by first node.
std::vector<BeliefBlock> beliefBlocks(const ClusterState &state);
/// Nodes that could report a list, whether or not they do: the rows of a matrix that is still empty.
std::vector<TargetId> listingNodes(const ClusterState &state);

/// The last list read from that source; null if there was none.
const BeliefRow *beliefRow(const TargetState &target, BeliefSource source);
/// What the node's current lists say of a peer; where they disagree, the worse news. Absent if neither decides.
std::optional<Belief> beliefOf(const TargetState &node, TargetId peer);

/// Why a node's list is currently unknown.
enum class BeliefGap {
    None,         ///< the list is known
    NoSuchList,   ///< the product has no such list
    NotAsked,     ///< no result yet, good or bad
    NoToken,      ///< the API requires a token
    Rejected,     ///< the credentials were rejected
    Forbidden,    ///< a permission is missing
    NotOffered,   ///< not available in this version or edition
    Silent,       ///< no answer
    Unusable,     ///< the answer is not a member list
    Off,          ///< gossip: disabled in the cluster file
    NeedsKey,     ///< gossip: encrypted, but no key is configured
    KeyRefused,   ///< gossip: encrypted, but the key does not match
    NotEncrypted, ///< gossip: a key is configured, but the traffic is not encrypted
    Complains,    ///< gossip: the node returned an error
};
BeliefGap beliefGap(const TargetState &target, BeliefSource source);
/// Whether editing the cluster file can close the gap.
bool isClosedByFile(BeliefGap gap);

} // namespace rollcall
