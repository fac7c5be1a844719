// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace rollcall {

/// Gives the widgets that paint themselves a role, and makes up for what Qt's own do not tell a screen reader. Applies
/// to all windows of the application. Further calls do nothing.
void installAccessibility();

} // namespace rollcall
