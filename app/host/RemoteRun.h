// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/RunStatus.h"
#include "net/SshProcess.h"

namespace rollcall {

/// One command that runs on a host independently of the ssh connection, at most once. Reconnects until its result is
/// known. Destroying this object does not stop the command. Signals come from the event loop, and their receivers must
/// use deleteLater().
class RemoteRun final : public QObject
{
    Q_OBJECT

public:
    /// `id`: hexadecimal digits that identify this run on the host.
    RemoteRun(Clock &clock, QString id, RemoteCommand command, QObject *parent = nullptr);

    /// The host enforces `limit`, with or without a connection. 0: there is none. `password` is for sudo; it is
    /// never written to a file, or put on a command line.
    void start(Milliseconds limit, const QString &password = {});
    /// Finds the output and result of an earlier start(), also by another process. Starts nothing.
    void follow();
    /// Asks the host to stop it, as soon as there is a connection.
    void cancel();
    bool isUnsent() const { return m_unsent.has_value(); }
    bool isCancelling() const { return m_isCancelling; }
    /// Why there is no connection, in English; empty: nothing is wrong.
    const QString &trouble() const { return m_trouble; }
    /// Call once the result is stored: deletes the output on the host, at the latest when the next run logs in
    /// there, and then this object.
    void release();

Q_SIGNALS:
    /// Standard output and error, raw, from the first byte and without repeats.
    void output(const QByteArray &bytes);
    void troubleChanged();
    /// Once. `exitStatus` only counts with RunStatus::Exited.
    void finished(rollcall::RunStatus status, int exitStatus);

private:
    enum class Phase { LoggingIn, Polling, Waiting, Finished };

    void greet();
    void read();
    void attach();
    void poll();
    void take(const QString &state, const QByteArray &bytes);
    void onDisconnect(const SshEnd &end);
    void finish(RunStatus status, int exitStatus = 0);

    Clock &m_clock;
    QString m_id;
    RemoteCommand m_command;
    std::optional<Milliseconds> m_unsent; ///< the time limit, until the command has been sent
    QString m_password;
    Phase m_phase = Phase::LoggingIn;
    SshProcess m_ssh;
    std::unique_ptr<Timer> m_timer; ///< for the next poll
    QStringList m_left;             ///< earlier runs whose output this login deletes
    QString m_trouble;
    qint64 m_offset = 0;
    bool m_isCancelling = false;
};

} // namespace rollcall
