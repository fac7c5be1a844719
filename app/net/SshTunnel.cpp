// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/SshTunnel.h"

#include "cluster/FieldForms.h"
#include "net/ProxySocket.h"

#include <QFile>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto StartingLook = 50ms;
constexpr auto ReadyLook = 10s;

QString tunnelFailure(const SshEnd &end)
{
    if (end.cause != SshEnd::Cause::TimedOut)
        return end.reason();
    const QString late = u"no connection within %1 s"_s.arg(end.seconds());
    const QString said = readSshFailure(end.errors).text;
    return said.isEmpty() ? late : u"%1 (%2)"_s.arg(late, said);
}

} // namespace

SshTunnel::SshTunnel(Clock &clock, QString jumpHost, Options options, QObject *parent)
    : QObject(parent),
      m_clock(clock),
      m_jumpHost(std::move(jumpHost)),
      m_options(std::move(options)),
      m_ssh(clock, {.route = {.login = m_jumpHost, .jumpHost = m_options.through, .isUrgent = true},
                    .program = m_options.program,
                    .firstDeadline = m_options.readyWithin,
                    .firstPause = m_options.firstBackOff,
                    .longestPause = m_options.longestBackOff}),
      m_timer(clock.makeTimer([this] { tick(); }))
{
    connect(&m_ssh, &SshProcess::started, this, [this] {
        m_ssh.closeInput();
        m_timer->startAt(m_clock.now() + StartingLook);
    });
    connect(&m_ssh, &SshProcess::ended, this, [this](const SshEnd &end) { ended(tunnelFailure(end)); });
    connect(&m_ssh, &SshProcess::rested, this, [this] { launch(false); });
}

SshTunnel::SshTunnel(Clock &clock, QString jumpHost, QObject *parent)
    : SshTunnel(clock, std::move(jumpHost), Options(), parent)
{}

SshTunnel::~SshTunnel() = default;

QString SshTunnel::proxyUrl() const
{
    return m_state == State::Ready ? tunnelUrl(m_folder->socketPath()) : QString();
}

QString SshTunnel::closedProxyUrl()
{
    return tunnelUrl("/dev/null"); // always exists, and is never a socket
}

void SshTunnel::start(bool isAskedFor)
{
    if (m_state != State::Stopped)
        return;
    m_ssh.forgetAttempts();
    launch(isAskedFor);
}

void SshTunnel::stop()
{
    m_timer->stop();
    m_ssh.stop();
    m_folder.reset();
    m_failure.clear();
    setState(State::Stopped);
}

QStringList SshTunnel::arguments() const
{
    QStringList all = {u"-N"_s, u"-T"_s, u"-D"_s, QFile::decodeName(m_folder->socketPath())};
    all += quietSshOptions();
    // The user's own login may hold the ports of forwardings in their configuration. Only our socket matters, and
    // tick() checks that. ClearAllForwardings would remove it too.
    for (const QString &option : {u"ExitOnForwardFailure=no"_s, u"StreamLocalBindMask=0177"_s})
        all << u"-o"_s << option;
    return all + jumpOptions(m_options.program, m_options.through, m_options.extraArguments) +
           m_options.extraArguments + sshDestination(m_jumpHost);
}

void SshTunnel::launch(bool isAskedFor)
{
    if (!isJumpHost(m_jumpHost)) { // retrying would not help
        m_failure = u"jumpHost is not user@host:port, nor a host of the ssh configuration"_s;
        setState(State::Failed);
        return;
    }
    Result<std::unique_ptr<SocketFolder>> folder = SocketFolder::make();
    if (!folder) {
        ended(folder.error().message);
        return;
    }
    m_folder = std::move(folder).value();
    m_ssh.setArguments(arguments());
    m_ssh.start(isAskedFor);
    setState(State::Starting);
}

void SshTunnel::tick()
{
    if (!m_ssh.isRunning()) // its end is about to be signalled
        return;
    if (m_state == State::Ready) {
        if (!m_folder->hasSocket())
            return ended(u"the folder of its socket was removed"_s);
    } else if (m_folder->isListening()) { // ssh listens once it has logged in, and only connecting shows that
        m_failure.clear();
        m_ssh.confirmLogin();
        m_ssh.clearDeadline();
        m_ssh.forgetAttempts();
    } else {
        return m_timer->startAt(m_clock.now() + StartingLook);
    }
    m_timer->startAt(m_clock.now() + ReadyLook);
    setState(State::Ready);
}

void SshTunnel::ended(const QString &why)
{
    m_timer->stop();
    m_ssh.rest();
    m_folder.reset();
    m_failure = u"ssh %1: %2"_s.arg(m_jumpHost, why.isEmpty() ? u"the connection ended"_s : why);
    setState(State::Failed);
}

void SshTunnel::setState(State state)
{
    if (m_state == state)
        return;
    m_state = state;
    Q_EMIT stateChanged();
}

} // namespace rollcall
