// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Text in a string of JSON, which may itself be in a string, and so on. `open` has one bit for each layer in which a
// string is open.
#pragma once

#include <QByteArray>
#include <algorithm>
#include <bit>

namespace rollcall {

/// The layer of a quote behind so many backslashes. Each layer doubles them and adds one; any others before these
/// belong to the text.
inline int layerOf(qsizetype backslashes)
{
    return std::min(std::countr_one(static_cast<quint64>(backslashes)), 31);
}

/// The end of the line break at `at`, whether raw or escaped; `at` if there is none.
qsizetype endOfLineBreak(QByteArrayView text, qsizetype at, quint64 open);

/// Skips white space, including escaped line breaks and tabs.
qsizetype endOfEscapedBlanks(QByteArrayView text, qsizetype at, quint64 open);

/// Qt reads JSON with raw line breaks in its strings, but for the scan a string ends with its line, so it would hide
/// the closing quote. Returns such JSON with those line breaks escaped, and anything else as it is.
QByteArray withEscapedLineBreaks(const QByteArray &bytes);

} // namespace rollcall
