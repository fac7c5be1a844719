// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/Belief.h"
#include "health/model/Finding.h"
#include "health/model/PlannedWork.h"
#include "health/model/ProxyShare.h"
#include "health/model/TargetFacts.h"

#include <QDateTime>
#include <memory>
#include <optional>
#include <vector>

namespace rollcall {

struct ActivityReadings;
struct Diagnosis;
struct Judgement;

/// Holds for one state. A copy of that state is made in order to be changed, and starts without it.
struct JudgementOfState
{
    JudgementOfState() = default;
    JudgementOfState(const JudgementOfState &) {}
    JudgementOfState &operator=(const JudgementOfState &other)
    {
        if (this != &other)
            made.reset();
        return *this;
    }
    ~JudgementOfState() = default;

    mutable std::shared_ptr<Judgement> made; ///< only set before the state is published
};

/// The state of one target at one moment. Immutable and shared: consecutive snapshots hold the same pointer while
/// a target does not change.
struct TargetState
{
    TargetId id;
    TargetSettings settings;
    State state = State::Unknown;
    TargetFacts facts;
    std::vector<Finding> findings; ///< those that name this target, worst first
    // Derived for display and reports; absent means unknown.
    std::optional<QString> version;
    std::optional<QString> build;
    std::optional<QString> configHash;
    std::optional<QString> clientConfigHash;
    std::optional<QString> schemaVersion;
    std::optional<QString> hostname;
    std::optional<QString> clusterId;
    std::optional<QString> gossipAddress;
    int gossipPort = 0; ///< as its peers list it; 0: they do not
    std::optional<double> goroutines;
    std::optional<double> threads; ///< for products without goroutines
    std::optional<QString> searchBackend;
    std::optional<double> latencyMs;
    std::optional<double> lagBytes; ///< of a replica, behind its primary
    std::optional<Milliseconds> clockOffset;
    std::optional<QDateTime> certificateExpiresAt;
    std::optional<BeliefRow> listed;              ///< last member list read from its API; absent: never read
    std::optional<BeliefRow> held;                ///< last member list read from its gossip layer; absent: never read
    std::optional<std::vector<TargetId>> sees;    ///< nodes: the members it lists, itself included; absent: unknown
    std::optional<std::vector<TargetId>> reaches; ///< proxy: the nodes it was seen to reach; absent: unknown
    std::optional<ProxyShare> httpShare;          ///< proxy: distribution of new connections among the nodes
    std::optional<ProxyShare> websocketShare;     ///< the same for WebSockets
    /// Proxy: when each connection was made and which node it reached. Oldest first.
    std::vector<ProxiedConnection> httpConnections;
    std::vector<ProxiedConnection> websocketConnections;
    /// Proxy: when each was tried, whatever came of it. A node also counts what it refuses. Oldest first.
    std::vector<TimePoint> httpAttempts, websocketAttempts;
    bool isPresumedLeader = false; ///< lowest cluster id among those listed; presumed, because no endpoint reports it
    TimePoint updatedAt;           ///< time of its newest answer; ages are counted from here
    bool hasAnswered = false;      ///< whether updatedAt is valid
};

using TargetStatePtr = std::shared_ptr<const TargetState>;

/// What is certain enough to tell people: in the sentence, incidents, alerts and the lines of `watch`. It does not
/// change while an answer is pending that may explain a change. See FindingTracker.
struct Confirmed
{
    /// What the sentence says of a target.
    struct Target
    {
        State state = State::Unknown;
        std::optional<QString> version = {};
        bool isOutdated = false; ///< see isOutdated()
        bool hasGossipList = false;
    };

    State state = State::Unknown;
    std::vector<Finding> findings = {}; ///< with what follows from them, worst first
    std::vector<Target> targets = {};   ///< by TargetId
};

/// The state of one cluster at one moment, as shown by the window and printed by the commands. Immutable.
struct ClusterState
{
    std::shared_ptr<const ClusterFile> file;
    State state = State::Unknown;
    bool isOffline = false;
    bool isPaused = false;
    bool isFirstSweep = true;            ///< not every target has been queried yet
    std::vector<TargetStatePtr> targets; ///< by TargetId
    std::vector<Finding> findings;       ///< all findings, each once, worst first
    PlannedWork plannedWork;             ///< work in progress on the cluster
    /// See activitiesOf(). Null: no rates are known.
    std::shared_ptr<const ActivityReadings> activities;
    /// Null: everything counts at once, as in a single round. Whoever changes the findings of a copy resets it.
    std::shared_ptr<const Confirmed> confirmed;
    /// Of the confirmed findings, and reset with them. See diagnosisOf().
    std::shared_ptr<const Diagnosis> diagnosis;
    JudgementOfState judgement = {};
    /// When the sentence last changed in more than its figures. Invalid for a single round.
    QDateTime changedAt;
    TimePoint at;
    QDateTime startedAt;
    QDateTime utc;

    const TargetState &target(TargetId id) const { return *targets[id.index()]; }
    State confirmedState() const { return confirmed ? confirmed->state : state; }
    State confirmedState(TargetId id) const
    {
        return confirmed ? confirmed->targets[id.index()].state : target(id).state;
    }
    const std::vector<Finding> &confirmedFindings() const { return confirmed ? confirmed->findings : findings; }
};

using ClusterStatePtr = std::shared_ptr<const ClusterState>;

} // namespace rollcall
