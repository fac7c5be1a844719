// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/Unescape.h"

namespace rollcall {

/// The end of a user's or domain's name in any script, without the dot that ends a sentence.
qsizetype endOfUnicodeName(QByteArrayView text, qsizetype begin);

/// The e-mail address whose `@` or `%40` stands at `sign`; empty if there is none.
TextRange mailAround(QByteArrayView text, qsizetype sign);

} // namespace rollcall
