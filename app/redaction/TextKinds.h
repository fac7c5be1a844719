// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <array>
#include <initializer_list>
#include <string_view>

namespace rollcall {

/// What a byte may be in a text of unknown format. Combined as flags.
enum TextKind : quint16 {
    Word = 1,       ///< in names, numbers and most tokens
    Base64 = 2,     ///< additional characters of base64
    Blank = 4,      ///< including line breaks
    Quote = 8,      ///< including the backslashes before it
    EndsValue = 16, ///< ends a value without quotes
    EndsRun = 32,   ///< ends a URL or data source
    Digit = 64,
    Letter = 128,   ///< of ASCII
    Escaping = 256, ///< may begin an escape
};

inline constexpr std::array<quint16, 256> TextKinds = [] {
    std::array<quint16, 256> kinds{};
    const auto add = [&kinds](std::string_view bytes, int kind) {
        for (const char c : bytes)
            kinds[static_cast<uchar>(c)] = static_cast<quint16>(kinds[static_cast<uchar>(c)] | kind);
    };
    add("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-", Word);
    add("0123456789", Digit);
    add("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ", Letter);
    add("\\%&", Escaping);
    add("+/=~", Base64);
    add(" \t\r\n", Blank | EndsValue | EndsRun);
    add("\"'", Quote | EndsValue | EndsRun);
    add("\\", Quote);
    add("<>", EndsValue | EndsRun);
    add(",;&{}()", EndsValue);
    return kinds;
}();

inline bool is(char c, int kinds)
{
    return (TextKinds[static_cast<uchar>(c)] & kinds) != 0;
}

/// The end of the run of characters of these kinds that starts at `at`.
inline qsizetype endOf(int kinds, QByteArrayView text, qsizetype at)
{
    while (at < text.size() && is(text[at], kinds))
        ++at;
    return at;
}

inline qsizetype endBefore(int kinds, QByteArrayView text, qsizetype at)
{
    while (at < text.size() && !is(text[at], kinds))
        ++at;
    return at;
}

inline char charIn(QByteArrayView text, qsizetype at)
{
    return std::size_t(at) < std::size_t(text.size()) ? text[at] : '\0'; // a negative one is larger
}

inline qsizetype endOfBackslashes(QByteArrayView text, qsizetype at)
{
    while (at < text.size() && text[at] == '\\')
        ++at;
    return at;
}

/// The end of the blanks that start at `at`, within the line.
inline qsizetype endOfSpaces(QByteArrayView text, qsizetype at)
{
    while (at < text.size() && (text[at] == ' ' || text[at] == '\t'))
        ++at;
    return at;
}

/// Whether a word is one of these, whatever its case.
inline bool isAnyOf(QByteArrayView word, std::initializer_list<QByteArrayView> words)
{
    for (const QByteArrayView other : words) {
        if (word.size() == other.size() && word.compare(other, Qt::CaseInsensitive) == 0)
            return true;
    }
    return false;
}

} // namespace rollcall
