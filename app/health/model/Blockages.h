// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/DatabaseFact.h"

namespace rollcall {

/// Groups the waits of a new reading by their root. Waiters time out and others take their place, so a blockage that
/// the last reading had too keeps its beginning.
void extendBlockages(DatabaseTrail &trail, const DatabaseFact &next, TimePoint at);

bool isLasting(const Blockage &blockage);
/// Whether they have lastingly waited for a synchronous replica.
bool doCommitsWait(const DatabaseTrail &trail);
/// Whether statements pile up or have given up.
bool isHarmful(const Blockage &blockage);
bool hasLastingLock(const DatabaseTrail &trail);

} // namespace rollcall
