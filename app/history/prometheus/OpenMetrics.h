// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "incidents/Incident.h"
#include "incidents/Maintenance.h"

namespace rollcall {

/// States, findings, open incidents and probe timings in the OpenMetrics format. All are gauges, which makes the text
/// valid in Prometheus's older format, too.
QByteArray openMetricsOf(const ClusterState &state, const std::vector<Incident> &incidents,
                         const std::vector<MaintenanceWindow> &windows = {});

} // namespace rollcall
