// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

#include <QString>
#include <chrono>
#include <vector>

namespace rollcall {

/// A node's machine: how to get there, and what the commands need to know about it.
struct HostMachine
{
    QString node = {};            ///< the node's name
    QString login = {};           ///< `user@host:port` or a host of the ssh configuration; empty: nothing may run there
    QString jumpHost = {};        ///< in the same form; empty: none
    QString product = {};         ///< as in the cluster file
    InstallSettings install = {}; ///< all values are set
    std::vector<int> ports = {};  ///< where the server listens
    QString dataFolder = {};      ///< of uploaded files; may come from the server's configuration
    bool isProxy = false;         ///< it runs the proxy, not a node
    QString address = {};         ///< at which this computer asks the server
    /// Of a proxy: the host and port of each node.
    std::vector<std::pair<QString, int>> upstreams = {};
    QString container = {};  ///< of a proxy, if the cluster file names it
    bool isBorrowed = false; ///< a proxy's login is that of the only node
};

/// The machine of a target as the cluster file describes it.
HostMachine machineOf(const TargetSettings &settings, const QString &jumpHost);
/// The machine of `ssh.proxy`, else that of a single node beside containers. Its service is the kind of proxy, its path
/// the socket. No login: nothing to read.
HostMachine proxyMachineOf(const ClusterFile &file);
/// A `sed` command that takes secrets out of an nginx configuration.
QString nginxSecretFilter();

/// One entry of the fixed list: a line for a POSIX shell that only reads.
struct HostCommand
{
    QString name = {};    ///< stable: `journal`
    QString purpose = {}; ///< English clause: `the service's journal`
    QString file = {};    ///< for the output, in the folder of a node: `host/journal.txt`
    QString shell = {};   ///< what runs as the user who logs in
    QString asRoot = {};  ///< the same with `sudo -n`, which runs if the user gets no output; empty: never
    /// Both in one, as shown to the person who agrees: `[sudo -n] tail …`. `{data}` stands for the data folder.
    QString shown = {};
    bool isOptional = false;      ///< having no output is normal
    bool isForAudit = false;      ///< the audit reads its output
    bool isAddition = false;      ///< an agreement that lacks it is still complete
    qint64 mostBytes = 1'000'000; ///< of output; a host that sends more is cut off
    std::chrono::milliseconds timeout{30'000};
};

/// What a bundle or the audit may run on such a machine, in the order in which it runs.
std::vector<HostCommand> hostCommands(const HostMachine &machine);
/// The one among them that prints the product's settings file, secrets included. It also runs by itself.
inline constexpr QLatin1StringView SettingsCommand{"settings"};
inline constexpr qint64 MostSettingsBytes = 1'000'000;
/// The beginning of the names of those that read how the product is installed.
inline constexpr QLatin1StringView InstallationPrefix{"installed-"};
/// The short ends of its logs, which are also read without anybody asking. Their `shown` says so.
std::vector<HostCommand> tailCommands(const HostMachine &machine);
/// The one among them that reads farther back, for when the end of the journal is all stack dump.
inline constexpr QLatin1StringView CrashCommand{"recent-crash"};
inline constexpr qint64 MostCrashBytes = 4'000'000;
/// The last of them, which prints the host's time zone.
inline constexpr QLatin1StringView ZoneCommand{"recent-zone"};

/// What looks into a problem. They are marked like tailCommands().
std::vector<HostCommand> inspectionCommands(const HostMachine &machine);
/// The one among them that tries the way from a proxy to the nodes, without the prefix.
inline constexpr QLatin1StringView WayCommand{"way"};
/// Those that give the machine's figures, and the memory of the service. They run with the ends of the logs.
inline constexpr QLatin1StringView FiguresCommand{"figures"}, MemoryCommand{"own-memory"};
/// The one that prints the addresses of the node's container.
inline constexpr QLatin1StringView AddressCommand{"address"};
/// The beginning of their names.
inline constexpr QLatin1StringView InspectionPrefix{"inspect-"};

/// The machines of the database servers that are read in their containers. Those without a login are left out.
std::vector<HostMachine> databaseMachines(const ClusterFile &file);
/// Runs `statements` with psql in such a container. It prints `Container=STATE` first, with no state if there is no
/// container. In a running one, psql's output and errors follow, and then `Status=NUMBER`.
HostCommand databaseCommand(const HostMachine &machine, const QString &database, const QString &statements = {});

/// What a shell does first, so that tools are found, start at once and speak English.
QString hostPreamble();

} // namespace rollcall
