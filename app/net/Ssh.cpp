// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/Ssh.h"

#include "cluster/FieldForms.h"

#include <QFileInfo>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestLine = 300;

/// Makes a line of ssh's plain. Control characters are removed, because they could come from the server's banner.
QString plainLine(const QByteArray &text)
{
    QString line = QString::fromUtf8(text);
    line.removeIf([](QChar c) { return c.category() == QChar::Other_Control || c.category() == QChar::Other_Format; });
    return line.trimmed().left(LongestLine);
}

/// Whether ssh can ask an agent for keys. Without one, a key with a passphrase is of no use.
bool hasAgent()
{
    const QFileInfo socket(qEnvironmentVariable("SSH_AUTH_SOCK"));
    return socket.isReadable() && socket.isWritable();
}

} // namespace

QStringList quietSshOptions()
{
    QStringList all;
    for (const char *option : {
             "BatchMode=yes",
             "ServerAliveInterval=15",
             "ServerAliveCountMax=3",
             "ConnectTimeout=15",
             "ControlMaster=no", // a separate connection, so that ending ours does not end the user's, or the reverse
             "ControlPath=none",
             "ForwardAgent=no",
             "ForwardX11=no",
             "PermitLocalCommand=no",
             "LogLevel=ERROR",
         })
        all << u"-o"_s << QString::fromLatin1(option);
    return all;
}

QString shellLine(const QStringList &words)
{
    QStringList quoted;
    for (QString word : words)
        quoted.append(u'\'' + word.replace(u'\'', u"'\\''"_s) + u'\'');
    return quoted.join(u' ');
}

QStringList sshDestination(const QString &login)
{
    const JumpHost host = *readJumpHost(login);
    return (host.port.isEmpty() ? QStringList() : QStringList{u"-p"_s, host.port}) << u"--"_s << host.destination;
}

QStringList jumpOptions(const QString &program, const QString &jumpHost, const QStringList &extra)
{
    if (jumpHost.isEmpty())
        return {};
    // As with -J, but an ssh started by that would not get these options and could prompt.
    const auto line = [](const QStringList &words) { return shellLine(words).replace(u'%', u"%%"_s); };
    return {u"-o"_s, u"ProxyCommand="_s + line(QStringList{program} + quietSshOptions()) + u" -W '[%h]:%p' "_s +
                         line(extra + sshDestination(jumpHost))};
}

QStringList remoteShellArguments(const QString &program, const QString &login, const QString &jumpHost,
                                 const QStringList &extra)
{
    QStringList all = quietSshOptions() << u"-T"_s;
    // The user's configuration may have these for interactive use.
    for (const QString &option : {u"ClearAllForwardings=yes"_s, u"RemoteCommand=none"_s, u"Compression=yes"_s})
        all << u"-o"_s << option;
    return all << jumpOptions(program, jumpHost, extra) << extra << sshDestination(login) << u"sh"_s;
}

SshFailure readSshFailure(const QByteArray &errors)
{
    using Kind = SshFailure::Kind;
    QList<QByteArray> lines = errors.split('\n');
    lines.removeIf([](const QByteArray &line) { return line.trimmed().isEmpty(); });
    // Not always the last line: the ssh that connects to a jump host speaks first.
    const auto lineWith = [&lines](std::initializer_list<const char *> texts) {
        for (const char *text : texts) {
            for (const QByteArray &line : lines) {
                if (line.contains(text))
                    return plainLine(line);
            }
        }
        return QString();
    };
    const QString hostKey = lineWith({"Host key verification failed", "host key is known for"});
    if (errors.contains("REMOTE HOST IDENTIFICATION HAS CHANGED") && !hostKey.isEmpty())
        return {
            Kind::HostKeyChanged,
            u"the host key has changed; ask whoever runs the host before you accept the new one (%1)"_s.arg(hostKey)};
    if (!hostKey.isEmpty())
        return {Kind::HostKeyUnknown,
                u"the host key is not known here; connect once by hand to check and accept it (%1)"_s.arg(hostKey)};
    if (const QString line = lineWith({"Permission denied", "Too many authentication failures"}); !line.isEmpty()) {
        const QString agent =
            hasAgent() ? QString() : u"; no ssh agent is running, which keys with a passphrase need"_s;
        return {Kind::KeyRefused, u"none of your keys is accepted (%1)"_s.arg(line) + agent};
    }
    if (const QString line = lineWith({"Could not resolve hostname", "connect to host", "timed out"}); !line.isEmpty())
        return {Kind::Unreachable, line};
    return {Kind::Other, lines.isEmpty() ? QString() : plainLine(lines.last())};
}

QString SshEnd::reason() const
{
    switch (cause) {
    case Cause::NotStarted:
        return u"ssh cannot be started: is an ssh client installed?"_s;
    case Cause::TimedOut:
        return u"no answer within %1 s"_s.arg(seconds());
    case Cause::TooLarge:
        return u"the answer is too large"_s;
    case Cause::Displaced:
        return u"a more urgent login took its place"_s;
    case Cause::Exited:
        break;
    }
    return readSshFailure(errors).text;
}

QString SshEnd::seconds() const
{
    return QString::number(static_cast<double>(limit.count()) / 1000);
}

} // namespace rollcall
