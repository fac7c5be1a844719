// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/RecorderLink.h"

#include "net/Ssh.h"
#include "trust/HostAgreement.h"
#include "watch/RecorderQuestion.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {

RecorderLink::RecorderLink(Clock &clock, RecorderSettings recorder)
    : m_clock(clock), m_recorder(std::move(recorder)), m_timer(clock.makeTimer([this] { onTime(); }))
{
    prepareSsh(m_ssh, u"ssh"_s);
    m_ssh.setArguments(remoteShellArguments(u"ssh"_s, m_recorder.ssh, {}));
    connect(&m_ssh, &QProcess::readyReadStandardOutput, this, &RecorderLink::read);
    connect(&m_ssh, &QProcess::readyReadStandardError, this,
            [this] { m_errors = m_errors.append(m_ssh.readAllStandardError()).right(8192); });
    connect(&m_ssh, &QProcess::finished, this, &RecorderLink::onExit);
    connect(
        &m_ssh, &QProcess::errorOccurred, this,
        [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                fail(tr("ssh cannot be started on this computer."));
        },
        Qt::QueuedConnection);
    onTime();
}

RecorderLink::~RecorderLink()
{
    m_ssh.disconnect(this);
    m_ssh.close();
}

void RecorderLink::offer(const QJsonObject &message)
{
    if (std::exchange(m_message, message) != message && m_phase == Phase::Idle)
        ask();
}

void RecorderLink::retry()
{
    if (m_phase == Phase::Resting)
        onTime();
}

void RecorderLink::onTime()
{
    if (m_phase == Phase::Idle)
        return ask();
    if (m_phase != Phase::Resting)
        return fail(tr("It did not answer in time."));
    m_phase = Phase::LoggingIn;
    m_startedAt = m_clock.now();
    m_timer->startAt(m_startedAt + (m_fault.isEmpty() ? 15s : 60s)); // alerts wait for the first attempt
    m_ssh.start();
    // An installation without root is not on the path of a login without a terminal.
    if (m_ssh.state() != QProcess::NotRunning)
        m_ssh.write(u"PATH=\"$PATH:$HOME/.local/bin\"; exec %1\n"_s.arg(sharingCommand(m_recorder)).toUtf8());
}

void RecorderLink::ask()
{
    if (m_message.isEmpty())
        return;
    m_phase = Phase::Asking;
    m_askedAt = m_clock.utc().toMSecsSinceEpoch();
    m_timer->startAt(m_clock.now() + 10s);
    m_ssh.write(m_lines.lineFor(m_message));
}

void RecorderLink::read()
{
    const int lines = m_lines.take(m_ssh.readAllStandardOutput());
    if (lines < 0)
        return fail(tr("Its answer cannot be read."));
    if (lines == 0)
        return;
    if (m_lines.received()[u"format"] != 1)
        return fail(tr("It uses a newer format. Upgrade Rollcall on this computer."));
    if (std::exchange(m_phase, Phase::Idle) == Phase::LoggingIn)
        return ask();
    QJsonObject answer = m_lines.received();
    const qint64 there = answer.take(u"now").toInteger();
    m_isSkewed = there < m_askedAt - 15'000 || there > m_clock.utc().toMSecsSinceEpoch() + 15'000;
    const bool isNews = m_answer != answer || m_answered != m_lines.sent();
    m_answer = answer;
    m_answered = m_lines.sent();
    m_fault.clear();
    m_timer->startAt(m_clock.now() + (isCurrent() ? 2s : 0s));
    if (isNews)
        Q_EMIT changed();
}

void RecorderLink::onExit(int status)
{
    constexpr int SshFailed = 255;
    const SshFailure failure = readSshFailure(m_errors);
    if (status == SshFailed && failure.kind == SshFailure::Kind::KeyRefused)
        m_backoff = 30min; // repeated attempts can get this computer banned
    fail(RecorderQuestion::faultOfExit(status, {}, m_errors));
}

void RecorderLink::fail(const QString &reason)
{
    {
        const QSignalBlocker quiet(m_ssh);
        m_ssh.close();
    }
    // Every sleep and change of network ends a connection, which says nothing about the recorder.
    const bool hasWorked = !std::exchange(m_answer, {}).isEmpty() && m_clock.now() - m_startedAt > 30s;
    m_fault = hasWorked ? QString() : reason;
    m_timer->startAt(m_clock.now() + (hasWorked ? 0s : std::max<Milliseconds>(m_backoff, 2s)));
    m_backoff = hasWorked ? 0s : std::clamp<Milliseconds>(2 * m_backoff, 4s, 1min);
    m_phase = Phase::Resting;
    m_lines = {};
    m_errors.clear();
    Q_EMIT changed();
}

} // namespace rollcall
