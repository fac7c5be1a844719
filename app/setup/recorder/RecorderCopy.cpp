// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/recorder/RecorderCopy.h"

#include "base/TypedText.h"
#include "cluster/ExtraSettings.h"
#include "cluster/FilePaths.h"
#include "platform/NamedFile.h"
#include "secrets/ServiceStores.h"
#include "trust/Agreements.h"
#include "trust/HostAgreement.h"
#include "trust/SentSecrets.h"
#include "trust/TrustPlan.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QSslCertificate>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QString copyNameOf(const SecretReference &secret)
{
    return nameOfCopy(kindName(agreementOn(secret).kind), secret.name);
}

QString copyNameOf(const QString &certificate)
{
    return nameOfCopy(u"certificate"_s, certificate);
}

/// A cluster file can name any file as its CA, so nothing else in it may leave this computer.
QByteArray onlyCertificates(const QByteArray &content)
{
    static const QRegularExpression block(u"-----BEGIN [A-Z0-9 ]*CERTIFICATE-----[^-]+-----END [A-Z0-9 ]+-----"_s);
    QByteArray kept;
    for (const QRegularExpressionMatch &match : block.globalMatch(QString::fromUtf8(asUtf8(content))))
        kept += match.captured().toUtf8() + '\n';
    return kept.isEmpty() ? QSslCertificate(content, QSsl::Der).toPem() : kept;
}

} // namespace

RecorderCopy::RecorderCopy(const SetupMeans &means, ClusterFile file, bool isLocal)
    : m_means(means), m_file(std::move(file)), m_isLocal(isLocal)
{
    m_file.extras->recorder.reset();
    m_file.origin = {};
    const auto isAgreed = [&means](const Agreement &each) {
        return means.agreements && means.agreements->covers(each);
    };
    if (std::ranges::all_of(agreementsFor(m_file), isAgreed))
        m_names = sentSecretsOf(m_file);
    else
        m_fault = tr("First agree to what this cluster file sends. A recorder gets only what you have agreed to.");
    m_reader = std::make_unique<SecretReader>(m_file, m_names, means.secrets, [this] { collect(); });
    m_reader->start();
    QMetaObject::invokeMethod(this, &RecorderCopy::collect, Qt::QueuedConnection);
}

void RecorderCopy::collect()
{
    if (!m_reader->isComplete() || std::exchange(m_isFinished, true))
        return;
    for (const auto &[secret, name] : m_names) {
        // The reader of secret files removes one line ending, which could be part of a binary key.
        if (const std::optional<Secret> value = m_reader->secret(secret))
            add(copyNameOf(secret), {secret, value->reveal().endsWith('\n') || value->reveal().endsWith('\r')
                                                 ? Secret(value->reveal() + "\r\n")
                                                 : *value});
        else
            m_fault = tr("A secret cannot be read here: %1").arg(m_reader->error(secret)->message);
    }
    const std::vector<Agreement> agreed = agreementsFor(m_file);
    const auto addNamed = [&](const QString &path) {
        if (path.isEmpty() || !m_fault.isEmpty())
            return;
        const Agreement key = agreementOn(SecretReference{SecretReference::Kind::File, path});
        addCertificate(path,
                       std::ranges::any_of(agreed, [&key](const Agreement &each) { return each.isSameThing(key); }));
    };
    visitReferences(
        m_file, [](const SecretReference &) {}, addNamed);
    Q_EMIT finished();
}

void RecorderCopy::addCertificate(const QString &path, bool withKey)
{
    const Result<QByteArray> read = NamedFile::readPatiently(path, qint64(4) * 1024 * 1024);
    const Secret content(!read ? QByteArray() : withKey ? read.value() : onlyCertificates(read.value()));
    if (content.isEmpty())
        m_fault = tr("No certificate can be read from %1.").arg(path);
    else
        add(copyNameOf(path), {{SecretReference::Kind::File, path}, content, !withKey});
}

void RecorderCopy::add(const QString &name, const Item &item)
{
    const QByteArray &bytes = item.content.reveal();
    QCryptographicHash hash(QCryptographicHash::Sha256);
    hash.addData(m_contentHash);
    hash.addData(bytes);
    m_contentHash = hash.result();
    if (m_isLocal && item.source.kind == SecretReference::Kind::File)
        return;
    if (bytes.contains("OPENSSH PRIVATE KEY") ||
        (bytes.contains("PRIVATE KEY") && item.source.name.contains(u"/.ssh/")))
        m_fault = tr("%1 is an ssh key, and those are never copied.").arg(item.source.name);
    else
        m_items.insert_or_assign(name, item);
}

bool RecorderCopy::mayLogIn() const
{
    return m_means.agreements && awaitedHostAgreements(m_file, *m_means.agreements).empty();
}

QString RecorderCopy::digest() const
{
    // It is stored outside the keychain, so it has too few bits of the secrets to identify a password.
    const QByteArray digest =
        QCryptographicHash::hash(m_file.toJson(), QCryptographicHash::Sha256).first(8) + m_contentHash.left(2);
    return QString::fromLatin1(digest.toHex()) + (mayLogIn() ? "+"_L1 : "-"_L1);
}

RecorderCopy::Adapted RecorderCopy::adaptedTo(const QString &folder) const
{
    Adapted adapted{m_file};
    ClusterFile &file = adapted.file;
    if (file.extras->notify.empty())
        adapted.notes << tr("This cluster file has no channel, so the recorder will alert nobody.");
    const auto isReadOverSsh = [&file](const DatabaseServer &each) {
        return !each.service.isEmpty() && !file.database.login;
    };
    if (!mayLogIn()) {
        for (Node &node : file.nodes)
            node.ssh.reset();
        file.ssh = {};
        std::erase_if(file.database.servers, isReadOverSsh);
        file.extras->accessLog = {};
        adapted.notes << tr("The recorder will not log in to the hosts, because you have not agreed to that here.");
    }
    if (!machinesWithSsh(file).empty() || !file.jumpHost.isEmpty())
        adapted.notes << tr(
            "Your ssh keys are not copied. To reach the hosts, the service needs a key without a passphrase.");
    if (m_isLocal)
        return adapted;
    if (file.kubernetes)
        adapted.notes << tr("Your login to Kubernetes is not copied. The recorder needs its own context “%1”.")
                             .arg(file.kubernetes->context);
    if (AccessLogSettings &log = file.extras->accessLog; !log.file.isEmpty()) {
        log = {.enabled = false};
        adapted.notes << tr("The recorder cannot read the access log, which is on this computer.");
    }
    for (const Agreement &all : hostAgreementsFor(file)) {
        for (const QString &command : all.name.split(u'\n')) {
            if (!m_means.agreements || !m_means.agreements->covers({all.kind, command, all.to}))
                adapted.newCommands << command;
        }
    }
    adapted.newCommands.removeDuplicates();
    visitReferences(
        file,
        [&folder](SecretReference &secret) {
            secret = {SecretReference::Kind::File, folder + u'/' + copyNameOf(secret)};
        },
        [&folder](QString &path) { path = path.isEmpty() ? path : QString(folder + u'/' + copyNameOf(path)); });
    return adapted;
}

} // namespace rollcall
