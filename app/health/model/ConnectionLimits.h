// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall {

/// Its key in MetricsFact::series.
inline constexpr QLatin1StringView ServerConnections("db_server_connections");

/// All clients of a database server, whereas DatabaseFact::connections may count only those of one role or database.
inline double serverConnections(const TargetFacts &server)
{
    return server.metrics ? server.metrics->value.series.value(ServerConnections) : 0;
}

/// Likewise for DatabaseFact::available.
inline int serverConnectionLimit(const DatabaseFact &status)
{
    const auto count = [&status](const char *name) {
        return std::clamp(status.settings.value(QLatin1StringView(name)).toInt(), 0, 1'000'000);
    };
    return count("max_connections") - count("superuser_reserved_connections") - count("reserved_connections") -
           count("rds.rds_superuser_reserved_connections");
}

/// The name of the role or database that DatabaseFact::limitedBy stands for.
inline QString limitedName(const ClusterFile &file, const DatabaseFact &status)
{
    return status.limitedBy == u"role" ? status.limitedName : file.databaseName();
}

} // namespace rollcall
