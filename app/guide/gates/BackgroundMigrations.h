// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/gates/Gate.h"

namespace rollcall {

/// By the last lists of the database and the nodes. Any of them can forbid an upgrade, but only a complete one can
/// allow it.
GateResult judgeBackgroundMigrations(const ClusterState &state);

} // namespace rollcall
