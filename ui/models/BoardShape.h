// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/ClusterState.h"

namespace rollcall {

class BoardModel;

/// A small cluster as a diagram: what stands in front of the nodes, the nodes, and the database servers.
struct BoardShape
{
    enum class Path { Unobserved, Works, Broken };

    struct Part
    {
        int row = -1;               ///< in the model
        Path up = Path::Unobserved; ///< to the tier above; of a replica, to its primary
        Path down = Path::Unobserved;
        bool isReplica = false;
        QString label = {};    ///< of a node, what it cannot reach
        qsizetype letters = 0; ///< in the detail of a chip, whose width follows it
        bool operator==(const Part &) const = default;
    };

    static constexpr std::size_t MostNodes = 6;

    std::vector<Part> front;
    std::vector<Part> nodes;    ///< in file order, whatever their states
    std::vector<Part> stores;   ///< the primary first
    bool hasOtherParts = false; ///< without a row; see PartGroup

    /// Empty unless the model shows one whole cluster with one to six nodes.
    static BoardShape of(const BoardModel &model);
    static Path pathBetween(const TargetState &proxy, const TargetState &node);

    bool operator==(const BoardShape &) const = default;
};

} // namespace rollcall
