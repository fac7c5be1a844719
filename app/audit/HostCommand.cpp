// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/HostAnswers.h"
#include "base/ShellQuoting.h"

#include <QDir>

namespace rollcall {

using namespace Qt::StringLiterals;

QString dataPathOf(const TargetState &node)
{
    QString path = u"data"_s;
    const auto &config = node.facts.config;
    if (config && config->value.values.contains(u"FileSettings.Directory"_s))
        path = config->value.values.value(u"FileSettings.Directory"_s);
    if (!path.startsWith(u'/'))
        path = node.settings.install.path + u'/' + path;
    return QDir::cleanPath(path);
}

HostMachine machineOf(const TargetState &node, const QString &jumpHost)
{
    HostMachine machine = machineOf(node.settings, jumpHost);
    machine.dataFolder = dataPathOf(node);
    return machine;
}

QString hostCommand(const TargetState &node)
{
    const QString name = shellWord(node.settings.name);
    QStringList lines{hostPreamble(), u"echo \"== rollcall host\" "_s + name};
    QStringList installation;
    for (const HostCommand &command : hostCommands(machineOf(node, {}))) {
        if (command.isForAudit)
            (command.name.startsWith(InstallationPrefix) ? installation : lines).append(command.shell);
    }
    // A path that was cut or wrapped in copying is still a path, so the reader compares the length.
    if (!installation.isEmpty())
        lines.append(u"site=$("_s + installation.join(u"; "_s) +
                     uR"-(); echo "$site"; echo "== rollcall length $(echo "$site" | grep "^Site[.]" | )-"
                     uR"-(tr -cd "[:graph:]" | wc -c)")-"_s);
    lines.append(u"echo \"== rollcall end\" "_s + name);
    // In single quotes it works from any POSIX login shell.
    return u"bash -c '"_s + lines.join(u"; "_s).replace(u'\'', u"'\\''"_s) + u'\'';
}

QString proxyCommand()
{
    return u"sudo sh -c 'nginx -v; nginx -T' 2>&1 | "_s + nginxSecretFilter();
}

} // namespace rollcall
