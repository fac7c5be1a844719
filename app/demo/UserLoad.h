// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/HttpServer.h"
#include "demo/SharedState.h"

#include <span>

namespace rollcall::demo {

/// What the simulated users ask of one handler while all is well.
struct UserEndpoint
{
    QByteArray handler, method;
    int status;
    double share; ///< of all requests
    double seconds;
    QByteArray storeMethod = {};
};

/// What a fault does to requests.
struct RequestEffect // NOLINT(clang-analyzer-optin.performance.Padding): what most rows leave out comes last
{
    enum class Timer { None, Store, Hook };

    Trouble trouble;
    QByteArrayList handlers; ///< empty: all
    int status = 0;          ///< of those that fail
    double share = 0;        ///< that fails
    double seconds = 0;      ///< more for those that fail; without a status, for all
    Timer timer = Timer::None;
    double load = 1; ///< multiplies the requests
};

std::span<const UserEndpoint> userEndpoints();
/// Of the node's faults, the first that affects this handler. One that changes nothing if there is none.
RequestEffect effectOn(const DemoNode &node, const QByteArray &handler, bool isPast = false);
/// Mattermost's name for a request that monitors make, or else for one that users make. Empty if it is not one.
QByteArray monitorHandlerOf(const HttpQuestion &question);
QByteArray userHandlerOf(const HttpQuestion &question);

} // namespace rollcall::demo
