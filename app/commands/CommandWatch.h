// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertMeans.h"
#include "commands/CommandLine.h"
#include "commands/CommandStores.h"
#include "demo/DemoCluster.h"
#include "platform/SystemClock.h"
#include "trust/Agreements.h"
#include "watch/Watch.h"

#include <memory>

namespace rollcall {

class ClusterAlerts;
class ClusterHistory;
class Output;

/// Loads the cluster file. All its faults are reported in a single line, as the contract requires.
Result<ClusterFile> loadCluster(const QString &path);

/// A watch with everything it needs, for commands that watch one cluster. The order of the members matters: the watch
/// must be destroyed first.
class CommandWatch
{
public:
    /// Loads the file (or starts the built-in cluster) and applies overrides from the command line.
    static Result<std::unique_ptr<CommandWatch>> make(const Invocation &invocation, Watch::Options options);
    /// For a single round.
    static Result<std::unique_ptr<CommandWatch>> makeRound(const Invocation &invocation, Watch::Options options = {});

    Clock &clock() { return m_clock; }
    Watch &watch() { return *m_watch; }
    Agreements &agreements() { return m_agreements; }
    AlertMeans alertMeans() { return {m_clock, *m_http, m_stores->all(), m_agreements}; }
    /// For as long as the result lives. Troubles of the channels go to `errors`. A recorder does not speak to the
    /// one that the cluster file names.
    std::unique_ptr<ClusterAlerts> sendAlerts(Output &errors, ClusterHistory *history = nullptr,
                                              bool isRecorder = false);
    /// The agreements that the file still needs.
    std::vector<Agreement> awaited(bool isForLogs = false) const;
    /// The watch's problems, plus a hint on how to agree to what is missing.
    QStringList problems() const;
    /// The longest time that a single round may take (contract: 2 × timeout + retryAfter + 1 s),
    /// minus a margin for printing.
    Milliseconds longestRound() const;
    /// Starts the watch, and a timer that calls `overdue` if the round takes too long. Returns when that will be.
    TimePoint startRound(std::function<void()> overdue);
    /// That timer; only after startRound().
    Timer &limit() { return *m_limit; }

private:
    explicit CommandWatch(Clock *clock) : m_clock(clock ? *clock : m_systemClock) {}

    SystemClock m_systemClock;
    Clock &m_clock;
    std::unique_ptr<Timer> m_limit;
    Agreements m_agreements{Agreements::usualPath()};
    QString m_path; ///< of the cluster file; empty for the built-in cluster
    std::unique_ptr<DemoCluster> m_demo;
    std::unique_ptr<CommandStores> m_stores;
    std::unique_ptr<HttpClient> m_ownHttp;
    HttpClient *m_http = nullptr;
    std::unique_ptr<Watch> m_watch;
};

} // namespace rollcall
