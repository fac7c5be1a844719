// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "base/Ids.h"

#include <QString>
#include <utility>
#include <vector>

namespace rollcall {

/// How the connections of one kind were distributed.
struct ProxyShare
{
    int connections = 0;
    std::vector<std::pair<TargetId, int>> nodes; ///< nodes that got at least one, in file order
    int unknown = 0;                             ///< connections whose node could not be identified
    bool operator==(const ProxyShare &) const = default;
};

/// A connection through the proxy that a node answered.
struct ProxiedConnection
{
    TimePoint at;
    TargetId node; ///< invalid: could not be identified
    /// Set if no node of the file had this version and configuration, neither before nor after the connection.
    QString strangeVersion = {};
};

} // namespace rollcall
