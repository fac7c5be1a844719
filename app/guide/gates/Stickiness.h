// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall::gates {

// A proxy that binds each address to one node (`ip_hash`) looks, from one computer, like one that has only that node.

/// The key of stickyNodeOf() in the values of a request, which the journal and the rollback carry on.
constexpr QLatin1StringView StickyNode("stickyNode");
/// The node that all recent connections through the proxy reached although others are up. Empty: there is none.
QString stickyNodeOf(const ClusterState &state);
/// Whether connections alternate between nodes more often than draining explains.
bool isProxySpreading(const ClusterState &state);
/// Whether the cluster file says that the proxy is meant to leave nodes out.
bool isStickyOnPurpose(const ClusterFile &file);

} // namespace rollcall::gates
