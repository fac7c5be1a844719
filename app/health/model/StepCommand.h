// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <set>

namespace rollcall {

/// The operation of a command. It decides what takes its place for a pod, another proxy or a managed database.
enum class Does {
    Other,
    ReadStatus,
    ReadLog,
    SaveLog,
    Start,      ///< or restart
    UseService, ///< any other operation of the service manager
    DumpThreads,
    ReadPodLog,
    AskNode, ///< at its address
    AskPeer,
    ReadNginx,
    ReadNginxTls,
    Query, ///< what a database's admin may also do from afar: `{asAdmin}psql{at}`, or `{atPort}`
    ReadDatabaseLog
};

/// What a step may ask a person to look at, and Rollcall can look at itself.
enum class Look {
    Nothing,
    Log,
    Service,
    Port,
    Disk,
    Memory,
    Mount,
    Variables,
    Locks,
    Connections,
    Discovery,
    Machine, ///< whether it is on
    ProxyLog,
    ProxySettings
};
using Looks = std::set<Look>;

/// For bash; read-only unless the step says otherwise.
struct StepCommand
{
    constexpr StepCommand(const char *shell = nullptr, Does operation = Does::Other, Look check = Look::Nothing)
        : text(shell), does(operation), look(check)
    {}
    constexpr bool needsService() const { return does >= Does::ReadStatus && does <= Does::UseService; }

    const char *text; ///< null: none
    Does does;
    Look look; ///< the check that answers it
};

namespace serviceCommand {
inline constexpr StepCommand Status{"{service.status}", Does::ReadStatus, Look::Service};
inline constexpr StepCommand Log{"{service.log}", Does::ReadLog, Look::Log};
inline constexpr StepCommand Start{"{service.start}", Does::Start};
inline constexpr StepCommand Restart{"{service.restart}", Does::Start};
} // namespace serviceCommand

} // namespace rollcall
