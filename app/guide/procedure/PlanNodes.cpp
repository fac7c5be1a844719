// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/PlanNodes.h"

#include "base/NearestWord.h"
#include "cluster/Roles.h"

#include <algorithm>

namespace rollcall::procedures {

using namespace Qt::StringLiterals;

Result<PlanNodes> PlanNodes::choose(const QString &product, const ProcedureTemplate &procedure, const ClusterFile &file,
                                    const ProcedureRequest &request)
{
    PlanNodes nodes;
    QStringList known;
    for (int i = 0; i < file.targetCount(); ++i) {
        const TargetSettings each = file.settings(TargetId{i});
        if (file.kubernetes ? !each.isWorkload
                            : !each.isNode() || each.product != product || nodeRole(each).isWatchedOnly)
            continue;
        known.append(each.name);
        nodes.settings.insert(each.name, each);
        if (request.values.contains(each.name + u".isUpgraded"_s))
            nodes.upgraded.append(each.name);
    }
    nodes.named = procedure.needs.contains(u"node"_s) ? request.node : QString();
    for (const QString &name : QStringList(request.order + QStringList{request.keep, nodes.named})) {
        if (!name.isEmpty() && !known.contains(name))
            return Error{u"procedure.node"_s,
                         u"the cluster file has no %1 node %2%3"_s.arg(product, name, didYouMean(name, known))};
    }
    if (procedure.traits.has(PlanTrait::ByRole))
        std::ranges::stable_sort(known, {}, [&nodes](const QString &name) { return roleOrder(nodes[name]); });
    QStringList &order = nodes.order = request.order + known;
    order.removeAll(QString());
    order.removeDuplicates();

    const auto isLeftOut = [&nodes](const QString &name) { return name != nodes.named && !nodes.hasPeer(name); };
    if (procedure.traits.has(PlanTrait::SkipsLoneNodes) && !std::ranges::all_of(order, isLeftOut))
        order.removeIf(isLeftOut);
    if (order.size() < procedure.leastNodes)
        return Error{u"procedure.node"_s,
                     u"this takes %1 nodes at least, and there are %2"_s.arg(procedure.leastNodes).arg(order.size())};
    const QString usual = procedure.traits.has(PlanTrait::KeepsFirst) ? order.front() : order.back();
    nodes.kept = request.keep.isEmpty() ? usual : request.keep;
    if (std::ranges::count(procedure.parts, Part::For::Kept, &Part::who) > 0) {
        order.removeAll(nodes.kept);
        order.append(nodes.kept);
    }
    return nodes;
}

QStringList PlanNodes::withoutUpgraded(QStringList nodes) const
{
    nodes.removeIf([this](const QString &name) { return upgraded.contains(name); });
    return nodes;
}

QList<QStringList> PlanNodes::groupsOf(const Part &part) const
{
    QStringList nodes = order;
    nodes.removeIf(
        [&](const QString &name) { return !part.roles.isEmpty() && !part.roles.contains((*this)[name].role); });
    QList<QStringList> groups;
    switch (part.who) {
    case Part::For::Cluster:
        return nodes.isEmpty() ? groups : QList<QStringList>{QStringList()};
    case Part::For::Each:
    case Part::For::RestInTurn:
        for (const QString &name : withoutUpgraded(nodes.mid(part.who == Part::For::Each ? 0 : 1)))
            groups.append(QStringList{name});
        return groups;
    case Part::For::All:
        break;
    case Part::For::First:
        nodes = nodes.mid(0, 1);
        break;
    case Part::For::Rest:
        nodes = nodes.mid(1);
        break;
    case Part::For::Others:
        nodes.removeAll(kept);
        break;
    case Part::For::Kept:
        nodes = {kept};
        break;
    case Part::For::Named:
        nodes.removeIf([this](const QString &name) { return name != named; });
        break;
    case Part::For::Present:
        nodes.removeAll(named);
        break;
    }
    return nodes.isEmpty() ? groups : QList<QStringList>{nodes};
}

QString PlanNodes::groupName(const QStringList &nodes) const
{
    if (nodes.size() == 1)
        return nodes.front();
    return nodes.size() == order.size() ? u"all"_s : nodes.contains(order.front()) ? u"others"_s : u"rest"_s;
}

bool PlanNodes::hasPeer(const QString &node, const QStringList &away) const
{
    return std::any_of(settings.begin(), settings.end(), [&, &own = (*this)[node]](const TargetSettings &other) {
        return other.name != node && standsIn(other, own) && !away.contains(other.name);
    });
}

} // namespace rollcall::procedures
