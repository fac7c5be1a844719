// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace rollcall {

/// Ends the query of the canary's requests, for access logs that have no user agent.
inline constexpr char OwnMark[] = "rollcall=1";

} // namespace rollcall
