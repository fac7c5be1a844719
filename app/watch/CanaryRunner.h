// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "products/Canary.h"

#include <memory>

namespace rollcall {

/// Runs the canary of a watch if its cluster file configures one. The product creates it.
class CanaryRunner
{
public:
    CanaryRunner(Clock &clock, HttpClient &http, WebSocketClient &sockets);
    ~CanaryRunner();
    CanaryRunner(const CanaryRunner &) = delete;
    CanaryRunner &operator=(const CanaryRunner &) = delete;

    struct Setting
    {
        std::shared_ptr<const ClusterFile> file;
        std::vector<const Product *> products; ///< of the targets, without duplicates
        std::vector<Credentials> credentials;  ///< indexed by TargetId
        std::function<void(const Observation &)> observed;
        std::function<void(const Secret &)> learnt; ///< called with the token of a new session
        std::function<bool(TargetId)> takesPart;
        bool isOneRound = false;
        bool retries = true;
        TimePoint endBy = {};
        std::function<void()> finished;
    };
    /// Starts a canary in place of the previous one. Does nothing if no product provides one.
    void start(Setting setting);
    void stop();
    void runNow();
    void setPaused(bool isPaused);
    /// Lets the next canary try refused passwords again. Returns whether there were any.
    bool forgetRefusedLogins();
    /// Whether a single round is still running.
    bool isBusy() const { return m_isBusy; }

private:
    Clock &m_clock;
    HttpClient &m_http;
    WebSocketClient &m_sockets;
    std::unique_ptr<CanaryMonitor> m_monitor;
    std::shared_ptr<RefusedLogins> m_refusedLogins = std::make_shared<RefusedLogins>();
    bool m_isBusy = false;
};

} // namespace rollcall
