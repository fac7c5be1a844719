// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/HttpServer.h"
#include <map>
#include <tuple>

namespace rollcall::demo {

class DemoNode;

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
    void countRequest(const HttpQuestion &question);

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
    };

    double takeArrivals();
    void serve(double arrivals, bool isPast);
    void countEffects(QByteArrayView handler, int status, double requests, bool isPast);
    double total(int leastStatus) const;

    const DemoNode &m_node;
    std::map<std::tuple<QByteArray, QByteArray, int>, Tally> m_series; ///< by handler, method and status
    std::map<QByteArray, double> m_counters;                           ///< by name, with labels
    double m_unnamed = 0; ///< real requests to other handlers than those of monitors
    double m_arrived = 0;
    bool m_isProxyForwarding = true;
};

} // namespace rollcall::demo
