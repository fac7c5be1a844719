// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "host/HostCommand.h"

#include "base/ScriptLines.h"
#include "base/ShellQuoting.h"
#include "base/Url.h"
#include "cluster/BuiltInData.h"
#include "cluster/ContainerCommands.h"
#include "cluster/Operations.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "host/HostScript.h"
#include "net/Ssh.h"

#include <QJsonArray>
#include <QStringList>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr qint64 MostTail = 262'144;
constexpr qint64 MostLog = 10'000'000;
constexpr auto LogTimeout = 180s;

/// Compared with the vendor's recommendations by the audit. `boot_id` tells two nodes on one machine.
constexpr auto Kernel =
    "net.ipv4.ip_local_port_range net.ipv4.ip_local_reserved_ports vm.min_free_kbytes kernel.random.boot_id "
    "net.ipv4.tcp_fin_timeout net.ipv4.tcp_tw_reuse net.ipv4.tcp_max_syn_backlog net.ipv4.tcp_slow_start_after_idle "
    "net.ipv4.tcp_congestion_control net.ipv4.tcp_notsent_lowat net.ipv4.tcp_rmem net.ipv4.tcp_wmem "
    "net.core.somaxconn net.core.default_qdisc net.core.rmem_max net.core.wmem_max"_L1;

/// Fills the templates. They hold `{sudo}` before each tool that may need root, and values as `{name}`, which are
/// quoted. If a tool fails, its value must be missing from the output, never empty or zero.
class CommandList
{
public:
    explicit CommandList(const HostMachine &machine) : m_machine(machine) {}

    HostCommand &add(const QString &name, const QString &purpose, const QString &text)
    {
        HostCommand command{.name = name, .purpose = purpose, .file = u"host/"_s + name + u".txt"_s};
        command.shell = filled(text, {}, m_machine.dataFolder);
        if (text.contains("{sudo}"_L1))
            command.asRoot = filled(text, u"sudo -n "_s, m_machine.dataFolder);
        command.shown = filled(text, u"[sudo -n] "_s, {});
        m_commands.push_back(std::move(command));
        return m_commands.back();
    }
    void addForAudit(const QString &name, const QString &purpose, const QString &text)
    {
        add(name, purpose, text).isForAudit = true;
    }
    HostCommand &addLog(const QString &name, const QString &file, const QString &purpose, const QString &text)
    {
        HostCommand &command = add(name, purpose, text.arg(MostLog));
        command.file = u"host/"_s + file;
        command.mostBytes = MostLog;
        command.timeout = LogTimeout;
        return command;
    }
    std::vector<HostCommand> take() { return std::move(m_commands); }

private:
    QString filled(QString text, const QString &sudo, const QString &data) const
    {
        text.replace("{sudo}"_L1, sudo);
        return filledCommand(withCompose(text, m_machine.install), [&](QStringView name) {
            if (name == u"service")
                return m_machine.install.service;
            if (name == u"path")
                return m_machine.install.path;
            if (name == u"containerName" && !m_machine.container.isEmpty())
                return m_machine.container;
            if (name == u"composeFolder")
                return m_machine.install.composeFiles.value(0).section(u'/', 0, -2);
            return name == u"data" && !data.isEmpty() ? data : QString();
        });
    }

    const HostMachine &m_machine;
    std::vector<HostCommand> m_commands;
};

void addService(CommandList &list, const Operations &service)
{
    for (const Operations::Collected &each : service.collected) {
        if (each.log.isEmpty())
            list.addForAudit(each.name, each.purpose, each.run);
        else
            list.addLog(each.name, each.log, each.purpose, each.run);
    }
}

