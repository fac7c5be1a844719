// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Evaluator.h"
#include "health/findings/Rules.h"
#include "health/findings/load/Starvation.h"
#include "health/tracking/TargetTracker.h"
#include "health/tracking/activities/ActivityLedger.h"

#include <set>
#include <unordered_map>

namespace rollcall {

struct FindingIdHash
{
    std::size_t operator()(const FindingId &key) const noexcept
    {
        std::size_t hash = static_cast<std::size_t>(key.code) * 0x9E3779B97F4A7C15U;
        for (const TargetId id : key.targets)
            hash = (hash ^ id.index()) * 0x100000001B3U;
        return hash ^ qHash(key.subject);
    }
};

struct Lasting
{
    QDateTime since;
    bool isSeen = false; ///< in the current evaluation
};

/// A finding that waits until member lists have been read again.
struct Pending
{
    TimePoint firstSeen;
    bool isConfirmed = false;
    bool isSeen = false;
};

struct Evaluator::Private
{
    explicit Private(ClusterFile theFile, Options theOptions);

    void resolveLists();
    void noteUnidentified();
    void describeRows();
    void noteReturns(TimePoint now, const QDateTime &utc);
    void fillInput(TimePoint now, const QDateTime &utc);
    void readAgain(TimePoint now);
    void readCountersAgain();
    void keepSampling();
    void noteRoundOfActivities();
    void askProxyAgain();
    void compareGoroutines(const std::vector<TargetId> &peers);
    std::vector<ProposedFinding> runRules(bool &offline);
    bool isConfirmed(const ProposedFinding &proposed);
    std::vector<ProposedFinding> told(const std::vector<ProposedFinding> &proposed);
    void judge(Evaluation &evaluation) const;
    bool isChange(const Evaluation &evaluation) const;
    TargetId reachedNode() const;

    ClusterFile file;
    Options options;
    PlannedWork plannedWork;
    std::vector<TargetId> drained; ///< by that work, when the rules last ran
    std::vector<TargetSettings> settings;
    std::vector<int> nameRanks;
    std::vector<TargetTracker> targets;
    MemberMatcher match;
    ProxyDistribution proxyDistribution;
    ActivityLedger activities;
    Starvation starvation;
    TimePoint firstAnswerAt = TimePoint::max();
    TimePoint sampledAt = TimePoint::min(); ///< see keepSampling()
    std::vector<MemberView> views;
    std::vector<MemberView> gossipViews;
    std::vector<std::optional<Member>> rows; ///< copies: lists may be replaced before the next evaluate()
    std::vector<QString> rowHashes; ///< last known configuration hashes; a new one outdates the configuration read
    std::vector<std::vector<TargetId>> peerGroups;
    RuleInput input;

    std::unordered_map<FindingId, Lasting, FindingIdHash> lasting;
    std::unordered_map<FindingId, Pending, FindingIdHash> pending;
    std::vector<Recheck> rechecks;
    std::set<TargetId> readAgainForRates;
    std::set<TargetId> readAgainForDatabase;
    bool hasAskedIdentitiesAgain = false;
    TimePoint proxyFailureAskedAt = TimePoint::min(); ///< the last single failure that was followed up
    bool isDirty = true;
    bool areListsNew = true;
    /// When findings may change by time alone.
    TimePoint reviewAt = TimePoint::max();
    std::vector<ProposedFinding> proposals; ///< from the rules, until they are concluded
    Evaluation last;
    bool hasLast = false;
    bool wasOffline = false; ///< when the rules ran
};

} // namespace rollcall
