// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/ClusterState.h"

namespace rollcall {

/// The node's rows in the proxy's statistics: by `proxyName`, else by its name or address. One for each backend that
/// has it, unless the file names the backend.
std::vector<BalancerFact::Server> balancerRows(const BalancerFact &statistics, const ClusterFile &file, TargetId node);
bool getsNewClients(const BalancerFact::Server &server);
/// The status, with the weight if that contradicts it.
QString balancerStatus(const BalancerFact::Server &server);

/// `proxy.kind`. If the file has none: `manual` for software other than nginx, else `nginx`.
QString proxyKindOf(const ClusterFile &file, const QString &software);
QString proxyKindOf(const ClusterState &state);

} // namespace rollcall
