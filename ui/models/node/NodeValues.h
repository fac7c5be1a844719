// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "ui/models/compare/CompareSheet.h"

namespace rollcall {

struct ClusterInventory;

/// The settings and software of the nodes of one product and role, side by side. Holds no secret.
struct NodeValues
{
    struct Value
    {
        QString text;
        bool isKnown = true; ///< what is not is never a difference
    };

    struct Line
    {
        enum class Place { Settings, Expected, Software };

        Place place = Place::Software;
        QString name = {};
        std::vector<Value> values = {};        ///< each once
        std::vector<std::size_t> valueOf = {}; ///< for each node, the index of its value
        bool differs = false;
        bool isSame = false;              ///< seen on every node, and equal
        const Finding *finding = nullptr; ///< the mismatch that it belongs to
    };

    std::vector<const TargetState *> nodes;
    std::vector<Line> lines;
    QStringList gaps;

    /// `PRODUCT` or `PRODUCT/ROLE`.
    static QString groupOf(const TargetSettings &node);
    /// Points into `state`. `files` adds what a bundle has of the same nodes; it may be null.
    static NodeValues of(const ClusterState &state, const QString &group, const ClusterInventory *files = nullptr);
};

/// Whether the finding says that nodes differ in something that NodeValues has.
bool isMismatch(const Finding &finding);

} // namespace rollcall
