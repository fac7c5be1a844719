// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The part of SecretScan that handles the values of names that mean a secret.
#include "redaction/Logins.h"
#include "redaction/SecretNames.h"
#include "redaction/SecretScan.h"
#include "redaction/SecretTokens.h"
#include "redaction/TextKinds.h"

#include <algorithm>
#include <bit>

namespace rollcall {

namespace {

constexpr qsizetype ShortestValue = 3;
constexpr qsizetype ShortestNumber = 6; ///< shorter ones are counts

/// In JSON, each layer of escapes doubles the backslashes before a quote and adds one; any others before these belong
/// to the text.
int layerOf(qsizetype backslashes)
{
    return std::min(std::countr_one(static_cast<quint64>(backslashes)), 31);
}

qsizetype sizeOfEscape(int layer)
{
    return (qsizetype{1} << layer) - 1;
}

bool isHeader(QByteArrayView name)
{
    return isAnyOf(name, {"authorization", "proxy-authorization", "cookie", "set-cookie"});
}

bool isConstant(QByteArrayView value)
{
    return isAnyOf(value,
                   {"true", "false", "yes", "no", "null", "nil", "none", "undefined", "[FILTERED]", "[REDACTED]"}) ||
           (value.startsWith('<') && value.endsWith('>')); // `--token <token>`
}

/// Whether a value without quotes begins a complaint: `token: invalid or expired`.
bool isComplaint(QByteArrayView value)
{
    const qsizetype end = endOf(Letter, value, 0);
    const char next = charIn(value, end);
    return (next == '\0' || next == '.' || is(next, EndsValue)) &&
           isAnyOf(value.first(end),
                   {"invalid", "missing", "expired", "failed", "failure", "error", "unknown", "cannot", "could",
                    "unable", "must", "required", "incorrect", "wrong", "empty", "denied"});
}

/// Whether a word is no value, but the next one of a sentence.
bool isOfSentence(QByteArrayView word)
{
    return isAnyOf(word, {"the", "is", "was", "not", "bearer", "basic"});
}

bool isNumber(QByteArrayView value)
{
    return std::all_of(value.begin(), value.end(),
                       [](char c) { return is(c, Digit) || QByteArrayView(".-+eE").contains(c); });
}

/// Whether the word `key` means a secret after this text: `API key`, or a parameter of a URL.
bool saysKindOfKey(QByteArrayView before)
{
    if (!before.endsWith(' '))
        return before.endsWith('?') || before.endsWith('&');
    before.chop(1);
    qsizetype begin = before.size();
    while (begin > 0 && is(before[begin - 1], Letter))
        --begin;
    return isAnyOf(before.sliced(begin), {"api", "secret", "access", "encryption", "license"});
}

/// Where a value begins that stands apart from its name: behind `= `, or indented in the next line. Otherwise `from`.
qsizetype startOfDetached(QByteArrayView text, qsizetype from)
{
    qsizetype at = from + (charIn(text, from) == '>' || charIn(text, from) == '|' ? 1 : 0);
    const qsizetype letter = endOfBackslashes(text, at);
    if (letter > at && (charIn(text, letter) == 'n' || charIn(text, letter) == 't'))
        at = letter + 1;
    else if (at > from)
        return from; // a block of YAML
    else if (charIn(text, at) == '\n')
        ++at;
    const qsizetype begin = endOfSpaces(text, at);
    if (begin == at && (at == from || text[at - 1] != 't'))
        return from;
    const qsizetype end = endOf(Word, text, begin);
    const bool isName = charIn(text, end) == ':' || charIn(text, end) == '=';
    return !isName && isCredential(text.sliced(begin, end - begin)) ? begin : from;
}

/// Skips white space, including the line breaks and tabs that the `open` strings have escaped.
qsizetype endOfEscapedBlanks(QByteArrayView text, qsizetype at, quint64 open)
{
    while (true) {
        at = endOf(Blank, text, at);
        const qsizetype letter = endOfBackslashes(text, at);
        const bool isEscape = letter > at && std::bit_width(static_cast<quint64>(letter - at)) <= std::bit_width(open);
        if (!isEscape || !QByteArrayView("nrt").contains(charIn(text, letter)))
            return at;
        at = letter + 1;
    }
}

/// Whether these are the fields of a submitted form: `…&name=…`.
bool isForm(QByteArrayView text, qsizetype value)
{
    const qsizetype next = endBefore(EndsValue, text, value);
    return charIn(text, next) == '&' && charIn(text, endOf(Word, text, next + 1)) == '=';
}

/// Whether a sign that usually ends a value is part of it, as in `p&ss(w0rd`: no other field or tag begins there.
bool isInsideValue(QByteArrayView text, qsizetype sign)
{
    const qsizetype end = endOf(Word, text, sign + 1);
    const bool isEntity =
        text[sign] == '&' && isAnyOf(text.sliced(sign + 1, end - sign - 1), {"amp", "quot", "lt", "gt", "apos"});
    return end > sign + 1 && !isEntity && !QByteArrayView("=:[>%").contains(charIn(text, end)) &&
           !text.sliced(end).startsWith("\\u003d");
}

/// Where a data source's password starts, if the value at `value` is only its second half; otherwise `value`. Colons in
/// the value and in earlier words can each mislead the search, so it is repeated without them, within the value's word.
/// `user:a token=b:c@tcp(` cannot be told from a label before a named data source, so `a` stays readable there.
qsizetype firstHalfOfPassword(QByteArrayView text, qsizetype value, qsizetype address)
{
    constexpr qsizetype LongestWord = 256;
    qsizetype word = value;
    while (word > 0 && value - word < LongestWord && !is(text[word - 1], Blank))
        --word;
    const qsizetype whole = dataSourcePasswordBefore(text, address); // may contain blanks
    qsizetype first = whole >= 0 ? std::min(value, whole) : value;
    for (const qsizetype begin : {qsizetype{0}, word}) {
        const qsizetype found = dataSourcePasswordBefore(text.sliced(begin), value - begin);
        if (found >= 0 && begin + found >= word)
            first = std::min(first, begin + found);
    }
    return first;
}

} // namespace

// --- What belongs to a name

// A new rule or header must also pass mayMatter().
void SecretScan::takeNamed(char sign)
{
    const bool isKey = is(charAt(m_name.end), Quote);
    QByteArrayView name = between(m_name.begin, m_name.end);
    QByteArray plain;
    constexpr qsizetype LongestName = 256; // its end says what it means
    constexpr int MostLayers = 8;          // each layer of JSON doubles the backslashes
    for (int layer = 0; m_hasEscapes && layer < MostLayers; ++layer) {
        const QByteArray next = unescaped(name.last(std::min(LongestName, name.size())));
        m_hasEscapes = !next.isNull();
        if (m_hasEscapes)
            name = plain = next;
    }
    m_hasEscapes = false;
    const bool isNamedKey = !isKey && isAnyOf(name, {"key"}) && saysKindOfKey(m_text.first(m_name.begin));
    if (!isNamedKey && takePair(name, sign))
        return;
    const bool isOfHeader = sign == ':' && !isKey && isHeader(name);
    const bool isMark = isKey && name.back() == '\xbb'; // see takeMark()
    if (!isOfHeader && !isMark && !isNamedKey && !namesSecret(name, isKey ? NamePlace::Key : NamePlace::Text)) {
        const auto kind = m_names != nullptr ? identityNamed(name) : std::nullopt;
        if (kind)
            takeIdentity(*kind);
        return;
    }
    if (name.size() >= 4 && isAnyOf(name.last(4), {"auth"})) { // often only the kind of it
        const qsizetype value = endOf(Quote | Blank, m_text, m_at);
        if (!isCredential(between(value, endOf(Word | Base64, m_text, value))))
            return;
    }
    const bool hasBlank = sign == ':' || charAt(m_at - 2) == ' ';
    qsizetype from = m_at;
    if ((sign == '=' && charAt(from) == '>') || charAt(from) == '=') // =>, :=, ==
        ++from;
    if (isKey)
        from = endOf(Blank, m_text, from);
    else if (hasBlank)
        from = endOfSpaces(m_text, from);
    if (!isKey)
        from = startOfDetached(m_text, from);
    const bool isLine = !isKey && isAtLineStart(m_name.begin);
    if (isOfHeader && charAt(m_name.begin - 1) == '\'')
        m_quote = '\''; // as in: curl -H 'Authorization: …'
    takeValue(from, isKey, isOfHeader || (isLine && hasBlank) ? Hiding::Line : isLine ? Hiding::ToBlank : Hiding::Bare);
    if (m_hiding == Hiding::Nothing)
        m_quote = 0;
}

/// Handles `{"name": "DB_PASSWORD", "value": …}` in any notation and order. Returns whether the value of this name
/// needs no further look.
bool SecretScan::takePair(QByteArrayView name, char sign)
{
    constexpr QByteArrayView Value = "value";
    if (name.size() == Value.size() && isAnyOf(name, {"value"})) {
        const bool isKey = is(charAt(m_name.end), Quote);
        const qsizetype from = endOfSpaces(m_text, m_at);
        if (std::exchange(m_isPair, false)) {
            takeValue(from, isKey, isAtLineStart(m_name.begin) ? Hiding::Line : Hiding::Bare);
            return true;
        }
        m_value = stringAt(from);
        return false;
    }
    const bool isKeyWord = isAnyOf(name, {"key"});
    if (!isKeyWord && !isAnyOf(name, {"name"}))
        return false;
    constexpr qsizetype LongestName = 256;
    const qsizetype begin = endOf(Quote | Blank, m_text, m_at);
    const qsizetype end = endBefore(Quote | EndsRun, m_text.first(std::min(begin + LongestName, m_text.size())), begin);
    if (isKeyWord && sign == ':') { // otherwise the key may be a secret itself
        qsizetype next = endOf(Quote | Blank, m_text, end);
        next = endOf(Quote | Blank, m_text, charAt(next) == ',' ? next + 1 : next);
        if (!isAnyOf(m_text.sliced(next).first(std::min(Value.size(), m_text.size() - next)), {"value"}))
            return false;
    }
    m_isPair = end > begin && namesSecret(between(begin, end));
    if (m_isPair && m_value.end > m_value.begin) {
        hide(m_value.begin, m_value.end, HiddenBy::Name);
        m_isPair = false;
    }
    m_value = {};
    return m_isPair || isKeyWord;
}

/// The inside of the quoted string that starts there.
TextRange SecretScan::stringAt(qsizetype at) const
{
    const qsizetype quote = endOfBackslashes(m_text, at);
    if (charAt(quote) != '"' && charAt(quote) != '\'')
        return {};
    return {quote + 1, endOfString(quote + 1, charAt(quote), layerOf(quote - at))};
}

/// Whether only blanks and the signs of a list stand before this position in its line or string.
bool SecretScan::isAtLineStart(qsizetype at) const
{
    constexpr qsizetype Most = 64;
    const qsizetype first = std::max<qsizetype>(0, at - Most);
    while (at > first && QByteArrayView(" \t-#;").contains(m_text[at - 1]))
        --at;
    const char before = charAt(at - 1);
    return at == 0 || before == '\n' || before == '"' || (charAt(at - 2) == '\\' && (before == 'n' || before == 'r'));
}

/// Whether this quote, in an open string of its own layer, ends it and begins no other.
bool SecretScan::endsString(qsizetype quote) const
{
    const int layer = layerOf(backslashesBefore(quote));
    const char next = charAt(quote + 1);
    return (m_open >> layer & 1U) != 0 &&
           (next == '\0' || is(next, Blank | Quote) || QByteArrayView(",:}];)&<").contains(next));
}

void SecretScan::takeValue(qsizetype from, bool isKey, Hiding bare)
{
    m_at = from;
    const qsizetype quote = endOfBackslashes(m_text, from);
    const char sign = charAt(quote);
    const QByteArrayView opening = is(sign, Quote) ? between(from, quote + 1) : QByteArrayView();
    if (!opening.isEmpty() && m_text.sliced(quote + 1).startsWith(opening) &&
        m_text.sliced(quote + 1 + opening.size()).startsWith(opening)) { // three quotes, as in TOML
        m_quote = sign;
        m_layer = layerOf(quote - from);
        hideFrom(from + 3 * opening.size(), Hiding::Quoted, HiddenBy::Name);
    } else if (sign == '"' || sign == '\'' || (sign == '`' && quote == from)) {
        // A key in PEM format may continue in the next lines; its title tells what it is.
        if ((sign == '"' && endsString(quote)) || stands("-----BEGIN", quote + 1))
            return;
        const qsizetype end = sign == '`' ? quote : endBefore(Quote | Blank, m_text, quote + 1);
        if (is(charAt(end), Quote) && isConstant(between(quote + 1, end)))
            return;
        m_quote = sign;
        m_layer = layerOf(quote - from);
        hideFrom(quote + 1, Hiding::Quoted, HiddenBy::Name);
    } else if (isKey && (sign == '{' || sign == '[')) {
        const qsizetype end = endOfBackslashes(m_text, m_name.end);
        m_bracketQuote = charAt(end);
        m_bracketLayer = layerOf(end - m_name.end);
        m_hasLines = charAt(endOfSpaces(m_text, from + 1)) == '\n';
        m_depth = 1;
        m_at = from + 1;
    } else if (stands("&quot;", from) || stands("&#34;", from) || stands("&#39;", from)) {
        hideFrom(m_text.indexOf(';', from) + 1, Hiding::Element, HiddenBy::Name);
    } else {
        takeBare(from, isKey, bare);
    }
}

void SecretScan::takeBare(qsizetype from, bool isKey, Hiding kind)
{
    if (kind != Hiding::Bare) {
        const qsizetype end = endOf(Word, m_text, from);
        if (charAt(end) == ' ' && isAnyOf(between(from, end), {"bearer", "basic", "digest", "token"}))
            from = endOfSpaces(m_text, end); // the scheme stays readable
    }
    if (kind == Hiding::Line) {
        // password: |
        if (charAt(from) == '|' || charAt(from) == '>') {
            qsizetype line = from + 1;
            while (is(charAt(line), Digit) || charAt(line) == '-' || charAt(line) == '+' || charAt(line) == '\r')
                ++line;
            m_indent = endOfSpaces(m_text, line + 1) - line - 1;
            if (charAt(line) == '\n' && m_indent > 0) {
                hideFrom(line + 1 + m_indent, Hiding::Block, HiddenBy::Name);
                return;
            }
        }
    }
    m_at = from;
    // Decided before the end is looked for: that may be far, and what is not hidden is looked at again.
    if (isComplaint(m_text.sliced(from)))
        return;
    if (kind == Hiding::ToBlank && isForm(m_text, from))
        kind = Hiding::Bare;
    m_hiding = kind;
    const qsizetype end = endOfHidden();
    m_hiding = Hiding::Nothing;
    const QByteArrayView value = between(from, end);
    if (value.size() < ShortestValue || isConstant(value.trimmed()) || (kind == Hiding::Bare && isOfSentence(value))) {
        return;
    } else if (isKey && isNumber(value)) {
        const qsizetype quote = endOfBackslashes(m_text, m_name.end);
        if (value.size() >= ShortestNumber)
            hide(from, end, HiddenBy::Name, between(m_name.end, quote + 1));
        m_at = end;
    } else {
        // The name may be the first half of a password: user:my-secret:1@tcp(host)
        if (const qsizetype at = value.lastIndexOf('@'); at >= 0 && isDataSourceAddress(m_text, from + at)) {
            if (const qsizetype password = firstHalfOfPassword(m_text, from, from + at); password < from)
                hide(password, from, HiddenBy::Pattern);
        }
        hideFrom(from, kind, HiddenBy::Name);
    }
}

/// Handles the next part of the brackets below a name that means secrets: every string in them is one, except for keys.
void SecretScan::takeContained()
{
    const char sign = m_text[m_at];
    if (sign == '"' || sign == m_bracketQuote) {
        const int layer = layerOf(backslashesBefore(m_at));
        if (sign == '"' && layer < m_bracketLayer) { // the string that contains the brackets ends
            m_depth = 0;
            return;
        }
        const qsizetype begin = m_at + 1;
        const qsizetype end = endOfBackslashes(m_text, endOfString(begin, sign, layer));
        if (charAt(end) == sign && charAt(endOf(Blank, m_text, end + 1)) == ':') {
            // Where the secret is kept, as in cluster files.
            m_isReference = isAnyOf(between(begin, endOf(Word, m_text, begin)), {"env", "file", "keychain"});
            m_at = end + 1;
            return;
        }
        if (std::exchange(m_isReference, false) && charAt(end) == sign) {
            m_at = end + 1;
            return;
        }
        m_quote = sign;
        m_layer = layer;
        hideFrom(begin, Hiding::Quoted, HiddenBy::Name);
        return;
    }
    if (sign == '{' || sign == '[')
        ++m_depth;
    else if (sign == '}' || sign == ']')
        --m_depth;
    else if (sign == '\n' && !m_hasLines) // cut short
        m_depth = 0;
    ++m_at;
}

/// Handles the value of a name such as `username`. The scan continues before it, because it may be something else.
void SecretScan::takeIdentity(Pseudonyms::Kind kind)
{
    constexpr qsizetype Longest = 128;
    const qsizetype from = endOfSpaces(m_text, m_at);
    const char sign = charAt(endOfBackslashes(m_text, from));
    TextRange range{from, endOf(Word, m_text, from)};
    if (sign == '"' || sign == '\'')
        range = endsString(endOfBackslashes(m_text, from)) ? TextRange() : stringAt(from);
    const QByteArrayView value = between(range.begin, range.end);
    const auto isOther = [](char c) { return c == '@' || c == ':' || c == '/'; };
    if (value.size() < 2 || value.size() > Longest || std::any_of(value.begin(), value.end(), isOther) ||
        endOf(Digit | Base64, value, 0) == value.size() || isConstant(value) || isComplaint(value) ||
        isOfSentence(value) || m_names->keeps(value) ||
        identityIn(m_text, range.begin, range.end, IdentityPlace::Text, *m_names))
        return;
    m_found->push_back({range.begin, range.end, HiddenBy::Identity});
    m_found->back().kind = kind;
}

/// Handles the text of an element in XML.
void SecretScan::takeElement()
{
    constexpr QByteArrayView Data = "<![CDATA[";
    constexpr qsizetype Most = 4096;
    m_at = endOfEscapedBlanks(m_text, m_at, m_open);
    if (m_text.sliced(m_at).startsWith(Data)) {
        const qsizetype begin = m_at + Data.size();
        const QByteArrayView data = m_text.sliced(begin).first(std::min(Most, m_text.size() - begin));
        const qsizetype size = data.indexOf("]]>");
        m_at = begin + (size >= 0 ? size : data.size());
        hide(begin, m_at, HiddenBy::Name);
        return;
    }
    const qsizetype begin = m_at;
    m_hiding = Hiding::Element;
    constexpr qsizetype LongestDescription = 512;
    const QByteArrayView whole =
        std::exchange(m_text, m_text.first(std::min(begin + LongestDescription, m_text.size())));
    const qsizetype end = endOfHidden();
    const bool isLonger = end == m_text.size();
    m_text = whole;
    m_hiding = Hiding::Nothing;
    // `--token <token> --port`: a description, and no element
    const bool isClosed = isLonger || stands("</", end) || stands("\\", end) || stands("&lt;", end);
    if (isClosed || endBefore(Blank, between(begin, end), 0) == end - begin)
        hideFrom(begin, Hiding::Element, HiddenBy::Name);
}

// --- Private keys

/// The end of the title of a PEM block, such as ` RSA PRIVATE KEY-----`; -1: none.
qsizetype SecretScan::endOfTitle(qsizetype at) const
{
    while (at < m_text.size() && (m_text[at] == ' ' || (m_text[at] >= 'A' && m_text[at] <= 'Z')))
        ++at;
    return stands("-----", at) ? at + 5 : -1;
}

void SecretScan::takeKey(qsizetype begin)
{
    const qsizetype title = endOfTitle(m_at);
    if (title >= 0 && between(m_at, title).contains("PRIVATE KEY"))
        hideFrom(begin, Hiding::Key, HiddenBy::Pattern);
}

// --- Hiding

void SecretScan::hide(qsizetype begin, qsizetype end, HiddenBy by, QByteArrayView quote)
{
    while (end > begin && m_text[end - 1] == '\\') // belongs to the text that follows
        --end;
    if (begin < end)
        m_found->push_back({begin, end, by, quote, m_isRest});
}

/// Hides everything from there to the end of that kind of text, even if it lies in another block.
void SecretScan::hideFrom(qsizetype begin, Hiding kind, HiddenBy by)
{
    m_at = begin;
    m_hiding = kind;
    m_by = by;
    continueHiding();
}

void SecretScan::continueHiding()
{
    const qsizetype begin = m_at;
    m_at = endOfHidden();
    if (m_at == m_text.size() && !m_isLast) {
        // Backslashes may belong to a quote that is still to come.
        const qsizetype backslashes = backslashesBefore(m_at);
        m_at -= backslashes < m_at - begin ? backslashes : 0;
        hide(begin, m_at, m_by);
        m_isRest = m_isRest || m_at > begin;
        return;
    }
    hide(begin, m_at, m_by);
    if (m_hiding == Hiding::Quoted) {
        const qsizetype quote = endOfBackslashes(m_text, m_at);
        if (charAt(quote) == m_quote && layerOf(quote - m_at) == m_layer)
            m_at = quote + 1;
    }
    m_hiding = Hiding::Nothing;
    m_quote = 0;
    m_isRest = false;
}

qsizetype SecretScan::endOfHidden() const
{
    switch (m_hiding) {
    case Hiding::Nothing:
        break;
    case Hiding::Quoted:
        return endOfString(m_at, m_quote, m_layer);
    case Hiding::Token:
        return endOf(Word | Base64, m_text, m_at);
    case Hiding::Bare:
    case Hiding::ToBlank:
    case Hiding::Line:
    case Hiding::Element:
        return endOfText();
    case Hiding::Block:
        return endOfBlock();
    case Hiding::Key: {
        qsizetype at = stands("-----BEGIN", m_at) ? endOfTitle(m_at + 10) : m_at;
        while (at < m_text.size() && !(m_text[at] == '-' && stands("-----", at)) &&
               (is(m_text[at], Word | Base64 | Blank) || QByteArrayView("\\:,").contains(m_text[at])))
            ++at;
        return stands("-----END", at) ? std::max(at, endOfTitle(at + 8)) : at;
    }
    }
    return m_at;
}

/// The end of a string that starts at `begin`, before the closing quote and its backslashes.
qsizetype SecretScan::endOfString(qsizetype begin, char quote, int layer) const
{
    for (qsizetype at = begin; at < m_text.size(); ++at) {
        const char c = m_text[at];
        if (c != '"' && c != quote && c != '\n')
            continue;
        if (c == '\n')
            return at;
        const int its = layerOf(std::min(backslashesBefore(at), at - begin));
        const bool isEnd = c == quote && its == layer;
        if (isEnd && c == '\'' && at > begin && charAt(at + 1) == '\'') { // doubled in SQL and YAML
            ++at;
            continue;
        }
        if (isEnd || (c == '"' && (quote == '"' ? its < layer : closesOpenString(at))))
            return at - sizeOfEscape(its);
    }
    return m_text.size();
}

/// Whether this quote ends a string that was open before.
bool SecretScan::closesOpenString(qsizetype quote) const
{
    return m_open != 0 && layerOf(backslashesBefore(quote)) < static_cast<int>(std::bit_width(m_open));
}

/// Whether backslashes that end there, followed by a letter, are a line break in one of the open strings.
bool SecretScan::isLineBreak(qsizetype backslashes, qsizetype end) const
{
    const char letter = charAt(end);
    return (letter == 'n' || letter == 'r') && std::has_single_bit(static_cast<quint64>(backslashes)) &&
           std::bit_width(static_cast<quint64>(backslashes)) <= std::bit_width(m_open);
}

/// The end of a value without quotes around it.
qsizetype SecretScan::endOfText() const
{
    const bool isBare = m_hiding == Hiding::Bare;
    const bool isElement = m_hiding == Hiding::Element;
    const int ends = Quote | Blank | (isBare || isElement ? EndsValue : 0);
    for (qsizetype at = m_at; at < m_text.size(); ++at) {
        const char c = m_text[at];
        if (!is(c, ends))
            continue;
        if (c == '\\') {
            const qsizetype end = endOfBackslashes(m_text, at);
            if (isLineBreak(end - at, end) || (isBare && stands("u0026", end)) || (isElement && stands("u003c", end)))
                return at;
            at = end - 1;
        } else if (is(c, Quote)) {
            if (isBare || c == m_quote || (c == '"' && closesOpenString(at)))
                return at;
        } else if (is(c, Blank)) {
            if (isBare || m_hiding == Hiding::ToBlank)
                return at > m_at && m_text[at - 1] == ':' ? at - 1 : at; // `token=x: refused`
            if (c == '\n' || c == '\r')
                return at;
        } else if (isBare && at > m_at && isInsideValue(m_text, at)) {
            continue;
        } else if (isBare || c == '<' ||
                   (c == '&' && (stands("&lt;", at) || stands("&quot;", at) || stands("&#3", at)))) {
            return at;
        }
    }
    return m_text.size();
}

/// The end of a block in YAML: the last line that is indented as far as its first one.
qsizetype SecretScan::endOfBlock() const
{
    qsizetype at = m_text.indexOf('\n', m_at);
    while (at >= 0) {
        const qsizetype line = endOfSpaces(m_text, at + 1);
        if (line < m_text.size() && line - at - 1 < m_indent && m_text[line] != '\n' && m_text[line] != '\r')
            return at;
        at = m_text.indexOf('\n', line);
    }
    return m_text.size();
}

} // namespace rollcall
