// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/TextKinds.h"

// Passwords that are recognised by looking back at the text before them.

namespace rollcall {

/// Whether a quote stands in the middle of a word, such as a password in a data source.
inline bool isQuoteInWord(QByteArrayView text, qsizetype begin, qsizetype end)
{
    const auto isOfWord = [](char c) {
        return c != '\0' && !is(c, Blank | EndsValue) && c != ':' && c != '=' && c != '[' && c != ']';
    };
    return isOfWord(charIn(text, begin - 1)) && isOfWord(charIn(text, end));
}

/// Whether the address of a MySQL data source starts there: `@tcp(`, `@unix(` or `@(`.
bool isDataSourceAddress(QByteArrayView text, qsizetype at);

bool isHostWithPort(QByteArrayView text, qsizetype at);

/// The start of the password in `user:password` before that address, even if it contains blanks; -1: none.
qsizetype dataSourcePasswordBefore(QByteArrayView text, qsizetype address);

/// The start of the value, if the word `password` from `begin` to `end` is part of a netrc entry; otherwise -1.
qsizetype netrcPasswordAfter(QByteArrayView text, qsizetype begin, qsizetype end);

} // namespace rollcall
