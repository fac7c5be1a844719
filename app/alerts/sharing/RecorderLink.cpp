// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/RecorderLink.h"

#include "trust/HostAgreement.h"
#include "watch/RecorderQuestion.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {

RecorderLink::RecorderLink(Clock &clock, RecorderSettings recorder)
    : m_clock(clock),
      m_recorder(std::move(recorder)),
      m_ssh(clock, {.route = {.login = m_recorder.ssh, .isUrgent = true}, .firstPause = 2s}),
      m_timer(clock.makeTimer([this] { ask(); }))
{
    connect(&m_ssh, &SshProcess::started, this, &RecorderLink::greet);
    connect(&m_ssh, &SshProcess::received, this, &RecorderLink::read);
    connect(&m_ssh, &SshProcess::ended, this,
            [this](const SshEnd &end) { fail(RecorderQuestion::faultOfEnd(end, {})); });
    connect(&m_ssh, &SshProcess::rested, this, [this] { m_ssh.start(); });
    m_ssh.start();
}

void RecorderLink::offer(const QJsonObject &message)
{
    if (std::exchange(m_message, message) != message && m_phase == Phase::Idle)
        ask();
}

void RecorderLink::greet()
{
    m_startedAt = m_clock.now();
    m_ssh.setDeadline(m_fault.isEmpty() ? 15s : 60s); // alerts wait for the first attempt
    // The empty line proves the login.
    // An installation without root is not on the path of a login without a terminal.
    m_ssh.write(u"echo; PATH=\"$PATH:$HOME/.local/bin\"; exec %1\n"_s.arg(sharingCommand(m_recorder)).toUtf8());
}

void RecorderLink::ask()
{
    if (m_message.isEmpty())
        return;
    m_phase = Phase::Asking;
    m_askedAt = m_clock.utc().toMSecsSinceEpoch();
    m_timer->stop();
    m_ssh.setDeadline(10s);
    m_ssh.write(m_lines.lineFor(m_message));
}

void RecorderLink::read()
{
    const int lines = m_lines.take(std::exchange(m_ssh.output(), {}));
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
    m_ssh.clearDeadline();
    m_timer->startAt(m_clock.now() + (isCurrent() ? 2s : 0s));
    if (isNews)
        Q_EMIT changed();
}

void RecorderLink::fail(const QString &reason)
{
    // Every sleep and change of network ends a connection, which says nothing about the recorder.
    const bool hasWorked = !std::exchange(m_answer, {}).isEmpty() && m_clock.now() - m_startedAt > 30s;
    m_fault = hasWorked ? QString() : reason;
    m_timer->stop();
    m_phase = Phase::LoggingIn;
    m_lines = {};
    if (hasWorked) {
        m_ssh.forgetAttempts();
        m_ssh.start();
    } else {
        m_ssh.rest();
    }
    Q_EMIT changed();
}

} // namespace rollcall
