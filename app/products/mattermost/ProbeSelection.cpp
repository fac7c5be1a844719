// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/mattermost/Mattermost.h"

#include "health/tracking/PartUses.h"

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

#include <QRegularExpression>

namespace rollcall::mattermost {

namespace {

const Outcome *lastRun(const TargetFacts &facts, const QString &probe)
{
    const auto at = facts.outcomes.find(probe);
    return at == facts.outcomes.end() ? nullptr : &at->second;
}

/// The time of this target's latest answer. Replaces a clock in wanted(), so that a replay gives the same results.
TimePoint newest(const TargetFacts &facts)
{
    TimePoint at{};
    for (const auto &[id, outcome] : facts.outcomes)
        at = std::max(at, outcome.at);
    return at;
}

/// Whether the probe's last run was at least `rest` ago.
bool isRested(const TargetFacts &facts, const QString &probe, Milliseconds rest)
{
    const Outcome *last = lastRun(facts, probe);
    return last == nullptr || newest(facts) - last->at >= rest;
}

bool isMattermost(const ClusterFile &file, std::size_t target)
{
    if (target >= file.nodes.size())
        return false;
    const QString &product = file.nodes[target].product;
    return (product.isEmpty() ? file.product : product) == "mattermost"_L1;
}

/// Whether the node reports itself or one of its components as unhealthy.
bool isIll(const TargetFacts &facts)
{
    for (const HealthFact *health : {current(facts.health), current(facts.deepHealth)}) {
        if (health == nullptr)
            continue;
        if (health->healthy == false)
            return true;
        if (std::any_of(health->components.begin(), health->components.end(),
                        [](const Component &component) { return !component.ok; }))
            return true;
    }
    return false;
}

/// Whether the last run of the probe got no answer in time.
bool isHanging(const TargetFacts &facts, const QString &probe)
{
    const Outcome *last = lastRun(facts, probe);
    return last != nullptr && last->failure == NetFailure::Timeout;
}

/// Whether the node's API has answered with a 5xx since its last enhanced ping.
bool hasNewError(const TargetFacts &facts, const QString &enhanced)
{
    const Outcome *last = lastRun(facts, enhanced);
    return std::any_of(facts.outcomes.begin(), facts.outcomes.end(), [&](const auto &entry) {
        const auto &[id, outcome] = entry;
        const bool isApiProbe = id != "metrics"_L1 && id != "goroutine.profile"_L1;
        return isApiProbe && outcome.status >= 500 && outcome.status != 501 &&
               (last == nullptr || outcome.at > last->at);
    });
}

bool isEnhancedPingWanted(const ProbeSpec &probe, const ClusterFile &file, const std::vector<const TargetFacts *> &all)
{
    const TargetFacts &own = *all[probe.target.index()];
    // Each enhanced ping writes to the database, so at most one per interval.
    const Node &node = file.nodes[probe.target.index()];
    if (!isRested(own, probe.id, node.interval.value_or(file.interval)))
        return false;
    if (hasNewError(own, probe.id))
        return true;
    // Components are usually shared, so trouble on one node triggers the enhanced ping on all. (A 5xx on another node
    // takes effect one step later, through the result of its own enhanced ping.)
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (all[i] != nullptr && isMattermost(file, i) && (isIll(*all[i]) || isHanging(*all[i], probe.id)))
            return true;
    }
    return false;
}

/// A type that is refused while others are readable is closed to the token's role, so it is not asked for again. If
/// none is readable, all are tried again together.
bool isJobTypeDue(const TargetFacts &facts, const QString &probe, Milliseconds rest)
{
    // The other types need at least the permission that migrations need.
    static const QRegularExpression hasOwnPermission(u"migrations|ldap|retention|message_export|elasticsearch"_s);
    if (const Outcome *first = lastRun(facts, u"jobs.migrations"_s);
        (!first || !first->answered()) && !lastRun(facts, probe) && !probe.contains(hasOwnPermission))
        return false;
    const Outcome *last = lastRun(facts, probe);
    if (last != nullptr && last->kind == Outcome::Kind::Absent) // unknown to this version
        return last->at < facts.reachability.answersSince || isRested(facts, probe, 288 * rest);
    if (last == nullptr || last->kind != Outcome::Kind::Forbidden)
        return isRested(facts, probe, rest);
    bool isAnyRested = false;
    for (const auto &[id, outcome] : facts.outcomes) {
        if (!id.startsWith("jobs."_L1))
            continue;
        if (outcome.answered())
            return false;
        isAnyRested = isAnyRested || isRested(facts, id, rest);
    }
    return isAnyRested;
}

bool isFirstLive(const ClusterFile &file, const std::vector<const TargetFacts *> &all, std::size_t target)
{
    for (std::size_t i = 0; i < target; ++i) {
        if (all[i] && isMattermost(file, i) &&
            (all[i]->reachability.isLive() || all[i]->reachability.kind == Reachability::Kind::Unknown))
            return false;
    }
    return all[target]->reachability.isLive();
}

/// Up to this number of nodes, the settings of all are read all the time.
constexpr std::size_t MostComparedNodes = 100;

/// At the start, after a restart or a new hash, and when `pause` is over.
bool areSettingsDue(const TargetFacts &node, const QString &probe, Milliseconds minute, Milliseconds pause)
{
    const Outcome *sameRight = lastRun(node, u"schema.version"_s);
    if (!node.reachability.isLive() || !sameRight ||
        (!sameRight->answered() && sameRight->kind != Outcome::Kind::Absent))
        return false;
    const Outcome *last = lastRun(node, probe);
    if (!last || last->at < node.reachability.answersSince || (last->answered() && !current(node.config)))
        return true;
    const bool isSettled = (last->answered() || last->kind == Outcome::Kind::Absent) && !node.lateRuns.contains(probe);
    return isRested(node, probe, isSettled ? (last->answered() ? pause : 10 * minute) : minute);
}

/// Whether nodes of the same version have different configurations, according to the hashes in a member list or in the
/// nodes' own answers.
bool doConfigurationsDiffer(const ClusterFile &file, const std::vector<const TargetFacts *> &all)
{
    std::map<QString, QString> clientHashes; ///< keyed by version
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (all[i] == nullptr || !isMattermost(file, i) || !all[i]->reachability.isLive())
            continue;
        if (const MembershipFact *view = current(all[i]->membership)) {
            std::map<QString, QString> hashes;
            for (const Member &member : view->members) {
                if (member.configHash.isEmpty() || member.version.isEmpty())
                    continue;
                const auto [at, isFirst] = hashes.emplace(member.version, member.configHash);
                if (!isFirst && at->second != member.configHash)
                    return true;
            }
        }
        const IdentityFact *identity = current(all[i]->identity);
        if (identity == nullptr || identity->clientConfigHash.isEmpty())
            continue;
        const auto [at, isFirst] = clientHashes.emplace(identity->version, identity->clientConfigHash);
        if (!isFirst && at->second != identity->clientConfigHash)
            return true;
    }
    return false;
}

} // namespace

