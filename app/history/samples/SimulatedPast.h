// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/ClusterState.h"
#include "history/samples/Series.h"

namespace rollcall {

/// An hour of made-up samples around the present figures, so that the charts of the built-in cluster are not empty.
std::vector<Sample> simulatedPast(const ClusterState &state);
/// The same for activities, requests and CPU time, which need a second reading. Nothing fails in it.
std::vector<Sample> simulatedRates(const ClusterState &state);

} // namespace rollcall
