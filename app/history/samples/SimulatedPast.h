// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "history/transfer/HistoryExcerpt.h"

namespace rollcall {

/// A made-up month that leads up to the present figures, so that the built-in cluster has a past to show.
HistoryExcerpt simulatedPast(const ClusterState &state);
/// Its activities, requests and CPU time, which need a second reading.
HistoryExcerpt simulatedRates(const ClusterState &state);

} // namespace rollcall