void addMachine(CommandList &list, const HostMachine &machine, bool isContainer)
{
    list.addForAudit(u"kernel"_s, u"kernel settings"_s, u"sysctl -e "_s + Kernel);
    list.addForAudit(u"clock"_s, u"whether the clock is synchronized"_s,
                     u"timedatectl show -p NTPSynchronized || chronyc tracking"_s);
    list.addForAudit(u"load"_s, u"memory and load"_s,
                     u"grep -E \"^Mem(Total|Available):\" /proc/meminfo; echo \"Processors=$(nproc)\"; "
                     "echo \"LoadAverage=$(cut -d \" \" -f 3 /proc/loadavg)\""_s);
    const QString paths = isContainer ? QString() : u" {path} {data}"_s;
    list.addForAudit(u"disks"_s, u"free disk space"_s,
                     u"df -BM --output=source,fstype,size,avail,pcent,file%1 /tmp; "
                     "df --output=source,ipcent,file%1 /tmp"_s.arg(paths));
    if (!isContainer)
        list.add(u"mounts"_s, u"file system of the data folder"_s,
                 u"findmnt -n -o TARGET,SOURCE,FSTYPE,OPTIONS -T {data}"_s);
    QStringList filter;
    QStringList ports;
    for (const int port : machine.ports) {
        filter.append(u"sport = :%1"_s.arg(port));
        ports.append(QString::number(port));
    }
    list.addForAudit(u"ports"_s, u"whether the server listens"_s,
                     u"ss -Hltun \"%1\" && echo \"PortsAsked=%2\""_s.arg(filter.join(u" or "_s), ports.join(u' ')));
}

void addOwnStatus(CommandList &list, const QString &name, const ProductProfile &profile)
{
    // Without root it prints warnings instead of states.
    HostCommand &status =
        list.add(name, u"state of %1's services"_s.arg(profile.displayName), u"{sudo}"_s + profile.host.status);
    status.shell = u"[ \"$(id -u)\" = 0 ] && "_s + status.shell;
}

