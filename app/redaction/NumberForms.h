// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/TextKinds.h"

namespace rollcall {

/// The end of `2027-01-01 02:10:10.000`, if no word follows it directly; otherwise 0.
inline qsizetype endOfTimestamp(QByteArrayView text, qsizetype at)
{
    for (const char form : std::string_view("0000-00-00T00:00:00")) {
        const char c = charIn(text, at++);
        if (form == '0' ? !is(c, Digit) : c != form && (form != 'T' || c != ' '))
            return 0;
    }
    at = charIn(text, at) == '.' ? endOf(Digit, text, at + 1) : at;
    at += charIn(text, at) == 'Z' ? 1 : 0;
    return is(charIn(text, at), EndsRun) ? at : 0;
}

inline int hexDigit(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    const char lower = static_cast<char>(c | 0x20);
    return lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : -1;
}

/// The number in these hexadecimal digits; -1: there are others or too few.
inline int hexNumber(QByteArrayView text, qsizetype at, qsizetype digits)
{
    if (at + digits > text.size())
        return -1;
    int number = 0;
    for (qsizetype i = at; i < at + digits; ++i) {
        const int digit = hexDigit(text[i]);
        if (digit < 0)
            return -1;
        number = number << 4 | digit;
    }
    return number;
}

} // namespace rollcall
