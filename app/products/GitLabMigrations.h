// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/TargetFacts.h"
#include "products/ProbeBuilder.h"

#include <QJsonArray>

/// GitLab's batched background migrations, from its API or its database.
namespace rollcall::gitlab {

/// One on-demand probe for each database, without the token. All nodes give the same list, so only one gets them.
std::vector<probes::Question> migrationProbes(const ClusterFile &file, const probes::Target &target);
inline bool listsMigrations(const ProbeSpec &probe)
{
    return probe.id.startsWith(u"background.");
}
bool areMigrationsDue(const QString &probe, const TargetFacts &node);
/// Only administrators get the list, so an answer without it is no fault.
void readMigrationList(const HttpResult &http, Observation &observation);
BackgroundMigrationsFact migrationsIn(const QJsonArray &rows, bool isComplete);

} // namespace rollcall::gitlab
