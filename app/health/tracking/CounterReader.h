// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Activity.h"
#include "health/model/Observation.h"

#include <map>

namespace rollcall {

/// After so long without requests or readings, earlier failures say nothing about now.
inline constexpr std::chrono::minutes FailuresLast{5};

/// What a node's counters gained between two readings, without Rollcall's own requests.
struct NodeRound
{
    TimePoint from, to;
    bool isContinued = false; ///< false at the first reading of a process, which adds nothing
    UserRequests users = {};
    std::vector<UserRequests> endpoints = {}; ///< those that had requests, our own included
    AttemptsByWay attempts = {};
    std::optional<UserRequests> api = {}; ///< with health checks; `failed` has refusals too
    std::optional<double> cpuSeconds = {};
};

/// The API requests of one round, for comparing a node with its peers.
struct ApiRound
{
    TimePoint from, to;
    double requests = 0;
    double errors = 0;
};

/// Turns the counters of one node into rounds. Only here are they subtracted.
class CounterReader
{
public:
    /// Absent if the metrics count no requests.
    std::optional<NodeRound> take(const MetricsFact &metrics, TimePoint at);
    /// Notes an answer to a request of our own, which the node has counted like a user's.
    void noteOwn(const QString &handler, const Outcome &outcome);
    /// Notes that one of our probes got an error status from this node, or from any node through the proxy.
    void noteOwnError();
    const ProcessAttempts &sum() const { return m_sum; }

private:
    struct Reading
    {
        TimePoint at;
        std::optional<double> startTime;
        QList<UserRequests> endpoints;
        AttemptsByWay attempts;
        std::optional<UserRequests> api;
        double cpuSeconds = 0;
    };

    /// Our requests that have not been found in a counter yet.
    struct Own
    {
        Attempts now, before;

        Attempts takeFrom(const Attempts &counted);
    };

    void fill(NodeRound &round, const Reading &last, const Reading &now);

    std::optional<Reading> m_last;
    ProcessAttempts m_sum;
    std::map<int, Own> m_ownByWay;
    Own m_ownOfUsers, m_ownErrors;
};

UserRequests totalOf(const QList<UserRequests> &endpoints);

} // namespace rollcall
