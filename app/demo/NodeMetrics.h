// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/HttpServer.h"
#include "demo/SharedState.h"

#include <map>

namespace rollcall::demo {

/// A node's counters and gauges, and the answers of its metrics port.
class NodeMetrics
{
public:
    NodeMetrics(DemoNode &node, SharedState &world) : m_node(node), m_world(world) {}

    HttpAnswer metrics(const HttpQuestion &question);
    double goroutines() const;
    void setLeaking(std::optional<TimePoint> since) { m_leakingSince = since; }

private:
    void fillMetrics(HttpAnswer &answer) const;
    HttpAnswer dump(bool isFull) const;
    double websockets() const;
    bool isLeaking() const;

    DemoNode &m_node;
    SharedState &m_world;
    std::optional<TimePoint> m_leakingSince;
    int m_scrapes = 0;
};

} // namespace rollcall::demo
