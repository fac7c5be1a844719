// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/Incident.h"

namespace rollcall {

class ClusterHistory;
class SeriesSource;
class Watch;

/// Gives a new watch the stored goroutine values of previous days, which are the baseline for detecting
/// climbs. They arrive asynchronously, in batches of nodes, unless the watch is gone by then. The watch also
/// passes them on to a recording.
void loadGoroutineBaseline(ClusterHistory &history, Watch &watch);
/// The same from any source. Periods in which `incidents` report a climb are excluded from the baseline.
void loadGoroutineBaseline(SeriesSource &series, const std::vector<Incident> &incidents, Watch &watch);

/// The same from the cluster's Prometheus, each time that becomes readable. `history` has the incidents, and may be
/// null.
void learnFromPrometheus(Watch &watch, ClusterHistory *history);

} // namespace rollcall
