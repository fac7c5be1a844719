// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "history/samples/Series.h"

#include <vector>

namespace rollcall {

/// Names of the series that mean the same for every product. All others keep the product's name for them.
namespace figures {
inline const QString Goroutines = QStringLiteral("goroutines");
inline const QString Threads = QStringLiteral("threads");
inline const QString Latency = QStringLiteral("latency_ms"); ///< of the request to the url itself
inline const QString ClockOffset = QStringLiteral("clock_offset_ms");
inline const QString HealthScore = QStringLiteral("health_score");
inline const QString Websockets = QStringLiteral("websockets");
inline const QString UsersRequests = QStringLiteral("user_requests_total"); ///< without those of monitors
inline const QString UsersErrors = QStringLiteral("user_errors_total");     ///< those of them with a server error
inline const QString Delivery = QStringLiteral("delivery_ms");              ///< slowest canary message to this node
inline const QString Cpu = QStringLiteral("cpu_seconds_total");

inline const QString Cores = QStringLiteral("cpu_cores"); ///< that the process may use
/// Followed by its id, the target of an activity's series, which cover the whole cluster.
inline const QString OfActivity = QStringLiteral("activity:");
inline const QString Attempted = QStringLiteral("attempts_per_minute");
inline const QString Succeeded = QStringLiteral("successes_per_minute");
inline const QString Failed = QStringLiteral("failed_percent");
inline const QString MeanTime = QStringLiteral("mean_time_ms");

bool isCounter(const QString &metric);
} // namespace figures

/// All figures of a target in one observation. Names that end in `_total` are counters, which only
/// decrease with a restart.
std::vector<Sample> figuresOf(const Observation &observation, const QString &target, qint64 at);
/// The figures of the activities, once in each interval. `before` is the time of the previous state; invalid: none.
std::vector<Sample> activityFigures(const ClusterState &state, const QDateTime &before);

} // namespace rollcall
