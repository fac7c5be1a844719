// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"

namespace rollcall {

/// How one activity is doing on the whole cluster.
struct ActivityState
{
    enum class Level { Unknown, Ok, Slow, Failing };
    /// Why it lacks figures, or a level.
    enum class Lack {
        Nothing,
        Metrics,
        Attempts,
        Proof, ///< attempts are counted, but not whether they succeed. If the activity has `parts`, the logs may tell
        Successes ///< none lately, though there were attempts, or used to be
    };

    const Activity *type = nullptr;
    Level level = Level::Unknown;
    State state = State::Unknown;
    Lack lack = Lack::Nothing;
    std::optional<double> perMinute, failedShare, meanMs, connections;
    QDateTime lastSuccess;
    QDateTime lastSuccessRead; ///< when that was learnt
    QStringList witnesses;     ///< that would show its failure, as the report names them
};

/// Those of the cluster's products, in the order of their profiles. Judged by the confirmed findings.
std::vector<ActivityState> activitiesOf(const ClusterState &state);
/// The result of the canary's last attempt at it on this node; null if there was none. `hasWorked` is set with it.
const Outcome *canaryAttemptAt(const Activity &activity, const TargetFacts &facts, bool &hasWorked);

QString levelName(ActivityState::Level level);
QJsonArray toJson(const std::vector<ActivityState> &activities);
QString activityTitle(const Activity &activity, const Wording &wording = {});

} // namespace rollcall
