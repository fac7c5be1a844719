// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/Diagnosis.h"
#include "diagnosis/UserImpact.h"
#include "incidents/Incident.h"

namespace rollcall {

/// Stores the problem with its incident. The worst impact and the fullest evidence stay, because mending destroys them.
/// Returns whether it has more to tell than before.
bool updateStory(Incident &incident, const ClusterState &state, const Problem &problem, UserImpact impact);
/// Of its worst moment.
UserImpact::Level worstLevelOf(const Incident &incident);

/// The current problem that has one of the incident's faults; null if there is none.
const Problem *problemOf(const Incident &incident, const ClusterFile &file, const Diagnosis &diagnosis);

} // namespace rollcall
