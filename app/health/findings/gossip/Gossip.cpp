// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/Rules.h"
#include "health/model/SiteShape.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// For each node reported as suspect or dead: the live nodes that report it. Reports about themselves are ignored.
using Holders = std::map<std::pair<TargetId, gossip::MemberState>, std::vector<TargetId>>;

Holders holdersOf(const RuleInput &input)
{
    Holders holders;
    for (const TargetInput &viewer : input.targets) {
        if (!viewer.hasList(BeliefSource::Gossip))
            continue;
        for (const auto &[node, state] : viewer.gossip->held) {
            const bool isIll = state == gossip::MemberState::Suspect || state == gossip::MemberState::Dead;
            if (isIll && node != viewer.id && isEvidence(*viewer.gossip, input.target(node)))
                holders[{node, state}].push_back(viewer.id);
        }
    }
    return holders;
}

} // namespace

static void ruleGossipAccess(const RuleInput &input, Findings &findings)
{
    for (const TargetInput &target : input.targets) {
        // If the node is down, its gossip port needs no finding.
        const GossipFact *fact = target.isLive() ? current(target.facts->gossip) : nullptr;
        if (!fact || isSingleServer(*input.file, *target.settings, *target.facts))
            continue;
        switch (fact->access) {
        case GossipFact::Access::Silent: {
            const Outcome &outcome = target.facts->outcomes.at(target.facts->gossip->probe);
            const bool isAssumed = !target.settings->gossipIsWritten && !target.facts->hasGossipAnswered;
            findings.add(isAssumed ? Severity::Info : Severity::Warning, Code::GossipUnreachable, {target.id},
                         Evidence{.subject = {.port = target.settings->gossip ? target.settings->gossip->port : 0},
                                  .answer = {.kind = failureName(outcome.failure)}});
            break;
        }
        case GossipFact::Access::NeedsKey:
            findings.add(Severity::Info, Code::GossipEncrypted, {target.id}, Evidence{.details = {{"key", u"none"_s}}});
            break;
        case GossipFact::Access::KeyRefused:
            findings.add(Severity::Warning, Code::GossipEncrypted, {target.id},
                         Evidence{.details = {{"key", u"refused"_s}}});
            break;
        case GossipFact::Access::Read:
        case GossipFact::Access::NotEncrypted: // an unexpected answer: see ruleAnswers()
        case GossipFact::Access::Refused:
            break;
        }
    }
}

static void ruleGossipStates(const RuleInput &input, Findings &findings)
{
    for (const auto &[held, by] : holdersOf(input)) {
        const auto &[node, state] = held;
        Evidence evidence{.links = {.reportedBy = namesOf(input, by)}};
        // An answer from before its peers lost sight of it says nothing.
        const TargetInput &target = input.target(node);
        const bool hasAnswered = std::all_of(by.begin(), by.end(), [&](TargetId viewer) {
            return target.facts->reachability.lastAnswer >= input.target(viewer).gossip->at;
        });
        if (target.isLive() && hasAnswered)
            evidence.details.set({"answers", true});
        findings.add(state == gossip::MemberState::Dead ? Code::GossipDead : Code::GossipSuspect, {node}, evidence);
    }
}

std::span<const Rule> gossipRules()
{
    static constexpr Rule rules[] = {ruleGossipAccess, ruleGossipStates};
    return rules;
}

} // namespace rollcall
