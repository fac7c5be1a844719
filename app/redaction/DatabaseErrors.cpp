// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/DatabaseErrors.h"

#include "redaction/TextKinds.h"
#include "redaction/WordComparison.h"

#include <algorithm>

namespace rollcall {

TextRange valueOfPostgresKey(QByteArrayView text, qsizetype sign, bool (*isWanted)(QByteArrayView))
{
    if (charIn(text, sign - 1) != ')' || charIn(text, sign + 1) != '(')
        return {};
    qsizetype columns = sign - 1;
    while (columns > 0 && (is(text[columns - 1], Word | Quote) || QByteArrayView(", :)").contains(text[columns - 1])))
        --columns;
    if (!isWanted(text.sliced(columns, sign - 1 - columns)))
        return {};
    constexpr qsizetype Longest = 4096;
    const qsizetype begin = sign + 2;
    const qsizetype limit = std::min(text.size(), begin + Longest);
    qsizetype end = begin;
    while (end < limit && text[end] != '\n' && text[end] != '"' &&
           (text[end] != ')' || is(charIn(text, end + 1), Letter | Digit)))
        ++end;
    return {begin, end};
}

TextRange valueOfMysqlKey(QByteArrayView text, qsizetype quote, bool (*isWanted)(QByteArrayView))
{
    constexpr std::string_view Middle = "' for key '";
    if (charIn(text, quote) != '\'')
        return {};
    const qsizetype end = endBefore(Quote, text, quote + 1);
    if (!beginsWith(text.sliced(end), Middle))
        return {};
    const qsizetype key = end + qsizetype(Middle.size());
    return isWanted(text.sliced(key, endOf(Word, text, key) - key)) ? TextRange{quote + 1, end} : TextRange();
}

} // namespace rollcall
