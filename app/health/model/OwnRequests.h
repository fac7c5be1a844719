// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

/// With a handler's name, the probe of an observation that only says that Rollcall itself has called that handler.
inline constexpr QLatin1StringView OwnRequestPrefix("own:");

} // namespace rollcall
