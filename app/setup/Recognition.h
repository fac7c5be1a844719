// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/NetResult.h"
#include "setup/PastedNodes.h"

#include <QUrl>

namespace rollcall {

namespace gossip {
struct Reply;
}

/// The URLs that an address may stand for, likeliest first; never empty. `sibling` is a known node of the same cluster,
/// or empty.
QList<QUrl> urlsToTry(const PastedNode &node, const QUrl &sibling);
/// Paths whose answers tell the products apart, starting with the one that fits the port.
QStringList recognitionPaths(int port);
/// The product that gave this answer, or empty. A status of 200 proves nothing, because web apps answer any path.
QString recognisedProduct(const HttpResult &answer);
/// Whether the answer shows signs of a load balancer. `isProxied`: this computer's proxy may have added headers.
bool showsBalancer(const HttpResult &answer, bool isProxied);

/// What a server tells anybody of its licence.
struct LicenceMark
{
    bool isMissing = false;
    bool lacksRoles = false; ///< the read-only ones
    bool lacksCluster = false;
};
/// Any answer shows a missing licence, but only that of `license/client` shows what a licence lacks.
LicenceMark licenceIn(const HttpResult &answer);

/// The nodes that a load balancer names in headers or cookies.
std::vector<PastedNode> nodesBehind(const HttpResult &answer);
/// The members that have not left, ordered by address.
std::vector<PastedNode> nodesIn(const gossip::Reply &reply);
/// Whether an address that `source` named may be contacted. A remote server must not direct requests at this computer
/// or at link-local services.
bool mayFollow(const QString &source, const QString &named);

} // namespace rollcall
