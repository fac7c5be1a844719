// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Ids.h"

#include <QStringList>
#include <vector>

namespace rollcall {

class ClusterFile;
struct Node;
struct TargetSettings;

/// A row of `roles` in a product's profile. The defaults are those of a node without a role.
struct NodeRole
{
    QString name;
    QString title; ///< a proper name; empty: the name is translated or shown as it is
    int order = 0;
    bool servesUsers = true;
    bool hasOwnData = false;    ///< so no peer can stand in for it
    bool isWatchedOnly = false; ///< a service on another node's host, which is changed with that node
    QString service;            ///< among the product's own services on its host; empty: several
    QString part;               ///< what it is to the nodes that serve users; may be empty

    // Only for a role without the product's web port.
    int port = 0; ///< if the URL has none
    QString healthPath;
    int metricsPort = 0; ///< 0: the URL's
    bool isGo = false;   ///< it has goroutines, and their stacks beside its metrics
};

/// In documented order. Empty if the product has no roles, or takes any word.
const std::vector<NodeRole> &rolesOf(const QString &product);
QStringList roleWords(const QString &product);
const NodeRole &nodeRole(const TargetSettings &node);
const NodeRole &nodeRole(const ClusterFile &file, const Node &node);

/// Whether it is a node that the proxy sends users to.
bool servesUsers(const TargetSettings &node);
/// The same, but false for a generic node beside those of the cluster's own product.
bool countsForUsers(const ClusterFile &file, TargetId target);
/// How many count for users.
std::size_t servingNodeCount(const ClusterFile &file);
/// Whether they have the same product and role, so that they can be compared.
bool arePeers(const TargetSettings &a, const TargetSettings &b);
/// Whether one does the other's job while it is away.
bool standsIn(const TargetSettings &a, const TargetSettings &b);
/// Roles are changed in ascending order. 0 without a role.
int roleOrder(const TargetSettings &node);

} // namespace rollcall
