// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/FramedOutput.h"
#include "host/SshAccess.h"

#include <QProcess>

namespace rollcall {

/// Runs commands one after another in a single shell, whose input is the connection: it gets the next command when the
/// last one has ended. A command that sends too much or takes too long costs the connection, and the others get a new
/// one.
class SshCollection final : public HostCollection
{
    Q_OBJECT

public:
    SshCollection(SshAccess &access, HostMachine machine, std::vector<HostCommand> commands);
    ~SshCollection() override;

    const HostMachine &machine() const override { return m_machine; }
    const std::vector<HostCommand> &commands() const override { return m_commands; }
    void start() override;
    void cancel() override;
    /// Instead of start(), and again after finished(): runs these, and keeps the connection for the next ones.
    void runAndStay(std::vector<HostCommand> commands);

private:
    friend class SshAccess;
    using Status = HostOutcome::Status;
    enum class State { Idle, Waiting, LoggingIn, Running, Finished };

    void launch();
    QStringList arguments() const;
    QString place() const;
    void send(const QString &line);
    void beginPart();
    void run(bool asRoot);
    void read();
    bool passOn(const QByteArray &content);
    void commandEnded();
    void processEnded(int status);
    void timedOut();
    void lost(const QString &why);
    bool skipToAgreed();
    void end(const HostOutcome &outcome);
    void finishAll(Status status, const QString &why);
    void disconnectHost();

    SshAccess &m_access;
    const HostMachine m_machine;
    std::vector<HostCommand> m_commands;
    bool m_stays = false;
    State m_state = State::Idle;
    std::unique_ptr<QProcess> m_process;
    std::unique_ptr<Timer> m_timer; ///< for the login, then for each command
    int m_lostConnections = 0;
    QByteArray m_mark;
    FramedOutput m_out;
    FramedOutput m_err;
    // The current command.
    std::size_t m_current = 0;
    bool m_isAsRoot = false;
    qint64 m_bytes = 0;
    QByteArray m_errors; ///< limited in length
    std::optional<int> m_exitStatus;
    bool m_hasErrorsEnded = false;
    QString m_userError; ///< of the attempt without root
};

} // namespace rollcall
