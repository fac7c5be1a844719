// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "host/RemoteRun.h"

#include "base/ChildEnvironment.h"
#include "host/HostCommand.h"
#include "net/Ssh.h"

#include <QFile>

// Q_INIT_RESOURCE does not work inside a namespace.
static QByteArray hostScript()
{
    Q_INIT_RESOURCE(host);
    QFile file(QStringLiteral(":/host/remote-run.sh"));
    return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
}

namespace rollcall {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {
constexpr qint64 ChunkBytes = 65'536;
constexpr qint64 MostBytes = 256 * ChunkBytes;
} // namespace

RemoteRun::RemoteRun(Clock &clock, QString id, RemoteCommand command, QObject *parent)
    : QObject(parent),
      m_clock(clock),
      m_id(std::move(id)),
      m_command(std::move(command)),
      m_timer(clock.makeTimer([this] { onTimer(); }))
{
    prepareSsh(m_ssh, u"ssh"_s);
    if (m_command.login == RemoteCommand::Here) {
        m_ssh.setProgram(u"sh"_s);
        m_ssh.setProcessEnvironment(userEnvironment());
    } else {
        m_ssh.setArguments(remoteShellArguments(m_ssh.program(), m_command.login, m_command.jumpHost));
    }
    connect(&m_ssh, &QProcess::readyReadStandardOutput, this, &RemoteRun::read);
    connect(&m_ssh, &QProcess::readyReadStandardError, this,
            [this] { m_errors = m_errors.append(m_ssh.readAllStandardError()).right(8192); });
    connect(&m_ssh, &QProcess::finished, this, &RemoteRun::onDisconnect);
    connect(
        &m_ssh, &QProcess::errorOccurred, this,
        [this](QProcess::ProcessError error) {
            if (error != QProcess::FailedToStart)
                return;
            m_errors = "ssh cannot be started: is it installed?";
            onDisconnect();
        },
        Qt::QueuedConnection);
}

RemoteRun::~RemoteRun()
{
    m_ssh.disconnect(this);
    m_ssh.kill();
    m_ssh.close();
}

void RemoteRun::start(Milliseconds limit)
{
    m_unsent = limit;
    logIn();
}

void RemoteRun::follow()
{
    logIn();
}

void RemoteRun::cancel()
{
    m_isCancelling = true;
    if (m_unsent)
        m_ssh.kill();
}

void RemoteRun::release()
{
    if (m_phase != Phase::Finished || m_ssh.state() != QProcess::Running) {
        m_phase = Phase::Finished;
        return deleteLater();
    }
    connect(&m_ssh, &QProcess::finished, this, &QObject::deleteLater);
    m_ssh.write("rm -f output; exit\n");
}

void RemoteRun::enter(Phase phase, Milliseconds atMost)
{
    m_phase = phase;
    m_timer->startAt(m_clock.now() + atMost);
}

void RemoteRun::onTimer()
{
    switch (m_phase) {
    case Phase::Offline:
        return logIn();
    case Phase::Waiting:
        return poll();
    case Phase::LoggingIn:
    case Phase::Polling:
    case Phase::Finished:
        m_errors = "the host does not answer";
        return m_ssh.kill();
    }
}

void RemoteRun::logIn()
{
    m_errors.clear();
    enter(Phase::LoggingIn, 30s);
    m_ssh.start();
    m_ssh.write(hostPreamble().toUtf8() + '\n' + hostScript() + "greet\n");
}

void RemoteRun::read()
{
    while (m_ssh.canReadLine()) {
        const QByteArrayList words = m_ssh.readLine(2 * ChunkBytes).trimmed().split(' ');
        if (words.first() != "rollcall-run")
            continue; // a greeting
        if (m_phase == Phase::LoggingIn)
            attach();
        else if (m_phase == Phase::Polling)
            take(QString::fromLatin1(words.value(1)), QByteArray::fromBase64(words.value(2)));
    }
    if (m_ssh.bytesAvailable() > 2 * ChunkBytes)
        m_ssh.kill();
}

/// Sends the command only after the login, so that a failure before that proves that nothing ran.
void RemoteRun::attach()
{
    if (m_unsent && m_isCancelling)
        return;
    QStringList words{u"attach"_s, m_id};
    if (const auto limit = std::exchange(m_unsent, std::nullopt))
        words << QString::number(*limit / 1s) << m_command.shell;
    m_ssh.write(shellLine(words).toUtf8() + '\n');
    poll();
}

void RemoteRun::poll()
{
    if (m_isCancelling)
        m_ssh.write("touch cancel\n");
    m_ssh.write(u"poll %1 %2\n"_s.arg(m_offset).arg(m_offset < MostBytes ? ChunkBytes : 0).toLatin1());
    enter(Phase::Polling, 15s);
}

void RemoteRun::take(const QString &state, const QByteArray &bytes)
{
    const bool hasMore = bytes.size() == ChunkBytes && m_offset < MostBytes;
    enter(Phase::Waiting, hasMore ? 0ms : 300ms);
    m_failures = 0;
    if (!std::exchange(m_trouble, {}).isEmpty())
        Q_EMIT troubleChanged();
    if (!bytes.isEmpty() && m_offset < MostBytes) {
        m_offset += bytes.size();
        // The limit must not cut a secret in two.
        Q_EMIT output(m_offset < MostBytes
                          ? bytes
                          : QByteArray(bytes.left(bytes.lastIndexOf('\n') + 1) + "[further output left out]\n"));
    }
    if (hasMore || state == "running"_L1)
        return;
    bool isNumber = false;
    const int exitStatus = state.toInt(&isNumber);
    for (const RunStatus known :
         {RunStatus::Cancelled, RunStatus::TimedOut, RunStatus::Rebooted, RunStatus::NoRecord, RunStatus::NotStarted}) {
        if (state == runStatusName(known))
            return finish(known);
    }
    finish(isNumber ? RunStatus::Exited : RunStatus::Killed, exitStatus);
}

void RemoteRun::onDisconnect()
{
    if (m_phase == Phase::Finished)
        return;
    if (m_unsent && m_isCancelling)
        return finish(RunStatus::Cancelled);
    const SshFailure failure = readSshFailure(m_errors);
    m_trouble = failure.text.isEmpty() ? u"the connection ended"_s : failure.text;
    if (m_unsent) {
        const bool asks = failure.kind == SshFailure::Kind::KeyRefused &&
                          (m_errors.contains("password") || m_errors.contains("keyboard-interactive"));
        Q_EMIT output(m_trouble.toUtf8() + '\n');
        return finish(asks ? RunStatus::NeedsPassword : RunStatus::NotStarted);
    }
    // Quick refused logins would get this computer banned.
    enter(Phase::Offline, failure.kind == SshFailure::Kind::KeyRefused ? 150s : std::min(++m_failures, 10) * 1s);
    Q_EMIT troubleChanged();
}

void RemoteRun::finish(RunStatus status, int exitStatus)
{
    enter(Phase::Finished, 15s);
    Q_EMIT finished(status, exitStatus);
}

} // namespace rollcall
