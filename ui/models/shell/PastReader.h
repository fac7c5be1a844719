// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/Job.h"
#include "report/IncidentSource.h"
#include "ui/models/OpenClusters.h"

namespace rollcall {

/// The incidents and procedures of a watched cluster or an opened recording.
struct ClusterPast
{
    std::shared_ptr<const IncidentSource> source; ///< never null
    std::vector<ProcedureCase> procedures;
};

// Both read in the background, and answer with nothing in it if no history is kept. Times are UTC in milliseconds.

/// Covers at least the time since `from`.
Job readPast(OpenClusters &clusters, ClusterKey key, qint64 from, std::function<void(ClusterPast &&)> done);
/// In the window's language.
Job readPeriod(OpenClusters &clusters, ClusterKey key, qint64 from, qint64 to,
               std::function<void(PeriodInput &&)> done);

} // namespace rollcall
