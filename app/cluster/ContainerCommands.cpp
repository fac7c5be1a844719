// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ContainerCommands.h"

#include "base/ShellQuoting.h"
#include "cluster/Operations.h"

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

} // namespace rollcall
