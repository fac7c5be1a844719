// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/tracking/Climb.h"

#include <functional>

namespace rollcall::test {

/// Detects goroutine climbs on the nodes of one product in the same way as Evaluator and TargetTracker, but without the
/// rest of the engine.
class ClimbWatch
{
public:
    explicit ClimbWatch(int nodes) : m_nodes(static_cast<std::size_t>(nodes)) {}

    std::optional<double> threshold;
    /// The number of goroutines of a node at the current time; absent if it does not answer.
    std::function<std::optional<double>(int node)> value;
    /// The start time of a node's process, in seconds since 1970. Empty: unknown for all nodes.
    std::function<double(int node)> started;
    double clockSet = 0; ///< seconds by which this computer's clock was set forward

    /// Reads the current values. `seconds` is the time since 1970.
    void look(double seconds)
    {
        const TimePoint at(Milliseconds(static_cast<qint64>(seconds * 1000)));
        const qint64 utc = static_cast<qint64>((seconds + clockSet) * 1000);
        std::vector<ClimbingNode> live;
        for (std::size_t i = 0; i < m_nodes.size(); ++i) {
            Node &node = m_nodes[i];
            const int number = static_cast<int>(i);
            const auto goroutines = value(number);
            node.isLive = goroutines.has_value();
            if (!goroutines)
                continue;
            node.values.emplace_back(at, *goroutines);
            while (node.values[node.first].first < at - std::chrono::minutes(30))
                ++node.first;
            if (node.first > 4000) {
                node.values.erase(node.values.begin(), node.values.begin() + static_cast<std::ptrdiff_t>(node.first));
                node.first = 0;
            }
            const auto trend = GoroutineTracker::Trend(node.values).subspan(node.first);
            node.past.add(trend, utc, started ? std::optional(started(number)) : std::nullopt, threshold);
            live.push_back({&node.past, trend});
        }
        tellClimbs(live);
    }

    GoroutineTracker &past(int node) { return m_nodes[static_cast<std::size_t>(node)].past; }
    /// The climb reported for a node that answers; null if there is none.
    const Climb *told(int node) const
    {
        const Node &it = m_nodes[static_cast<std::size_t>(node)];
        return it.isLive && it.past.told() ? &*it.past.told() : nullptr;
    }

private:
    struct Node
    {
        std::vector<std::pair<TimePoint, double>> values;
        std::size_t first = 0; ///< start of the last half hour
        GoroutineTracker past;
        bool isLive = false;
    };

    std::vector<Node> m_nodes;
};

} // namespace rollcall::test
