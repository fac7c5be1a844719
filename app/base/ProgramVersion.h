// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace rollcall {

/// Rollcall's own version, such as "1.2.3". Safe to call in a signal handler.
const char *programVersion();

} // namespace rollcall