void addProcess(CommandList &list, const HostMachine &machine)
{
    const ProductProfile &profile = profileOf(machine.product);
    if (profile.isAnyServer && machine.install.service == machine.product)
        return;
    const QMap<QString, QString> &reading = Operations::ofService(machine.install).reading;
    list.add(u"details"_s, u"how the server ended, and its memory limit"_s, reading.value(u"details"_s));
    if (reading.contains(u"projects"_s))
        list.add(u"projects"_s, u"the Compose projects that have containers"_s, reading.value(u"projects"_s));
    list.add(u"files"_s, u"its open files and their limit"_s,
             uR"(p=%1; f=$({sudo}ls "$p/fd") && echo "$f" | wc -l && grep "open files" "$p/limits")"_s.arg(
                 reading.value(u"process"_s)));
    // Versions 1 and 2 of control groups, with the groups above. A second reading shows whether a limit bites now.
    list.add(
        u"limits"_s, u"its CPU quota and memory limit, and whether it reaches them"_s,
        uR"(p=%1; r() { cat "$p/cgroup" | while IFS=: read -r n c g; do g=${g%/}/; while [ "$g" != "${g%/*}" ]; do g=${g%/*}; )"
        uR"((cd "/sys/fs/cgroup/$c$g" 2>/dev/null && echo "Group=$c$g" && grep -sH . cpu.max cpu.cfs_quota_us )"
        uR"(cpu.cfs_period_us cpu.stat memory.max memory.high memory.current memory.pressure )"
        uR"(memory.limit_in_bytes memory.usage_in_bytes memory.failcnt); done; done; }; o=$(r); [ -n "$o" ] && )"
        uR"(echo "$o" && case "$o" in *"nr_throttled "[1-9]*|*failcnt:[1-9]*) sleep 1; r; true;; esac)"_s.arg(
            reading.value(u"process"_s)));
    if (const QString age = reading.value(u"age."_s + profile.family); !age.isEmpty())
        list.add(u"age"_s, u"the age of the server's process"_s, age);
    if (profile.host.status.isEmpty() || machine.install.kind == InstallSettings::Kind::Docker)
        return;
    addOwnStatus(list, u"services"_s, profile);
    list.add(
        u"data-disks"_s, u"free space for data and logs"_s,
        u"df --output=source,pcent,file %1; df --output=source,ipcent,file %1"_s.arg(profile.host.folders.join(u' ')));
}

void addFigures(CommandList &list, const HostMachine &machine)
{
    const ProductProfile &profile = profileOf(machine.product);
    if (profile.isAnyServer && machine.install.service == machine.product)
        return;
    const QMap<QString, QString> &reading = Operations::ofService(machine.install).reading;
    const bool isContainer = machine.install.kind == InstallSettings::Kind::Docker;
    const QString folders = !isContainer ? u"{path} {data} "_s + profile.host.folders.join(u' ')
                            : machine.install.composeFiles.isEmpty() ? u"/var/lib/docker"_s
                                                                     : u"/var/lib/docker {composeFolder}"_s;
    list.add(FiguresCommand, u"CPU, memory, disks and uptime"_s,
             uR"-(head -n 1 /proc/stat; echo "Uptime $(cat /proc/uptime)"; echo "Cores $(nproc)"; )-"
             uR"(grep -E "^Mem(Total|Available):" /proc/meminfo; timeout 5 df -Pk / %1 2>/dev/null; true)"_s.arg(
                 folders.trimmed()));
    // It prints something without version 2 of control groups too, so that root is not tried for that.
    list.add(MemoryCommand, u"the memory that the server uses, and its limit"_s,
             uR"-(p=%1; [ -e "$p/cgroup" ] && echo Running && )-"
             uR"-(cd "/sys/fs/cgroup$(grep "^0::" "$p/cgroup" | cut -c 4-)" && )-"
             uR"(grep -sH . memory.max && grep "^anon " memory.stat; true)"_s.arg(reading.value(u"process"_s)));
    if (isContainer)
        list.add(AddressCommand, u"the address of its container"_s, reading.value(u"address"_s));
}

void addOwnServices(CommandList &list, const ProductProfile &profile)
{
    addOwnStatus(list, profile.name + u"-status"_s, profile);
    for (const QString &log : profile.host.logs) {
        const QString part = log.section(u'/', 0, 0);
        list.addLog(part, part + u".log"_s, u"newest part of the log of "_s + part,
                    u"{sudo}tail -c %1 "_s + profile.host.logFolder + u'/' + log);
    }
    for (const QString &name : profile.host.bundleLogs.keys()) {
        const QString path = profile.host.logFolder + u'/' + profile.host.bundleLogs[name].toString();
        const QString newest =
            uR"(f=$({sudo}find %1/ -maxdepth 1 -name '%2' | sort | tail -n 1) && [ -n "$f" ] && )"_s.arg(
                path.section(u'/', 0, -2), path.section(u'/', -1));
        HostCommand &command = list.addLog(name, name + u".log"_s, u"newest part of the log of "_s + name,
                                           path.contains(u'*') ? QString(newest + uR"({sudo}tail -c %1 "$f")"_s)
                                                               : QString(u"{sudo}tail -c %1 "_s + path));
        command.isOptional = command.isAddition = true;
    }
}

void addSettingsFile(CommandList &list, const QString &path, const Operations &service)
{
    HostCommand &command = list.add(SettingsCommand, u"its settings, whose secrets are not kept"_s,
                                    service.reading.value(u"tail"_s).arg(MostSettingsBytes).replace("{file}"_L1, path));
    command.file = u"host/%1.json"_s.arg(path.section(u'/', -1));
    command.shown.prepend(u"[automatic] "_s);
    command.mostBytes = MostSettingsBytes;
    command.isAddition = true;
}

void addInstallation(CommandList &list, const HostMachine &machine, const Operations &service)
{
    static const QJsonArray rows = builtInData(u"hosts"_s).front().second[u"commands"].toArray();
    for (const QJsonValue row : rows) {
        if (!row[u"products"].toArray().contains(machine.product) ||
            !row[u"installations"].toArray().contains(installationOf(machine.install)))
            continue;
        HostCommand &command = list.add(InstallationPrefix + row[u"name"].toString(), row[u"purpose"].toString(),
                                        service.expanded(row[u"run"].toString()));
        command.isForAudit = command.isOptional = command.isAddition = true;
        if (!row[u"script"].isString())
            continue;
        // On standard input, the script stays out of sudo's log.
        const QString input = u"printf %s "_s + quotedScript(row[u"script"].toString()) + u" | "_s;
        command.shell.prepend(input);
        command.asRoot.prepend(input);
        command.shown.prepend(asAgreedLine(input));
    }
}

void addNginx(CommandList &list, const HostMachine &machine)
{
    const auto add = [&list](const QString &name, const QString &text) -> HostCommand & {
        HostCommand &command = list.add(name, u"the configuration of nginx"_s, text + nginxSecretFilter());
        command.isForAudit = true;
        return command;
    };
    const QString inside =
        uR"(c=$({sudo}docker exec %1 sh -c 'nginx -v 2>&1 && nginx -qT') && printf '%s\n' "$c" | )"_s;
    if (!machine.container.isEmpty()) {
        add(u"nginx"_s, inside.arg("{containerName}"_L1));
        return;
    }
    add(u"nginx"_s, uR"(c=$({sudo}nginx -T 2>/dev/null) && nginx -v 2>&1 && printf '%s\n' "$c" | )"_s).isAddition =
        machine.isBorrowed;
    HostCommand &found =
        add(u"nginx-container"_s,
            uR"(! command -v nginx >/dev/null || { echo nginx is on the host >&2; exit 1; }; )"
            uR"(l=$({sudo}docker ps --format '{{.Names}} {{.Image}}') || exit; )"
            uR"(n=$(echo "$l" | grep -E '^\S+ (\S*/)?nginx(-proxy|-unprivileged)?([:@]|$)' | cut -d ' ' -f 1); )"
            uR"-([ "$(echo $n | wc -w)" = 1 ] || { echo no single container of nginx >&2; exit 1; }; )-"_s +
                inside.arg("$n"_L1));
    found.isAddition = found.isOptional = true;
}

