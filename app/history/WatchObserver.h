// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "health/model/Observation.h"
#include "health/tracking/Climb.h"
#include "probe/ProbeSpec.h"

namespace rollcall {

class IncidentTracker;

/// Receives everything that goes through a watch. Implemented by the history. Called on the watch's thread, so
/// implementations must not block.
class WatchObserver
{
public:
    virtual ~WatchObserver() = default;
    /// An answer and its meaning. The caller may move from the answer afterwards, so copy what is needed.
    virtual void answered(const Answer &answer, const Observation &observation, const QString &target) = 0;
    /// An observation without an answer, such as the canary's.
    virtual void observed(const Observation &observation, const QDateTime &utc, const QString &target) = 0;
    /// A new snapshot.
    virtual void published(const ClusterStatePtr &state) = 0;
    /// The current goroutine history of a target; sent occasionally, after a snapshot.
    virtual void remembered(const GoroutineTracker &, const QDateTime &, const QString &) {}
    /// The tracker that it feeds with the snapshots. Null: the watch keeps one itself.
    virtual IncidentTracker *tracker() { return nullptr; }
};

} // namespace rollcall
