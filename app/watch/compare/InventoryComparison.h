// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/compare/ClusterInventory.h"

namespace rollcall {

/// How nodes differ from each other, or from what they were. Holds no secret.
struct InventoryComparison
{
    enum class Kind { Version, Schema, Licence, Plugin, Setting };

    struct Difference
    {
        Kind kind;
        QString key;
        /// By node, or `before` and `after`. Null: not set. Nodes whose value is unknown are left out.
        std::vector<std::pair<QString, QJsonValue>> values;
        QString node; ///< only with two sources
    };

    enum class Reason { NothingKnown, NoCounterpart, Unread, Hidden, OneList };

    /// Something that was not compared.
    struct Omission
    {
        std::optional<Kind> kind; ///< absent: the whole node
        Reason reason;
        QStringList nodes;
        QStringList keys;       ///< empty: all of its kind
        FileSettings file = {}; ///< without values; settingsGap() says more
    };

    std::vector<Difference> differences;
    std::vector<Omission> omissions;
    QStringList compared;      ///< nodes
    bool isIncomplete = false; ///< a node, or all of its settings, should have been compared and was not
};

/// Compares the software of each product and the settings of each role, without those that are expected to differ.
InventoryComparison compareNodes(const ClusterInventory &cluster);
/// Pairs nodes by name or host name. If none match and both have as many, such as replaced pods, it pairs them in
/// order.
InventoryComparison compareOverTime(const ClusterInventory &before, const ClusterInventory &after);

} // namespace rollcall