std::vector<HostCommand> proxyInspection(const HostMachine &machine)
{
    CommandList list(machine);
    const bool isContainer = !machine.container.isEmpty();
    if (machine.isBorrowed && !isContainer)
        return {};
    for (Operations::Collected each : Operations::ofProxy(machine.install.service).collected) {
        if (isContainer) {
            // Only regular files: the official image links the usual log to its output, where reading would block.
            each.run.replace("tail -c 32768 $f"_L1, "find $f -type f -exec tail -c 32768 {} +"_L1)
                .replace("&& date"_L1, "&& {sudo}date"_L1)
                .replace("{sudo}"_L1, "{sudo}docker exec {containerName} "_L1);
        }
        list.add(InspectionPrefix + each.name, each.purpose,
                 each.run.replace("{withoutSecrets}"_L1, nginxSecretFilter()))
            .shown.prepend(u"[automatic] "_s);
    }
    if (machine.ports.empty() || isContainer) // a container has its own way to the nodes
        return list.take();
    QString way =
        uR"-(echo "Processes=$(grep -lsx {service} /proc/[0-9]*/comm | wc -l)"; l=$(ss -Hltn "sport = :%1") && )-"
        uR"-(echo "Listeners=$(printf %s "$l" | grep -c .)"; )-"
        uR"-(t() { e=$(timeout 2 bash -c 'printf "tried "; : <"/dev/tcp/$0/$1"' "$1" "$2" 2>&1); s=$?; )-"
        uR"-([ $s != 124 ] || timeout 1 getent ahosts "$1" >/dev/null 2>&1 || e=; )-" // it waited for the name
        uR"-(echo "To $1 $2=$s $(echo "$e" | head -n 1)"; }; )-"_s.arg(machine.ports.front());
    for (const auto &[host, port] : machine.upstreams)
        way += shellLine({u"t"_s, host, QString::number(port)}) + u" & "_s;
    list.add(InspectionPrefix + WayCommand, u"whether the proxy runs, listens, and can connect to the nodes"_s,
             way + u"wait"_s)
        .shown.prepend(u"[automatic] "_s);
    return list.take();
}

} // namespace

HostMachine machineOf(const TargetSettings &settings, const QString &jumpHost)
{
    HostMachine machine{.node = settings.name,
                        .login = settings.ssh,
                        .jumpHost = jumpHost,
                        .product = settings.product,
                        .install = settings.install,
                        .ports = {httpPortOf(settings.url)},
                        .dataFolder = settings.install.path + u"/data"_s,
                        .address = settings.url.host()};
    if (settings.gossip || profileOf(settings.product).hasGossip)
        machine.ports.push_back(settings.gossip ? settings.gossip->port : GossipSettings{}.port);
    return machine;
}

