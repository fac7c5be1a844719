// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/proxy/UserPath.h"

#include "cluster/Roles.h"
#include "health/model/Sources.h"
#include "health/tracking/UserTraffic.h"
#include "net/Hang.h"
#include "net/Hanging.h"

#include <algorithm>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {
namespace {

bool isOutOfReach(const TargetInput &target)
{
    const Reachability &way = target.facts->reachability;
    return !target.isLive() &&
           (way.failure == NetFailure::NoRoute || (way.failure == NetFailure::Timeout && !isAcceptingInSilence(way)));
}

/// No node can be reached, yet one of them answers through the proxy, as when a VPN is gone.
void excuseUnreachedNodes(const RuleInput &input, const Outcome &throughProxy, Findings &findings)
{
    TimePoint since = TimePoint::min();
    const Reachability &proxy = input.target(input.file->proxyId()).facts->reachability;
    for (const TargetInput &each : input.targets) {
        if (!each.settings->isNode())
            continue;
        // After an outage of everything, the proxy may only be the first that was asked again.
        const Outcome *last = isOutOfReach(each) ? lastResultOf(*each.facts) : nullptr;
        if (!last || (proxy.beganWhileWatched && last->at - last->latency <= proxy.answersSince))
            return;
        since = std::max(since, each.facts->reachability.silentSince);
    }
    if (input.file->nodes.empty() || throughProxy.at < since - input.file->interval)
        return;
    std::set<TargetId> targets;
    std::erase_if(findings.proposed, [&](const ProposedFinding &each) {
        const Finding &finding = each.finding;
        const bool isOfWay = (finding.code == Code::NodeUnreachable || finding.code == Code::DatabaseUnreachable) &&
                             isOutOfReach(input.target(finding.targets.front()));
        if (isOfWay)
            targets.insert(finding.targets.front());
        return isOfWay;
    });
    if (!targets.empty())
        findings.add(Code::SelfPath, {targets.begin(), targets.end()},
                     Evidence{.answer = {.worksThroughProxy = true},
                              .said = {.detail = u"no connection, while the public address answers"_s}},
                     u"way"_s);
}

} // namespace

bool isAcceptingInSilence(const Reachability &reachability)
{
    return reachability.failure == NetFailure::Timeout &&
           (reachability.detail.endsWith(AcceptedButSilent) || reachability.detail == StalledHandshake);
}

bool isBehindDeadEnd(const TargetFacts &node)
{
    const Outcome *last = lastResultOf(node);
    return last && (last->status == 502 || last->status == 504);
}

void judgeUserPath(const RuleInput &input, const std::vector<TargetId> &drained, Findings &findings)
{
    // The last figures of a node that users have left harm nobody.
    std::erase_if(findings.proposed, [&](const ProposedFinding &each) {
        return each.finding.code == Code::ErrorsHigh && std::ranges::all_of(each.finding.targets, [&](TargetId id) {
                   return std::ranges::binary_search(drained, id) &&
                          input.target(id).facts->traffic->idleFor().count() > 0;
               });
    });
    if (!input.file->hasProxy())
        return;
    const TargetInput &proxy = input.target(input.file->proxyId());
    const Outcome *last = proxy.isLive() ? lastResultOf(*proxy.facts) : nullptr;
    if (last && last->answered())
        excuseUnreachedNodes(input, *last, findings);
}

} // namespace rollcall
