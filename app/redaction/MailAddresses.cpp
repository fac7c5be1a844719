// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/MailAddresses.h"

#include "redaction/TextKinds.h"
#include "redaction/WordSet.h"

namespace rollcall {

namespace {

/// What follows an `@` in the names of files and systemd's units.
constexpr WordSet NoMailDomains{"service", "slice", "socket", "timer", "mount", "target", "scope",
                                "device",  "conf",  "png",    "jpg",   "svg",   "js",     "css"};

/// The size of a letter beyond ASCII, in UTF-8 or escaped; 0: none, or punctuation such as “ and «.
qsizetype sizeOfWideLetter(QByteArrayView text, qsizetype at)
{
    const auto first = uchar(charIn(text, at));
    const char second = charIn(text, at + 1);
    qsizetype size = 0;
    if (first == '\\' && second == 'u' && at + 6 <= text.size()) {
        const uint code = text.sliced(at + 2, 4).toUInt(nullptr, 16);
        size = code >= 0xc0 && QChar::isLetter(code) ? 6 : 0;
    } else if (first == '%') {
        size = second >= '8' && is(second, Letter | Digit) && is(charIn(text, at + 2), Letter | Digit) ? 3 : 0;
    } else if (first > 0xc2 && first < 0xef && first != 0xe2 && (first != 0xe3 || second != '\x80')) {
        size = first < 0xe0 ? 2 : 3;
        if (uchar(second) < 0x80 || uchar(charIn(text, at + size - 1)) < 0x80)
            size = 1; // Latin-1
    }
    return size;
}

/// The size of the last character before `end`, if it can be part of a mailbox; otherwise 0.
qsizetype sizeOfMailboxEnd(QByteArrayView text, qsizetype end)
{
    const char last = charIn(text, end - 1);
    if (uchar(last) >= 0x80 || charIn(text, end - 3) == '%' ||
        (charIn(text, end - 6) == '\\' && text[end - 5] == 'u')) {
        for (const qsizetype size : {6, 3, 2, 1}) {
            if (sizeOfWideLetter(text, end - size) == size)
                return size;
        }
        return hasEnding(text.first(end), "%2B") ? 3 : 0;
    }
    const char before = charIn(text, end - 2);
    if (before == '\\' || (charIn(text, end - 4) == '\\' && text[end - 3] == 'x')) // the rest of an escape
        return 0;
    return is(last, Word) || ((last == '+' || last == '\'') && is(before, Letter | Digit)) ? 1 : 0;
}

} // namespace

qsizetype endOfUnicodeName(QByteArrayView text, qsizetype begin)
{
    constexpr qsizetype Longest = 253;
    qsizetype end = begin;
    for (qsizetype at = begin, size = 1; size > 0 && at - begin < Longest; at += size) {
        const char c = charIn(text, at);
        size = is(c, Word) ? 1 : sizeOfWideLetter(text, at);
        if (size > 0 && c != '.' && c != '-')
            end = at + size;
    }
    return end;
}

TextRange mailAround(QByteArrayView text, qsizetype sign)
{
    if (charIn(text, sign) != '@' && !beginsWith(text.sliced(sign), "%40"))
        return {};
    const qsizetype domain = sign + (text[sign] == '@' ? 1 : 3);
    const qsizetype end = endOfUnicodeName(text, domain);
    const QByteArrayView name = text.sliced(domain, end - domain);
    const QByteArrayView ending = name.sliced(name.lastIndexOf('.') + 1);
    const bool isDomain = ending.size() >= 2 && ending.size() < name.size() && !NoMailDomains.contains(ending) &&
                          (!is(charIn(ending, endOf(Letter, ending, 0)), Word) || beginsWith(ending, "xn--"));
    if (!isDomain && !beginsWith(text.sliced(end), "…"))
        return {};
    constexpr qsizetype LongestMailbox = 128;
    qsizetype begin = sign;
    for (qsizetype size = 1; size > 0 && sign - begin < LongestMailbox; begin -= size)
        size = sizeOfMailboxEnd(text, begin);
    while (charIn(text, begin) == '\\' && charIn(text, begin - 1) == '\\') // an escape in an inner string
        --begin;
    return begin < sign ? TextRange{begin, end} : TextRange();
}

} // namespace rollcall
