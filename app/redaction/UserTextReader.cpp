// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/UserTextReader.h"

#include "redaction/JsonLayers.h"
#include "redaction/LoggedRequests.h"
#include "redaction/QuotedValues.h"
#include "redaction/WordComparison.h"
#include "redaction/WordEnds.h"
#include "redaction/WordSet.h"

namespace rollcall {

namespace {

constexpr qsizetype LongestFieldName = 64;
/// What a finding has instead of an id.
constexpr std::string_view Shortened = "…";

bool isAmong(char c, std::string_view signs)
{
    return signs.contains(c);
}

/// The end of the text if it is not there.
qsizetype placeOf(QByteArrayView words, QByteArrayView text, qsizetype from = 0)
{
    const std::size_t at = std::string_view(text.data(), std::size_t(text.size()))
                               .find(words.data(), std::size_t(from), std::size_t(words.size()));
    return at == std::string_view::npos ? text.size() : qsizetype(at);
}

/// How many backslashes belong to this quote.
qsizetype escapesOf(QByteArrayView text, qsizetype quote)
{
    qsizetype begin = quote;
    while (charIn(text, begin - 1) == '\\')
        --begin;
    return begin == quote ? 0 : (qsizetype{1} << layerOf(quote - begin)) - 1;
}

/// The next quote of the layer with so many escapes, or of an outer one; the end if there is none.
qsizetype closingQuote(QByteArrayView text, qsizetype at, qsizetype escapes)
{
    for (;; ++at) {
        at = firstWhere(text, at, [](auto c) { return c == '"'; });
        if (at == text.size() || escapesOf(text, at) <= escapes)
            return at;
    }
}

qsizetype beforeQuote(QByteArrayView text, qsizetype quote)
{
    return quote == text.size() ? quote : quote - escapesOf(text, quote);
}

bool beginsPair(QByteArrayView text, qsizetype at)
{
    return charIn(text, at) == ' ' && is(charIn(text, at + 1), Letter) &&
           charIn(text, endOf(Word, text, at + 1)) == '=';
}

bool beginsLineBreak(QByteArrayView text, qsizetype at)
{
    return text[at] == '\\' && charIn(text, at - 1) != '\\' && charIn(text, endOfBackslashes(text, at)) == 'n';
}

/// Mattermost does not escape the quotes inside a plain value, so the last one is known by what follows.
qsizetype lastQuoteOfValue(QByteArrayView text, qsizetype at, qsizetype escapes)
{
    at = closingQuote(text, at, escapes);
    while (at + 1 < text.size() && !beginsPair(text, at + 1) && !beginsLineBreak(text, at + 1) &&
           (!beginsWith(text.sliced(at + 1), ": ") || !is(charIn(text, at + 3), Letter)))
        at = closingQuote(text, at + 1, escapes);
    return at;
}

/// Not after a search's modifier or the prefix of a mail's subject, where users type the colon.
bool endsErrorLink(QByteArrayView text, qsizetype at)
{
    if (!beginsWith(text.sliced(at), ": "))
        return false;
    qsizetype word = at;
    while (is(charIn(text, word - 1), Letter))
        --word;
    return !isAnyOf(text.sliced(word, at - word),
                    {"from", "in", "channel", "on", "before", "after", "ext", "re", "fw", "fwd"});
}

/// Words without quotes end with their link of an error chain, or at the next field.
qsizetype endOfWords(QByteArrayView text, qsizetype at)
{
    for (bool isInQuotes = false; at < text.size(); ++at) {
        if (text[at] == '"') {
            if (!isInQuotes && !is(charIn(text, at + 1), Letter) && uchar(charIn(text, at + 1)) < 0x80)
                return beforeQuote(text, at);
            isInQuotes = !isInQuotes;
        } else if (endsErrorLink(text, at) || beginsPair(text, at) || beginsLineBreak(text, at)) {
            break;
        }
    }
    return at;
}

qsizetype endOfBareValue(QByteArrayView text, qsizetype begin, bool isParameter)
{
    qsizetype end = begin;
    for (int depth = 0; end < text.size() && !beginsLineBreak(text, end); ++end) {
        const char c = text[end];
        if (!isParameter)
            depth += isAmong(c, "([{") ? 1 : isAmong(c, ")]}") ? -1 : 0;
        if (depth < 0 || (depth == 0 && (is(c, Blank) || c == '"')) ||
            (isParameter && (c == '&' || beginsWith(text.sliced(end), "\\u0026"))))
            break;
    }
    while (end > begin && isAmong(text[end - 1], "\\:,;.'"))
        --end;
    return end;
}

/// The name before a `=`, without the rest of an escape that it may follow.
QByteArrayView nameBefore(QByteArrayView text, qsizetype sign)
{
    qsizetype begin = sign;
    const bool hasIndex = charIn(text, sign - 1) == ']';
    while (begin > 0 && sign - begin < LongestFieldName &&
           (is(text[begin - 1], Word) || isAmong(text[begin - 1], hasIndex ? "[]%" : "%")))
        --begin;
    if (charIn(text, begin - 1) == '\\')
        begin = std::min(sign, begin + (text[begin] == 'u' ? 5 : 1));
    return text.sliced(begin, sign - begin);
}

/// Where the name of an upload begins: Mattermost's `/users/ID/ID/name`, GitLab's `/uploads/DIGEST/name`. 0: nowhere.
qsizetype storedFileAfter(QByteArrayView text, qsizetype slash)
{
    const auto takeFolder = [&] {
        const qsizetype begin = std::min(slash + 1, text.size());
        slash = beginsWith(text.sliced(begin), Shortened) ? begin + qsizetype(Shortened.size())
                                                          : endOf(Letter | Digit, text, begin);
        return charIn(text, slash) == '/' ? text.sliced(begin, slash - begin) : QByteArrayView();
    };
    const QByteArrayView top = takeFolder();
    const QByteArrayView owner = takeFolder();
    const auto isId = [](QByteArrayView folder) { return isMattermostId(folder) || beginsWith(folder, Shortened); };
    const bool isUpload = equals(top, "users") ? (isId(owner) || equals(owner, "nouser")) && isId(takeFolder())
                                               : equals(top, "uploads") && owner.size() == 32;
    return isUpload ? slash + 1 : 0;
}

} // namespace

const std::vector<TextRange> &UserTextReader::read(QByteArrayView line)
{
    m_found.clear();
    while (!line.isEmpty() && is(line.back(), Blank))
        line.chop(1);
    findLeads(line);
    readPassage({line, m_openLines > 0 ? readOpenValue(line) : 0});
    m_more.clear();
    findQuotedValues(line, m_more);
    findNamesInPaths(line, m_more);
    findDocuments(line);
    if (m_scope == UserTextScope::Quotations)
        findListedLabels(line, m_more);
    for (const TextRange &range : m_more)
        add(line, range.begin, range.end);
    if (!m_more.empty())
        joinRanges(m_found);
    return m_found;
}

/// Servers have no documents or photos of their own, so such a name is a user's wherever it stands.
void UserTextReader::findDocuments(QByteArrayView line)
{
    static constexpr WordSet Endings{"pdf", "PDF",  "doc",  "docx", "xls", "xlsx", "ppt",  "pptx", "odt",
                                     "ods", "odp",  "rtf",  "eml",  "jpg", "JPG",  "jpeg", "png",  "PNG",
                                     "gif", "heic", "HEIC", "mp3",  "mp4", "mov",  "MOV"};
    constexpr qsizetype LongestName = 255;
    for (qsizetype dot = 0; (dot = line.indexOf('.', dot)) >= 0; ++dot) {
        const qsizetype end = endOf(Letter | Digit, line, dot + 1);
        if (end - dot < 4 || end - dot > 5 || !Endings.contains(line.sliced(dot + 1, end - dot - 1)) ||
            (charIn(line, end) == '.' && is(charIn(line, end + 1), Letter)))
            continue;
        const auto beginsName = [line](qsizetype at) {
            const QByteArrayView before = line.first(at);
            return at == 0 || isAmong(before.back(), "/\"=[\t") ||
                   (charIn(line, at - 2) == '\\' && isAmong(before.back(), "nrt")) ||
                   std::ranges::any_of(std::array{": ", " '", "file ", "image ", "attachment "},
                                       [before](std::string_view lead) { return hasEnding(before, lead); });
        };
        qsizetype begin = dot;
        while (dot - begin < LongestName && !beginsName(begin))
            --begin;
        if (dot - begin < LongestName)
            m_more.push_back({begin, dot});
    }
}

qsizetype UserTextReader::readOpenValue(QByteArrayView line)
{
    if (line.contains(" caller=") || line.contains("\"caller\":") || line.contains("panic: ")) { // it was cut off
        m_openLines = 0;
        return 0;
    }
    const qsizetype end = lastQuoteOfValue(line, 0, 0);
    m_openLines = end < line.size() ? 0 : m_openLines - 1;
    return std::min(add(line, 0, end) + 1, line.size());
}

void UserTextReader::findLeads(QByteArrayView line)
{
    m_leads.clear();
    const auto mayBeginUpload = [](auto c, auto next) { return (c == '/') & (next == 'u'); };
    for (qsizetype at = 0; (at = firstPair(line, at, 1, mayBeginUpload)) < line.size(); ++at) {
        if (const qsizetype name = storedFileAfter(line, at))
            m_leads.push_back({name, Lead::StoredFile});
    }
    for (const Lead::Kind kind : {Lead::NamedFile, Lead::Data}) {
        for (const QByteArray &words : kind == Lead::Data ? m_fields.beforeData : m_fields.beforeFile) {
            for (qsizetype at = 0; (at = placeOf(words, line, at)) < line.size(); ++at)
                m_leads.push_back({at + words.size(), kind});
        }
    }
    std::ranges::sort(m_leads, std::greater(), &Lead::at);
}

void UserTextReader::readPassage(Passage passage)
{
    const QByteArrayView text = passage.text;
    for (qsizetype at = passage.begin; at < text.size();) {
        while (!m_leads.empty() && m_leads.back().at < at)
            m_leads.pop_back();
        const qsizetype limit = m_leads.empty() ? text.size() : std::min(text.size(), m_leads.back().at);
        at = firstWhere(text.first(limit), at, [](auto c) { return (c == '"') | (c == '='); });
        if (at < limit) {
            at = text[at] == '"' ? readJson(passage, at) : readPair(passage, at);
        } else if (at < text.size()) {
            at = readLead(text, m_leads.back());
            m_leads.pop_back();
        }
    }
}

bool UserTextReader::isSafe(Passage &passage, QByteArrayView key) const
{
    if (!equals(key, "message"))
        return m_fields.safe.contains(key);
    // Most loggers call their own words so. In Mattermost's entries and objects, it is a post.
    if (!passage.isOfMattermost) {
        const QByteArrayView text = passage.text.sliced(passage.begin);
        const qsizetype first = text.indexOf('"');
        const QByteArray colon = QByteArray(first < 0 ? 0 : escapesOf(text, first), '\\') + "\":";
        passage.isOfMattermost = placeOf(QByteArray("\"msg" + colon), text) < text.size() ||
                                 placeOf(QByteArray("\"channel_id" + colon), text) < text.size() ||
                                 std::min(placeOf(".go:", text), placeOf("msg=", text)) < placeOf("{", text);
    }
    return !*passage.isOfMattermost;
}

/// Reads JSON or a Ruby hash from this string on, which need not be its first, for as long as it is well-formed.
qsizetype UserTextReader::readJson(Passage &passage, qsizetype quote)
{
    const QByteArrayView text = passage.text;
    const qsizetype escapes = escapesOf(text, quote);
    qsizetype before = quote - escapes;
    while (before > passage.begin && is(text[before - 1], Blank))
        --before;
    if (before > passage.begin && !isAmong(text[before - 1], "{[,") && !hasEnding(text.first(before), "\\n"))
        return quote + 1;
    const bool isOwn = m_scope == UserTextScope::Quotations && passage.begin == 0;
    bool isHidden = false;
    bool isCommand = passage.isCommand;
    qsizetype hiddenDepth = 0; // of the brackets within a hidden value
    qsizetype at = quote;
    while (at < text.size()) {
        const char c = text[at];
        if (c == '"') {
            const qsizetype close = closingQuote(text, at + 1, escapes);
            const qsizetype end = beforeQuote(text, close);
            const qsizetype next = endOfSpaces(text, close + 1);
            if (escapesOf(text, at) != escapes ||
                (!isHidden && next < text.size() && !isAmong(text[next], ":,]}=\\\t\r")) ||
                (charIn(text, at - escapes - 1) == '}' || charIn(text, at - escapes - 1) == ']'))
                return at + 1;
            const QByteArrayView string = text.sliced(at + 1, end - at - 1);
            if (charIn(text, next) == ':' || charIn(text, next) == '=') {
                isHidden = hiddenDepth > 0 || (!isOwn && !isSafe(passage, string));
                isCommand = isOwn ? isAnyOf(string, {"command", "shell"}) : isCommand;
                if (isHidden) // it may be a URL before the reason of an error
                    readPassage({text.first(end), at + 1});
            } else if (isHidden && !isCommand) {
                add(text, at + 1, end);
            } else {
                readPassage({text.first(end), at + 1, isCommand});
            }
            at = close + 1;
        } else if (c == ':' || c == ',' || is(c, Blank) || c == '=' || c == '>') {
            ++at;
        } else if (c == '{' || c == '[') {
            hiddenDepth += isHidden ? 1 : 0;
            ++at;
        } else if (c == '}' || c == ']') {
            hiddenDepth -= hiddenDepth > 0 ? 1 : 0;
            isHidden = hiddenDepth > 0;
            ++at;
        } else if (c == '\\') {
            at = endOfBackslashes(text, at);
            at += beginsWith(text.sliced(at), "u003e") ? 5 : isAmong(charIn(text, at), "nrt") ? 1 : 0;
        } else {
            const qsizetype end = endOf(Word, text, at + 1);
            if (!is(c, Digit) && c != '-' && c != '+' &&
                !isAnyOf(text.sliced(at, end - at), {"true", "false", "null", "nil"}))
                break;
            at = end;
        }
    }
    return at;
}

qsizetype UserTextReader::readPair(Passage &passage, qsizetype sign)
{
    const QByteArrayView text = passage.text;
    const qsizetype begin = sign + 1;
    const QByteArrayView key = nameBefore(text, sign);
    if (passage.isCommand)
        return begin;
    if (charIn(text, sign - 1) == ')' && charIn(text, begin) == '(') { // PostgreSQL: Key (name)=(…)
        const qsizetype end = endOfBareValue(text, begin, false);
        return add(text, begin + 1, text[end - 1] == ')' ? end - 1 : end);
    }
    if (key.isEmpty() || key.front() == '-')
        return begin;
    const QByteArrayView before = text.first(sign - key.size());
    if (before.endsWith('?') || before.endsWith('&') || hasEnding(before, "\\u0026") || hasEnding(before, "&amp;"))
        return m_fields.safeParameters.contains(key) ? begin : add(text, begin, endOfBareValue(text, begin, true));
    const bool isSetting = m_scope == UserTextScope::Sentence && key.front() >= 'A' && key.front() <= 'Z' &&
                           !m_fields.withSpaces.contains(key);
    if (isSetting || isSafe(passage, key))
        return begin;
    if (is(charIn(text, endOfBackslashes(text, begin)), Quote))
        return readQuotedValue(passage, begin);
    const qsizetype word = endOfBareValue(text, begin, false);
    return add(text, begin, m_fields.withSpaces.contains(key) ? endOfWords(text, word) : word);
}

qsizetype UserTextReader::readQuotedValue(const Passage &passage, qsizetype begin)
{
    const QByteArrayView text = passage.text;
    const qsizetype quote = endOfBackslashes(text, begin);
    if (text[quote] == '\'') {
        qsizetype end = placeOf("'", text, quote + 1);
        while (is(charIn(text, end + 1), Letter)) // an apostrophe
            end = placeOf("'", text, end + 1);
        return add(text, quote + 1, end);
    }
    if (quote + 1 == text.size() || beginsPair(text, quote + 1) || text[quote + 1] == ':') // it closes another value
        return quote + 1;
    const qsizetype escapes = escapesOf(text, quote);
    const QByteArrayView head = text.first(std::min(begin, passage.begin + 1000)).sliced(passage.begin);
    const bool isOfMattermost = placeOf("caller=", head) < head.size();
    const qsizetype close = (isOfMattermost ? lastQuoteOfValue : closingQuote)(text, quote + 1, escapes);
    constexpr int MostLines = 200;
    if (isOfMattermost && close == text.size() && escapes == 0)
        m_openLines = MostLines;
    add(text, quote + 1, beforeQuote(text, close));
    return close + 1;
}

qsizetype UserTextReader::readLead(QByteArrayView text, Lead lead)
{
    if (lead.kind == Lead::Data)
        return add(text, lead.at, text.size() - (hasEnding(text, "\\n") && !hasEnding(text, "\\\\n") ? 2 : 0));
    const qsizetype end = endOfWords(text, lead.at);
    if (lead.kind == Lead::StoredFile && charIn(text, end) == ':')
        return add(text, lead.at, end);
    // The sentence may go on after the name's extension.
    for (qsizetype dot = end - 2; dot > lead.at; --dot) {
        if (text[dot] == '.' && is(text[dot + 1], Letter))
            return add(text, lead.at, endOf(Letter | Digit, text, dot + 1));
    }
    return lead.kind == Lead::StoredFile ? add(text, lead.at, end) : end;
}

qsizetype UserTextReader::add(QByteArrayView text, qsizetype begin, qsizetype end)
{
    if (begin < end && !isImpersonal(text.sliced(begin, end - begin)))
        m_found.push_back({begin, end});
    return std::max(begin, end);
}

} // namespace rollcall
