// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Roles.h"

#include "cluster/BuiltInData.h"
#include "cluster/ClusterFile.h"

#include <QJsonArray>
#include <algorithm>
#include <map>

namespace rollcall {

static NodeRole readNodeRole(const QJsonValue &row)
{
    return {.name = row[u"name"].toString(),
            .title = row[u"displayName"].toString(),
            .order = row[u"order"].toInt(),
            .servesUsers = row[u"servesUsers"].toBool(true),
            .hasOwnData = row[u"ownData"].toBool(),
            .isWatchedOnly = row[u"watchedOnly"].toBool(),
            .service = row[u"service"].toString(),
            .part = row[u"part"].toString(),
            .port = row[u"port"].toInt(),
            .healthPath = row[u"healthPath"].toString(),
            .metricsPort = row[u"metricsPort"].toInt(),
            .isGo = row[u"go"].toBool()};
}

const std::vector<NodeRole> &rolesOf(const QString &product)
{
    static const std::vector<NodeRole> none;
    static const auto byProduct = [] {
        std::map<QString, std::vector<NodeRole>> all;
        for (const auto &[name, profile] : builtInData(QStringLiteral("products"))) {
            for (const QJsonValue row : profile[u"roles"].toArray())
                all[name].push_back(readNodeRole(row));
        }
        return all;
    }();
    const auto found = byProduct.find(product);
    return found == byProduct.end() ? none : found->second;
}

QStringList roleWords(const QString &product)
{
    QStringList words;
    for (const NodeRole &role : rolesOf(product))
        words.append(role.name);
    return words;
}

const NodeRole &nodeRole(const TargetSettings &node)
{
    static const NodeRole none{};
    if (node.role.isEmpty())
        return none;
    const std::vector<NodeRole> &roles = rolesOf(node.product);
    const auto found = std::ranges::find(roles, node.role, &NodeRole::name);
    return found == roles.end() ? none : *found;
}

bool servesUsers(const TargetSettings &node)
{
    return node.isNode() && nodeRole(node).servesUsers;
}

bool arePeers(const TargetSettings &a, const TargetSettings &b)
{
    return a.isNode() && b.isNode() && a.product == b.product && a.role == b.role;
}

bool standsIn(const TargetSettings &a, const TargetSettings &b)
{
    return arePeers(a, b) && !nodeRole(a).hasOwnData;
}

int roleOrder(const TargetSettings &node)
{
    return nodeRole(node).order;
}

} // namespace rollcall
