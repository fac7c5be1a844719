// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Roles.h"

#include "cluster/BuiltInData.h"
#include "cluster/ClusterFile.h"
#include "cluster/ProductProfile.h"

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

static const NodeRole &roleNamed(const QString &product, const QString &name)
{
    static const NodeRole none{};
    if (name.isEmpty())
        return none;
    const std::vector<NodeRole> &roles = rolesOf(product);
    const auto found = std::ranges::find(roles, name, &NodeRole::name);
    return found == roles.end() ? none : *found;
}

const NodeRole &nodeRole(const TargetSettings &node)
{
    return roleNamed(node.product, node.role);
}

const NodeRole &nodeRole(const ClusterFile &file, const Node &node)
{
    return roleNamed(node.product.isEmpty() ? file.product : node.product, node.role);
}

bool servesUsers(const TargetSettings &node)
{
    return node.isNode() && nodeRole(node).servesUsers;
}

bool countsForUsers(const ClusterFile &file, TargetId target)
{
    if (!file.isNode(target))
        return false;
    const auto isOwn = [&file](const Node &each) { return each.product.isEmpty() || each.product == file.product; };
    const Node &node = file.nodes[target.index()];
    return nodeRole(file, node).servesUsers &&
           (isOwn(node) || !profileOf(node.product).isAnyServer || std::ranges::none_of(file.nodes, isOwn));
}

std::size_t servingNodeCount(const ClusterFile &file)
{
    std::size_t count = 0;
    for (TargetId id{0}; file.isNode(id); ++id.value)
        count += countsForUsers(file, id) ? 1 : 0;
    return count;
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