std::vector<HostCommand> hostCommands(const HostMachine &machine)
{
    const bool isContainer = machine.install.kind == InstallSettings::Kind::Docker;
    // The default of a generic node names no real service.
    const bool hasService = !profileOf(machine.product).isAnyServer || machine.install.service != machine.product;
    CommandList list(machine);
    if (machine.isProxy) {
        if (machine.install.service == u"nginx")
            addNginx(list, machine);
        return list.take();
    }
    const Operations &service = Operations::ofService(machine.install);
    if (hasService)
        addService(list, service);
    addMachine(list, machine, isContainer);
    const ProductProfile &profile = profileOf(machine.product);
    const ProductProfile::Host &host = profile.host;
    if (!host.program.isEmpty()) {
        const QString root = service.reading.value(u"root"_s);
        list.addForAudit(
            u"capabilities"_s, u"whether the server may use ports below 1024"_s,
            u"test -e %1 && c=$(getcap %1) && echo \"Capabilities=$c\""_s.arg(root + u"{path}"_s + host.program));
    }
    if (!host.log.isEmpty() && (!isContainer || host.isLogInContainer)) {
        QString tail = service.reading.value(u"tail"_s);
        list.addLog(u"log"_s, host.log.section(u'/', -1), u"newest part of the server's log"_s,
                    tail.replace("{file}"_L1, u"{path}"_s + host.log));
    }
    if (!host.otherLogs.isEmpty() && !isContainer)
        list.addLog(u"other-logs"_s, u"other.log"_s, u"the last rotated log, and one in another folder"_s,
                    host.otherLogs)
            .isOptional = true;
    if (!host.status.isEmpty() && !isContainer)
        addOwnServices(list, profile);
    if (!host.settings.isEmpty())
        addSettingsFile(list, host.settings, service);
    if (profile.hasSettingsAudit) {
        HostCommand &command =
            list.add(u"tcp-memory"_s, u"the kernel's memory for TCP"_s, u"sysctl -e net.ipv4.tcp_mem"_s);
        command.isForAudit = command.isOptional = command.isAddition = true;
    }
    addInstallation(list, machine, service);
    return list.take();
}

std::vector<HostCommand> tailCommands(const HostMachine &machine)
{
    if (machine.isProxy)
        return {};
    CommandList list(machine);
    const auto add = [&](const QString &name, const QString &text, qint64 most = MostTail) -> HostCommand & {
        HostCommand &command = list.add(u"recent-"_s + name, u"the last lines of a log"_s, text.arg(most));
        command.file = name;
        command.shown.prepend(u"[automatic] "_s);
        command.mostBytes = most;
        return command;
    };
    const ProductProfile &profile = profileOf(machine.product);
    const QString journal = Operations::ofService(machine.install).reading.value(u"recent"_s);
    if (!journal.isEmpty() && (!profile.isAnyServer || machine.install.service != machine.product)) {
        add(u"journal"_s, journal);
        add(u"journal"_s, QString(journal).replace(" 500 "_L1, " 20000 "_L1), MostCrashBytes).name = CrashCommand;
    }
    if (machine.install.kind == InstallSettings::Kind::Docker)
        return list.take();
    const ProductProfile::Host &host = profile.host;
    if (!host.log.isEmpty())
        add(host.log.section(u'/', -1),
            host.recentLog.isEmpty() ? QString(u"{sudo}tail -c %1 {path}"_s + host.log) : host.recentLog);
    // Beside a main log, others may be missing or empty; that is no reason to try root.
    const bool isExtra = !host.log.isEmpty();
    for (const QString &log : host.logs)
        add(log.section(u'/', 0, 0),
            u"{sudo}tail -c %1 "_s + host.logFolder + u'/' + log + (isExtra ? u" && echo"_s : QString()))
            .isOptional = isExtra;
    if (!profile.isAnyServer)
        list.add(ZoneCommand, u"the time zone of its logs"_s, u"date +%z"_s).shown.prepend(u"[automatic] "_s);
    return list.take();
}

