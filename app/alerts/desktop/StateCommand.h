// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "health/model/ClusterState.h"

#include <QByteArray>
#include <QObject>
#include <QString>
#include <QStringList>
#include <map>
#include <memory>
#include <optional>

class QProcess;

namespace rollcall {

/// Runs a program chosen by the user whenever a cluster's state changes, and passes the report of `check --json` on
/// standard input. Does not use a shell; the environment is childEnvironment(). Off by default. Only one instance runs
/// at a time; of changes in the meantime, only the latest state of each cluster is kept.
class StateCommand final : public QObject
{
    Q_OBJECT

public:
    static constexpr Milliseconds Timeout = std::chrono::seconds(30);

    explicit StateCommand(Clock &clock, QObject *parent = nullptr);
    /// Kills a running program.
    ~StateCommand() override;

    /// The program and its arguments. Empty: off, and pending runs are discarded.
    void setCommand(const QStringList &command);
    const QStringList &command() const { return m_command; }
    /// Runs the command if the state differs from the previous call, or if the first known state is not ok. Ignores
    /// states while paused, and before every target has been queried.
    void take(ClusterKey key, const ClusterStatePtr &state);
    void forget(ClusterKey key);
    /// Runs the command for this state in any case, so that users can test it.
    void run(ClusterKey key, const ClusterStatePtr &state);
    bool isRunning() const { return m_process != nullptr; }

Q_SIGNALS:
    /// The program has exited successfully. `cluster` is the cluster's name.
    void succeeded(const QString &cluster);
    /// One English line: it could not be started, exited with an error, or timed out.
    void failed(const QString &cluster, const QString &reason);

private:
    struct Run
    {
        QString cluster; ///< the cluster's name
        QByteArray report;
    };

    void startNext();
    void start(const Run &run);
    void end(const QString &failure);

    Clock &m_clock;
    QStringList m_command;
    std::map<ClusterKey, State> m_last;
    std::map<ClusterKey, Run> m_waiting;
    QString m_cluster; ///< the cluster that the running program is for
    QProcess *m_process = nullptr;
    QByteArray m_errors; ///< its output on standard error, cut to a limit
    std::unique_ptr<Timer> m_timeout;
    bool m_isLate = false;
};

} // namespace rollcall
