// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

/// Ends the detail of a timeout on a new connection that the server accepted: the way there works.
inline constexpr QLatin1StringView AcceptedButSilent(", though it accepted the connection");

} // namespace rollcall
