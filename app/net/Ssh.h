// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>
#include <QStringList>
#include <chrono>

namespace rollcall {

// What all uses of the system's `ssh` have in common.

/// Options with which ssh never prompts, has a connection of its own and forwards nothing that it is not told to. The
/// rest, such as keys and known hosts, is the user's configuration.
QStringList quietSshOptions();

/// The options with which `program` goes through `jumpHost` without ever prompting; none if that is empty.
QStringList jumpOptions(const QString &program, const QString &jumpHost, const QStringList &extra);
/// The arguments with which `program` runs `sh` on `login` without ever prompting. `login` and `jumpHost` (empty: none)
/// must satisfy isJumpHost(). `extra` goes before each host.
QStringList remoteShellArguments(const QString &program, const QString &login, const QString &jumpHost,
                                 const QStringList &extra = {});
/// The last arguments of ssh for `user@host:port`, which must satisfy isJumpHost().
QStringList sshDestination(const QString &login);
/// A line that a POSIX shell splits into exactly these words.
QString shellLine(const QStringList &words);

/// Why ssh ended, from what it printed.
struct SshFailure
{
    enum class Kind {
        HostKeyUnknown, ///< nobody accepted it yet
        HostKeyChanged, ///< another one than before: an attack, or a new installation
        KeyRefused,     ///< the user's keys were not accepted
        Unreachable,    ///< no connection, or the name is not known
        Other,
    };
    Kind kind = Kind::Other;
    QString text; ///< English, one plain line of limited length; empty if ssh gave no reason
};
SshFailure readSshFailure(const QByteArray &errors);

/// How a run of ssh ended.
struct SshEnd
{
    enum class Cause {
        Exited,
        NotStarted, ///< the program could not be run
        TimedOut,
        TooLarge,
        Displaced, ///< another login needed its place; see SshLogins
    };
    static constexpr int Failed = 255; ///< the status of ssh's own failures; any other is the remote shell's

    Cause cause = Cause::Exited;
    int status = Failed;
    QByteArray errors = {};             ///< the end of its standard error
    std::chrono::milliseconds limit{0}; ///< with TimedOut

    /// English, one plain line of limited length; empty if ssh exited without giving a reason.
    QString reason() const;
    /// `limit` as text.
    QString seconds() const;
};

} // namespace rollcall
