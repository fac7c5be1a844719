// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall {

/// Its key in DatabaseFact::settings.
inline constexpr QLatin1StringView StandbyNames("synchronous_standby_names");
/// Present in DatabaseFact::settings while `synchronous_standby_names` asks for more replicas than are connected.
inline constexpr QLatin1StringView UnmetStandbyNames("synchronous_standby_names.unmet");

/// The address under which a replica is expected among the senders of its source.
inline QString serverAddress(const TargetSettings &settings, const TargetFacts &facts)
{
    return facts.peerAddress.isEmpty() ? settings.url.host() : facts.peerAddress;
}

/// Whether the name has led to another server than last time. A restarted one cannot have been running then.
inline bool isAnotherServer(const TargetFacts &facts, const DatabaseFact &next)
{
    const DatabaseTrail &trail = facts.databaseTrail;
    if (!facts.database || trail.started == 0 || next.started == 0 || next.started == trail.started)
        return false;
    return next.address != trail.address || next.started + 1 < facts.database->value.now;
}

} // namespace rollcall
