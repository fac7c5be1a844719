// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QProcess>
#include <QString>
#include <QStringList>
#include <QTemporaryDir>

namespace rollcall::test {

/// A real sshd on loopback, with a configuration in which `ssh` finds it as `bastion`. Stopped with the object.
class SshServer
{
public:
    SshServer();
    ~SshServer();
    SshServer(const SshServer &) = delete;
    SshServer &operator=(const SshServer &) = delete;

    void start();
    /// Stops the server together with its connections, which would survive the end of the listening process.
    void stop();
    /// Cuts the existing connections.
    void endSessions() const;

    /// Writes the user's ssh configuration; `more` are additional lines for the host.
    void configure(const QString &identity = QStringLiteral("person"),
                   const QString &knownHosts = QStringLiteral("known"), const QByteArray &more = {});
    void makeKey(const QString &name);
    void write(const QString &name, const QByteArray &bytes);
    QByteArray read(const QString &name) const;
    /// What sshd has logged since it started.
    const QByteArray &log() { return m_log.append(m_process.readAllStandardError()); }
    quint16 port() const { return m_port; }
    QString path(const QString &name) const { return m_folder.filePath(name); }
    /// Arguments for ssh: `-F` and the configuration.
    QStringList arguments() const { return {QStringLiteral("-F"), path(QStringLiteral("ssh.conf"))}; }
    /// Creates a replacement for ssh: a script that runs these shell lines, and then the real ssh with this
    /// configuration.
    QString wrapper(const QByteArray &lines = {});
    /// The command that makes sshd serve one connection on standard input and output.
    QByteArray inetd() const { return m_sshd.toUtf8() + " -i -f " + path(QStringLiteral("sshd.conf")).toUtf8(); }

private:
    QTemporaryDir m_folder;
    QString m_sshd;
    QProcess m_process;
    QByteArray m_log;
    quint16 m_port = 0;
    bool m_hasMadeFolder = false;
};

} // namespace rollcall::test
