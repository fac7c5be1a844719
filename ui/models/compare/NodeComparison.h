// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/node/NodeValues.h"

namespace rollcall {

/// Lays the nodes' values out as tables, differences first. Of more than five nodes, those that agree share a column.
class NodeComparison
{
    Q_DECLARE_TR_FUNCTIONS(NodeComparison)

public:
    /// `files`: see NodeValues::of().
    static CompareSheet of(const ClusterState &state, const QString &product, const ClusterInventory *files = nullptr);

private:
    using Group = std::vector<std::size_t>; ///< of nodes

    NodeComparison(const ClusterState &state, const QString &product, const ClusterInventory *files);
    void groupNodes();
    TextGrid::Column columnOf(const Group &group) const;
    TextGrid::Row rowOf(const NodeValues::Line &line) const;
    TextGrid::Cell resultOf(const NodeValues::Line &line) const;

    NodeValues m_values;
    QDate m_today;
    std::vector<Group> m_groups;
};

} // namespace rollcall
