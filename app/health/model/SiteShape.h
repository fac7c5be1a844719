// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall {

/// Whether the only node is asked at the public address, so that the proxy answers for it while it is down.
bool isOnlyBehindProxy(const ClusterFile &file);

/// Whether users come to this target's address: the proxy's, or that of a lone server on the usual port.
bool isPublicAddress(const ClusterFile &file, TargetId target);
/// Whether the only node is asked at that address, so that a web server in front of it may be what answers.
bool isLoneAddress(const ClusterFile &file);

// These go by the last known facts, so that an outage does not change what kind of site it is.

/// Whether the node says that it has no licence.
bool runsUnlicensed(const TargetFacts &facts);
/// Whether a licence of this short name, such as `entry`, comes without the read-only roles.
bool isWithoutRoles(const QString &sku);
/// Whether the node has such a licence, or none.
bool lacksRoles(const TargetFacts &facts);
/// One server that is known not to be clustered, in a file that does not expect it to be.
bool isSingleServer(const ClusterState &state);
bool isSingleServer(const ClusterFile &file, const TargetSettings &node, const TargetFacts &facts);
/// A single server whose edition has no metrics.
bool isFreeServer(const ClusterState &state);

} // namespace rollcall
