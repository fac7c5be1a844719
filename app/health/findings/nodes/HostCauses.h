// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Rules.h"

namespace rollcall {

/// Adds Evidence::host to a node that is down, and holds the causes from logs against what the node does now.
void addHostCauses(const RuleInput &input, Findings &findings);

} // namespace rollcall
