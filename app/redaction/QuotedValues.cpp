// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/QuotedValues.h"

#include "base/MattermostSettings.h"
#include "redaction/JsonLayers.h"
#include "redaction/TextKinds.h"
#include "redaction/WordComparison.h"
#include "redaction/WordEnds.h"

#include <QRegularExpression>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// These begin the errors of PostgreSQL, its drivers, MySQL, Go, Java and Ruby.
constexpr std::string_view QuotingErrors[]{"pq: ",
                                           "PG::",
                                           "ERROR: ",
                                           "invalid input ",
                                           "Incorrect ",
                                           "strconv.",
                                           "For input string: ",
                                           "parsing time",
                                           "Duplicate entry",
                                           "unexpected token at",
                                           "DETAIL:  Token"};

qsizetype backslashesAt(QByteArrayView line, qsizetype quote)
{
    qsizetype begin = quote;
    while (charIn(line, begin - 1) == '\\')
        --begin;
    return (qsizetype{1} << layerOf(quote - begin)) - 1;
}

/// Most lines have none, and this is far quicker than looking for each error.
bool hasQuoteAfterBlank(QByteArrayView line)
{
    const auto opens = [](auto c, auto next) { return (c == ' ') & ((next == '"') | (next == '\'') | (next == '\\')); };
    return firstPair(line, 0, 1, opens) < line.size();
}

bool announcesName(QByteArrayView before)
{
    qsizetype word = before.size();
    while (is(charIn(before, word - 1), Letter))
        --word;
    return isAnyOf(before.sliced(word),
                   {"relation",  "table",    "index",     "column", "constraint", "type",       "view",
                    "function",  "schema",   "extension", "role",   "file",       "collation",  "encoding",
                    "parameter", "command",  "database",  "user",   "host",       "slot",       "directory",
                    "socket",    "sequence", "trigger",   "at",     "segment",    "tablespace", "method"});
}

/// A value may itself hold quotes, so it ends only at the last one before the next field.
qsizetype endOfQuotedValue(QByteArrayView line, qsizetype open)
{
    const qsizetype escapes = backslashesAt(line, open);
    qsizetype last = -1;
    qsizetype at = open + 1;
    for (; at < line.size(); ++at) {
        if (line[at] == '"' && backslashesAt(line, at) < (line[open] == '"' ? escapes : 1))
            return last < 0 ? at - backslashesAt(line, at) : last;
        if (line[at] != line[open] || backslashesAt(line, at) != escapes)
            continue;
        last = at - escapes;
        if (charIn(line, at + 1) == ' ' && charIn(line, endOf(Word, line, at + 2)) == '=')
            break;
    }
    return last < 0 ? at : last;
}

/// Whether the quote ends the JSON string that holds the error. A value may begin with the same punctuation.
bool closesString(QByteArrayView line, qsizetype quote)
{
    const qsizetype next = endOfSpaces(line, quote + 1);
    if (next == line.size() || !QByteArrayView(",:]}").contains(line[next]))
        return next == line.size();
    const qsizetype escapes = backslashesAt(line, quote);
    for (qsizetype at = quote; (at = line.first(at).lastIndexOf(line[quote])) >= 0;) {
        if (backslashesAt(line, at) == escapes) {
            const QByteArrayView before = line.first(at - escapes).trimmed();
            return before.isEmpty() || QByteArrayView(":,[{>").contains(before.back());
        }
    }
    return false;
}

/// Empty if the error that begins here quotes none.
TextRange valueOfError(QByteArrayView line, qsizetype at)
{
    constexpr qsizetype LongestLead = 300;
    for (const qsizetype start = at, limit = std::min(line.size(), at + LongestLead); at < limit; ++at) {
        const bool isAtOnce = at - backslashesAt(line, at) == start + 1 && line[start] == ' ';
        if (line[at] != '"' && (line[at] != '\'' || !(isAtOnce || hasEnding(line.first(at), " value: "))))
            continue;
        const qsizetype blank = at - backslashesAt(line, at) - 1;
        if (charIn(line, blank) != ' ' || closesString(line, at))
            break;
        if (isAtOnce || !announcesName(line.first(blank)))
            return {at + 1, std::max(at + 1, endOfQuotedValue(line, at))};
        at = line.indexOf('"', at + 1);
        if (at < 0)
            break;
    }
    return {at, at};
}

