// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall {

/// Saves where the goroutines of sick nodes pile up, because a restart destroys that evidence. Each dump is written
/// once, to `JOURNAL.goroutines-NODE-TIME.json`; one that cannot be written is tried again with the next state.
Result<void> saveGoroutines(const ClusterState &state, const QString &journal);

} // namespace rollcall
