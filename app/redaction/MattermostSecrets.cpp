// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/MattermostSecrets.h"

#include "base/MattermostSettings.h"
#include "redaction/SecretNames.h"
#include "redaction/TextKinds.h"
#include "redaction/WordComparison.h"

#include <algorithm>

namespace rollcall {

namespace {

/// An id is secret after a word with one of these endings. The store of command webhooks only names its operation.
constexpr std::string_view SubjectsOfIds[]{"webhook", "hooks", "token", "authdata", "invite", "tryuse"};

bool isSubjectOfId(QByteArrayView word)
{
    return std::ranges::any_of(SubjectsOfIds, [word](std::string_view subject) {
        const auto size = qsizetype(subject.size());
        return word.size() >= size && isAnyOf(word.last(size), {QByteArrayView(subject.data(), size)});
    });
}

/// The words between the two, as in `resource "IncomingWebhook" not found, id: …`.
bool leadsToId(QByteArrayView word)
{
    return isAnyOf(word, {"id", "with", "value", "code", "not", "found", "field", "commands"});
}

/// The size of the escaped sign that the text ends in: `%2F`, `\u003d`; 0: none.
qsizetype sizeOfEscapedSign(QByteArrayView text)
{
    if (charIn(text, text.size() - 3) == '%')
        return 3;
    return text.size() >= 6 && beginsWith(text.last(6), "\\u00") ? 6 : 0;
}

/// Removes the last word, and the signs after it, from the text. Empty at the start of a line or a string in JSON.
QByteArrayView takePreviousWord(QByteArrayView &text)
{
    while (!text.isEmpty() && !hasEnding(text, ",\"") && !hasEnding(text, ",\\\"")) {
        const qsizetype size = QByteArrayView(" :=/,\"'\\").contains(text.back()) ? 1 : sizeOfEscapedSign(text);
        if (size == 0)
            break;
        text.chop(size);
    }
    qsizetype begin = text.size();
    while (begin > 0 && is(text[begin - 1], Letter) && sizeOfEscapedSign(text.first(begin)) == 0)
        --begin;
    const QByteArrayView word = text.sliced(begin);
    text.truncate(begin);
    return word;
}

bool followsSubject(QByteArrayView before)
{
    constexpr int MostWords = 5;
    for (int i = 0; i < MostWords; ++i) {
        if (hasEnding(before, "get: id=") || hasEnding(before, "save: id="))
            return true;
        const QByteArrayView word = takePreviousWord(before);
        if (!leadsToId(word))
            return isSubjectOfId(word);
    }
    return false;
}

/// The server translates its sentences, but the path of the request follows in the same entry.
bool isRepeatedInHookPath(QByteArrayView id, QByteArrayView after)
{
    const std::string_view rest(after.data(), std::size_t(after.size()));
    const std::size_t path = rest.find("/hooks/");
    if (path == std::string_view::npos)
        return false;
    const QByteArrayView hook = after.sliced(qsizetype(path) + 7);
    return hook.sliced(beginsWith(hook, "commands/") ? 9 : 0).startsWith(id);
}

bool endsInQuerySign(QByteArrayView text)
{
    return std::ranges::any_of(std::array{"\"", "?", "&", "&amp;", "\\u0026", "%26", "%3F", "%3f", "%2526", "%253F"},
                               [text](const char *sign) { return hasEnding(text, sign); });
}

/// Whether a link that begins like this leads to a page that takes an invitation as `id`.
bool isLinkToSignUp(QByteArrayView link)
{
    qsizetype begin = link.size();
    while (begin > 0 && !is(link[begin - 1], Blank) && link[begin - 1] != '"')
        --begin;
    link = link.sliced(begin);
    return link.contains("signup") || link.contains("login");
}

qsizetype endOfGap(QByteArrayView text, qsizetype at)
{
    while (charIn(text, at) == ' ' || charIn(text, at) == '\t')
        ++at;
    return at;
}

/// Skips the options of mmctl, and the values of those that take one.
qsizetype endOfFlags(QByteArrayView text, qsizetype at)
{
    constexpr int MostFlags = 4;
    for (int i = 0; i < MostFlags && charIn(text, at) == '-'; ++i) {
        qsizetype end = endBefore(Blank, text, at);
        if (isAnyOf(text.sliced(at, end - at), {"--config", "--format"}))
            end = endBefore(Blank, text, endOfGap(text, end));
        at = endOfGap(text, end);
    }
    return at;
}

QByteArrayView textBefore(QByteArrayView text, qsizetype at, qsizetype most)
{
    return text.first(at).last(std::min(at, most));
}

/// Invitations, password resets and the like. A digest of the same length has only hexadecimal digits.
bool isOneTimeToken(QByteArrayView word)
{
    constexpr qsizetype Size = 64;
    return word.size() == Size && std::ranges::any_of(word, [](char c) { return c > 'f'; }) &&
           std::ranges::any_of(word, [](char c) { return is(c, Digit); }) &&
           std::ranges::all_of(word, [](char c) { return c >= 'a' || is(c, Digit); });
}

/// A phone's push token follows its platform: `apple_rn-v2:`.
bool endsInPushPlatform(QByteArrayView before)
{
    if (!before.endsWith(':'))
        return false;
    before.chop(hasEnding(before, "-v2:") ? 4 : 1);
    return hasEnding(before, "_rn") || hasEnding(before, "_rnbeta") || hasEnding(before, "apple");
}

} // namespace

bool isSecretId(QByteArrayView text, TextRange id)
{
    const QByteArrayView before = textBefore(text, id.begin, 80);
    const QByteArrayView word = text.sliced(id.begin, id.end - id.begin);
    if (isOneTimeToken(word) || endsInPushPlatform(before))
        return true;
    if (before.isEmpty() || hasEnding(before, "\":\"")) // most ids are values in JSON, whose keys decide
        return false;
    if (std::ranges::all_of(word, [](char c) { return is(c, Digit) || (c | 0x20) == 'e'; })) // a number in JSON
        return false;
    if (followsSubject(before))
        return true;
    constexpr qsizetype Ahead = 300;
    const bool isInSentence = before.back() == ' ' || uchar(before.back()) >= 0x80;
    return isInSentence && isRepeatedInHookPath(word, text.sliced(id.end, std::min(Ahead, text.size() - id.end)));
}

bool isSecretParameter(QByteArrayView text, TextRange name, qsizetype value)
{
    const QByteArrayView word = text.sliced(name.begin, name.end - name.begin);
    const bool isId = equals(word, "id");
    if (!isId && !equals(word, "t") && !equals(word, "h") && !equals(word, "iid") && !equals(word, "code"))
        return false;
    // Times, sizes and the codes of errors have the same names.
    constexpr qsizetype Shortest = 16;
    const QByteArrayView rest = text.sliced(value, std::min(MattermostIdSize, text.size() - value));
    const auto end = std::ranges::find_if(rest, [](char c) { return !is(c, Word | Base64) && c != '%'; });
    const auto has = [&](int kind) { return std::any_of(rest.begin(), end, [kind](char c) { return is(c, kind); }); };
    const bool isRandom =
        (end - rest.begin() >= Shortest && has(Digit) && has(Letter)) || end - rest.begin() == MattermostIdSize;
    constexpr qsizetype LongestLink = 400;
    return isRandom && endsInQuerySign(text.first(name.begin)) &&
           (!isId || isLinkToSignUp(textBefore(text, name.begin, LongestLink)));
}

qsizetype secretSettingAfter(QByteArrayView text, qsizetype at)
{
    constexpr qsizetype LongestCommand = 1000;
    text = text.first(std::min(text.size(), at + LongestCommand));
    at = endOfFlags(text, at);
    if (!beginsWith(text.sliced(at), "set") || endOfGap(text, at + 3) == at + 3)
        return -1;
    at = endOfFlags(text, endOfGap(text, at + 3));
    const qsizetype begin = endOf(Quote, text, at);
    const QByteArrayView name = text.sliced(begin, endOf(Word, text, begin) - begin);
    const qsizetype blank = endOf(Quote, text, begin + name.size());
    if (endOfGap(text, blank) == blank || text.first(blank).sliced(begin + name.size()) != text.first(begin).sliced(at))
        return -1;
    qsizetype value = endOfGap(text, blank);
    if (beginsWith(text.sliced(value), "-- "))
        value += 3;
    if (namesSecret(name))
        return value;
    const qsizetype digits = endOf(Digit, text, value);
    const bool isNumber = digits > value && !is(charIn(text, digits), Word | Base64);
    const bool isSetting = name.contains("Settings.");
    return isSetting && !isNumber && kindOfSetting(QString::fromLatin1(name)) == SettingKind::Secret ? value : -1;
}

} // namespace rollcall
