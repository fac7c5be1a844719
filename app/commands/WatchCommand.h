// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/ChangeLines.h"
#include "commands/Command.h"
#include "commands/CommandWatch.h"
#include "commands/MetricsServer.h"
#include "commands/StatusPageWriter.h"
#include "commands/TrustQuestion.h"
#include "history/WatchObservers.h"
#include "platform/SystemClock.h"

namespace rollcall {

class ClusterAlerts;
class ClusterHistory;
class FlightRecorder;
class HistoryHandover;

struct WatchWish
{
    QString recording;              ///< file to record to; empty: none
    std::optional<QString> metrics; ///< the address on which to serve metrics
    std::optional<QString> page;    ///< the status page to keep current
    /// Whether to write the history that the window reads; absent: if the cluster has a file on disk.
    std::optional<bool> keeps;
};

/// `rollcall watch`: prints a line for each change until it is interrupted. The exit status is the last state.
class WatchCommand final : public Command
{
    Q_OBJECT

public:
    using Wish = WatchWish;
    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    WatchCommand(Invocation invocation, Wish wish, Terminal terminal);
    /// Waits until the recording, if any, is written completely.
    ~WatchCommand() override;

    Result<void> start() override;
    void interrupt() override;

private:
    Result<void> serveMetrics();
    Result<void> keepHistory();
    void linkRecording(const QString &path);
    void keepPage(const QString &path);
    void look();
    void loseOutput();
    void finish(bool hasResult);

    Invocation m_invocation;
    Wish m_wish;
    Terminal m_terminal;
    std::unique_ptr<FlightRecorder> m_recorder; ///< must outlive the watch, which uses it; null: no recording
    SystemClock m_systemClock;
    Clock &m_clock = m_invocation.clock ? *m_invocation.clock : m_systemClock;
    std::unique_ptr<ClusterHistory> m_history; ///< the same; null if none is kept
    std::unique_ptr<HistoryHandover> m_handover;
    WatchObservers m_observers;
    std::unique_ptr<CommandWatch> m_engine;
    std::unique_ptr<TrustQuestion> m_question; ///< null: nothing to ask
    QString m_accessLogNote;
    QStringList m_problems; ///< already printed
    QString m_trouble;      ///< the recorder's last error message
    std::unique_ptr<MetricsServer> m_metrics;
    std::unique_ptr<ClusterAlerts> m_alerts;
    std::unique_ptr<StatusPageWriter> m_page;
    ChangeLines m_lines;
    bool m_isOutputLost = false;
    TimePoint m_trimsAt;
    bool m_isFinished = false;
};

} // namespace rollcall
