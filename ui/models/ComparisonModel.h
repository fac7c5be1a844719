// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/TextTable.h"

namespace rollcall {

struct ClusterState;
struct TargetState;

/// One node against the other nodes of its product: versions, settings, plugins, clock and figures, differences first.
/// What is unknown is never a difference, and figures differ only if a rule says so.
class ComparisonModel final : public TextTable
{
    Q_OBJECT
public:
    enum Column { What, Own, Others };

    explicit ComparisonModel(QObject *parent = nullptr);

    /// Empty for the proxy, and for a node without peers.
    void setTarget(const ClusterState &cluster, const TargetState &target);
    int differences() const { return m_differences; }

private:
    int m_differences = 0;
};

} // namespace rollcall
