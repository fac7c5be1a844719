// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "incidents/Incident.h"

#include <QStringList>
#include <vector>

namespace rollcall {

/// A few incidents in the month before this watch began, oldest first. Their evidence has `madeUp`.
std::vector<Incident> simulatedIncidents(const ClusterState &state);
/// The ids of what users did in that month.
QStringList simulatedActivities(const ClusterFile &file);

} // namespace rollcall
