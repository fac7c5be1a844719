// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/Evidence.h"

#include <functional>
#include <map>
#include <span>

namespace rollcall {

/// Nodes grouped by a value that should be the same on all of them.
struct Grouping
{
    std::map<QString, std::vector<TargetId>> groups;
    std::optional<QString> majority; ///< the value of more than half of the nodes that have one
    std::vector<TargetId> named;     ///< the nodes that deviate; without a majority, all

    /// Leaves out the nodes whose value is empty.
    static Grouping of(std::span<const TargetId> nodes, const std::function<QString(TargetId)> &valueOf);
    bool differs() const { return groups.size() > 1; }
    Evidence::Compared::Groups names(const ClusterFile &file) const;
    Evidence asVersions(const ClusterFile &file) const;
    Evidence asHashes(const ClusterFile &file) const;
};

} // namespace rollcall
