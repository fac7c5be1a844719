// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace rollcall {

/// A translatable text with named arguments: `{nodes} is down: {reason}`.
struct Text
{
    const char *one = nullptr;  ///< source text for translators; the English singular
    const char *many = nullptr; ///< English plural; null: same as `one`
};

} // namespace rollcall
