// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/ManagedNodes.h"
#include "demo/SharedState.h"

namespace rollcall::demo {

/// A node's process: what is installed, how it starts and ends, and whether the proxy sends to it.
class NodeLife
{
public:
    NodeLife(DemoNode &node, SharedState &world)
        : m_node(node), m_world(world), m_installed(world.release), m_replaced(world.release), m_running(world.release)
    {}

    NodeState state() const;
    /// What is so already stays so.
    void setDrained(bool isDrained);
    void stop();
    void start();
    /// Only of a stopped node.
    void install(const Release &release);
    /// The one that it runs, or ran last.
    Release release() const;
    double uptime() const; ///< seconds
    bool isListedByProxy() const;
    /// Seconds in which the balancer sent it requests.
    double timeInRotation() const;
    /// To be called after whatever may have changed isListedByProxy().
    void noteRotation();
    void beginLife(Milliseconds age);
    void crash();
    /// After a fault that kept it from starting has ended.
    void recover();
    void settleProcess(TimePoint longAgo);
    TimePoint startedAt() const { return m_startedAt; }
    std::optional<TimePoint> crashedAt() const { return m_crashedAt; }
    std::optional<TimePoint> saidGoodbyeAt() const { return m_saidGoodbyeAt; }

private:
    Release installed() const;
    bool failsToStart() const;
    void writeJournal(bool hasFailed) const;
    void beginStart();
    /// The new process: it migrates if need be, then it serves.
    void boot();
    void openPorts();
    void setProcess(NodeState::Process process);

    DemoNode &m_node;
    SharedState &m_world;
    std::optional<TimePoint> m_crashedAt;
    std::optional<TimePoint> m_saidGoodbyeAt; ///< when it was stopped
    TimePoint m_startedAt;
    NodeState::Process m_process = NodeState::Process::Running;
    bool m_isDrained = false;
    std::optional<TimePoint> m_outOfRotationSince;
    std::chrono::nanoseconds m_outOfRotation{0}; ///< in this life, up to the last time it came back
    Release m_installed;
    Release m_replaced; ///< what was installed before
    Release m_running;
};

} // namespace rollcall::demo
