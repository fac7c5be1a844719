// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Rules.h"

namespace rollcall {

/// `config.mismatch` by the settings that the servers show. Their hashes only add what cannot be read.
void ruleConfig(const RuleInput &input, Findings &findings);
/// The same by the settings files of products that show none.
void ruleSettingsFiles(const RuleInput &input, Findings &findings);

} // namespace rollcall
