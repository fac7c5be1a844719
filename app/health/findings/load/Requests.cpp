// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Roles.h"
#include "health/findings/Rules.h"
#include "health/tracking/UserTraffic.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// A node in trouble may fail to give its metrics. That is no sign of recovery, so the last ones count for a while.
bool countsRequests(const RuleInput &input, const TargetFacts &facts)
{
    return facts.traffic && facts.metrics &&
           (facts.metrics->isCurrent || input.now - facts.metrics->at <= FailuresLast) &&
           (!facts.reachability.beganWhileWatched || facts.metrics->at >= facts.reachability.answersSince);
}

/// The sums over the nodes whose requests fail.
struct FailingNodes
{
    UserRequests requests;
    double severe = 0; ///< requests to those where half of them fail
    double usual = 0;  ///< failures that were to be expected
    TimePoint since = TimePoint::max();
    TimePoint readAt = TimePoint::min();
    bool isOfBacklog = true;

    void add(const TargetFacts &facts)
    {
        const UserRequests &recent = facts.traffic->recent();
        requests.count += recent.count;
        requests.failed += recent.failed;
        severe += facts.traffic->isSevere() ? recent.count : 0;
        usual += facts.traffic->usualShare() * recent.count;
        since = std::min(since, facts.traffic->turnedAt());
        readAt = std::max(readAt, facts.metrics->at);
        isOfBacklog = isOfBacklog && facts.traffic->isOfBacklog();
    }
};

void reportFailures(const RuleInput &input, const std::vector<TargetId> &counting, const FailingNodes &failing,
                    Findings &findings)
{
    // Nodes are read one after the other. A fault of all must not seem to spread or to fade node by node.
    const Milliseconds round = input.file->interval * 3 / 2;
    std::vector<TargetId> nodes;
    bool isRoundOpen = false;
    for (const TargetId id : counting) {
        const TargetFacts &facts = *input.target(id).facts;
        if (facts.traffic->isHigh() ||
            (facts.traffic->turnedAt() > failing.readAt && input.now - failing.readAt < round))
            nodes.push_back(id);
        isRoundOpen = isRoundOpen || (facts.metrics->at < failing.since && input.now - failing.since < round);
    }
    const UserRequests &sum = failing.requests;
    const double share = sum.failed / sum.count;
    const bool isCritical = share >= 0.5 || (share >= 0.4 && failing.severe > sum.count / 2);
    findings.add(
        isCritical ? Severity::Critical : Severity::Warning, Code::ErrorsHigh, nodes,
        Evidence{.users = {.failEverywhere = nodes.size() > 1 && nodes.size() == servingNodeCount(*input.file)},
                 .figures = {.share = rounded(share, 0.01), .failed = sum.failed},
                 .details = {{"usualShare", rounded(failing.usual / sum.count, 0.001), Details::Figure},
                             {"requests", sum.count, Details::Figure}}},
        input.target(nodes.front()).settings->product);
    if (isRoundOpen || failing.isOfBacklog)
        findings.proposed.back().finding.certainty = Finding::Certainty::Tentative;
}

void ruleErrorsHigh(const RuleInput &input, Findings &findings)
{
    constexpr double FewestFailures = 10;
    for (const std::vector<TargetId> &peers : input.peers) {
        std::vector<TargetId> counting;
        FailingNodes failing;
        for (const TargetId id : peers) {
            const TargetFacts &facts = *input.target(id).facts;
            if (!countsRequests(input, facts))
                continue;
            counting.push_back(id);
            if (facts.traffic->isHigh())
                failing.add(facts);
        }
        if (failing.requests.failed >= FewestFailures)
            reportFailures(input, counting, failing, findings);
    }
}

} // namespace

std::span<const Rule> requestRules()
{
    static constexpr Rule rules[] = {ruleErrorsHigh};
    return rules;
}

} // namespace rollcall
