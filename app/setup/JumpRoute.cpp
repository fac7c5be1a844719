// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/JumpRoute.h"

#include "base/PlainText.h"
#include "cluster/FieldForms.h"
#include "net/Ssh.h"
#include "net/SshTunnel.h"
#include "net/SystemProxy.h"
#include "platform/NamedFile.h"
#include "setup/HostKey.h"

#include <QRegularExpression>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

using TestStep = ConnectionReport::Step;

JumpRoute::JumpRoute(const SetupMeans &means, QString host)
    : m_clock(means.clock), m_program(means.sshProgram), m_host(std::move(host))
{
    if (m_host.isEmpty()) {
        QTimer::singleShot(0, this, &JumpRoute::settle);
        return;
    }
    SshTunnel::Options options;
    options.program = m_program;
    m_tunnel = std::make_unique<SshTunnel>(means.clock, m_host, options);
    connect(m_tunnel.get(), &SshTunnel::stateChanged, this, &JumpRoute::tunnelChanged, Qt::QueuedConnection);
    m_tunnel->start(true);
}

JumpRoute::~JumpRoute() = default;

QString JumpRoute::proxyTo(const QUrl &url, const QString &httpProxy) const
{
    if (!m_tunnel)
        return proxyFor(url, httpProxy);
    return m_tunnel->proxyUrl().isEmpty() ? SshTunnel::closedProxyUrl() : m_tunnel->proxyUrl();
}

void JumpRoute::settle()
{
    if (!std::exchange(m_isSettled, true))
        Q_EMIT settled();
}

void JumpRoute::tunnelChanged()
{
    if (m_tunnel->state() == SshTunnel::State::Ready)
        return settle();
    if (m_isSettled || m_tunnel->state() != SshTunnel::State::Failed)
        return;
    const QString reason = m_tunnel->failureText();
    m_tunnel->stop(); // the person decides when to try again
    if (reason.contains(u"the host key has changed")) {
        m_failure.fail(TestStep::Route, tr("The host key of %1 has changed").arg(m_host),
                       tr("Someone may be intercepting the connection. Ask the host's administrator before you remove "
                          "the old key from known_hosts."));
        return settle();
    }
    m_failure.fail(TestStep::Route, plainText(reason, 400),
                   tr("Check that ssh logs in to this host without a prompt. A key with a passphrase needs ssh-add."),
                   ConnectionReport::Remedy::OtherRoute);
    if (readSshFailure(reason.toUtf8()).kind == SshFailure::Kind::HostKeyUnknown)
        m_key = std::make_unique<HostKey>(m_clock, m_program, m_host, QString(), [this] { offerHostKey(); });
    else
        settle();
}

void JumpRoute::offerHostKey()
{
    if (m_key->isFetched()) {
        m_failure = {};
        m_failure.fail(TestStep::Route, tr("The host key of %1 is not known yet").arg(m_host), m_key->advice(),
                       ConnectionReport::Remedy::AcceptHostKey);
        m_failure.details = {{m_key->type(), m_key->fingerprint()}};
    }
    settle();
}

Result<void> JumpRoute::acceptHostKey()
{
    return m_key ? m_key->accept() : Result<void>();
}

QStringList suggestJumpHosts(const QString &configuration, const QString &target)
{
    static const QRegularExpression gateway(u"bastion|jump|gateway|\\bgw"_s, QRegularExpression::CaseInsensitiveOption);
    QStringList forTarget;
    QStringList likely;
    QStringList others;
    QStringList files{configuration};
    for (qsizetype i = 0; i < std::min<qsizetype>(files.size(), 50); ++i) {
        const Result<QByteArray> text = NamedFile::readPatiently(files[i], qint64{1024} * 1024);
        bool isTarget = false;
        for (QByteArray line : text ? text.value().split('\n') : QByteArrayList()) {
            QStringList words = QString::fromUtf8(line.replace('=', ' ')).section(u'#', 0, 0).simplified().split(u' ');
            const QString key = words.takeFirst().toLower();
            if (key == u"host") {
                isTarget = QDir::match(words, target);
                likely += words.filter(gateway);
                others += words;
            } else if (key == u"hostname") {
                isTarget = isTarget || words.contains(target);
            } else if (key == u"proxyjump") {
                (isTarget ? forTarget : likely) += words;
            } else if (key == u"include") {
                for (QString &word : words) {
                    const QFileInfo pattern(QFileInfo(configuration).dir(), word.replace(u'~', QDir::homePath()));
                    for (const QFileInfo &file : pattern.dir().entryInfoList({pattern.fileName()}, QDir::Files))
                        files += file.filePath();
                }
            }
        }
    }
    QStringList hosts = forTarget + likely + others;
    hosts.removeIf([](const QString &host) { return host == u"none" || !isJumpHost(host); });
    hosts.removeDuplicates();
    return hosts.mid(0, 20);
}

} // namespace rollcall
