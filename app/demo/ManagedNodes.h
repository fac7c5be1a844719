// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QString>
#include <vector>

namespace rollcall::demo {

/// What an administrator does to a node without any further word. Drained: the balancer sends it no new connections.
enum class NodeTask { Drain, Undrain, Stop, Start, Reload };

/// A node as its administrator sees it on its machine.
struct NodeState
{
    /// Failing: it crashed, or gives up at each start.
    enum class Process { Running, Starting, Migrating, Failing, Stopped };

    QString name;
    Process process = Process::Running;
    bool isDrained = false;
    QString installed;           ///< version of the program on its disk
    QString running;             ///< version that serves; empty: none does
    bool hasPendingFile = false; ///< its configuration file says something that the running process does not go by yet

    bool operator==(const NodeState &) const = default;
};

/// Nodes that can be upgraded and reconfigured. Each does what a real one does: it takes its time to start, and a
/// change of its file counts from the next reload or start on.
class ManagedNodes
{
public:
    virtual ~ManagedNodes() = default;

    virtual std::vector<NodeState> states() const = 0;
    /// What is so already is no error. `demo.node_down`: nothing is there to be reloaded.
    virtual Result<void> perform(NodeTask task, const QString &node) = 0;
    /// Replaces the program. `demo.node_running`: only that of a stopped node; `demo.unknown_release`.
    /// A database server takes a major version of PostgreSQL, at any time.
    virtual Result<void> upgrade(const QString &node, const QString &version) = 0;
    /// Changes the configuration files of these nodes; a null value stands for any other than the usual one.
    /// `demo.unknown_setting`, `demo.bad_value`.
    virtual Result<void> changeSetting(const QStringList &nodes, const QString &key, const QString &value) = 0;
};

} // namespace rollcall::demo
