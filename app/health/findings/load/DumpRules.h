// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Rules.h"

namespace rollcall {

/// Where the goroutines of a node wait, by its last dumps. After all rules on goroutines and databases.
std::span<const Rule> dumpRules();

} // namespace rollcall
