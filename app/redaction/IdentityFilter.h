// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/Identities.h"
#include "redaction/WordEnds.h"

namespace rollcall {

bool isTopLevelDomain(QByteArrayView label);

/// Whether these may be the last two bytes of a text that announces a host or user.
Q_ALWAYS_INLINE bool mayAnnounceIdentity(char beforeLast, char last)
{
    if (last == '"' || last == '\'') // user "joe"
        return beforeLast == ' ' || beforeLast == '\\';
    if (last == ' ') // Suspect, Marking, tcp, lookup
        return beforeLast == 't' || beforeLast == 'g' || beforeLast == 'p';
    return (last == '/' && beforeLast == 'e') || (last == '(' && beforeLast == 'p'); // /home/, tcp(
}

/// A quick check that rules out most words of plain text. It must accept everything that identityIn() finds there.
Q_ALWAYS_INLINE bool mayContainIdentity(QByteArrayView text, qsizetype begin, qsizetype end, const LearntNames &names)
{
    if (begin < 2 || end == text.size() || mayAnnounceIdentity(text[begin - 2], text[begin - 1]))
        return true;
    const char next = text[end];
    if (next == '@' || next == '+' || next == '%' || (next == ':' && end - begin <= 4))
        return true;
    constexpr int LabelsOfAddress = 4;
    qsizetype at = begin;
    for (int labels = 1; labels < LabelsOfAddress && names.at(text, at).size == 0; ++labels) {
        const qsizetype labelEnd = quickEndOf<Letter | Digit>(text, at);
        if (text[at - 1] == '.' && is(text[at], Letter) && isTopLevelDomain(text.sliced(at, labelEnd - at)))
            return true;
        at = labelEnd + 1;
        if (at >= end)
            return false;
    }
    return true;
}

} // namespace rollcall
