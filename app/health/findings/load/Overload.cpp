// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/load/Overload.h"

#include "health/tracking/UserTraffic.h"

using namespace Qt::StringLiterals;

namespace rollcall {

static void ruleOverload(const RuleInput &input, Findings &findings)
{
    for (const std::vector<TargetId> &peers : input.peers) {
        const RequestFlood *worst = nullptr;
        std::vector<TargetId> nodes;
        for (const TargetId id : peers) {
            const TargetFacts &facts = *input.target(id).facts;
            const RequestFlood *flood =
                facts.traffic && facts.traffic->flood().lasts(input.now) ? &facts.traffic->flood() : nullptr;
            if (flood && (!worst || flood->factor() > worst->factor()))
                worst = flood;
            if (flood || !facts.lateRuns.empty())
                nodes.push_back(id);
        }
        if (!worst)
            continue;
        // Now a check that takes too long proves nothing about the database or the file store.
        std::erase_if(findings.proposed, [](const ProposedFinding &each) {
            return each.finding.code == Code::ComponentFailed && each.finding.evidence->answer.timeoutMs;
        });
        const UserRequests &requests = worst->requests();
        findings.add(Code::ClusterOverloaded, nodes,
                     Evidence{.subject = {.name = fit(requests.endpoint)},
                              .figures = {.ms = rounded(1000 * requests.seconds / requests.count, 1)},
                              .details = {{"ratio", rounded(worst->factor(), 1), Details::Figure}}},
                     input.target(nodes.front()).settings->product);
    }
}

std::span<const Rule> overloadRules()
{
    static constexpr Rule rules[] = {ruleOverload};
    return rules;
}

} // namespace rollcall
