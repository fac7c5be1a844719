// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/ProductCluster.h"
#include "demo/SharedState.h"

namespace rollcall::demo {

/// How a Mattermost node behaves when one of the services behind it refuses connections. The faults of time and
/// load have their effects in UserLoad.cpp.
struct PartFault
{
    /// What the node answers to the requests of one handler.
    struct Refusal
    {
        QByteArray handler, status, id, message;
    };
    struct LogLine
    {
        const char *level, *caller, *message;
        const char *fields; ///< as JSON; `%1` is the failed connection
    };

    Trouble trouble;
    FaultRow row;
    const char *address = ""; ///< reserved for examples; nothing connects to it
    std::vector<Refusal> refusals = {};
    std::vector<LogLine> lines = {};
};

const std::vector<PartFault> &partFaults();
/// Null if no fault of a part makes this handler fail on the node.
const PartFault::Refusal *refusalOf(const DemoNode &node, QByteArrayView handler);
HttpAnswer apiError(const PartFault::Refusal &refusal);

} // namespace rollcall::demo
