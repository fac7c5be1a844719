// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Observation.h"
#include "net/WebSocket.h"
#include "probe/RefusedPasswords.h"
#include "products/Product.h"

#include <functional>
#include <memory>
#include <vector>

namespace rollcall {

/// The dependencies of a canary. All referenced objects must outlive it.
struct CanaryContext
{
    std::shared_ptr<const ClusterFile> file;
    Clock &clock;
    HttpClient &http;
    WebSocketClient &sockets;
    std::vector<Credentials> credentials; ///< indexed by TargetId
    /// Receives the observations. Never called from inside start(); must not destroy the canary.
    std::function<void(const Observation &)> observed;
    /// Receives the token of each new session before its first use, so that it can be redacted from observations. May
    /// be empty.
    std::function<void(const Secret &)> learnt = {};
    /// Whether the target answers and is neither starting nor draining. Only then does the canary post and listen
    /// there.
    std::function<bool(TargetId)> takesPart;
    bool isOneRound = false; ///< every node posts once, all at the same time; then finished() is called
    bool retries = true;     ///< one round: lost messages are posted once more before they count as lost
    TimePoint endBy = {};    ///< one round: the deadline for everything
    std::function<void()> finished = {};
    /// Shared with the canaries that replace this one.
    std::shared_ptr<RefusedPasswords> refusedPasswords = std::make_shared<RefusedPasswords>();
};

/// Posts messages on one node after the other and checks that all the others receive them. Created by a product for all
/// its nodes in a cluster. If it is destroyed, its last post may remain; the next start deletes it.
class CanaryMonitor
{
public:
    virtual ~CanaryMonitor() = default;
    virtual void start() = 0;
    /// When watching: the next node posts without waiting for its turn.
    virtual void runNow() = 0;
    /// The same on all nodes at once.
    virtual void runEverywhere() = 0;
    /// While paused, completes the current activity but starts nothing new.
    virtual void setPaused(bool isPaused) = 0;
    /// Whether no activity is in progress.
    virtual bool isIdle() const = 0;
};

} // namespace rollcall
