// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/HostAgreement.h"

#include "cluster/ExtraSettings.h"
#include "cluster/FieldForms.h"
#include "host/AccessLogCommands.h"
#include "net/Ssh.h"

#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

Destination destinationOf(const HostMachine &machine)
{
    Destination to{.scheme = u"ssh"_s, .jumpHost = machine.jumpHost};
    if (const auto login = readJumpHost(machine.login)) {
        to.host = login->destination.section(u'@', -1);
        to.port = login->port.toInt();
        to.user = login->destination.section(u'@', 0, -2);
    }
    return to;
}

/// These only refine what the others read. They need consent too, but are not worth a question of their own.
std::set<QString> optionalCommands(const ClusterFile &file, bool needsInstallation)
{
    std::set<QString> shown;
    for (const HostMachine &machine : machinesWithSsh(file)) {
        for (const HostCommand &command : tailCommands(machine)) {
            if (command.name == CrashCommand || command.name == ZoneCommand || command.isOptional)
                shown.insert(command.shown);
        }
        for (const HostCommand &command : inspectionCommands(machine))
            shown.insert(command.shown);
        for (const HostCommand &command : hostCommands(machine)) {
            if (command.isAddition && !(needsInstallation && command.name.startsWith(InstallationPrefix)))
                shown.insert(command.shown);
        }
    }
    if (!file.extras->accessLog.isNamed()) {
        for (const HostCommand &command : accessLogCommands(file))
            shown.insert(command.shown);
    }
    return shown;
}

} // namespace

std::vector<HostMachine> machinesWithSsh(const ClusterFile &file)
{
    std::vector<HostMachine> machines;
    for (TargetId id{0}; file.isNode(id); ++id.value) {
        if (const TargetSettings node = file.settings(id); !node.ssh.isEmpty())
            machines.push_back(machineOf(node, file.jumpHost));
    }
    if (HostMachine proxy = proxyMachineOf(file); !proxy.login.isEmpty())
        machines.push_back(std::move(proxy));
    return machines;
}

bool dependsOnSsh(const ClusterFile &file)
{
    return file.extras->recorder || !file.jumpHost.isEmpty() || !machinesWithSsh(file).empty() ||
           !databaseMachines(file).empty();
}

SshAccess::IsAgreed agreedCommands(const Agreements &agreements)
{
    return [&agreements](const HostMachine &machine, const HostCommand &command) {
        return agreements.covers(agreementOn(machine, command));
    };
}

Agreement agreementOn(const HostMachine &machine)
{
    QStringList lines;
    for (const HostCommand &command : hostCommands(machine))
        lines.append(command.shown);
    for (const HostCommand &command : tailCommands(machine))
        lines.append(command.shown);
    for (const HostCommand &command : inspectionCommands(machine))
        lines.append(command.shown);
    return {Agreement::Kind::Commands, lines.join(u'\n'), destinationOf(machine)};
}

Agreement agreementOn(const HostMachine &machine, const HostCommand &command)
{
    return {Agreement::Kind::Commands, command.shown, destinationOf(machine)};
}

QString recorderCommand(const RecorderSettings &recorder, const QString &from, const QString &to)
{
    return u"rollcall history --from %1 --to %2 -- %3"_s.arg(from, to, shellLine({recorder.cluster}));
}

QString answersCommand(const RecorderSettings &recorder, const QString &from, const QString &to)
{
    return u"rollcall history --answers --from %1 --to %2 -- %3"_s.arg(from, to, shellLine({recorder.cluster}));
}

QString sharingCommand(const RecorderSettings &recorder)
{
    return u"rollcall share -- "_s + shellLine({recorder.cluster});
}

Agreement agreementOn(const RecorderSettings &recorder, const QString &command)
{
    HostMachine machine;
    machine.login = recorder.ssh;
    const QStringList all{recorderCommand(recorder, u"TIME"_s, u"TIME"_s), sharingCommand(recorder),
                          answersCommand(recorder, u"TIME"_s, u"TIME"_s)};
    return {Agreement::Kind::Commands, command.isEmpty() ? all.join(u'\n') : command, destinationOf(machine)};
}

std::vector<Agreement> hostAgreementsFor(const ClusterFile &file)
{
    std::vector<Agreement> agreements;
    std::set<Agreement> known;
    for (const HostMachine &machine : machinesWithSsh(file)) {
        const auto [agreement, isNew] = known.insert(agreementOn(machine));
        if (isNew)
            agreements.push_back(*agreement);
    }
    const auto add = [&agreements](const HostMachine &machine, const HostCommand &command) {
        if (const Destination to = destinationOf(machine); agreements.empty() || agreements.back().to != to)
            agreements.push_back({Agreement::Kind::Commands, command.shown, to});
        else
            agreements.back().name += u'\n' + command.shown;
    };
    for (const HostCommand &command : accessLogCommands(file))
        add(accessLogMachineOf(file), command);
    for (const HostMachine &machine : databaseMachines(file))
        add(machine, databaseCommand(machine, file.databaseName()));
    return agreements;
}

std::vector<Agreement> awaitedHostAgreements(const ClusterFile &file, const Agreements &agreed, bool needsInstallation)
{
    std::vector<Agreement> awaited;
    const std::set<QString> optional = optionalCommands(file, needsInstallation);
    for (const Agreement &all : hostAgreementsFor(file)) {
        QStringList commands = all.name.split(u'\n');
        commands.removeIf([&](const QString &command) { return agreed.covers({all.kind, command, all.to}); });
        if (!std::ranges::all_of(commands, [&optional](const QString &command) { return optional.contains(command); }))
            awaited.push_back({all.kind, commands.join(u'\n'), all.to});
    }
    return awaited;
}

std::vector<Agreement> installationAgreements(const ClusterFile &file)
{
    std::vector<Agreement> agreements;
    for (const HostMachine &machine : machinesWithSsh(file)) {
        QStringList lines;
        for (const HostCommand &command : hostCommands(machine)) {
            if (command.name.startsWith(InstallationPrefix))
                lines.append(command.shown);
        }
        const Agreement agreement{Agreement::Kind::Commands, lines.join(u'\n'), destinationOf(machine)};
        if (!lines.isEmpty() && std::ranges::count(agreements, agreement) == 0)
            agreements.push_back(agreement);
    }
    return agreements;
}

} // namespace rollcall
