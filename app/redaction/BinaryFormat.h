// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

namespace rollcall {

/// Formats in which text cannot be replaced without breaking the file, or cannot be seen at all.
enum class BinaryFormat { None, Gzip, Sqlite, Other };

/// How many bytes binaryFormatOf() looks at.
inline constexpr qsizetype LongestSignature = 16;

/// Tells the format by the signature at the start of a file. Anything else counts as text, even with garbage in it.
BinaryFormat binaryFormatOf(QByteArrayView start);

} // namespace rollcall
