// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/SshProcess.h"

#include "base/ChildEnvironment.h"
#include "platform/Process.h"

namespace rollcall {

using namespace Qt::StringLiterals;

SshProcess::SshProcess(Clock &clock, Options options)
    : m_clock(clock),
      m_options(std::move(options)),
      m_logins(SshLogins::of(clock)),
      m_timer(clock.makeTimer([this] { onTimer(); }))
{
    connect(m_logins.get(), &SshLogins::pauseLifted, this, &SshProcess::planWaking);
}

SshProcess::~SshProcess()
{
    leave();
}

void SshProcess::start(bool isAskedFor)
{
    stop();
    m_output.clear();
    if (!isAskedFor && m_lastEnd && m_attempts > 0 && m_clock.now() < ownPauseEnd())
        return report(SshEnd(*m_lastEnd));
    enter(isAskedFor);
}

void SshProcess::enter(bool isAskedFor)
{
    const auto turnAway = [this](const SshEnd &end) {
        ++m_attempts;
        m_endedAt = m_clock.now();
        report(end);
    };
    const auto ticket = std::make_shared<SshLogins::Ticket>(
        SshLogins::Ticket{m_options.route, isAskedFor, [this] { launch(); }, [this] { displace(); }, turnAway});
    m_ticket = ticket;
    m_logins->enter(ticket);
}

void SshProcess::launch()
{
    ++m_attempts;
    m_lastEnd.reset();
    m_output.clear();
    m_errors.clear();
    m_process = std::make_unique<QProcess>();
    QProcess *process = m_process.get();
    QProcessEnvironment environment = childEnvironment();
    // An ssh that it starts for a jump host of the user's configuration does not get our options, and could prompt.
    environment.insert(u"SSH_ASKPASS_REQUIRE"_s, u"never"_s);
    process->setProcessEnvironment(m_options.environment.value_or(environment));
    tieToThisProcess(*process);
    connect(process, &QProcess::readyReadStandardOutput, this, &SshProcess::read);
    connect(process, &QProcess::readyReadStandardError, this, &SshProcess::read);
    connect(process, &QProcess::finished, this, [this](int status, QProcess::ExitStatus how) {
        finish({.status = how == QProcess::NormalExit ? status : SshEnd::Failed});
    });
    connect(process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            finish({.cause = SshEnd::Cause::NotStarted});
    });
    setDeadline(m_options.firstDeadline);
    const SshRoute &route = m_options.route;
    process->start(m_options.program,
                   m_options.arguments.isEmpty() && !route.login.isEmpty()
                       ? remoteShellArguments(m_options.program, route.login, route.jumpHost, m_options.extraArguments)
                       : m_options.arguments);
    if (m_process)
        Q_EMIT started();
}

void SshProcess::write(const QByteArray &bytes)
{
    if (m_process)
        m_process->write(bytes);
}

void SshProcess::closeInput()
{
    if (m_process)
        m_process->closeWriteChannel();
}

void SshProcess::read()
{
    constexpr qsizetype MostErrors = 8192;
    const QByteArray errors = m_process->readAllStandardError().right(MostErrors);
    m_errors = m_errors.append(errors).right(MostErrors);
    if (!m_output.append(m_process->readAllStandardOutput()).isEmpty())
        accept();
    if (m_output.size() > m_options.mostOutput)
        return finish({.cause = SshEnd::Cause::TooLarge});
    Q_EMIT received(errors);
}

void SshProcess::accept()
{
    if (m_ticket->state == SshLogins::Ticket::State::LoggingIn)
        m_logins->accept(*m_ticket);
}

void SshProcess::confirmLogin()
{
    m_errors.clear();
    if (m_process)
        accept();
}

void SshProcess::setIdle(bool isIdle)
{
    if (m_process && m_ticket->state != SshLogins::Ticket::State::LoggingIn)
        m_logins->setIdle(*m_ticket, isIdle);
}

void SshProcess::setDeadline(Milliseconds within)
{
    m_limit = within;
    if (m_process)
        m_timer->startAt(m_clock.now() + within);
}

void SshProcess::clearDeadline()
{
    if (m_process)
        m_timer->stop();
}

void SshProcess::displace()
{
    m_attempts = 0; // it has not failed
    if (m_ticket->state != SshLogins::Ticket::State::LoggingIn)
        return finish({.cause = SshEnd::Cause::Displaced});
    const bool isAskedFor = m_ticket->isAskedFor;
    leave();
    enter(isAskedFor);
}

void SshProcess::finish(SshEnd end)
{
    end.errors = m_errors;
    if (end.status != SshEnd::Failed)
        accept();
    else if (m_options.offersKeys && m_ticket->state == SshLogins::Ticket::State::LoggingIn)
        m_logins->fail(*m_ticket, end);
    report(end);
}

void SshProcess::report(const SshEnd &end)
{
    m_lastEnd = end;
    m_end = std::make_shared<const SshEnd>(end);
    leave();
    const auto emitEnd = [this, pending = m_end] {
        if (m_end != pending) // stopped since
            return;
        m_end.reset();
        Q_EMIT ended(*pending);
    };
    QMetaObject::invokeMethod(this, emitEnd, Qt::QueuedConnection);
}

void SshProcess::leave()
{
    m_timer->stop();
    if (m_process)
        m_endedAt = m_clock.now();
    if (m_ticket)
        m_logins->leave(std::exchange(m_ticket, nullptr), std::move(m_process));
}

void SshProcess::stop()
{
    m_end.reset();
    m_isResting = false;
    leave();
}

TimePoint SshProcess::ownPauseEnd() const
{
    return m_endedAt +
           std::min(m_options.firstPause * (1 << std::clamp(m_attempts - 1, 0, 20)), m_options.longestPause);
}

void SshProcess::rest()
{
    stop();
    m_isResting = true;
    m_endedAt = m_clock.now();
    planWaking();
}

void SshProcess::endPause()
{
    m_attempts = 0;
    m_endedAt = m_clock.now() - m_options.firstPause;
    m_logins->endPause(m_options.route);
    planWaking();
}

void SshProcess::planWaking()
{
    if (m_isResting)
        m_timer->startAt(std::max(ownPauseEnd(), m_logins->pauseEnd(m_options.route)));
}

void SshProcess::onTimer()
{
    if (std::exchange(m_isResting, false))
        Q_EMIT rested();
    else
        finish({.cause = SshEnd::Cause::TimedOut, .limit = m_limit});
}

} // namespace rollcall
