// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

namespace rollcall::fuzz {

using Target = int (*)(const std::uint8_t *, std::size_t);

/// The fuzz targets by name. Each enters itself before main(); see Target.cpp.in.
inline std::map<std::string, Target> &targets()
{
    static std::map<std::string, Target> all;
    return all;
}

} // namespace rollcall::fuzz