bool isWanted(const ProbeSpec &probe, const ClusterFile &file, const std::vector<const TargetFacts *> &all)
{
    const std::size_t target = probe.target.index();
    if (file.isProxy(probe.target) && target < all.size() && all[target] != nullptr) {
        // One burst per interval settles soon whether a node is left out.
        return static_cast<Topic>(probe.topic) == Topic::ProxyDistribution && all[target]->isShareDoubtful &&
               isRested(*all[target], probe.id, file.interval);
    }
    if (!probe.target.isValid() || target >= all.size() || all[target] == nullptr || !isMattermost(file, target))
        return false;
    const TargetFacts &own = *all[target];
    const Milliseconds minute = std::max<Milliseconds>(1min, file.nodes[target].interval.value_or(file.interval));
    switch (static_cast<Topic>(probe.topic)) {
    case Topic::EnhancedPing:
        return isEnhancedPingWanted(probe, file, all);
    case Topic::GoroutineProfile: {
        // 404: the port is open, but the licence does not include metrics; profiling works without it. Refused:
        // profiling is disabled as well.
        const Outcome *metrics = lastRun(own, u"metrics"_s);
        return metrics != nullptr && metrics->kind == Outcome::Kind::Absent &&
               isRested(own, probe.id, minute / 4); // a trend needs many readings
    }
    case Topic::Jobs:
        return isFirstLive(file, all, target) && isJobTypeDue(own, probe.id, 5 * minute);
    case Topic::PartTest:
        return isTestDue(*partNamed(probe.id.section(u'.', 1)), own, all, newest(own));
    case Topic::Config: {
        // A hash need not move when a setting does, so peers are read often: each every other interval, and a hundred
        // in a minute at most. Otherwise one node tells which parts there are.
        const std::size_t nodes = file.nodes.size();
        const bool isCompared = nodes > 1 && nodes <= MostComparedNodes;
        const Milliseconds interval = file.nodes[target].interval.value_or(file.interval);
        const Milliseconds pause = isCompared ? std::max<Milliseconds>(2 * interval, 600ms * int(nodes)) : 10 * minute;
        if ((isCompared || own.config || isFirstLive(file, all, target)) &&
            areSettingsDue(own, probe.id, minute, pause))
            return true;
        const auto hasChangedSince = [&own](const TargetFacts *peer) {
            return peer && peer->configChangedAt > own.config->at;
        };
        if (current(own.config) && own.reachability.isLive() && std::ranges::any_of(all, hasChangedSince))
            return true;
        // A refused member list may be due to RestrictSystemAdmin, which only the configuration shows.
        const Outcome *members = lastRun(own, u"cluster.status"_s);
        if (members != nullptr && !members->permission.isEmpty() && own.reachability.isLive() &&
            isRested(own, probe.id, std::max<Milliseconds>(10min, minute)))
            return true;
        // Once a minute while the configurations differ, so that the display follows the repair. Sooner if a newer hash
        // shows that the last result is outdated, because the nodes' lists change one after the other.
        const Outcome *last = lastRun(own, probe.id);
        const bool isOutdated = last != nullptr && last->answered() && own.config && !own.config->isCurrent;
        const Milliseconds rest = isOutdated ? interval : minute;
        return own.reachability.isLive() && isRested(own, probe.id, rest) && doConfigurationsDiffer(file, all);
    }
    case Topic::Hello:
        // The name of a machine lasts, and older servers never say theirs, so one answer is enough.
        return own.reachability.isLive() && own.isUnidentified && !own.hostname &&
               isRested(own, probe.id, std::max<Milliseconds>(10min, minute));
    case Topic::ClientConfig: {
        // Tells whether it is the database that hangs, and is asked again once it no longer does.
        const QString enhanced = u"ping.enhanced"_s;
        const Outcome *last = lastRun(own, probe.id);
        const Outcome *thorough = lastRun(own, enhanced);
        const bool isOld = last == nullptr || thorough == nullptr || last->at < thorough->at - thorough->latency;
        return isOld && isHanging(own, enhanced) != isHanging(own, probe.id);
    }
    case Topic::ProxyPing:
    case Topic::Ping:
    case Topic::ClientLicense:
    case Topic::ClusterStatus:
    case Topic::SchemaVersion:
    case Topic::Plugins:
    case Topic::Metrics:
    case Topic::Gossip:
    case Topic::WebSocket:
    case Topic::ProxyDistribution:
    case Topic::SpreadWebSocket:
    case Topic::Page:
        return false;
    }
    return false;
}

} // namespace rollcall::mattermost
