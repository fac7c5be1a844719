// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/gates/Gate.h"
#include "stacks/StackDump.h"

namespace rollcall {

/// Mattermost's number for a plugin that is disabled. In all other states it is meant to run.
inline constexpr int PluginDisabled = 0;

/// The plugins as this node has them. It also lists those of its peers, which count only if its own are not known.
std::vector<PluginState> pluginsOn(const TargetState &node);

/// The goroutines that wait for a plugin, counted before and after one is disabled. Stacks do not name the plugin, so
/// only this test can.
class PluginCalls
{
public:
    enum class Outcome {
        Released,
        Held,      ///< they still wait, although the plugin has stopped
        StopHangs, ///< they still wait, and so does the call that stops it
        Unknown,
    };

    /// After the plugin is seen to be disabled. A real server releases them within seconds.
    static constexpr Milliseconds Patience{20'000};

    /// Those of the nodes whose stacks are worth reading again.
    QStringList worthReading(QStringList nodes) const;
    /// A dump without groups could not be read.
    void take(const TargetState &node, const StackDump &dump, const QString &plugin, TimePoint now);

    /// Holds once every node was asked.
    GateResult counted(const Gate &gate) const;
    /// Holds once there is an outcome, whatever it is. `since`: when the plugin was seen to be disabled.
    GateResult judged(const Gate &gate, const ClusterState &state, TimePoint since) const;
    /// Of the evidence of judged().
    static Outcome outcomeOf(const GuideText &evidence);

private:
    struct Count
    {
        int waiting = 0;
        bool isStopping = false;
        TimePoint at;
    };
    struct Node
    {
        std::optional<Count> before; ///< the last one at which the plugin is known to have run
        std::optional<Count> latest;
        TimePoint failedAt = TimePoint::min();

        bool isStuck() const;
        /// Whether it may have been restarted since `before`, which ends every goroutine.
        bool wasInterrupted(const TargetFacts &facts) const;
    };

    std::map<QString, Node> m_nodes;
};

} // namespace rollcall
