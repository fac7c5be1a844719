// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/ValueReader.h"

#include "redaction/AngleBrackets.h"
#include "redaction/DataSourceErrors.h"
#include "redaction/JsonLayers.h"
#include "redaction/Logins.h"
#include "redaction/SecretNames.h"
#include "redaction/SecretTokens.h"
#include "redaction/SettingValues.h"
#include "redaction/TextKinds.h"

#include <algorithm>

namespace rollcall {

namespace {

constexpr quint64 AnyLayer = ~quint64{0};
constexpr qsizetype ShortestValue = 3;
constexpr qsizetype ShortestNumber = 6; ///< shorter ones are counts

bool isHeader(QByteArrayView name)
{
    return isAnyOf(name, {"authorization", "proxy-authorization", "cookie", "set-cookie"});
}

bool endsInWord(QByteArrayView name, QByteArrayView word)
{
    return name.size() >= word.size() && isAnyOf(name.last(word.size()), {word});
}

bool isConstant(QByteArrayView value)
{
    return isAnyOf(value,
                   {"true", "false", "yes", "no", "null", "nil", "none", "undefined", "[FILTERED]", "[REDACTED]"}) ||
           isAnyOf(value, {"&amp;&amp;"}) ||               // the next command, in a web page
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
    return isAnyOf(word, {"the", "is", "was", "not", "run", "bearer", "basic"});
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
    qsizetype at = from;
    const qsizetype letter = endOfBackslashes(text, at);
    if (letter > at && (charIn(text, letter) == 'n' || charIn(text, letter) == 't'))
        at = letter + 1;
    else if (charIn(text, at) == '\n')
        ++at;
    const qsizetype begin = endOfSpaces(text, at);
    if (begin == at && (at == from || text[at - 1] != 't'))
        return from;
    const qsizetype end = endOf(Word, text, begin);
    const bool isName = charIn(text, end) == ':' || charIn(text, end) == '=';
    return !isName && isCredential(text.sliced(begin, end - begin)) ? begin : from;
}

/// Where the value of a quoted key begins. It may be in the next line, unless another key is there, as in YAML.
qsizetype startOfValue(QByteArrayView text, qsizetype from, quint64 open)
{
    const qsizetype begin = endOfEscapedBlanks(text, from, open);
    const qsizetype sameLine = endOfSpaces(text, from);
    if (begin == sameLine)
        return begin;
    const qsizetype word = endOf(Word, text, endOf(Quote, text, begin));
    const qsizetype colon = endOf(Quote, text, word);
    const bool isQuoted = is(charIn(text, begin), Quote);
    const bool isKey = charIn(text, colon) == ':' && (isQuoted ? colon > word : charIn(text, colon + 1) == ' ');
    return isKey ? sameLine : begin;
}

/// The indentation of the first line of a block in YAML, if `|` or `>` at `at` announces one; otherwise empty.
TextRange indentOfBlock(QByteArrayView text, qsizetype at)
{
    constexpr qsizetype LongestHeader = 256;
    const qsizetype limit = std::min(at + LongestHeader, text.size());
    while (at < limit && (text[at] == '!' || text[at] == '&')) // a tag or an anchor: `!!binary |`
        at = endOfSpaces(text, endOf(Word, text, at + 1));
    at = charIn(text, at) == '|' ? at + 1 : endOfClosingBracket(text, at);
    if (at < 0)
        return {};
    while (is(charIn(text, at), Digit) || QByteArrayView("+- ").contains(charIn(text, at)))
        ++at;
    if (charIn(text, at) == '#') {
        while (at < limit && text[at] != '"' && endOfLineBreak(text, at, AnyLayer) == at)
            at = std::max(at + 1, endOfBackslashes(text, at));
    }
    const qsizetype line = endOfLineBreak(text, at, AnyLayer); // a shell or Python escapes it, too
    return line > at ? TextRange{line, endOfSpaces(text, line)} : TextRange();
}

/// How often the text begins with this quote, up to four times.
qsizetype repetitionsOf(QByteArrayView quote, QByteArrayView text)
{
    qsizetype count = 0;
    while (!quote.isEmpty() && count < 4 && text.sliced(count * quote.size()).startsWith(quote))
        ++count;
    return count;
}

/// Tells a value from what follows an empty string.
bool beginsValue(QByteArrayView text, qsizetype at)
{
    if (at >= text.size() || is(text[at], Blank | Quote) || QByteArrayView(",;:)]}/<>").contains(text[at]))
        return false;
    const bool endsSentence = text[at] == '.' && (at + 1 == text.size() || is(text[at + 1], Blank));
    return !endsSentence;
}

/// Whether these are the fields of a submitted form: `…&name=…`.
bool isForm(QByteArrayView text, qsizetype value)
{
    const qsizetype next = endBefore(EndsValue, text, value);
    return charIn(text, next) == '&' && charIn(text, endOf(Word, text, next + 1)) == '=';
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
void ValueReader::takeNamed(char sign)
{
    const bool isKey = is(m_cursor.charAt(m_cursor.name.end), Quote);
    QByteArrayView name = m_cursor.between(m_cursor.name.begin, m_cursor.name.end);
    QByteArray plain;
    constexpr qsizetype LongestName = 256; // its end says what it means
    constexpr int MostLayers = 8;          // each layer of JSON doubles the backslashes
    for (int layer = 0; m_cursor.hasEscapes && layer < MostLayers; ++layer) {
        const QByteArray next = unescaped(name.last(std::min(LongestName, name.size())));
        m_cursor.hasEscapes = !next.isNull();
        if (m_cursor.hasEscapes)
            name = plain = next;
    }
    m_cursor.hasEscapes = false;
    const bool isNamedKey = !isKey && isAnyOf(name, {"key"}) && saysKindOfKey(m_cursor.text.first(m_cursor.name.begin));
    if (!isNamedKey && takePair(name, sign))
        return;
    // The field of a log in text format. The server's own masking misses what a broken URL has after its host.
    if (sign == '=' && endsInWord(name, "datasource") && m_hider.hideQuoted(quotedAt(m_cursor.text, m_cursor.at)))
        return;
    if (isKey && endsInWord(name, "connectionurl")) {
        const TextRange value = m_cursor.stringAt(endOfSpaces(m_cursor.text, m_cursor.at));
        if (isOriginOnly(m_cursor.between(value.begin, value.end)))
            return;
    }
    const bool isOfHeader = sign == ':' && !isKey && isHeader(name);
    const bool isMark = isKey && name.back() == '\xbb'; // see m_cursor.takeMark()
    if (!isOfHeader && !isMark && !isNamedKey && !namesSecret(name, isKey ? NamePlace::Key : NamePlace::Text)) {
        if (m_cursor.names != nullptr && namesHost(name))
            takeHost();
        return;
    }
    if (name.size() >= 4 && isAnyOf(name.last(4), {"auth"})) { // often only the kind of it
        const qsizetype value = endOf(Quote | Blank, m_cursor.text, m_cursor.at);
        if (!isCredential(m_cursor.between(value, endOf(Word | Base64, m_cursor.text, value))))
            return;
    }
    const bool hasBlank = sign == ':' || m_cursor.charAt(m_cursor.at - 2) == ' ';
    qsizetype from = m_cursor.at;
    if (m_cursor.charAt(from) == '=') // :=, ==
        ++from;
    else if (sign == '=') // =>
        from = std::max(from, endOfClosingBracket(m_cursor.text, from));
    if (isKey)
        from = startOfValue(m_cursor.text, from, m_cursor.open);
    else if (hasBlank)
        from = endOfSpaces(m_cursor.text, from);
    if (!isKey)
        from = startOfDetached(m_cursor.text, from);
    const bool isLine = !isKey && m_cursor.isAtLineStart(m_cursor.name.begin);
    if (isOfHeader && m_cursor.charAt(m_cursor.name.begin - 1) == '\'')
        m_hider.endAtQuote('\''); // as in: curl -H 'Authorization: …'
    takeValue(from, isKey, isOfHeader || (isLine && hasBlank) ? Hiding::Line : isLine ? Hiding::ToBlank : Hiding::Bare);
    if (!m_hider.isHiding())
        m_hider.endAtQuote(0);
}

/// Handles `{"name": "DB_PASSWORD", "value": …}` in any notation and order. Returns whether the value of this name
/// needs no further look.
bool ValueReader::takePair(QByteArrayView name, char sign)
{
    constexpr QByteArrayView Value = "value";
    if (name.size() == Value.size() && isAnyOf(name, {"value"})) {
        const bool isKey = is(m_cursor.charAt(m_cursor.name.end), Quote);
        const qsizetype from =
            isKey ? startOfValue(m_cursor.text, m_cursor.at, m_cursor.open) : endOfSpaces(m_cursor.text, m_cursor.at);
        if (std::exchange(m_cursor.isPair, false)) {
            takeValue(from, isKey, m_cursor.isAtLineStart(m_cursor.name.begin) ? Hiding::Line : Hiding::Bare);
            return true;
        }
        m_value = m_cursor.stringAt(from);
        return false;
    }
    const bool isKeyWord = isAnyOf(name, {"key"});
    if (!isKeyWord && !isAnyOf(name, {"name"}))
        return false;
    constexpr qsizetype LongestName = 256;
    const qsizetype begin =
        endOf(Quote | Blank, m_cursor.text, endOfEscapedBlanks(m_cursor.text, m_cursor.at, m_cursor.open));
    const qsizetype end =
        endBefore(Quote | EndsRun, m_cursor.text.first(std::min(begin + LongestName, m_cursor.text.size())), begin);
    if (isKeyWord && sign == ':') { // otherwise the key may be a secret itself
        qsizetype next = endOf(Quote | Blank, m_cursor.text, end);
        next = endOf(Quote | Blank, m_cursor.text,
                     endOfEscapedBlanks(m_cursor.text, m_cursor.charAt(next) == ',' ? next + 1 : next, m_cursor.open));
        if (!isAnyOf(m_cursor.text.sliced(next).first(std::min(Value.size(), m_cursor.text.size() - next)), {"value"}))
            return false;
    }
    m_cursor.isPair = end > begin && namesSecret(m_cursor.between(begin, end));
    if (m_cursor.isPair && m_value.end > m_value.begin) {
        m_hider.hide(m_value.begin, m_value.end, HiddenBy::Name);
        m_cursor.isPair = false;
    }
    m_value = {};
    return m_cursor.isPair || isKeyWord;
}

void ValueReader::takeValue(qsizetype from, bool isKey, Hiding bare)
{
    m_cursor.at = from;
    const qsizetype quote = endOfBackslashes(m_cursor.text, from);
    const char sign = m_cursor.charAt(quote);
    const QByteArrayView opening = is(sign, Quote) ? m_cursor.between(from, quote + 1) : QByteArrayView();
    const qsizetype quotes = repetitionsOf(opening, m_cursor.text.sliced(from));
    constexpr qsizetype LongestQuote = 16; // with its backslashes
    if ((quotes == 2 || quotes == 4) && opening.size() <= LongestQuote &&
        beginsValue(m_cursor.text, from + quotes * opening.size())) {
        takeInDoubledQuotes(m_cursor.between(from, from + quotes * opening.size()), layerOf(quote - from));
    } else if (quotes >= 3) { // as in TOML
        m_hider.hideString(from + 3 * opening.size(), sign, layerOf(quote - from));
    } else if (sign == '"' || sign == '\'' || (sign == '`' && quote == from)) {
        // A key in PEM format may continue in the next lines; its title tells what it is.
        if ((sign == '"' && m_cursor.endsString(quote)) || m_cursor.stands("-----BEGIN", quote + 1))
            return;
        const qsizetype end = sign == '`' ? quote : endBefore(Quote | Blank, m_cursor.text, quote + 1);
        if (is(m_cursor.charAt(end), Quote) && isConstant(m_cursor.between(quote + 1, end)))
            return;
        m_hider.hideString(quote + 1, sign, layerOf(quote - from));
    } else if (isKey && (sign == '{' || sign == '[')) {
        const qsizetype end = endOfBackslashes(m_cursor.text, m_cursor.name.end);
        m_bracketQuote = m_cursor.charAt(end);
        m_bracketLayer = layerOf(end - m_cursor.name.end);
        m_hasLines = m_cursor.charAt(endOfSpaces(m_cursor.text, from + 1)) == '\n';
        m_depth = 1;
        m_cursor.at = from + 1;
    } else if (m_cursor.stands("&quot;", from) || m_cursor.stands("&#34;", from) || m_cursor.stands("&#39;", from)) {
        m_hider.hideFrom(m_cursor.text.indexOf(';', from) + 1, Hiding::Element, HiddenBy::Name);
    } else {
        takeBare(from, isKey, bare);
    }
}

/// Handles a string inside a string of SQL or CSV, whose quotes stand at the cursor: `'password=''…'' host=db'`.
void ValueReader::takeInDoubledQuotes(QByteArrayView quotes, int layer)
{
    const QByteArrayView text = m_cursor.text;
    const qsizetype begin = m_cursor.at + quotes.size();
    const auto endsOuterString = [&](qsizetype at) {
        return quotes.endsWith('"') ? layerOf(m_cursor.backslashesBefore(at)) < layer : m_cursor.closesOpenString(at);
    };
    qsizetype end = begin;
    bool isClosed = false;
    while (end < text.size() && text[end] != '\n' && (text[end] != '"' || !endsOuterString(end))) {
        if (text[end] != quotes.front() || !text.sliced(end).startsWith(quotes)) {
            ++end;
            continue;
        }
        // Quotes in the secret are doubled once more, or more of it follows them.
        const qsizetype after = end + quotes.size();
        const bool isDoubled = text.sliced(after).startsWith(quotes);
        isClosed = !isDoubled && !beginsValue(text, after);
        if (isClosed)
            break;
        end = isDoubled ? after + quotes.size() : after;
    }
    m_hider.hide(begin, end, HiddenBy::Name);
    m_cursor.at = isClosed ? end + quotes.size() : end;
}

void ValueReader::takeBare(qsizetype from, bool isKey, Hiding kind)
{
    if (kind != Hiding::Bare) {
        const qsizetype end = endOf(Word, m_cursor.text, from);
        if (m_cursor.charAt(end) == ' ' && isAnyOf(m_cursor.between(from, end), {"bearer", "basic", "digest", "token"}))
            from = endOfSpaces(m_cursor.text, end); // the scheme stays readable
    }
    if (const TextRange indent = indentOfBlock(m_cursor.text, from); indent.end > indent.begin) {
        if (m_cursor.text[indent.begin - 1] == '\n') // see takeSign()
            m_cursor.open = 0;
        m_hider.hideBlock(indent.end, indent.end - indent.begin);
        return;
    }
    m_cursor.at = from;
    // Decided before the end is looked for: that may be far, and what is not hidden is looked at again.
    if (isComplaint(m_cursor.text.sliced(from)))
        return;
    if (kind == Hiding::ToBlank && isForm(m_cursor.text, from))
        kind = Hiding::Bare;
    const qsizetype end = m_hider.endOfKind(kind);
    const QByteArrayView value = m_cursor.between(from, end);
    if (value.size() < ShortestValue || isConstant(value.trimmed()) || (kind == Hiding::Bare && isOfSentence(value))) {
        return;
    } else if (isKey && isNumber(value)) {
        const qsizetype quote = endOfBackslashes(m_cursor.text, m_cursor.name.end);
        const bool isQuoted = is(m_cursor.charAt(quote), Quote); // not in `token\u003d123456`
        if (value.size() >= ShortestNumber)
            m_hider.hide(from, end, HiddenBy::Name,
                         isQuoted ? m_cursor.between(m_cursor.name.end, quote + 1) : QByteArrayView());
        m_cursor.at = end;
    } else {
        // The name may be the first half of a password: user:my-secret:1@tcp(host)
        if (const qsizetype at = value.lastIndexOf('@'); at >= 0 && isDataSourceAddress(m_cursor.text, from + at)) {
            if (const qsizetype password = firstHalfOfPassword(m_cursor.text, from, from + at); password < from)
                m_hider.hide(password, from, HiddenBy::Pattern);
        }
        m_hider.hideFrom(from, kind, HiddenBy::Name);
    }
}

/// Handles the next part of the brackets below a name that means secrets: every string in them is one, except for keys.
void ValueReader::takeContained()
{
    const char sign = m_cursor.text[m_cursor.at];
    if (sign == '"' || sign == m_bracketQuote) {
        const int layer = layerOf(m_cursor.backslashesBefore(m_cursor.at));
        if (sign == '"' && layer < m_bracketLayer) { // the string that contains the brackets ends
            m_depth = 0;
            return;
        }
        const qsizetype begin = m_cursor.at + 1;
        const qsizetype end = endOfBackslashes(m_cursor.text, m_cursor.endOfString(begin, sign, layer));
        if (m_cursor.charAt(end) == sign && m_cursor.charAt(endOf(Blank, m_cursor.text, end + 1)) == ':') {
            // Where the secret is kept, as in cluster files.
            m_isReference =
                isAnyOf(m_cursor.between(begin, endOf(Word, m_cursor.text, begin)), {"env", "file", "keychain"});
            m_cursor.at = end + 1;
            return;
        }
        if (std::exchange(m_isReference, false) && m_cursor.charAt(end) == sign) {
            m_cursor.at = end + 1;
            return;
        }
        m_hider.hideString(begin, sign, layer);
        return;
    }
    if (sign == '{' || sign == '[')
        ++m_depth;
    else if (sign == '}' || sign == ']')
        --m_depth;
    else if (sign == '\n' && !m_hasLines) // cut short
        m_depth = 0;
    ++m_cursor.at;
}

/// Handles the value of a name such as `hostname`. The scan continues before it, because it may be something else.
void ValueReader::takeHost()
{
    constexpr qsizetype Longest = 128;
    const qsizetype from = endOfSpaces(m_cursor.text, m_cursor.at);
    const char sign = m_cursor.charAt(endOfBackslashes(m_cursor.text, from));
    TextRange range{from, endOf(Word, m_cursor.text, from)};
    if (sign == '"' || sign == '\'')
        range = m_cursor.endsString(endOfBackslashes(m_cursor.text, from)) ? TextRange() : m_cursor.stringAt(from);
    const QByteArrayView value = m_cursor.between(range.begin, range.end);
    const auto isOther = [](char c) { return c == '@' || c == ':' || c == '/'; };
    if (value.size() < 2 || value.size() > Longest || std::any_of(value.begin(), value.end(), isOther) ||
        endOf(Digit | Base64, value, 0) == value.size() || isConstant(value) || isComplaint(value) ||
        isOfSentence(value) || m_cursor.names->keeps(value) ||
        identityIn(m_cursor.text, range.begin, range.end, IdentityPlace::Text, *m_cursor.names))
        return;
    m_cursor.found->push_back({range.begin, range.end, HiddenBy::Identity});
    m_cursor.found->back().kind = Pseudonyms::Kind::Host;
}

} // namespace rollcall
