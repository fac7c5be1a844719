// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/ClusterState.h"

#include <map>

namespace rollcall {

/// Follows the nodes' counters of users' failed requests, across their restarts.
class FailureCounter
{
public:
    /// How many have failed since the last state. A node's first reading adds none.
    qint64 take(const ClusterState &state);

private:
    struct Reading
    {
        double failed = 0;
        std::optional<double> startTime;
    };
    std::map<QString, Reading> m_last; ///< by node
};

} // namespace rollcall
