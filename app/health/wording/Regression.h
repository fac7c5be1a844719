// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/FindingText.h"

namespace rollcall {

/// What holds a guided change, as the evidence of `upgrade.held`. resources/help/findings.md has its keys.
struct Regression
{
    static std::vector<TargetId> nodesOf(const Evidence &evidence, const ClusterFile &file);
    /// Whether the other finding shows the same trouble.
    static bool explains(const Finding &held, const Finding &other);
    /// Whether the other finding only shows the trouble of a held node that is drained, so that no user meets it.
    static bool isOutOfReach(const Finding &other, const std::vector<Finding> &drained);
    /// The holds whose node was taken out of the proxy.
    static std::vector<Finding> drainedIn(const std::vector<Finding> &all);
    /// A sentence with what is worse and by how much.
    static QString reason(const Phrases &phrases, const Evidence &evidence);

    // For the catalogue.
    static QString sentence(const FindingText &finding);
    static QString figures(const FindingText &finding);
    static Steps advice(const AdviceContext &situation);
};

} // namespace rollcall
