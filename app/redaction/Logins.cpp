// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/Logins.h"

#include "redaction/TextKinds.h"
#include "redaction/WordComparison.h"

#include <algorithm>

namespace rollcall {

namespace {

constexpr qsizetype LongestField = 128;

QByteArrayView withoutBackslashes(QByteArrayView text)
{
    while (text.endsWith('\\'))
        text.chop(1);
    return text;
}

bool endsInEscapedBlank(QByteArrayView text)
{
    return hasEnding(text, "\\n") || hasEnding(text, "\\r") || hasEnding(text, "\\t");
}

bool endsInBlank(QByteArrayView text)
{
    return !text.isEmpty() && (is(text.back(), Blank) || endsInEscapedBlank(text));
}

QByteArrayView withoutBlanks(QByteArrayView text)
{
    while (endsInBlank(text))
        text = withoutBackslashes(text.chopped(1));
    return text;
}

/// The end of the blanks that start at `at`, plain or escaped.
qsizetype endOfBlanks(QByteArrayView text, qsizetype at)
{
    while (true) {
        const qsizetype next = endOfBackslashes(text, at) + 1;
        if (next > text.size() || !endsInBlank(text.sliced(at, next - at)))
            return at;
        at = next;
    }
}

QByteArrayView lastWord(QByteArrayView text)
{
    qsizetype begin = text.size();
    while (begin > 0 && is(text[begin - 1], Word) && !endsInEscapedBlank(text.first(begin)))
        --begin;
    return text.sliced(begin);
}

/// Whether this is the start of a login, and not a time, a URL, a label or `file.go:12`.
bool isLogin(QByteArrayView user, QByteArrayView password)
{
    const bool isPosition = is(charIn(password, endOf(Digit, password, 0)), Blank) && user.contains('.');
    return endBefore(Letter, user, 0) < std::min<qsizetype>(user.size(), 2) && !is(charIn(password, 0), Blank) &&
           !isPosition && !beginsWith(password, "//");
}

struct NetrcField
{
    QByteArrayView keyword;
    QByteArrayView value;
};

/// Removes the last keyword and its value from the text. Both are empty if the text ends in something else.
NetrcField takeLastField(QByteArrayView &text)
{
    text = withoutBlanks(text);
    QByteArrayView rest = text;
    while (!rest.isEmpty() && text.size() - rest.size() < LongestField) {
        if (!endsInBlank(rest)) {
            rest.chop(1);
            continue;
        }
        const QByteArrayView before = withoutBlanks(rest);
        const NetrcField field{lastWord(before), text.sliced(rest.size())};
        if (isAnyOf(field.keyword, {"machine", "login", "account", "port"})) {
            text = before.chopped(field.keyword.size());
            return field;
        }
        if (is(rest.back(), Blank) || equals(field.keyword, "password"))
            break;
        rest = before; // it only looked like an escape: CORP\tom
    }
    return {};
}

/// Whether the text ends in `default` as the first word of a line or string.
bool endsInDefault(QByteArrayView text)
{
    constexpr std::string_view Default = "default";
    return hasEnding(text, Default) && !text.chopped(Default.size()).endsWith(' ');
}

} // namespace

bool isDataSourceAddress(QByteArrayView text, qsizetype at)
{
    const QByteArrayView rest = text.sliced(at);
    return beginsWith(rest, "@tcp(") || beginsWith(rest, "@unix(") || beginsWith(rest, "@(");
}

bool isHostWithPort(QByteArrayView text, qsizetype at)
{
    const qsizetype colon = endOf(Word, text, at);
    const qsizetype end = endOf(Digit, text, colon + 1);
    return colon > at && charIn(text, colon) == ':' && end > colon + 1 && end <= colon + 6 &&
           !is(charIn(text, end), Letter);
}

qsizetype dataSourcePasswordBefore(QByteArrayView text, qsizetype address)
{
    qsizetype password = -1;
    qsizetype afterBlank = -1; // may also be a user after a label, which looks the same
    for (qsizetype at = address - 1; at > 0 && address - at <= LongestField; --at) {
        const char sign = text[at];
        const QByteArrayView before = text.first(at);
        if (sign == '\n' || (sign == 'n' && before.endsWith('\\')) || (sign == '@' && isDataSourceAddress(text, at)) ||
            (sign == '"' && !isQuoteInWord(text, withoutBackslashes(before).size(), at + 1)))
            break;
        if (sign != ':')
            continue;
        const QByteArrayView user = lastWord(before);
        const char opening = charIn(text, at - user.size() - 1);
        const bool isOfEarlierUrl = password >= 0 && (opening == '/' || opening == '@');
        const bool startsValue = opening == '=' || is(opening, Quote);
        const qsizetype word = endOf(Blank, text, at + 1);
        const bool isOneWord = word < address && endBefore(Blank, text.first(address), word) == address; // no sentence
        if (word > at + 1 && isOneWord && (password < 0 || startsValue) && isLogin(user, {}))
            afterBlank = word;
        if (isOfEarlierUrl || !isLogin(user, text.sliced(at + 1)))
            continue;
        password = at + 1;
        // Unless a value clearly starts here, this colon may itself be part of the password.
        if (startsValue)
            break;
    }
    return afterBlank >= 0 && (password < 0 || afterBlank < password) ? afterBlank : password;
}

qsizetype netrcPasswordAfter(QByteArrayView text, qsizetype begin, qsizetype end)
{
    QByteArrayView before = text.first(begin);
    const qsizetype value = endOfBlanks(text, end);
    const bool isAssignment =
        (charIn(text, value) == '=' || charIn(text, value) == ':') && is(charIn(text, value + 1), Blank | Quote);
    if (value == end || isAssignment || !endsInBlank(before))
        return -1;
    constexpr int MostFields = 4;
    for (int i = 0; i < MostFields; ++i) {
        const NetrcField field = takeLastField(before);
        if (field.keyword.isEmpty())
            break;
        if (equals(field.keyword, "machine")) // but not "machine account password expired"
            return equals(field.value, "account") ? -1 : value;
        if (endsInDefault(withoutBlanks(before)))
            return value;
    }
    return -1;
}

} // namespace rollcall
