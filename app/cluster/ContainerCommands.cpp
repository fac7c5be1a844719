// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ContainerCommands.h"

#include "base/ShellQuoting.h"
#include "cluster/Operations.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

QString withContainerTool(const QString &commands, const InstallSettings &install)
{
    // The local socket cannot create bots.
    if (install.kind != InstallSettings::Kind::Docker || !commands.startsWith(u"mmctl ") ||
        commands.contains(u"mmctl bot create"))
        return commands;
    const QString call = filledCommand(
        withCompose(Operations::ofService(install).expanded(u"sudo {service.exec} mmctl --local "_s), install),
        [&install](QStringView name) { return name == u"service" ? install.service : QString(); });
    return QString(commands).replace(u"mmctl "_s, call);
}

std::optional<TargetSettings> databaseContainerOf(const ClusterFile &file, const TargetSettings &target)
{
    const TargetSettings server =
        target.isDatabase || file.database.servers.size() != 1 ? target : file.settings(file.databaseId(0));
    return server.isDatabase && !server.install.composeFiles.isEmpty() ? std::optional(server) : std::nullopt;
}

QString asDatabaseAdmin(const std::optional<TargetSettings> &container, bool needsTerminal)
{
    if (!container)
        return u"sudo -u postgres "_s;
    // The official image names its superuser in this variable, and may have no database of that name.
    return withCompose(needsTerminal ? u"sudo {compose} exec "_s : u"sudo {compose} exec -T "_s, container->install) +
           shellWord(container->install.service) +
           uR"( sh -c 'PGUSER=${POSTGRES_USER:-postgres} PGDATABASE=postgres "$@"' sh )"_s;
}

QString inDatabaseContainer(QString command, const TargetSettings &container)
{
    // A published port is not the one inside, and the data is in a volume.
    static const QRegularExpression OfHost(uR"(\{atPort\}| -p \{port\}|(?<=df -P) \{installPath\})"_s);
    static const QRegularExpression Admin(uR"(\{asAdmin\}|sudo -u postgres )"_s);
    static const QRegularExpression Log(uR"(sudo sh -c 'grep -h(E?) ("[^"]*") /var/log/postgresql/\*\.log')"_s);
    const QString service = shellWord(container.install.service);
    command.remove(OfHost).replace(Admin, u"{asAdmin}"_s);
    command.replace(Log, u"sudo {compose} logs --no-log-prefix --tail 2000 %1 2>&1 | grep -h\\1 \\2"_s.arg(service));
    command.replace(u"pg_isready"_s, u"sudo {compose} exec -T %1 pg_isready"_s.arg(service));
    return withCompose(command, container.install).replace(u"{asAdmin}"_s, asDatabaseAdmin(container));
}

QString proxyContainerOf(const ClusterFile &file)
{
    return file.proxy.values.value(u"containerName"_s);
}

QString inProxyContainer(QString text, const QString &container)
{
    static const std::pair<QString, QString> Forms[] = {
        {u"sudo nginx -t && sudo systemctl start nginx"_s, u"sudo docker start {containerName} && sudo nginx -t"_s},
        {u"sudo systemctl reload nginx"_s, u"sudo nginx -s reload"_s},
        {u"systemctl is-active nginx"_s,
         u"sudo docker inspect -f '{{if not .State.Running}}in{{end}}active' {containerName}"_s},
        {u"sudo nginx "_s, u"sudo docker exec {containerName} nginx "_s}};
    // The official image links the usual file to its output, where reading would block.
    static const QRegularExpression Log(uR"(sudo (grep .*) /var/log/nginx/error\.log)"_s);
    if (container.isEmpty())
        return text;
    text.replace(Log, uR"((sudo docker logs --tail 2000 {containerName}; sudo docker exec {containerName} find )"
                      uR"(/var/log/nginx -type f -name '*error.log' -exec tail -n 2000 {} +) 2>&1 | \1)"_s);
    for (const auto &[onHost, inside] : Forms)
        text.replace(onHost, inside);
    return text.replace(u"{containerName}"_s, shellWord(container));
}

} // namespace rollcall
