// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/SecretTokens.h"

#include "redaction/MattermostSecrets.h"
#include "redaction/TextKinds.h"
#include "redaction/WordComparison.h"
#include "redaction/WordEnds.h"

#include <algorithm>
#include <bit>

namespace rollcall {

namespace {

struct Make
{
    std::string_view beginning;
    qsizetype shortest;
    bool isUpperCase = false; ///< letters and digits, nothing else
};

constexpr std::array Makes{
    // GitLab
    Make{"glpat-", 14},
    Make{"gldt-", 13},
    Make{"glrt-", 13},
    Make{"glcbt-", 14},
    Make{"glptt-", 14},
    Make{"glft-", 13},
    Make{"glimt-", 14},
    Make{"glagent-", 16},
    Make{"glsoat-", 15},
    Make{"gloas-", 14},
    Make{"glffct-", 15},
    Make{"GR1348941", 17},
    // GitHub
    Make{"ghp_", 20},
    Make{"gho_", 20},
    Make{"ghu_", 20},
    Make{"ghs_", 20},
    Make{"ghr_", 20},
    Make{"github_pat_", 30},
    // AWS
    Make{"AKIA", 16, true},
    Make{"ASIA", 16, true},
    // Slack
    Make{"xoxa-", 13},
    Make{"xoxb-", 13},
    Make{"xoxc-", 13},
    Make{"xoxd-", 13},
    Make{"xoxe-", 13},
    Make{"xoxe.", 13},
    Make{"xoxp-", 13},
    Make{"xoxr-", 13},
    Make{"xoxs-", 13},
    Make{"xapp-", 13},
    // Google, Vault, npm, PyPI, Docker, OpenAI, Anthropic, SendGrid, Stripe
    Make{"AIza", 35},
    Make{"APA91", 60},
    Make{"ya29.", 20},
    Make{"hvs.", 20},
    Make{"npm_", 36},
    Make{"pypi-", 50},
    Make{"dckr_pat_", 20},
    Make{"sk-proj-", 28},
    Make{"sk-ant-", 28},
    Make{"SG.", 60},
    Make{"sk_live_", 20},
    Make{"rk_live_", 20},
};

/// One bit for each make with that byte at this position.
constexpr std::array<quint64, 256> makesByByte(std::size_t position)
{
    static_assert(Makes.size() <= 64);
    std::array<quint64, 256> bits{};
    for (std::size_t i = 0; i < Makes.size(); ++i)
        bits[static_cast<uchar>(Makes[i].beginning[position])] |= quint64{1} << i;
    return bits;
}

constexpr auto ByFirstByte = makesByByte(0);
constexpr auto ByThirdByte = makesByByte(2);

bool isUpper(char c)
{
    return (c >= 'A' && c <= 'Z') || is(c, Digit);
}

bool isIdLetter(char c)
{
    return is(c, Letter | Digit);
}

/// The end of the path segment that starts at `at`.
qsizetype endOfSegment(QByteArrayView path, qsizetype at)
{
    while (at < path.size() && is(path[at], Word) && path[at] != '.')
        ++at;
    return at;
}

/// Tells the random part of a token from the rest of a name such as `run_npm_install_in_the_folder`.
bool looksRandom(QByteArrayView text)
{
    constexpr qsizetype Enough = 16;
    const QByteArrayView start = text.first(std::min(Enough, text.size()));
    return std::any_of(start.begin(), start.end(), isUpper) || endOf(Letter, start, 0) == Enough;
}

bool isOfMake(QByteArrayView word, qsizetype at, const Make &make)
{
    const QByteArrayView rest = word.sliced(at);
    if (rest.size() < make.shortest || !beginsWith(rest, make.beginning))
        return false;
    if (make.isUpperCase)
        return std::all_of(rest.begin(), rest.begin() + make.shortest, isUpper);
    return at == 0 || looksRandom(rest.sliced(qsizetype(make.beginning.size())));
}

} // namespace

qsizetype tokenIn(QByteArrayView word)
{
    bool mayBeWebToken = true; // the dots are counted only once
    for (qsizetype at = 0; at + ShortestToken <= word.size(); at = quickEndOf<Letter | Digit>(word, at) + 1) {
        const QByteArrayView rest = word.sliced(at);
        if (mayBeWebToken && beginsWith(rest, "eyJ")) { // a JSON web token has three parts
            if (rest.size() >= 15 && std::count(rest.begin(), rest.end(), '.') >= 2)
                return at;
            mayBeWebToken = false;
        }
        for (quint64 left = ByFirstByte[uchar(rest[0])] & ByThirdByte[uchar(rest[2])]; left != 0; left &= left - 1) {
            if (isOfMake(word, at, Makes[static_cast<std::size_t>(std::countr_zero(left))]))
                return at;
        }
    }
    return -1;
}

bool isCredential(QByteArrayView word)
{
    constexpr qsizetype Shortest = 8;
    constexpr qsizetype LongestPlainWord = 16; // "authentication"
    return word.size() > LongestPlainWord ||
           (word.size() >= Shortest &&
            std::any_of(word.begin(), word.end(), [](char c) { return is(c, Digit | Base64); }));
}

qsizetype hookSecretIn(QByteArrayView word, QByteArrayView rest)
{
    if (!equals(word, "hooks") && !equals(word, "services") && !beginsWith(word, "webhook"))
        return -1;
    const auto behindSlash = [rest](qsizetype at) {
        while (at < rest.size() && rest[at] == '\\') // escaped in some JSON
            ++at;
        return at < rest.size() && rest[at] == '/' ? at + 1 : rest.size();
    };
    qsizetype begin = behindSlash(0);
    qsizetype end = endOfSegment(rest, begin);
    QByteArrayView segment = rest.sliced(begin, end - begin);
    constexpr qsizetype Shortest = 8;
    if (equals(word, "hooks")) { // Mattermost, also in its API
        if (segment == "incoming" || segment == "outgoing" || segment == "commands") {
            begin = behindSlash(end);
            end = endOfSegment(rest, begin);
            segment = rest.sliced(begin, end - begin);
        }
        return segment.size() >= MattermostIdSize && std::all_of(segment.begin(), segment.end(), isIdLetter) ? begin
                                                                                                             : -1;
    }
    if (segment.size() < Shortest)
        return -1;
    if (equals(word, "services")) // Slack: /services/T…/B…/…
        return segment[0] == 'T' && std::all_of(segment.begin(), segment.end(), isUpper) ? begin : -1;
    if (equals(word, "webhooks") || equals(word, "webhook") || equals(word, "webhookb2")) // Discord, Teams
        return std::any_of(segment.begin(), segment.end(), [](char c) { return is(c, Digit); }) ? begin : -1;
    return -1;
}

} // namespace rollcall