std::vector<HostCommand> inspectionCommands(const HostMachine &machine)
{
    if (machine.isProxy)
        return proxyInspection(machine);
    if (machine.ports.empty())
        return {};
    CommandList list(machine);
    // Both print nothing if the user sees too little, so that root is tried.
    list.add(u"listener"_s, u"the program that has the server's port"_s,
             uR"(l=$({sudo}ss -Hltnp "sport = :%1") && case "$l" in ""|*users:*) echo "Listeners: $l";; esac)"_s.arg(
                 machine.ports.front()));
    if (const QString program = profileOf(machine.product).host.program.section(u'/', -1);
        !program.isEmpty() && machine.install.kind != InstallSettings::Kind::Docker)
        list.add(u"sockets"_s, u"the ports on which the server listens"_s,
                 uR"({sudo}ss -Hltnp | grep -F '("%1",')"_s.arg(program));
    // Unlike -k, this reaches back beyond a reboot. The oldest line shows how far.
    list.add(u"memory-kills"_s, u"processes that were killed for lack of memory"_s,
             uR"(o=$(%1 | head -n 1 | cut -d . -f 1) && [ -n "$o" ] && k=$(%1 --since -30min) && date +%s && )"
             uR"(echo "Oldest=$o" && echo "$k" | grep "Killed process" | tail -n 1)"_s.arg(
                 u"{sudo}journalctl _TRANSPORT=kernel -q --no-pager -o short-unix"));
    addProcess(list, machine);
    addFigures(list, machine);
    if (profileOf(machine.product).hasSettingsAudit) {
        list.add(u"variables"_s, u"the names of the server's environment variables, without values"_s,
                 uR"({sudo}grep -zoE "^(MM_[A-Z0-9_]+|PATH)=" %1/environ)"_s.arg(
                     Operations::ofService(machine.install).reading.value(u"process"_s)));
        if (machine.install.kind != InstallSettings::Kind::Docker)
            list.add(u"owner"_s, u"the owner of the data folder"_s, uR"({sudo}stat -L -c "%U %A" {data})"_s);
        QString hold = uR"(echo Holds=$(ls /var/lib/rollcall/holds 2>/dev/null); )"
                       uR"(grep -sE "^(owner|procedure|step|time)=" /var/lib/rollcall/lock; )"_s;
        if (machine.install.kind != InstallSettings::Kind::Docker)
            hold += u"systemctl show {service} -p DropInPaths; "_s;
        list.add(u"hold"_s, u"whether a procedure keeps the server stopped, and whose it is"_s, hold + u"true"_s);
    }
    std::vector<HostCommand> commands = list.take();
    // Agreeing to these for a bundle did not allow them to run by themselves.
    const QStringList shared{u"unit"_s, u"container-disks"_s, u"disks"_s, u"mounts"_s};
    std::ranges::copy_if(hostCommands(machine), std::back_inserter(commands),
                         [&shared](const HostCommand &command) { return shared.contains(command.name); });
    std::stable_partition(commands.begin(), commands.end(),
                          [](const HostCommand &each) { return each.name != u"limits"; }); // it may wait
    for (HostCommand &command : commands) {
        command.name.prepend(InspectionPrefix);
        command.shown.prepend(u"[automatic] "_s);
    }
    return commands;
}

std::vector<HostMachine> databaseMachines(const ClusterFile &file)
{
    std::vector<HostMachine> machines;
    for (TargetId id = file.databaseId(0); file.isDatabase(id); ++id.value) {
        if (const TargetSettings server = file.settings(id); server.isReadInContainer() && !server.ssh.isEmpty())
            machines.push_back(machineOf(server, file.jumpHost));
    }
    return machines;
}

