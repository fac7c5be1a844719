// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QIODevice>

namespace rollcall {

/// The comment of a bundle's archive: the SHA-256 of everything before it, in lower-case hexadecimal.
inline constexpr qint64 SealSize = 64;

/// Leaves the position at the comment. Empty if the archive is shorter, or cannot be read.
QByteArray sealOf(QIODevice &archive);

} // namespace rollcall
