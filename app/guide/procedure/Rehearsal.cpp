// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/Rehearsal.h"
#include "guide/procedure/WantedSettings.h"

#include <QRegularExpression>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

Result<void> checkRehearsal(const ProcedurePlan &plan)
{
    if (plan.kind().isFailover())
        return Error{u"rehearsal.impossible"_s,
                     u"this cannot be rehearsed: the built-in database cannot be promoted"_s};
    if (plan.kind().addsNode())
        return Error{u"rehearsal.impossible"_s,
                     u"this cannot be rehearsed: the built-in cluster takes no new servers"_s};
    const Result<ProcedureBook> book = ProcedureBook::builtIn(plan.product);
    if (!plan.to.isEmpty() && book && !book.value().procedures().contains(u"upgrade"))
        return Error{u"rehearsal.impossible"_s,
                     u"this cannot be rehearsed: the built-in %1 has only one version"_s.arg(plan.product)};
    return {};
}

QStringList rehearsalOf(const ProcedurePlan &plan, const ProcedureStep &step)
{
    struct Row
    {
        QLatin1StringView step;
        QLatin1StringView command; ///< `{node}`: once for each; `{key}`: once for each that changes
    };
    // In the order in which a step needs them.
    static constexpr std::array Rows{
        Row{"drain"_L1, "drain {node}"_L1},
        Row{"undrain"_L1, "undrain {node}"_L1},
        Row{"stop"_L1, "stop {node}"_L1},
        Row{"stop-all"_L1, "stop {node}"_L1},
        Row{"stop-alone"_L1, "stop {node}"_L1},
        Row{"undo-stop-alone"_L1, "start {node}"_L1},
        Row{"stop-web"_L1, "stop {node}"_L1},
        Row{"undo-stop-web"_L1, "start {node}"_L1},
        Row{"drain-again"_L1, "drain {node}"_L1},
        Row{"undo-drain-again"_L1, "undrain {node}"_L1},
        Row{"undrain-again"_L1, "undrain {node}"_L1},
        Row{"package"_L1, "stop {node}"_L1},
        Row{"package"_L1, "upgrade {node} {to}"_L1},
        Row{"package"_L1, "start {node}"_L1},
        Row{"install"_L1, "start {node}"_L1},
        Row{"reboot"_L1, "stop {node}"_L1},
        Row{"reboot"_L1, "start {node}"_L1},
        Row{"stop-for-work"_L1, "stop {node}"_L1},
        Row{"undo-stop-for-work"_L1, "start {node}"_L1},
        Row{"start-after-work"_L1, "start {node}"_L1},
        Row{"undo-start-after-work"_L1, "stop {node}"_L1},
        Row{"replace"_L1, "upgrade {node} {to}"_L1},
        Row{"start"_L1, "start {node}"_L1},
        Row{"start-again"_L1, "start {node}"_L1},
        Row{"start-stopped"_L1, "start {node}"_L1},
        Row{"start-restored"_L1, "start {node}"_L1},
        Row{"undo-start-restored"_L1, "stop {node}"_L1},
        Row{"start-on-copy"_L1, "start {node}"_L1},
        Row{"undo-start-on-copy"_L1, "stop {node}"_L1},
        Row{"switch-database"_L1, "upgrade db1 {to}"_L1},
        Row{"undo-switch-database"_L1, "upgrade db1 {to}"_L1},
        Row{"await-rest"_L1, "start {node}"_L1},
        Row{"restart-kept"_L1, "stop {node}"_L1},
        Row{"restart-kept"_L1, "start {node}"_L1},
        Row{"stop-proxy"_L1, "stop proxy"_L1},
        Row{"start-proxy"_L1, "start proxy"_L1},
        Row{"edit-config"_L1, "change {node} {key}"_L1},
        Row{"copy-config"_L1, "change {node} {key}"_L1},
        Row{"apply-config"_L1, "change {node} {key}"_L1},
        Row{"repair"_L1, "mend config-mismatch:{node}"_L1},
        Row{"repair"_L1, "mend config-mismatch-masked:{node}"_L1},
        Row{"repair"_L1, "mend config-not-copied:{node}"_L1},
        Row{"reload"_L1, "reload {node}"_L1},
        Row{"undo-drain"_L1, "undrain {node}"_L1},
        Row{"undo-undrain"_L1, "drain {node}"_L1},
        Row{"undo-stop"_L1, "start {node}"_L1},
        Row{"undo-stop-all"_L1, "start {node}"_L1},
        Row{"undo-replace"_L1, "upgrade {node} {to}"_L1},
        Row{"undo-start"_L1, "stop {node}"_L1},
        Row{"undo-start-again"_L1, "stop {node}"_L1},
        Row{"undo-stop-proxy"_L1, "start proxy"_L1},
        Row{"undo-start-proxy"_L1, "stop proxy"_L1},
        // Its configuration is in files; a database reaches every server by itself.
        Row{"set-config"_L1, "change {node} {key}"_L1},
        Row{"set-config"_L1, "reload {node}"_L1},
        Row{"disable-plugin"_L1, "set {node} {plugin} false"_L1},
        Row{"disable-plugin"_L1, "reload {node}"_L1},
        Row{"undo-disable-plugin"_L1, "set {node} {plugin} true"_L1},
        Row{"undo-disable-plugin"_L1, "reload {node}"_L1},
        Row{"disable-in-file"_L1, "set {node} {plugin} false"_L1},
        Row{"undo-disable-in-file"_L1, "set {node} {plugin} true"_L1},
        Row{"reload-plugins"_L1, "reload {node}"_L1},
        Row{"undo-reload-plugins"_L1, "set {node} {plugin} true"_L1},
        Row{"undo-reload-plugins"_L1, "reload {node}"_L1},
    };
    const bool repairs = plan.kind().isRepair() && step.name() == "apply-config"_L1;
    // A package does it all in one step, and a restore takes every node back.
    const bool installs = step.isByHand && step.isMixed && !step.commands.empty() &&
                          std::ranges::count(step.exit, GateKind::Version, &Gate::kind) > 0;
    const bool isOwnUpgrade = step.name().endsWith("own-work"_L1) && !plan.to.isEmpty();
    const QMap<QString, QString> wanted = wantedsettings::of(plan.request);
    static const QRegularExpression SetsBack(uR"(\Aundo-((edit|copy|apply|set)-config|reload|restart-kept)\z)"_s);
    const bool setsBack = !wanted.isEmpty() && step.name().contains(SetsBack);
    const bool isRunning = step.worked.isEmpty() || step.name() == "undo-restart-kept"_L1;
    const QString name = repairs                    ? u"repair"_s
                         : setsBack                 ? (isRunning ? u"set-config"_s : u"edit-config"_s)
                         : installs || isOwnUpgrade ? u"package"_s
                                                    : step.name().replace("in-console"_L1, "plugin"_L1);
    const QString plugin = u"PluginSettings.PluginStates.%1.Enable"_s.arg(plan.request.values.value(u"plugin"_s));
    const QString version = plan.request.values.value(plan.isRollback() ? u"pgFrom"_s : u"pgTo"_s,
                                                      isOwnUpgrade && plan.isRollback() ? plan.request.from : plan.to);
    const QStringList nodes = step.nodes.isEmpty() || (installs && plan.isRollback()) ? plan.nodes : step.nodes;
    QStringList commands;
    for (const Row &row : Rows) {
        if (row.step != name)
            continue;
        const QString command = QString(row.command).replace("{to}"_L1, version).replace("{plugin}"_L1, plugin);
        const QStringList keys = command.contains("{key}"_L1) ? plan.keys : QStringList{QString()};
        for (const QString &node : command.contains("{node}"_L1) ? nodes : QStringList{QString()}) {
            for (const QString &key : keys) {
                commands.append(wanted.contains(key)
                                    ? u"set %1 %2 %3"_s.arg(node, key, wanted[key].isEmpty() ? u"\"\""_s : wanted[key])
                                    : QString(command).replace("{node}"_L1, node).replace("{key}"_L1, key));
            }
        }
    }
    return commands;
}

} // namespace rollcall
