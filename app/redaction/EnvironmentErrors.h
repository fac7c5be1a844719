// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/Unescape.h"

namespace rollcall {

/// What Compose, Docker or systemd repeat of a file of variables that they cannot read. Any part of such a file may be
/// a password. `word` is followed by a blank and a quote. Empty if it announces nothing of the kind.
TextRange quotedFromEnvironment(QByteArrayView text, TextRange word);

} // namespace rollcall
