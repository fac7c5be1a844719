// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

/// How a gateway's failed traffic port is described in Component::message: a reason, then `Suffix`. The catalogue words
/// the finding by it, and histories store it, so the texts must not change.
namespace rollcall::apiTraffic {

inline constexpr int Port = 8243; ///< without the node's offset
inline constexpr QLatin1StringView Suffix(": API traffic");
inline constexpr QLatin1StringView Hangs("accepts connections but does not answer");

} // namespace rollcall::apiTraffic
