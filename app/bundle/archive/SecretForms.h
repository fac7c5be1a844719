// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Secret.h"

#include <vector>

namespace rollcall {

/// One way in which a secret can be written, ready to be compared with folded text.
struct SecretForm
{
    Secret folded;   ///< of the secret's first characters; at least ShortestForm bytes
    double rest = 0; ///< length of the whole secret in this form, in relation to `folded`
};

/// What must be left of a secret of eight characters once its blanks and backslashes are dropped.
inline constexpr qsizetype ShortestForm = 5;
inline constexpr qsizetype LongestForm = 48;

/// All forms of the first 16 characters of a secret: as text, in base64 at each alignment, hexadecimal and UTF-16.
/// Escapes need no form, they are removed from the text. A scheme (`Bearer`) is no part of the secret, and of keys and
/// signed tokens a part is taken that is not the same in all of them. Empty if the secret is too short.
std::vector<SecretForm> formsOf(const Secret &secret);

/// Without a scheme such as `Bearer`; of `Basic` the password.
Secret withoutScheme(const Secret &secret);

} // namespace rollcall
