// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The part of TargetTracker that tells an outage from a single failure, and ends what an outage or a removed probe
// left.
#include "cluster/RuleSettings.h"
#include "health/tracking/TargetTracker.h"

#include <algorithm>
#include <utility>

namespace rollcall {

void TargetTracker::foldLateness(const Observation &observation, const Outcome &outcome, const FoldSettings &how,
                                 FoldResult &result)
{
    const bool isTimeout = outcome.kind == Outcome::Kind::Failed && outcome.failure == NetFailure::Timeout;
    const bool isSlow = outcome.isContact() && outcome.latency > how.rules.slow;
    if (!isTimeout && !isSlow) {
        facts.lateRuns.erase(observation.spec->id);
        return;
    }
    LateRun &run = facts.lateRuns[observation.spec->id];
    if (run.isTimeout != isTimeout)
        run = {isTimeout, 0};
    if (++run.count == how.attempts)
        result.isRelevant = true;
}

/// What only failed during an outage says nothing once it is over.
void TargetTracker::endOutage(TimePoint begin, TimePoint end)
{
    const auto isOfOutage = [&](const QString &probe, const Outcome &outcome) {
        if (outcome.kind != Outcome::Kind::Failed || outcome.at < begin || outcome.at >= end)
            return false;
        const auto spec = facts.specs.find(probe);
        if (spec == facts.specs.end() || spec->second->isIndependent)
            return false;
        // A thorough check that hung with the whole node must not look like a hanging component afterwards.
        if (spec->second->isPrimary && !(spec->second->isThorough && outcome.failure == NetFailure::Timeout))
            return false;
        const auto run = facts.failedRuns.find(probe);
        return run == facts.failedRuns.end() || run->second.first >= begin;
    };
    for (auto entry = facts.outcomes.begin(); entry != facts.outcomes.end();) {
        if (!isOfOutage(entry->first, entry->second)) {
            ++entry;
            continue;
        }
        endFacts(entry->first, false);
        entry = facts.outcomes.erase(entry);
    }
}

/// What another program on the node's port answered to rare probes says nothing once the node has the port again.
void TargetTracker::forgetStranger()
{
    std::erase_if(facts.outcomes, [this](const auto &entry) {
        const auto &[probe, outcome] = entry;
        const auto spec = facts.specs.find(probe);
        const bool isRare = probe.startsWith(u"canary.") ||
                            (spec != facts.specs.end() &&
                             (spec->second->isThorough || spec->second->kind == ProbeInfo::Kind::WebSocket));
        if (isRare)
            endFacts(probe, false);
        return isRare;
    });
}

/// A node that is only reached through its proxy is away while that answers for it. What other probes got then says
/// nothing once the node is back.
void TargetTracker::endGatewayErrors(const Outcome &before, const Outcome &now)
{
    const auto isOfGateway = [](const Outcome &outcome) {
        return !outcome.isFromNode && (outcome.status == 502 || outcome.status == 504);
    };
    if (!isOfGateway(before) || !now.answered() || now.status >= 500)
        return;
    std::erase_if(facts.outcomes, [&](const auto &entry) {
        const auto spec = facts.specs.find(entry.first);
        const bool isStale = isOfGateway(entry.second) && spec != facts.specs.end() && !spec->second->isIndependent &&
                             !spec->second->isOfFile;
        if (isStale)
            endFacts(entry.first, false);
        return isStale;
    });
}

/// Ends everything that this probe has yielded: it becomes outdated, or is forgotten.
void TargetTracker::endFacts(const QString &probe, bool isForgotten)
{
    const auto end = [&](auto &...slots) {
        const auto one = [&](auto &slot) {
            if (!slot || slot->probe != probe)
                return;
            slot->isCurrent = false;
            if (isForgotten)
                slot.reset();
        };
        (one(slots), ...);
    };
    end(facts.health, facts.deepHealth, facts.identity, facts.membership, facts.gossip, facts.gossipList, facts.metrics,
        facts.config, facts.license, facts.schema, facts.plugins, facts.clock, facts.delivery, facts.database,
        facts.workload, facts.websocket, m_refusedOrigin);
    const auto endOf = [&](auto &...maps) {
        const auto one = [&](auto &map) {
            const auto known = map.find(probe);
            if (known != map.end() && isForgotten)
                map.erase(known);
            else if (known != map.end())
                known->second.isCurrent = false;
        };
        (one(maps), ...);
    };
    endOf(facts.components, facts.expectations, facts.settings, facts.jobs);
    facts.failedRuns.erase(probe);
    facts.lateRuns.erase(probe);
}

void TargetTracker::endProbes(const std::function<bool(const QString &probe)> &isEnded)
{
    const bool hadMetrics = bool(facts.metrics);
    for (auto entry = facts.specs.begin(); entry != facts.specs.end();) {
        if (!isEnded(entry->first)) {
            ++entry;
            continue;
        }
        endFacts(entry->first, true);
        facts.outcomes.erase(entry->first);
        entry = facts.specs.erase(entry);
    }
    if (hadMetrics && !facts.metrics) {
        facts.trend.clear();
        requests.clear();
        goroutines.reset();
    }
}

/// When the current silence was first noticed: the thorough health check may have been the first to get no answer.
TimePoint TargetTracker::silentSince(TimePoint failedAt) const
{
    TimePoint since = failedAt;
    for (const auto &[probe, run] : facts.failedRuns) {
        const auto spec = facts.specs.find(probe);
        if (spec != facts.specs.end() && spec->second->isThorough && run.first > facts.reachability.lastAnswer)
            since = std::min(since, run.first);
    }
    return since;
}

void TargetTracker::foldReach(const Observation &observation, const Outcome &outcome, const TargetSettings &settings,
                              const FoldSettings &how, FoldResult &result)
{
    Reachability &reachability = facts.reachability;
    const Reachability::Kind before = reachability.kind;
    if (outcome.isContact()) {
        // Another endpoint of the same origin may answer while the url does not. That does not count as contact.
        if (observation.spec->isPrimary || !m_hadFailure) {
            reachability.lastContact = std::max(reachability.lastContact, outcome.at);
            reachability.lastContactUtc = outcome.utc;
        }
        if (!observation.spec->isPrimary)
            return;
        if (reachability.kind != Reachability::Kind::Answers) {
            reachability.kind = Reachability::Kind::Answers;
            reachability.answersSince = outcome.at;
            reachability.beganWhileWatched = m_hadFailure;
            if (m_hadFailure)
                endOutage(reachability.silentSince, outcome.at);
        }
        m_hadFailure = false;
        reachability.failure = NetFailure::None;
        reachability.detail.clear();
        reachability.tlsFault = {};
        reachability.attempts = 0;
        facts.latency = outcome.latency;
        reachability.lastAnswer = outcome.at;
        if (!outcome.localAddress.isEmpty())
            reachability.localAddress = outcome.localAddress;
        m_askAgainAt.reset();
    } else if (observation.spec->isThorough && outcome.failure == NetFailure::Timeout) {
        result.isPlainWanted =
            reachability.kind != Reachability::Kind::Answers || reachability.lastAnswer < outcome.at - outcome.latency;
    } else if (observation.spec->isPrimary) {
        // A second attempt would find the same certificate, or the same TLS files on this computer.
        const bool isOfTls = isTls(outcome.failure) || !outcome.tlsFault.isNone();
        const bool isOtherKind = reachability.kind == Reachability::Kind::NoTls && !isOfTls;
        if (!m_hadFailure || reachability.attempts == 0 || isOtherKind) {
            reachability.firstFailure = silentSince(outcome.at);
            reachability.silentSince = reachability.firstFailure - outcome.latency;
            reachability.attempts = 0;
        }
        m_hadFailure = true;
        if (reachability.failure != outcome.failure || reachability.detail != outcome.detail ||
            reachability.tlsFault != outcome.tlsFault)
            result.isRelevant = true;
        reachability.failure = outcome.failure;
        reachability.failedFrom = outcome.localAddress;
        reachability.detail = outcome.detail;
        reachability.tlsFault = outcome.tlsFault;
        if (isOfTls) {
            reachability.attempts = 1;
            reachability.kind = Reachability::Kind::NoTls;
        } else if (reachability.kind != Reachability::Kind::Down) {
            // Several probes within that time count as one attempt.
            if (reachability.attempts == 0 || outcome.at - m_countedAt >= settings.retryAfter || how.attempts <= 1) {
                m_countedAt = reachability.attempts == 0 ? reachability.firstFailure : outcome.at;
                ++reachability.attempts;
            }
            const bool isApart = outcome.at - reachability.firstFailure >= settings.retryAfter;
            if (reachability.attempts >= how.attempts && (isApart || how.attempts <= 1)) {
                reachability.kind = Reachability::Kind::Down;
            } else {
                reachability.kind = Reachability::Kind::Doubtful;
                if (!m_askAgainAt || *m_askAgainAt <= outcome.at) {
                    m_askAgainAt =
                        isApart ? outcome.at + settings.retryAfter : reachability.firstFailure + settings.retryAfter;
                    result.askAgain = m_askAgainAt;
                }
            }
        }
    }
    if (reachability.kind != before)
        result.isRelevant = true;
}

bool TargetTracker::isHeldBack(const Observation &observation, const Outcome &outcome, const TargetSettings &settings,
                               const FoldSettings &how, FoldResult &result)
{
    const QString &probe = observation.spec->id;
    // For a WebSocket, an HTTP answer that refuses the upgrade is a failure.
    const bool isRefusal = observation.spec->kind == ProbeInfo::Kind::WebSocket &&
                           std::any_of(observation.facts.begin(), observation.facts.end(), [](const Fact &fact) {
                               const auto *websocket = std::get_if<WebsocketFact>(&fact);
                               return websocket && websocket->isRefused;
                           });
    if (outcome.kind != Outcome::Kind::Failed && !isRefusal) {
        // What a hanging component delayed says nothing once it works again.
        const auto run = facts.failedRuns.find(probe);
        if (run == facts.failedRuns.end())
            return false;
        const TimePoint begin = run->second.first - observation.spec->timeout;
        facts.failedRuns.erase(run);
        if (observation.spec->isThorough)
            endOutage(begin, outcome.at);
        return false;
    }
    // An installation may lack a port that the product usually has, or hide it from this workstation.
    const bool isAssumed = std::any_of(observation.facts.begin(), observation.facts.end(), [](const Fact &fact) {
        const auto *parts = std::get_if<ComponentsFact>(&fact);
        return parts && std::all_of(parts->components.begin(), parts->components.end(),
                                    [](const Component &component) { return component.isAssumed; });
    });
    if (isAssumed && !facts.components.contains(probe))
        return true;
    const bool isMeant = isRefusal || observation.spec->isThorough ||
                         std::any_of(observation.facts.begin(), observation.facts.end(), [](const Fact &fact) {
                             return std::holds_alternative<ComponentsFact>(fact) ||
                                    std::holds_alternative<ExpectationFact>(fact) ||
                                    std::holds_alternative<GossipFact>(fact);
                         });
    if (!isMeant)
        return false;
    FailedRun &run = facts.failedRuns.try_emplace(probe, FailedRun{0, outcome.at}).first->second;
    ++run.attempts;
    const bool isSure =
        run.attempts >= how.attempts && (how.attempts <= 1 || outcome.at - run.first >= settings.retryAfter);
    if (isSure) {
        const bool wasSure = std::exchange(run.isSure, true);
        result.isRelevant = result.isRelevant || !wasSure;
        return false;
    }
    result.askAgain = run.first + settings.retryAfter;
    return true;
}

void TargetTracker::forgetFailures()
{
    Reachability &reachability = facts.reachability;
    facts.failedRuns.clear();
    facts.lateRuns.clear();
    m_askAgainAt.reset();
    reachability.attempts = 0;
    reachability.firstFailure = {};
    switch (reachability.kind) {
    case Reachability::Kind::Unknown:
    case Reachability::Kind::Answers:
        break;
    case Reachability::Kind::Doubtful:
    case Reachability::Kind::Down:
    case Reachability::Kind::NoTls:
        reachability.kind = Reachability::Kind::Unknown;
        reachability.failure = NetFailure::None;
        reachability.detail.clear();
        reachability.tlsFault = {};
        break;
    }
}

} // namespace rollcall
