// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/FramedOutput.h"
#include "host/SshAccess.h"
#include "net/SshProcess.h"

namespace rollcall {

/// Runs commands one after another in a single shell, whose input is the connection: it gets the next command when the
/// last one has ended. A command that sends too much or takes too long costs the connection, and the others get a new
/// one.
class SshCollection final : public HostCollection
{
    Q_OBJECT

public:
    SshCollection(Clock &clock, SshProcess::Options ssh, bool isAskedFor, SshAccess::IsAgreed isAgreed,
                  HostMachine machine, std::vector<HostCommand> commands);

    const HostMachine &machine() const override { return m_machine; }
    const std::vector<HostCommand> &commands() const override { return m_commands; }
    void usePassword(const QString &password) override { m_password = password; }
    void start() override;
    void cancel() override;
    /// Instead of start(), and again after finished(): runs these, and keeps the connection for the next ones
    /// until another login needs its place.
    void runAndStay(std::vector<HostCommand> commands);

private:
    using Status = HostOutcome::Status;
    enum class State { Idle, Starting, LoggingIn, Running, Finished };

    void logIn();
    void greet();
    QString place() const;
    void send(const QString &line);
    void beginPart();
    void run(bool asRoot);
    void read(const QByteArray &newErrors);
    bool passOn(const QByteArray &content);
    void commandEnded();
    void processEnded(const SshEnd &ending);
    QString loginFailure(const SshEnd &ending) const;
    void lost(const QString &why);
    bool skipToAgreed();
    void end(const HostOutcome &outcome);
    void finishAll(Status status, const QString &why);

    SshProcess m_ssh;
    bool m_isAskedFor;
    SshAccess::IsAgreed m_isAgreed;
    const HostMachine m_machine;
    std::vector<HostCommand> m_commands;
    QString m_password; ///< of sudo; empty: none, or it was wrong
    bool m_stays = false;
    State m_state = State::Idle;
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
