// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>

namespace rollcall::fuzz {

/// The bytes that the time limit of the current input is measured by: its size, unless the target makes more of it and
/// says so here.
inline std::size_t processedBytes = 0;

} // namespace rollcall::fuzz
