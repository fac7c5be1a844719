// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/UserLoad.h"
#include <map>
#include <tuple>

namespace rollcall::demo {

/// The requests that a node has served since its start: those of simulated users, and those that really came.
class NodeTraffic
{
public:
    explicit NodeTraffic(const DemoNode &node) : m_node(node) {}

    /// For a new process, which may have run for a while already.
    void restart();
    /// Counts users' requests up to now. Call it before a fault begins or ends, so that the past stays as it was.
    void catchUp();
    void setProxyForwarding(bool isForwarding);
    /// See DemoCluster::Options. It counts from the start of the process again.
    void setLoad(double load);
    void countRequest(const HttpQuestion &question);
    /// Requests that users make too count when they end, with their status.
    void countAnswer(const HttpQuestion &question, const HttpAnswer &answer, Milliseconds time);

    double requests() const;
    /// Those with a status of 400 or more.
    double errors() const;
    /// The samples of `mattermost_api_time`, and the counters that move with them.
    QByteArray samples() const;

private:
    struct Tally
    {
        double count = 0;
        double seconds = 0;
        /// Returns how many whole requests that completes.
        double add(double requests, double secondsEach);
    };

    double takeArrivals();
    void serve(double arrivals, bool isPast);
    void countEffects(QByteArrayView handler, int status, double requests, bool isPast);
    void countTimers(const UserEndpoint &endpoint, int status, double requests, RequestEffect::Timer slowed,
                     double extra);
    double total(int leastStatus) const;

    const DemoNode &m_node;
    std::map<std::tuple<QByteArray, QByteArray, int>, Tally> m_series; ///< by handler, method and status
    std::map<std::pair<QByteArray, QByteArray>, Tally> m_timers;       ///< by name and labels
    std::map<QByteArray, double> m_counters;                           ///< by name, with labels
    double m_unnamed = 0;                                              ///< real requests whose handler is not known
    double m_arrived = 0;
    double m_load = 1;
    bool m_isProxyForwarding = true;
};

} // namespace rollcall::demo
