// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/EnvironmentErrors.h"

#include "redaction/TextKinds.h"
#include "redaction/WordComparison.h"

#include <algorithm>

namespace rollcall {

namespace {

/// As in `MATTERMOST_IMAGE_TAG`. The rest of a password after its `$` hardly looks like that.
bool isUsualVariable(QByteArrayView name)
{
    return name.contains('_') && std::ranges::all_of(name, [](char c) { return c == '_' || (c >= 'A' && c <= 'Z'); });
}

} // namespace

TextRange quotedFromEnvironment(QByteArrayView text, TextRange word)
{
    static constexpr std::string_view Leads[]{"The",
                                              "unterminated quoted value",
                                              "in variable name",
                                              "environment assignment",
                                              "environment: variable",
                                              "): variable"};
    const QByteArrayView before = text.first(word.end);
    if (std::ranges::none_of(Leads, [before](std::string_view lead) { return hasEnding(before, lead); }))
        return {};
    qsizetype open = word.end + 1;
    while (charIn(text, open) == '\\')
        ++open;
    const char quote = charIn(text, open);
    if (!is(quote, Quote))
        return {};
    const qsizetype escapes = open - word.end - 1;
    constexpr qsizetype Longest = 4096;
    const qsizetype limit = std::min(text.size(), open + Longest);
    qsizetype end = open + 1;
    while (end < limit && text[end] != '\n') {
        qsizetype sign = end;
        while (sign < limit && text[sign] == '\\')
            ++sign;
        const char c = charIn(text, sign);
        if (((c == quote || c == '"') && sign - end <= escapes) || (c == 'n' && sign > end))
            break;
        end = std::min(sign + 1, limit);
    }
    const QByteArrayView value = text.sliced(open + 1, end - open - 1);
    const bool isUnset = beginsWith(text.sliced(endOf(Quote, text, end)), " variable is not set");
    if (hasEnding(before, "The") && (!isUnset || isUsualVariable(value)))
        return {};
    return {open + 1, end};
}

} // namespace rollcall
