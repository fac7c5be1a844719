// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/summary/PartStates.h"

#include <QCoreApplication>

namespace rollcall {

struct Problem;

/// What one chip of the board stands for: a part, or several that were folded.
struct PartGroup
{
    QString key;
    QString label;
    State state = State::Ok; ///< the worst
    std::vector<PartState> parts = {};
    QString suspicion = {}; ///< why it is not ok although none of its parts has a finding

    /// Whether it only stands for the parts that have no chip, and none of those has a problem.
    bool isRest() const { return key == u"more" && state < State::Warning; }

    /// The parts that have no tile of their own. Those of one type share a chip, unless they have a finding.
    static std::vector<PartGroup> of(const ClusterState &state);
    /// At most `most` chips, in the same order. The last one takes the parts without evidence, the optional ones that
    /// work, and then the least urgent.
    static std::vector<PartGroup> folded(std::vector<PartGroup> groups, std::size_t most);
    /// The label of the part that is to blame; empty if a target is, or nothing.
    static QString blamedFor(const Problem &problem);

    Q_DECLARE_TR_FUNCTIONS(PartGroup)
};

} // namespace rollcall
