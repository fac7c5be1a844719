// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/HostKey.h"

#include "base/PlainText.h"
#include "base/TypedText.h"
#include "net/Ssh.h"
#include "platform/NamedFile.h"

#include <QCryptographicHash>
#include <QFile>
#include <QProcess>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

/// Not by ssh-keyscan, which ignores the user's configuration.
HostKey::HostKey(Clock &clock, const QString &program, const QString &login, const QString &jumpHost,
                 const std::function<void()> &done)
{
    const QStringList way = remoteShellArguments(program, login, jumpHost);
    const QStringList options{
        u"-N"_s,
        u"-oUserKnownHostsFile=\"%1\""_s.arg(m_folder.isValid() ? m_folder.filePath(u"key"_s) : QProcess::nullDevice()),
        u"-oStrictHostKeyChecking=accept-new"_s,
        u"-oPreferredAuthentications=none"_s,
        u"-oCheckHostIP=no"_s,
        u"-oUpdateHostKeys=no"_s};
    const auto configured = [this, done](const SshEnd &, const QByteArray &output) {
        read(output);
        done();
    };
    m_call = std::make_unique<SshCall>(
        clock,
        SshProcess::Options{
            .route = {login, jumpHost}, .program = program, .arguments = options + way, .offersKeys = false},
        QByteArray(), [this, &clock, program, way, configured](const SshEnd &, const QByteArray &) {
            m_call = std::make_unique<SshCall>(
                clock, SshProcess::Options{.program = program, .arguments = QStringList{u"-G"_s} + way}, QByteArray(),
                configured);
        });
}

void HostKey::read(const QByteArray &configuration)
{
    static const QRegularExpression firstFile(uR"(\nuserknownhostsfile ([/~].*?)( [/~]|\n))"_s);
    const Result<QByteArray> fetched = NamedFile::read(m_folder.filePath(u"key"_s), 16384);
    const QByteArrayList words = fetched ? fetched.value().trimmed().split(' ') : QByteArrayList();
    m_knownHosts = expandHome(firstFile.match(QString::fromLocal8Bit(configuration)).captured(1));
    if (words.size() == 3 && !m_knownHosts.isEmpty())
        m_words = words;
}

QString HostKey::type() const
{
    return plainText(QString::fromLatin1(m_words.value(1)), 40);
}

QString HostKey::fingerprint() const
{
    const QByteArray hash =
        QCryptographicHash::hash(QByteArray::fromBase64(m_words.value(2)), QCryptographicHash::Sha256);
    return u"SHA256:%1"_s.arg(QString::fromLatin1(hash.toBase64(QByteArray::OmitTrailingEquals)));
}

QString HostKey::advice() const
{
    return tr("Compare the fingerprint with the one from the host's administrator. Accepting adds the key to %1.")
        .arg(m_knownHosts);
}

Result<void> HostKey::accept() const
{
    QFile file(m_knownHosts);
    const auto failure = [&] {
        return Error{u"ssh.known_hosts"_s, tr("Cannot write %1: %2").arg(m_knownHosts, file.errorString())};
    };
    // Appended, because ssh may add to this file at the same time.
    if (!isFetched() || !file.open(QFile::Append | QFile::Unbuffered, QFile::ReadOwner | QFile::WriteOwner))
        return failure();
    const qint64 size = file.size();
    // The last line may lack its line break.
    const QByteArray line = QByteArray(size > 0 ? "\n" : "") + m_words.join(' ') + '\n';
    const qint64 written = file.write(line);
    if (written == line.size() || (written > 0 && file.write(line.sliced(written)) == line.size() - written))
        return {};
    const Error error = failure();
    file.resize(size);
    return error;
}

} // namespace rollcall
