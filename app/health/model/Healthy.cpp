// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Healthy.h"

#include "cluster/ProductProfile.h"
#include "health/model/WorkInProgress.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

static bool isBroken(const Component &component)
{
    return !component.ok && !component.isOptional;
}

bool hasGoodAnswer(const TargetState &target)
{
    const TargetFacts &facts = target.facts;
    if (!facts.reachability.isLive() || !target.settings.isNode())
        return facts.reachability.isLive();
    const Known<HealthFact> *health = newestHealth(facts);
    const HealthFact *deep = current(facts.deepHealth);
    const auto hasBroken = [](const auto &entry) {
        return entry.second.isCurrent && std::ranges::any_of(entry.second.value.components, isBroken);
    };
    const auto isHang = [](const Finding &finding) {
        return finding.code == Code::ComponentFailed && finding.evidence->answer.timeoutMs;
    };
    return health && health->value.healthy == true && health->value.phase == HealthFact::Phase::Serving &&
           !(deep && std::ranges::any_of(deep->components, isBroken)) &&
           std::ranges::none_of(facts.components, hasBroken) && std::ranges::none_of(target.findings, isHang);
}

bool isOutdated(const ClusterState &state, const TargetState &target)
{
    const TargetSettings &settings = target.settings;
    const TargetFacts &facts = target.facts;
    if (!settings.isNode() || facts.outcomes.empty()) // the outline of a stored change has no answers
        return false;
    const TimePoint oldest = state.at - 4 * settings.interval - 2 * (settings.retryAfter + settings.timeout);
    const auto isRecent = [oldest](const Boxed<Known<HealthFact>> &health) {
        return health && health->value.healthy == true && health->at >= oldest;
    };
    // The plain check says nothing of a component that failed in the last thorough one.
    if (facts.deepHealth && std::ranges::any_of(facts.deepHealth->value.components, isBroken))
        return true;
    return !isRecent(facts.health) && !isRecent(facts.deepHealth);
}

bool awaitsSlowHealth(const TargetSettings &settings, const TargetFacts &facts)
{
    if (!facts.health || !facts.health->value.isOnlyAlive || !settings.isNode() ||
        profileOf(settings.product).healthTimeouts == 0)
        return false;
    const auto last = facts.outcomes.find(u"health"_s);
    return last == facts.outcomes.end() || !last->second.isContact();
}

Confirmed::Target asConfirmed(const ClusterState &state, const TargetState &target)
{
    return {target.state, target.version, isOutdated(state, target), target.held && target.held->isCurrent};
}

Confirmed::Target confirmedTarget(const ClusterState &state, TargetId id)
{
    return state.confirmed ? state.confirmed->targets[id.index()] : asConfirmed(state, state.target(id));
}

std::shared_ptr<const Confirmed> confirmedOf(const ClusterState &state)
{
    if (state.confirmed)
        return state.confirmed;
    Confirmed all{state.state, state.findings};
    all.targets.reserve(state.targets.size());
    for (const TargetStatePtr &target : state.targets)
        all.targets.push_back(asConfirmed(state, *target));
    return std::make_shared<const Confirmed>(std::move(all));
}

bool isAllHealthy(const ClusterState &state)
{
    return state.confirmedState() == State::Ok && !state.isPaused && WorkInProgress::of(state).isEmpty() &&
           std::ranges::none_of(state.confirmedFindings(), isWaived) &&
           std::ranges::none_of(confirmedOf(state)->targets, &Confirmed::Target::isOutdated);
}

} // namespace rollcall
