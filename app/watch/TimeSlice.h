// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"

namespace rollcall {

/// No event on the main thread may take more than 8 ms; the rest of that time is for the work between slices.
inline constexpr Milliseconds LongestSlice{3};

} // namespace rollcall
