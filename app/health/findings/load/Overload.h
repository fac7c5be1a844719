// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Rules.h"

namespace rollcall {

/// A flood of requests that slows everything down; after healthRules().
std::span<const Rule> overloadRules();

} // namespace rollcall
