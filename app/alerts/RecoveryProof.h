// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "incidents/Incident.h"

namespace rollcall {

/// What shows in this state that the incident is over, as a sentence in English. Empty if nothing does.
QString proofOfRecovery(const ClusterState &state, const Incident &incident);

} // namespace rollcall
