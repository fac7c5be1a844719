// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "host/AccessLogCommands.h"

#include "base/ShellQuoting.h"
#include "cluster/BuiltInData.h"
#include "cluster/ExtraSettings.h"

namespace rollcall {

using namespace Qt::StringLiterals;

HostMachine accessLogMachineOf(const ClusterFile &file)
{
    HostMachine machine{.node = u"proxy"_s, .jumpHost = file.jumpHost, .isProxy = true};
    if (const AccessLogSettings &log = file.extras->accessLog; file.hasProxy() && log.enabled && log.file.isEmpty())
        machine.login =
            file.ssh.proxy.isEmpty() && file.nodes.size() == 1 ? file.settings(TargetId{0}).ssh : file.ssh.proxy;
    return machine;
}

std::vector<HostCommand> accessLogCommands(const ClusterFile &file, const QMap<QString, QString> &values)
{
    static const auto sources = builtInData(u"proxies/logs"_s);
    if (accessLogMachineOf(file).login.isEmpty())
        return {};
    const AccessLogSettings &log = file.extras->accessLog;
    const auto filled = [&log](QString text, const QString &sudo, const QMap<QString, QString> &known) {
        return filledCommand(text.replace("{sudo}"_L1, sudo), [&](QStringView name) {
            if (name == u"named")
                return log.container.isEmpty() ? u""_s : log.container;
            return name == u"log" && !log.path.isEmpty() ? log.path : known.value(name.toString());
        });
    };
    std::vector<HostCommand> commands;
    for (const auto &[source, json] : sources) {
        const QJsonObject lines = json[u"commands"].toObject();
        for (const QString &name : lines.keys()) {
            const QString text =
                lines[name].toVariant().toStringList().join(u"; ").replace("{withoutSecrets}"_L1, nginxSecretFilter());
            commands.push_back({.name = name,
                                .purpose = u"the proxy's access log"_s,
                                .shell = filled(text, {}, values),
                                .asRoot = text.contains("{sudo}"_L1) ? filled(text, u"sudo -n "_s, values) : QString(),
                                .shown = u"[automatic] "_s + filled(text, u"[sudo -n] "_s, {})});
        }
    }
    return commands;
}

} // namespace rollcall
