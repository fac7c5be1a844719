// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Rules.h"

namespace rollcall {

/// Marks the findings of nodes that must not be started, so that no advice says to. See RestartRisk.
void markPendingMigrations(const RuleInput &input, Findings &findings);

} // namespace rollcall
