// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <optional>

namespace rollcall {

/// What became of a command on a host.
enum class RunStatus {
    Running,       ///< or not known to have ended
    Exited,        ///< by itself, with an exit status
    Cancelled,     ///< and its process group is gone
    TimedOut,      ///< the same
    Killed,        ///< it is gone, and left no exit status
    Rebooted,      ///< the same, and the host has booted since
    NotStarted,    ///< there was no login, or the host could not keep a record of it
    NoRecord,      ///< it may have been sent, but the host does not know it
    NeedsPassword, ///< for the login or for sudo
    Abandoned,     ///< a person stopped waiting; it may still be running
};

/// As in journals and reports: `exited`, `timeout`, …
QString runStatusName(RunStatus status);
std::optional<RunStatus> runStatusFromName(const QString &name);

/// A command, and where it runs.
struct RemoteCommand
{
    QString login = {};    ///< `user@host:port`, as validated by the cluster file
    QString jumpHost = {}; ///< in the same form; empty: none
    QString shell = {};

    /// As a login: it runs without ssh, in the environment that kubectl gets. No cluster file can name it.
    static constexpr QLatin1StringView Here{"this computer"};
    bool operator==(const RemoteCommand &) const = default;
};

} // namespace rollcall