HostCommand databaseCommand(const HostMachine &machine, const QString &database, const QString &statements)
{
    CommandList list(machine);
    // Errors are printed inside the container, so that those of ssh, sudo and Docker cannot be taken for the server's.
    HostCommand command = list.add(
        u"database-status"_s, u"the status of the database"_s,
        uR"(c=$({sudo}{compose} ps -aq {service}) && c=$(echo "$c" | xargs -I@ {sudo}docker ps -a -f id=@ )"
        uR"(-f label=com.docker.compose.oneoff=False --format '{{.State}} {{.ID}}') && )"
        uR"(set -- $(echo "$c" | sort -r) && echo "Container=$1" && if [ "$1" = running ]; then printf %s "$statements" | {sudo}docker exec -i "$2" )"
        uR"(sh -c 'LC_ALL=C PGAPPNAME=rollcall PGCLIENTENCODING=UTF8 PGCONNECT_TIMEOUT=3 psql -XAtqw )"
        uR"(-U "${POSTGRES_USER:-postgres}" -d "$0" -v ON_ERROR_STOP=1 -v VERBOSITY=verbose -c "BEGIN READ ONLY" )"
        uR"(-f - -c COMMIT 2>&1; echo "Status=$?"' )"_s +
            shellWord(database) + u"; fi"_s);
    const QString given = u"statements="_s + shellLine({statements}) + u"; "_s;
    command.shell.prepend(given);
    command.asRoot.prepend(given);
    command.shown.prepend(u"[automatic] statements={status queries}; "_s);
    command.timeout = 15s;
    return command;
}

QString hostPreamble()
{
    // At the first level below sshd, each bash reads ~/.bashrc again, which may outlast the time limit of a probe.
    return u"export LC_ALL=C SHLVL=2 PATH=\"$PATH:/usr/sbin:/sbin\""_s;
}

QString nginxSecretFilter()
{
    // Removes logins, the values of headers and variables that are named like secrets, and comparisons with them.
    return uR"(sed -E 's#://[^ /]*@#://#g; )"
           uR"(s#(Basic|Bearer) [[:alnum:]+/=._~-]+#\1 hidden#g; )"
           uR"(s/((_header|_param|\bset)\s+\S*(auth|token|key|secret|pass|cookie)\S*|_secret|_md5|_passwd)\s+)"
           uR"(("[^"]*"|[^;"])*;/\1 hidden;/Ig; )"
           uR"-(s/(\$\w*(auth|token|key|secret)\w*\s+!?[=~]\*?\s+)("[^"]*"|[^ )]+)/\1hidden/Ig')-"_s;
}

HostMachine proxyMachineOf(const ClusterFile &file)
{
    const Operations &proxy = Operations::ofProxy(file.proxy.kind);
    InstallSettings install;
    install.service = proxy.name;
    install.path = file.proxy.values.value(u"socket"_s, proxy.values.value(u"socket"_s));
    // For socat, these signs begin options or a second address.
    const bool isPlain = !install.path.contains(u',') && !install.path.contains(u'!');
    const QString container = proxyContainerOf(file);
    const TargetSettings only = file.nodes.size() == 1 ? file.settings(TargetId{0}) : TargetSettings();
    const bool isBeside = only.install.kind == InstallSettings::Kind::Docker && proxy.name == u"nginx" &&
                          profileOf(file.product).hasSettingsAudit;
    const bool isBorrowed = file.ssh.proxy.isEmpty() && (isBeside || !container.isEmpty());
    const bool isReadable = isPlain && !proxy.collected.empty() && (file.hasProxy() || !container.isEmpty());
    HostMachine machine{.node = u"proxy"_s,
                        .login = !isReadable  ? QString()
                                 : isBorrowed ? only.ssh
                                              : file.ssh.proxy,
                        .jumpHost = file.jumpHost,
                        .install = install,
                        .ports = {httpPortOf(file.publicUrl)},
                        .isProxy = true,
                        .container = container,
                        .isBorrowed = isBorrowed};
    constexpr std::size_t MostUpstreams = 16;
    for (int i = 0; !machine.login.isEmpty() && i < std::ssize(file.nodes); ++i) {
        if (const TargetSettings node = file.settings(TargetId{i});
            servesUsers(node) && machine.upstreams.size() < MostUpstreams)
            machine.upstreams.emplace_back(node.url.host(), httpPortOf(node.url));
    }
    return machine;
}

} // namespace rollcall
