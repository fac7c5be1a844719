// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/GateWording.h"

#include <QCoreApplication>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

const char *conditionName(const Gate &gate)
{
    switch (gate.kind) {
    case GateKind::Stopped:
        return QT_TRANSLATE_NOOP("Wording", "Stopped");
    case GateKind::Restarted:
        return QT_TRANSLATE_NOOP("Wording", "Restarted");
    case GateKind::Healthy:
        return QT_TRANSLATE_NOOP("Wording", "Healthy");
    case GateKind::Version:
        return QT_TRANSLATE_NOOP("Wording", "Version {version}");
    case GateKind::SameConfiguration:
        return QT_TRANSLATE_NOOP("Wording", "Same configuration");
    case GateKind::ConfigurationChanged:
        return QT_TRANSLATE_NOOP("Wording", "Wanted configuration in use");
    case GateKind::Migrations:
        return QT_TRANSLATE_NOOP("Wording", "Database migrated");
    case GateKind::BackgroundMigrations:
        return QT_TRANSLATE_NOOP("Wording", "Background migrations finished");
    case GateKind::InCluster:
        return QT_TRANSLATE_NOOP("Wording", "In the cluster");
    case GateKind::LeftCluster:
        return QT_TRANSLATE_NOOP("Wording", "Out of the cluster");
    case GateKind::Goroutines:
        return QT_TRANSLATE_NOOP("Wording", "Load like the others");
    case GateKind::OutOfProxy:
        return QT_TRANSLATE_NOOP("Wording", "Out of the proxy");
    case GateKind::InProxy:
        return QT_TRANSLATE_NOOP("Wording", "Reached through the proxy");
    case GateKind::Drained:
        return QT_TRANSLATE_NOOP("Wording", "No more requests from users");
    case GateKind::Clocks:
        return QT_TRANSLATE_NOOP("Wording", "Clocks agree");
    case GateKind::ProxyDown:
        return QT_TRANSLATE_NOOP("Wording", "Proxy stopped");
    case GateKind::ProxyUp:
        return QT_TRANSLATE_NOOP("Wording", "Proxy leads to a node");
    case GateKind::UsersServed:
        return QT_TRANSLATE_NOOP("Wording", "Users keep being served");
    case GateKind::CaughtUp:
        return QT_TRANSLATE_NOOP("Wording", "{server} has caught up");
    case GateKind::NoWriters:
        return QT_TRANSLATE_NOOP("Wording", "Nobody writes to {server}");
    case GateKind::PrimaryStopped:
        return QT_TRANSLATE_NOOP("Wording", "{server} takes no writes");
    case GateKind::NoOtherPrimary:
        return QT_TRANSLATE_NOOP("Wording", "No primary besides {server}");
    case GateKind::SafeToStart:
        return QT_TRANSLATE_NOOP("Wording", "No pending migration");
    case GateKind::NoOpenTransactions:
        return QT_TRANSLATE_NOOP("Wording", "No long transaction is open");
    case GateKind::PluginOff:
        return QT_TRANSLATE_NOOP("Wording", "Plugin disabled");
    case GateKind::PluginOn:
        return QT_TRANSLATE_NOOP("Wording", "Plugin enabled");
    case GateKind::CallsCounted:
        return QT_TRANSLATE_NOOP("Wording", "Goroutines counted");
    case GateKind::CallsJudged:
        return QT_TRANSLATE_NOOP("Wording", "Goroutines counted again");
    case GateKind::NoWorse:
        return QT_TRANSLATE_NOOP("Wording", "Not clearly worse");
    case GateKind::RolledOut:
        return QT_TRANSLATE_NOOP("Wording", "Kubernetes has finished the change");
    case GateKind::Promoted:
        return gate.expected.startsWith(SynchronousPrefix)
                   ? QT_TRANSLATE_NOOP("Wording", "{server} replicates synchronously")
                   : QT_TRANSLATE_NOOP("Wording", "{server} is the primary");
    case GateKind::Confirmed:
    case GateKind::Proved:
        break;
    }
    return nullptr;
}

} // namespace

QString conditionText(const Gate &gate, const Wording::Language &language)
{
    const char *name = conditionName(gate);
    if (!name)
        return gate.question.in(language);
    QString what = GuideText{.text = QString::fromUtf8(name),
                             .values = {{u"version"_s, gate.expected}, {u"server"_s, gate.server()}}}
                       .in(language);
    if (gate.nodes.isEmpty())
        return what;
    return GuideText{.text = QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "{condition}: {nodes}")),
                     .values = {{u"condition"_s, what}, {u"nodes"_s, namesValue(gate.nodes)}}}
        .in(language);
}

} // namespace rollcall
