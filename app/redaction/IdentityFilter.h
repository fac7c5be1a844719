// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/Identities.h"
#include "redaction/WordComparison.h"
#include "redaction/WordEnds.h"

namespace rollcall {

bool isTopLevelDomain(QByteArrayView label);

/// Whether the text before `at`, which must be at least 3, may announce a host.
Q_ALWAYS_INLINE bool mayAnnounceIdentity(QByteArrayView text, qsizetype at)
{
    const char last = text[at - 1];
    const char beforeLast = text[at - 2];
    if (last == ' ') // tcp, udp, lookup, Suspect, Marking
        return beforeLast == 'p' || (beforeLast == 't' && text[at - 3] == 'c') ||
               (beforeLast == 'g' && hasEnding(text.first(at), "king "));
    return last == '(' && beforeLast == 'p'; // tcp(
}

/// A quick check that rules out most words of plain text. It must accept everything that identityIn() finds there.
/// `labelEnd`: the end of the letters and digits that the word begins with.
Q_ALWAYS_INLINE bool mayContainIdentity(QByteArrayView text, TextRange word, qsizetype labelEnd,
                                        const LearntNames &names)
{
    const auto [begin, end] = word;
    if (begin < 3 || end == text.size() || mayAnnounceIdentity(text, begin))
        return true;
    const char next = text[end];
    if (next == '@' || next == '+' || next == '%' || (next == ':' && end - begin <= 4))
        return true;
    if (names.at(text, begin).size > 0)
        return true;
    constexpr int LabelsOfAddress = 4;
    for (int labels = 2; labelEnd + 1 < end; ++labels) {
        const qsizetype at = labelEnd + 1;
        if (labels == LabelsOfAddress || names.at(text, at).size > 0)
            return true;
        labelEnd = quickEndOf<Letter | Digit>(text, at);
        if (text[at - 1] == '.' && is(text[at], Letter) && isTopLevelDomain(text.sliced(at, labelEnd - at)))
            return true;
    }
    return false;
}

} // namespace rollcall
