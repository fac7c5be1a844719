// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "host/RemoteRun.h"

#include "base/ChildEnvironment.h"
#include "host/HostCommand.h"
#include "platform/BackgroundTask.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QStandardPaths>
#include <QTimer>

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

SshProcess::Options runOptions(const RemoteCommand &command)
{
    SshProcess::Options options{.longestPause = 10s};
    if (command.login == RemoteCommand::Here) {
        options.program = u"sh"_s;
        options.environment = userEnvironment();
    } else {
        options.route = {.login = command.login, .jumpHost = command.jumpHost, .isUrgent = true};
    }
    options.mostOutput = 4 * ChunkBytes;
    return options;
}

/// Has an empty file for each run whose output is still on that host, although nobody will fetch it.
QString leftRunsOf(const RemoteCommand &command)
{
    const QByteArray route = QString(command.login + u' ' + command.jumpHost).toUtf8();
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + u"/rollcall/left-runs/"_s +
           QString::fromLatin1(QCryptographicHash::hash(route, QCryptographicHash::Sha256).toHex().left(32));
}
} // namespace

RemoteRun::RemoteRun(Clock &clock, QString id, RemoteCommand command, QObject *parent)
    : QObject(parent),
      m_clock(clock),
      m_id(std::move(id)),
      m_command(std::move(command)),
      m_ssh(clock, runOptions(m_command)),
      m_timer(clock.makeTimer([this] { poll(); }))
{
    connect(&m_ssh, &SshProcess::started, this, &RemoteRun::greet);
    connect(&m_ssh, &SshProcess::received, this, &RemoteRun::read);
    connect(&m_ssh, &SshProcess::ended, this, &RemoteRun::onDisconnect);
    connect(&m_ssh, &SshProcess::rested, this, [this] { m_ssh.start(); });
}

void RemoteRun::start(Milliseconds limit, const QString &password)
{
    m_password = password;
    m_unsent = limit;
    m_ssh.start(true);
}

void RemoteRun::follow()
{
    m_ssh.start(true);
}

void RemoteRun::cancel()
{
    if (std::exchange(m_isCancelling, true) || !m_unsent || m_phase == Phase::Finished)
        return;
    m_ssh.stop();
    QTimer::singleShot(0, this, [this] { finish(RunStatus::Cancelled); });
}

void RemoteRun::release()
{
    if (std::exchange(m_phase, Phase::Finished) != Phase::Finished || !m_ssh.isRunning()) {
        m_ssh.stop();
        if (!m_unsent) {
            runWithTimeout([folder = leftRunsOf(m_command), id = m_id] {
                std::ignore = QDir().mkpath(folder) && QFile(folder + u'/' + id).open(QFile::WriteOnly);
            });
        }
        return deleteLater();
    }
    connect(&m_ssh, &SshProcess::ended, this, &QObject::deleteLater);
    m_ssh.write("rm -f output; exit\n");
}

void RemoteRun::greet()
{
    m_phase = Phase::LoggingIn;
    m_left = runWithTimeout<QStringList>([folder = leftRunsOf(m_command)] {
                 return QDir(folder).entryList(QDir::Files);
             }).value_or(QStringList());
    m_ssh.write(hostPreamble().toUtf8() + '\n' + hostScript() + shellLine(QStringList{u"greet"_s} + m_left).toUtf8() +
                '\n');
}

void RemoteRun::read()
{
    QByteArray &text = m_ssh.output();
    for (qsizetype end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n')) {
        const QByteArrayList words = text.first(end).trimmed().split(' ');
        text.remove(0, end + 1);
        if (words.first() != "rollcall-run")
            continue; // a greeting
        if (m_phase == Phase::LoggingIn)
            attach();
        else if (m_phase == Phase::Polling)
            take(QString::fromLatin1(words.value(1)), QByteArray::fromBase64(words.value(2)));
    }
}

/// Sends the command only after the login, so that a failure before that proves that nothing ran.
void RemoteRun::attach()
{
    for (const QString &id : std::exchange(m_left, {}))
        runWithTimeout([path = QString(leftRunsOf(m_command) + u'/' + id)] { QFile::remove(path); });
    if (!m_password.isEmpty())
        m_ssh.write(shellLine({u"use_password"_s, std::exchange(m_password, {})}).toUtf8() + '\n');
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
    m_phase = Phase::Polling;
    m_ssh.setDeadline(15s);
}

void RemoteRun::take(const QString &state, const QByteArray &bytes)
{
    const bool hasMore = bytes.size() == ChunkBytes && m_offset < MostBytes;
    m_phase = Phase::Waiting;
    m_timer->startAt(m_clock.now() + (hasMore ? 0ms : 300ms));
    m_ssh.clearDeadline();
    m_ssh.forgetAttempts();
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

void RemoteRun::onDisconnect(const SshEnd &end)
{
    if (m_phase == Phase::Finished)
        return;
    m_timer->stop();
    m_trouble = end.cause == SshEnd::Cause::TimedOut ? u"the host does not answer"_s : end.reason();
    if (m_trouble.isEmpty())
        m_trouble = u"the connection ended"_s;
    if (m_unsent) {
        const bool asks = readSshFailure(end.errors).kind == SshFailure::Kind::KeyRefused &&
                          (end.errors.contains("password") || end.errors.contains("keyboard-interactive"));
        Q_EMIT output(m_trouble.toUtf8() + '\n');
        return finish(asks ? RunStatus::NeedsPassword : RunStatus::NotStarted);
    }
    m_ssh.rest();
    Q_EMIT troubleChanged();
}

void RemoteRun::finish(RunStatus status, int exitStatus)
{
    m_phase = Phase::Finished;
    m_timer->stop();
    m_ssh.setDeadline(15s);
    Q_EMIT finished(status, exitStatus);
}

} // namespace rollcall
