// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include <QCoreApplication>

namespace rollcall {

/// One measurement of a target, beside the range of the other nodes of its product.
struct NodeFigure
{
    QString name;
    QString value;
    QString peers;                    ///< after what the value is a part of; empty: neither is known
    std::optional<Severity> severity; ///< only if a rule says so; Unknown if the value is old

    /// Those that are known.
    static std::vector<NodeFigure> of(const ClusterState &state, const TargetState &target);
    bool operator==(const NodeFigure &) const = default;

    Q_DECLARE_TR_FUNCTIONS(NodeFigure)
};

} // namespace rollcall
