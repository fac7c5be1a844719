// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/Unescape.h"

// Secrets that Mattermost puts into links and log entries without a name that says so.

namespace rollcall {

/// Ids have this many letters and digits, and tokens for one use have more.
inline constexpr qsizetype MattermostIdSize = 26;

/// Whether its form or the words around it say that an id grants access: `for incoming webhook …`, `Token with value
/// …`.
bool isSecretId(QByteArrayView text, TextRange id);

/// Whether this parameter of a link is an invitation, a login, an OAuth code or the key to a public file. Its value
/// starts at `value`.
bool isSecretParameter(QByteArrayView text, TextRange name, qsizetype value);

/// The start of a secret value in `config set NAME VALUE`, if `set` stands at `at`; otherwise -1.
qsizetype secretSettingAfter(QByteArrayView text, qsizetype at);

} // namespace rollcall
