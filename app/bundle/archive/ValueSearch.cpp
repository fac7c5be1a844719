// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/ValueSearch.h"

#include <algorithm>
#include <string_view>

namespace rollcall {

namespace {

constexpr qsizetype LongestKey = 64;
constexpr qsizetype MostQuotes = 16; ///< with their backslashes, and white space

bool isQuote(char c)
{
    return c == '"' || c == '\'' || c == '\\' || c == '`' || c == ' ' || c == '\t';
}

bool isOfKey(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-' ||
           c == '.';
}

bool endsValue(char c)
{
    return static_cast<uchar>(c) <= ' ' || std::string_view("\"'\\`,;&<>{}[]()|").contains(c);
}

bool indicatesSecret(QByteArrayView key)
{
    QByteArray lower = key.toByteArray().toLower();
    lower.replace("_", "").replace("-", "").replace(".", "");
    constexpr const char *Words[] = {"pass", "pwd",  "secret", "token",   "key", "credential",
                                     "auth", "salt", "cookie", "session", "pin"};
    return std::ranges::any_of(Words, [&lower](const char *word) { return lower.contains(word); });
}

/// The key that ends before a separator; empty if there is none.
QByteArrayView keyBefore(QByteArrayView text, qsizetype separator)
{
    qsizetype end = separator;
    while (end > 0 && separator - end < MostQuotes && isQuote(text[end - 1]))
        --end;
    qsizetype begin = end;
    while (begin > 0 && end - begin < LongestKey && isOfKey(text[begin - 1]))
        --begin;
    return text.sliced(begin, end - begin);
}

bool isSeparator(char c)
{
    return c == '=' || c == ':' || c == '>';
}

} // namespace

bool followsSecretKey(QByteArrayView text, qsizetype at)
{
    const qsizetype first = std::max<qsizetype>(0, at - MostQuotes);
    while (at > first && isQuote(text[at - 1]))
        --at;
    return at > 0 && isSeparator(text[at - 1]) && indicatesSecret(keyBefore(text, at - 1));
}

void ValueSearch::add(const Secret &value)
{
    // A longer one than is looked at cannot be compared.
    if (value.isEmpty() || value.reveal().size() > Around - MostQuotes - 1)
        return;
    m_values[static_cast<uchar>(value.reveal()[0])].push_back(value);
    m_isEmpty = false;
}

void ValueSearch::find(QByteArrayView text, qsizetype begin, qsizetype end, qint64 offset,
                       std::vector<TextRange> &found) const
{
    for (qsizetype at = begin; at < end; ++at) {
        if (!isSeparator(text[at]))
            continue;
        qsizetype start = at + 1;
        while (start < text.size() && start - at <= MostQuotes && isQuote(text[start]))
            ++start;
        if (start == text.size())
            continue;
        const QByteArrayView rest = text.sliced(start);
        for (const Secret &value : m_values[static_cast<uchar>(rest[0])]) {
            const QByteArray &bytes = value.reveal();
            const bool isWhole =
                rest.startsWith(bytes) && (rest.size() == bytes.size() || endsValue(rest[bytes.size()]));
            if (isWhole && indicatesSecret(keyBefore(text, at))) {
                found.push_back({offset + start, offset + start + bytes.size()});
                break;
            }
        }
    }
}

} // namespace rollcall
