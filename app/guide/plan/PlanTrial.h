// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Plan.h"

namespace rollcall {

/// Takes the version of PostgreSQL from the trial's backup, unless the database tells it or the backup is another's.
void learnFromTrial(ClusterFacts &facts, const TrialResult &trial, const ClusterState &state);
/// Makes it the plan's trial if it tried the first stage on this cluster's schema, or adds the reason why not. A
/// failure also counts if either schema is unknown.
void weighTrial(Plan &plan, const TrialResult &trial, const ClusterState &state);

/// Warns if the cluster's last trial failed, and would count for this plan.
void recallTrial(Plan &plan, const TrialResult &last, const ClusterState &state);
/// Where the last trial of a cluster is kept, for the window and the commands alike. `cluster`: its file, or else its
/// name.
QString keptTrialPath(const QString &folder, const QString &cluster);
/// Without a trial, it removes the file. The error begins with the path.
Result<void> keepTrialAt(const QString &path, const std::optional<TrialResult> &trial);

/// The plan's trial if it went through and covers the whole path; otherwise null.
const TrialResult *measurementOf(const Plan &plan);

/// The migrations of a trial that block reads, or those that block only writes.
struct BlockedTime
{
    bool blocksReads = false;
    double seconds = 0;
    QStringList tables = {}; ///< those that account for most of the time, longest first
};
/// At most one of each kind, the longer first.
std::vector<BlockedTime> blockedTimesOf(const TrialResult &trial);

/// Like remarkOnLocks(), but from what was measured.
void remarkOnMeasuredLocks(Plan &plan, const TrialResult &trial);

} // namespace rollcall
