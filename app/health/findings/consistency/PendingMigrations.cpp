// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/consistency/PendingMigrations.h"

#include "health/model/RestartRisk.h"

namespace rollcall {

void markPendingMigrations(const RuleInput &input, Findings &findings)
{
    const auto isPending = [](const TargetInput &target) {
        return RestartRisk::of(target.settings->product).isMigrationPending(*target.facts);
    };
    const auto reporter = std::ranges::find(input.targets, std::optional(true), isPending);
    if (reporter == input.targets.end())
        return;
    const QString &product = reporter->settings->product;
    // The nodes share the database, so only a node's own, current report clears it.
    const auto isAtRisk = [&](TargetId id) {
        const TargetInput &node = input.target(id);
        return node.settings->product == product && !node.settings->isProxy &&
               !(node.isLive() && current(node.facts->deepHealth) && isPending(node) == false);
    };
    for (ProposedFinding &each : findings.proposed) {
        if (std::ranges::any_of(each.finding.targets, isAtRisk))
            each.finding.evidence.edit().pendingMigration = product;
    }
}

} // namespace rollcall
