// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

#include <span>

namespace rollcall {

/// Names in DatabaseFact::unread, as in `status.sql`.
namespace statusPart {
inline constexpr QLatin1StringView Origin("origin");
inline constexpr QLatin1StringView Replication("replication");
inline constexpr QLatin1StringView Connections("connections");
inline constexpr QLatin1StringView Locks("locks");
inline constexpr QLatin1StringView Tables("tables");
} // namespace statusPart

/// The current status of a database server; null if it could not be read. Parts of it may be unknown.
const DatabaseFact *statusOf(const TargetFacts &server);
/// Also null if that part is unknown.
const DatabaseFact *statusOf(const TargetFacts &server, QLatin1StringView part);
/// Also null if a part is unknown that a failover rests on.
const DatabaseFact *failoverStatusOf(const TargetFacts &server);

/// Whether administrators can log in to the hosts of a database with this DatabaseFact::manager.
bool offersShell(const QString &manager);
/// Whether two names lead to one server.
bool isSameServer(const TargetFacts &one, const TargetFacts &other);

std::span<const TargetStatePtr> databasesOf(const ClusterState &state);
/// Null if there is no such server.
const TargetState *databaseNamed(const ClusterState &state, const QString &name);
/// The first server that is known to be a primary; null if none is.
const TargetState *primaryOf(const ClusterState &state);
/// `primary`, `replica`, or empty if unknown.
QString databaseRole(const TargetFacts &server);

bool isPrimaryOf(const TargetFacts &primary, const TargetFacts &replica);

struct ReplicaLag
{
    double bytes = 0;
    Milliseconds seen{0};    ///< how long the first missing byte is known to have existed
    bool mayBeOlder = false; ///< it was there at the primary's first reading
};

/// What a replica at `position` lacked at that time. Later writes of the primary do not count.
ReplicaLag lagBehind(const TargetFacts &primary, double position, TimePoint at);

/// The session at the root of the chain that this one waits in. Of several roots, the one with the oldest transaction.
DatabaseFact::Session rootBlocker(const DatabaseFact &server, const DatabaseFact::Wait &wait);
/// `alice, psql, 10.0.0.7, idle in transaction`
QString sessionSummary(const DatabaseFact::Session &session);
/// `16 MB`
QString byteSize(double bytes);

/// These run before the new reading replaces the old one in `facts`.
void extendTrail(TargetFacts &facts, const DatabaseFact &next, TimePoint at);
/// Returns whether the rules should look at the figures.
bool extendTrail(TargetFacts &facts, const MetricsFact &next, TimePoint at);
bool isNearlyFull(const PoolFigures &pool);

} // namespace rollcall
