// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/AccessHelp.h"

#include "base/ShellQuoting.h"
#include "cluster/ContainerCommands.h"
#include "cluster/ProductProfile.h"
#include "postgres/Access.h"

#include <QMap>

namespace rollcall {

using namespace Qt::StringLiterals;

AccessHelp AccessHelp::of(const QString &product, bool lacksRoles, const InstallSettings &install)
{
    QJsonObject access = profileOf(product).access;
    const QJsonObject instead = lacksRoles ? access.value(u"withoutRoles").toObject() : QJsonObject();
    for (auto each = instead.begin(); each != instead.end(); ++each)
        access.insert(each.key(), each.value());
    const auto text = [&access](QStringView key) { return tr(qUtf8Printable(access.value(key).toString())); };
    AccessHelp help;
    help.needsUser = access.value(u"needsUser").toBool();
    help.purpose = text(u"purpose");
    help.grant =
        access.contains(u"grant") ? text(u"grant") : tr("Ask the administrator to give this user read access.");
    help.steps = text(u"steps").replace("%1"_L1, help.grant);
    help.commands = access.value(u"commands").toString();
    help.grantCommand = access.value(u"grantCommand").toString();
    if (install.kind == InstallSettings::Kind::Docker && access.contains(u"containerCommands")) {
        help.steps = help.steps.section(u'\n', 0, -2) + u'\n' + tr("Or run this on the container's host:");
        help.commands = withContainerTool(access.value(u"containerCommands").toString(), install);
        help.grantCommand = withContainerTool(help.grantCommand, install);
    }
    help.commands.replace("%1"_L1, help.grantCommand);
    help.canary = text(u"canary");
    help.notAllowed = text(u"notAllowed");
    help.metrics = text(u"metrics");
    return help;
}

QString AccessHelp::canaryCommands(const TargetSettings &node, const Canary &canary)
{
    return filledCommand(
        withContainerTool(profileOf(node.product).access.value(u"canaryCommands").toString(), node.install),
        [&canary](QStringView name) {
            return name == u"team" ? canary.team : name == u"channel" ? canary.channel : QString();
        });
}

QString AccessHelp::databaseRole(const ClusterFile &file, const QString &user, const QString &database)
{
    const ProductProfile &profile = profileOf(file.product);
    return postgres::roleCommand(user.isEmpty() ? u"rollcall"_s : user,
                                 database.isEmpty() ? profile.database : database, profile.databaseTables,
                                 asDatabaseAdmin(databaseContainerOf(file), true));
}

QString AccessHelp::subjectOf(const QString &probe)
{
    const QMap<QString, QString> subjects{{u"cluster.status"_s, tr("member list")},
                                          {u"schema.version"_s, tr("schema version")},
                                          {u"plugins.statuses"_s, tr("plugins")},
                                          {u"config"_s, tr("configuration")},
                                          {u"version"_s, tr("version")},
                                          {u"startup"_s, tr("start-up check")},
                                          {u"applications"_s, tr("applications")}};
    return subjects.value(probe);
}

} // namespace rollcall
