// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/SshProcess.h"
#include "platform/SocketFolder.h"

#include <QObject>
#include <QStringList>
#include <memory>

namespace rollcall {

/// A tunnel through a `jumpHost`. Runs the system's `ssh` with the user's configuration, keys and known hosts, as a
/// SOCKS proxy on a Unix socket that no other user of this computer can reach or replace. Names are resolved at the far
/// end.
///
/// ssh never prompts (BatchMode): a key with a passphrase must be in the agent, and an unknown host key must be
/// accepted once by hand. When ssh ends, it is restarted after a pause. If a node behind the tunnel refuses a
/// connection, it appears to close it, because ssh reports nothing more.
class SshTunnel : public QObject
{
    Q_OBJECT
public:
    enum class State {
        Stopped,  ///< not started
        Starting, ///< ssh is running, but its socket does not answer yet
        Ready,    ///< proxyUrl() is usable
        Failed,   ///< ssh has ended; a retry is scheduled
    };
    struct Options
    {
        QString program = QStringLiteral("ssh");
        QStringList extraArguments;      ///< inserted before the host; for tests (`-F`)
        Milliseconds readyWithin{20000}; ///< after this time the attempt counts as failed
        Milliseconds firstBackOff{1000}; ///< doubles with each failure
        Milliseconds longestBackOff{60000};
        QString through = {}; ///< another jump host, on the way to this one
    };

    SshTunnel(Clock &clock, QString jumpHost, Options options, QObject *parent = nullptr);
    SshTunnel(Clock &clock, QString jumpHost, QObject *parent = nullptr);
    /// Ends ssh.
    ~SshTunnel() override;

    /// See SshProcess::start().
    void start(bool isAskedFor = false);
    void stop();
    /// Ends the pause after a failure. Only for when a person asks.
    void retry() { m_ssh.endPause(); }
    State state() const { return m_state; }
    /// For HttpRequest::proxy and similar; empty unless Ready. Changes after each restart.
    QString proxyUrl() const;
    /// A proxy URL with which every request fails as if the tunnel were down.
    static QString closedProxyUrl();
    /// Why the last attempt failed: plain text of limited length, from ssh if it gave a reason. Empty once Ready.
    QString failureText() const { return m_failure; }

Q_SIGNALS:
    void stateChanged();

private:
    QStringList arguments() const;
    void launch(bool isAskedFor);
    void ended(const QString &why);
    void setState(State state);
    void tick();

    Clock &m_clock;
    QString m_jumpHost;
    Options m_options;
    State m_state = State::Stopped;
    std::unique_ptr<SocketFolder> m_folder;
    SshProcess m_ssh;
    std::unique_ptr<Timer> m_timer; ///< the next check of the socket
    QString m_failure;
};

} // namespace rollcall