/// The end of the line, or of the JSON string in which `lead` stands.
qsizetype endOfExcerpt(QByteArrayView line, qsizetype lead, qsizetype at)
{
    const qsizetype open = line.first(lead).lastIndexOf(":\\\"");
    const bool isNested = open >= 0 && open > line.first(lead).lastIndexOf(":\"");
    if (!isNested && !line.first(lead).contains("{\"") && !line.first(lead).contains("=\""))
        return line.size();
    while (at < line.size() && (line[at] != '"' || backslashesAt(line, at) > (isNested ? 1 : 0)))
        ++at;
    return at < line.size() ? at - backslashesAt(line, at) : line.size();
}

/// In the international form; bare digits are far more often ids and sizes.
TextRange phoneNumberAt(QByteArrayView line, qsizetype plus)
{
    constexpr int FewestDigits = 9;
    constexpr int MostDigits = 15;
    if (is(charIn(line, plus - 1), Word | Base64) && charIn(line, plus - 1) != '=')
        return {};
    int digits = 0;
    qsizetype end = plus + 1;
    for (qsizetype at = end; at - end < 3 && at < line.size() && digits <= MostDigits; ++at) {
        if (is(line[at], Digit)) {
            ++digits;
            end = at + 1;
        } else if (digits == 0 || !QByteArrayView(" ()-/").contains(line[at])) {
            break;
        }
    }
    const bool isPhone = digits >= FewestDigits && digits <= MostDigits && line[plus + 1] != '0' &&
                         !(charIn(line, end) == '.' && is(charIn(line, end + 1), Digit));
    return isPhone ? TextRange{plus, end} : TextRange();
}

bool isLabel(const QString &key)
{
    static const QRegularExpression named(
        uR"(\A[a-z].*(?<!host|node|master|server|class|queue|storage|database|db|driver|bucket)[._](name|label)\z)"_s);
    return kindOfSetting(key) == SettingKind::Label || key.contains(named);
}

} // namespace

void findQuotedValues(QByteArrayView line, std::vector<TextRange> &found)
{
    const std::string_view text(line.data(), std::size_t(line.size()));
    const bool mayQuote = hasQuoteAfterBlank(line);
    for (const std::string_view lead : QuotingErrors) {
        for (std::size_t at = 0; mayQuote && (at = text.find(lead, at)) != std::string_view::npos;) {
            const TextRange value = valueOfError(line, qsizetype(at) + std::ssize(lead));
            if (value.begin < value.end)
                found.push_back(value);
            at = std::max(at + lead.size(), std::size_t(std::max<qsizetype>(value.end, 0)));
        }
    }
    if (const auto lead = qsizetype(text.find("JSON data, line ")); lead >= 0) { // PostgreSQL repeats it without quotes
        const qsizetype colon = endOf(Digit, line, lead + 16);
        const qsizetype begin = endOfSpaces(line, charIn(line, colon) == ':' ? colon + 1 : colon);
        if (const qsizetype end = endOfExcerpt(line, lead, begin); begin < end)
            found.push_back({begin, end});
    }
    for (qsizetype at = 0; (at = line.indexOf('+', at)) >= 0; ++at) {
        if (const TextRange number = phoneNumberAt(line, at); number.begin < number.end)
            found.push_back(number);
    }
}

void findListedLabels(QByteArrayView line, std::vector<TextRange> &found)
{
    // Latin-1 keeps the positions of the bytes.
    static const QRegularExpression listing(uR"((?:\A|")(?:Setting )?([A-Za-z][\w.-]{1,200}+): ((?:[^"\\]|\\.)++))"_s);
    if (!line.contains(" | ") && !line.contains(" on "))
        return;
    for (const QRegularExpressionMatch &match : listing.globalMatch(QString::fromLatin1(line))) {
        if (isLabel(match.captured(1)))
            found.push_back({match.capturedStart(2), match.capturedEnd(2)});
    }
}

void joinRanges(std::vector<TextRange> &ranges)
{
    std::ranges::sort(ranges, {}, &TextRange::begin);
    std::size_t kept = 0;
    for (const TextRange &range : ranges) {
        if (kept == 0 || range.begin >= ranges[kept - 1].end)
            ranges[kept++] = range;
        else
            ranges[kept - 1].end = std::max(ranges[kept - 1].end, range.end);
    }
    ranges.resize(kept);
}

} // namespace rollcall
