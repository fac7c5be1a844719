// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "ui/models/compare/CompareSheet.h"
#include <atomic>

namespace rollcall {

/// What changed between two bundles or support packets. Nodes that made the same change share a row.
class BundleComparison
{
    Q_DECLARE_TR_FUNCTIONS(BundleComparison)

public:
    /// Blocks. If a file cannot be read, the sheet is empty and says why.
    static CompareSheet ofFiles(const QString &before, const QString &after, const std::atomic<bool> &isCancelled);
    /// Blocks.
    static Result<ClusterInventory> read(const QStringList &paths, const std::atomic<bool> &isCancelled);
    /// Stands in for a recording: its nodes have only their names and versions.
    static ClusterStatePtr stateOf(const ClusterInventory &files);

private:
    static CompareSheet of(const InventoryComparison &comparison);
    static QString withSide(const QString &node);
};

} // namespace rollcall
