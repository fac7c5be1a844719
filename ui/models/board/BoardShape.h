// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

#include <QCoreApplication>

namespace rollcall {

class BoardModel;

/// A small cluster, or one that is split, as a diagram: what stands in front of the nodes, the nodes, and the database
/// servers.
struct BoardShape
{
    enum class Path { Unobserved, Works, Broken };

    struct Part
    {
        int row = -1;               ///< in the model
        Path up = Path::Unobserved; ///< of a node, from the proxy
        int island = -1;            ///< of a node, among `islands`; -1: it is not known whom it sees
        qsizetype letters = 0;      ///< in the detail of a chip, whose width follows it
        bool operator==(const Part &) const = default;
    };
    /// Nodes that see each other, directly or through others.
    struct Island
    {
        QStringList names;
        QString label;
        State state = State::Ok; ///< the worst of its nodes if they lack a link; otherwise ok
        int group = 0;           ///< the same for the islands of one product
        bool operator==(const Island &) const = default;
    };

    static constexpr std::size_t MostNodes = 6, MostNodesOfSplit = 200;

    std::vector<Part> front;
    std::vector<Part> nodes;  ///< in file order, whatever their states
    std::vector<Part> stores; ///< the primary first
    std::vector<Island> islands;
    bool hasProxy = false;
    bool hasLists = false; ///< the nodes have told whom they see, now or earlier

    /// Empty unless the model shows one whole cluster: a small one, or one that is split.
    static BoardShape of(const BoardModel &model);
    static Path pathBetween(const TargetState &proxy, const TargetState &node);
    /// The end of the frame that begins at `nodes[first]`, in a line that ends at `end`. It reaches over nodes whose
    /// lists are unknown, so that a stopped node does not look like a split.
    std::size_t endOfFrame(std::size_t first, std::size_t end) const;

    bool operator==(const BoardShape &) const = default;

    Q_DECLARE_TR_FUNCTIONS(BoardShape)
};

} // namespace rollcall
