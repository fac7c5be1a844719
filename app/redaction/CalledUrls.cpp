// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/CalledUrls.h"

#include "redaction/TextKinds.h"
#include "redaction/WordComparison.h"

#include <algorithm>

namespace rollcall {

namespace {

/// As in the errors of Go's HTTP client: `Post "https://…": EOF`.
bool endsInGoMethod(QByteArrayView text)
{
    static constexpr std::string_view Methods[]{"Post ", "Get ", "Put ", "Head ", "Patch ", "Delete "};
    return std::ranges::any_of(Methods, [text](std::string_view method) { return hasEnding(text, method); });
}

/// What a proxy logs of a user's request: its upstream, or its referrer, which may follow the status and size.
bool announcesIncomingUrl(QByteArrayView text)
{
    if (hasEnding(text, "upstream: ") || hasEnding(text, "referrer: "))
        return true;
    qsizetype at = text.size();
    while (at > 0 && (is(text[at - 1], Digit) || text[at - 1] == ' '))
        --at;
    return text.size() - at > 6 && (hasEnding(text.first(at), "1.1\"") || hasEnding(text.first(at), "2.0\""));
}

/// The vendors' manuals, and the paths by which the products and their known causes are told apart.
bool isHarmlessPath(QByteArrayView host, QByteArrayView path)
{
    static constexpr std::string_view Starts[]{
        "api/v4/internal/", "api/v4/system/",    "internal/data/v1/", ".well-known/",
        "latest/api/token", "latest/meta-data/", "_cluster/",         "_bulk"};
    const auto isOfWords = [](QByteArrayView rest) {
        return std::ranges::all_of(
            rest, [](char c) { return (c >= 'a' && c <= 'z') || QByteArrayView("/-_.#").contains(c); });
    };
    if (isAnyOf(host, {"mattermost.com", "docs.mattermost.com", "about.mattermost.com", "docs.gitlab.com"}))
        return isOfWords(path);
    return std::ranges::any_of(Starts, [&](std::string_view start) {
        return beginsWith(path, start) && isOfWords(path.sliced(qsizetype(start.size())));
    });
}

qsizetype endOfUrl(QByteArrayView text, qsizetype begin, bool isQuotedByGo)
{
    qsizetype at = begin;
    for (; at < text.size(); ++at) {
        const char c = text[at];
        if (!is(c, EndsRun | Quote) || c == '\'')
            continue;
        const char next = charIn(text, at + 1);
        if (c == '\\' ? next == 'n' || next == 'r' || next == 't' : !isQuotedByGo || c == '"' || c < ' ')
            break;
    }
    while (at > begin && QByteArrayView("\\.,:;)]}'").contains(text[at - 1]))
        --at;
    return at;
}

} // namespace

TextRange privatePartOfUrl(QByteArrayView text, qsizetype begin, qsizetype host, TextSource source)
{
    QByteArrayView before = text.first(begin);
    while (!before.isEmpty() && is(before.back(), Quote))
        before.chop(1);
    const bool isOfGo = endsInGoMethod(before);
    if (!isOfGo && (source != TextSource::ServerLog || host == begin || announcesIncomingUrl(before) ||
                    !isAnyOf(text.sliced(begin, endOf(Letter, text, begin) - begin), {"http", "https", "ws", "wss"})))
        return {};
    qsizetype at = host;
    while (at < text.size() && !is(text[at], EndsRun) && text[at] != '/' && text[at] != '?' && text[at] != '#')
        ++at;
    if (at == text.size() || is(text[at], EndsRun) || text[at - 1] == ':') // the next URL of a list
        return {};
    const TextRange rest{at + 1, endOfUrl(text, at + 1, isOfGo && text[begin - 1] == '"')};
    return isHarmlessPath(text.sliced(host, at - host), text.sliced(rest.begin, rest.end - rest.begin))
               ? TextRange{rest.end, rest.end}
               : rest;
}

} // namespace rollcall
