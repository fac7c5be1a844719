// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/Identities.h"
#include "redaction/Logins.h"
#include "redaction/TextKinds.h"
#include "redaction/Unescape.h"

#include <vector>

namespace rollcall {

/// Why a text is hidden: the program holds it, its name says so, or it looks like it. The first one counts.
enum class HiddenBy { Known, Name, Pattern, Identity };

/// A range of text to be replaced.
struct HiddenRange
{
    qsizetype begin = 0;
    qsizetype end = 0;
    HiddenBy by = HiddenBy::Pattern;
    QByteArrayView quote = {}; ///< to be put around the mark where a number in JSON becomes a string
    bool isRest = false;       ///< its beginning was found in a previous block, and has its mark there
    Pseudonyms::Kind kind = Pseudonyms::Kind::Host; ///< of an identity
};

inline constexpr QByteArrayView MarkBegin = "«hidden:";
inline constexpr QByteArrayView MarkEnd = "»";

/// Where a SecretScan stands, and what its readers share about the text before that place.
struct ScanCursor
{
    QByteArrayView text;
    std::vector<HiddenRange> *found = nullptr;
    const LearntNames *names = nullptr;
    bool isLast = false;
    qsizetype at = 0;
    uint open = 0;           ///< one bit for each layer of escapes in which a string is open
    TextRange name;          ///< the last word
    bool isNamed = false;    ///< followed only by blanks, quotes and brackets so far
    bool hasEscapes = false; ///< in that name
    bool isPair = false;     ///< the value of `name` was a name that means a secret; `value` follows
    qsizetype login = -1;    ///< where the user of a URL may start
    qsizetype password = -1; ///< after the first colon of a run

    bool stands(const char *sign, qsizetype place) const
    {
        return charAt(place) == *sign && text.sliced(place).startsWith(sign);
    }
    char charAt(qsizetype place) const { return charIn(text, place); }
    QByteArrayView between(qsizetype begin, qsizetype end) const { return text.sliced(begin, end - begin); }

    bool takeMark();
    qsizetype backslashesBefore(qsizetype place) const;
    bool isInWord(qsizetype begin, qsizetype end) const;
    TextRange stringAt(qsizetype place) const;
    bool isAtLineStart(qsizetype place) const;
    bool endsString(qsizetype quote) const;
    qsizetype endOfString(qsizetype begin, char quote, int layer) const;
    bool closesOpenString(qsizetype quote) const;
    bool isLineBreak(qsizetype backslashes, qsizetype end) const;
    void endRun() { login = password = -1; }
};

/// The number of backslashes that end there.
inline qsizetype ScanCursor::backslashesBefore(qsizetype place) const
{
    qsizetype begin = place;
    while (begin > 0 && text[begin - 1] == '\\')
        --begin;
    return place - begin;
}

inline bool ScanCursor::isInWord(qsizetype begin, qsizetype end) const
{
    return isQuoteInWord(text, begin, end);
}

} // namespace rollcall
