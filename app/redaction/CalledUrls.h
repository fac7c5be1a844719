// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/TextSource.h"
#include "redaction/Unescape.h"

// Any service may put its key anywhere in a URL, so one that a server called keeps only its scheme, host and port.

namespace rollcall {

/// What follows the host of the URL at `begin`. Empty if the server did not call it, and empty at the URL's end if it
/// is known to be harmless. `host` equals `begin` if there is no scheme.
TextRange privatePartOfUrl(QByteArrayView text, qsizetype begin, qsizetype host, TextSource source);

} // namespace rollcall
