// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/JumpRoute.h"

#include "base/PlainText.h"
#include "base/TypedText.h"
#include "cluster/FieldForms.h"
#include "net/Ssh.h"
#include "net/SshTunnel.h"
#include "net/SystemProxy.h"
#include "platform/NamedFile.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

using TestStep = ConnectionReport::Step;

JumpRoute::JumpRoute(const SetupMeans &means, QString host) : m_program(means.sshProgram), m_host(std::move(host))
{
    if (m_host.isEmpty()) {
        QTimer::singleShot(0, this, &JumpRoute::settle);
        return;
    }
    SshTunnel::Options options;
    options.program = m_program;
    m_tunnel = std::make_unique<SshTunnel>(means.clock, m_host, options);
    connect(m_tunnel.get(), &SshTunnel::stateChanged, this, &JumpRoute::tunnelChanged, Qt::QueuedConnection);
    m_tunnel->start();
}

JumpRoute::~JumpRoute()
{
    for (QProcess *process : findChildren<QProcess *>()) {
        process->disconnect();
        if (process->state() == QProcess::NotRunning)
            continue;
        process->setParent(QCoreApplication::instance());
        connect(process, &QProcess::finished, process, &QObject::deleteLater);
        process->kill();
    }
}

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
    m_tunnel->stop(); // repeated logins could get this computer banned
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
        fetchHostKey();
    else
        settle();
}

void JumpRoute::runSsh(QStringList arguments, const std::function<void(const QByteArray &)> &done)
{
    const JumpHost host = readJumpHost(m_host).value_or(JumpHost{});
    if (!host.port.isEmpty())
        arguments << u"-p"_s << host.port;
    auto *process = new QProcess(this);
    prepareSsh(*process, m_program);
    process->setArguments(arguments << quietSshOptions() << u"--"_s << host.destination);
    process->setStandardInputFile(QProcess::nullDevice());
    process->setStandardErrorFile(QProcess::nullDevice());
    connect(process, &QProcess::finished, this, [process, done] { done(process->readAllStandardOutput()); });
    connect(process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            settle();
    });
    QTimer::singleShot(std::chrono::seconds(20), process, &QProcess::kill);
    process->start();
}

/// Not by ssh-keyscan, which ignores the user's configuration.
void JumpRoute::fetchHostKey()
{
    m_folder = std::make_unique<QTemporaryDir>();
    if (!m_folder->isValid())
        return settle();
    runSsh({u"-N"_s, u"-oUserKnownHostsFile=\"%1\""_s.arg(m_folder->filePath(u"key"_s)),
            u"-oStrictHostKeyChecking=accept-new"_s, u"-oPreferredAuthentications=none"_s,
            u"-oClearAllForwardings=yes"_s, u"-oCheckHostIP=no"_s, u"-oUpdateHostKeys=no"_s},
           [this](const QByteArray &) {
               runSsh({u"-G"_s}, [this](const QByteArray &configuration) {
                   offerHostKey(configuration);
                   settle();
               });
           });
}

void JumpRoute::offerHostKey(const QByteArray &configuration)
{
    static const QRegularExpression firstFile(uR"(\nuserknownhostsfile ([/~].*?)( [/~]|\n))"_s);
    const Result<QByteArray> fetched = NamedFile::read(m_folder->filePath(u"key"_s), 16384);
    const QByteArrayList words = fetched ? fetched.value().trimmed().split(' ') : QByteArrayList();
    m_knownHosts = firstFile.match(QString::fromLocal8Bit(configuration)).captured(1);
    if (words.size() != 3 || m_knownHosts.isEmpty())
        return;
    m_knownHosts = expandHome(m_knownHosts);
    m_keyLine = words.join(' ');
    const QByteArray hash = QCryptographicHash::hash(QByteArray::fromBase64(words[2]), QCryptographicHash::Sha256);
    m_failure = {};
    m_failure.fail(
        TestStep::Route, tr("The host key of %1 is not known yet").arg(m_host),
        tr("Compare the fingerprint with the one from the host's administrator. Accepting adds the key to %1.")
            .arg(m_knownHosts),
        ConnectionReport::Remedy::AcceptHostKey);
    m_failure.details = {{plainText(QString::fromLatin1(words[1]), 40),
                          u"SHA256:%1"_s.arg(QString::fromLatin1(hash.toBase64(QByteArray::OmitTrailingEquals)))}};
}

Result<void> JumpRoute::acceptHostKey()
{
    QFile file(m_knownHosts);
    if (!m_keyLine.isEmpty() && file.open(QFile::Append, QFile::ReadOwner | QFile::WriteOwner)) {
        // The last line may lack its line break.
        const QByteArray line = QByteArray(file.size() > 0 ? "\n" : "") + m_keyLine + '\n';
        if (file.write(line) == line.size() && file.flush())
            return {};
    }
    return Error{u"ssh.known_hosts"_s, tr("Cannot write %1: %2").arg(m_knownHosts, file.errorString())};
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
