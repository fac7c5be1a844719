// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/ScanCursor.h"

#include "redaction/JsonLayers.h"

#include <algorithm>
#include <bit>

namespace rollcall {

namespace {

qsizetype sizeOfEscape(int layer)
{
    return (qsizetype{1} << layer) - 1;
}

} // namespace

/// Makes a name of the mark that ends here: what was hidden before may have been a name that means a secret.
bool ScanCursor::takeMark()
{
    const qsizetype begin = name.begin - MarkBegin.size();
    if (!isNamed || begin < 0 || !stands(MarkEnd.data(), at) || !text.sliced(begin).startsWith(MarkBegin))
        return false;
    at += MarkEnd.size();
    name = {begin, at};
    return true;
}

/// The inside of the quoted string that starts there.
TextRange ScanCursor::stringAt(qsizetype place) const
{
    const qsizetype quote = endOfBackslashes(text, place);
    if (charAt(quote) != '"' && charAt(quote) != '\'')
        return {};
    return {quote + 1, endOfString(quote + 1, charAt(quote), layerOf(quote - place))};
}

/// Whether only blanks and the signs of a list stand before this position in its line or string.
bool ScanCursor::isAtLineStart(qsizetype place) const
{
    constexpr qsizetype Most = 64;
    const qsizetype first = std::max<qsizetype>(0, place - Most);
    while (place > first && QByteArrayView(" \t-#;").contains(text[place - 1]))
        --place;
    const char before = charAt(place - 1);
    return place == 0 || before == '\n' || before == '"' ||
           (charAt(place - 2) == '\\' && (before == 'n' || before == 'r'));
}

/// Whether this quote, in an open string of its own layer, ends it and begins no other.
bool ScanCursor::endsString(qsizetype quote) const
{
    const int layer = layerOf(backslashesBefore(quote));
    const char next = charAt(quote + 1);
    return (open >> layer & 1U) != 0 &&
           (next == '\0' || is(next, Blank | Quote) || QByteArrayView(",:}];)&<").contains(next));
}

/// The end of a string that starts at `begin`, before the closing quote and its backslashes.
qsizetype ScanCursor::endOfString(qsizetype begin, char quote, int layer) const
{
    for (qsizetype place = begin; place < text.size(); ++place) {
        const char c = text[place];
        if (c != '"' && c != quote && c != '\n')
            continue;
        if (c == '\n')
            return place;
        const int its = layerOf(std::min(backslashesBefore(place), place - begin));
        const bool isEnd = c == quote && its == layer;
        if (isEnd && c == '\'' && place > begin && charAt(place + 1) == '\'') { // doubled in SQL and YAML
            ++place;
            continue;
        }
        if (isEnd || (c == '"' && (quote == '"' ? its < layer : closesOpenString(place))))
            return place - sizeOfEscape(its);
    }
    return text.size();
}

/// Whether this quote ends a string that was open before.
bool ScanCursor::closesOpenString(qsizetype quote) const
{
    return open != 0 && layerOf(backslashesBefore(quote)) < static_cast<int>(std::bit_width(open));
}

/// Whether backslashes that end there, followed by a letter, are a line break in one of the open strings.
bool ScanCursor::isLineBreak(qsizetype backslashes, qsizetype end) const
{
    const char letter = charAt(end);
    return (letter == 'n' || letter == 'r') && std::has_single_bit(static_cast<quint64>(backslashes)) &&
           std::bit_width(static_cast<quint64>(backslashes)) <= std::bit_width(open);
}

} // namespace rollcall
