// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/SecretHider.h"

#include "redaction/DataSourceErrors.h"
#include "redaction/JsonLayers.h"
#include "redaction/TextKinds.h"

#include <algorithm>
#include <bit>

namespace rollcall {

namespace {

constexpr QByteArrayView KeyBegin = "-----BEGIN";

/// Whether a sign that usually ends a value is part of it, as in `p&ss(w0rd`: no other field or tag begins there.
bool isInsideValue(QByteArrayView text, qsizetype sign)
{
    const qsizetype end = endOf(Word, text, sign + 1);
    const bool isEntity =
        text[sign] == '&' && isAnyOf(text.sliced(sign + 1, end - sign - 1), {"amp", "quot", "lt", "gt", "apos"});
    return end > sign + 1 && !isEntity && !QByteArrayView("=:[>%").contains(charIn(text, end)) &&
           !text.sliced(end).startsWith("\\u003d");
}

} // namespace

// --- Private keys

/// The end of the title of a PEM block, such as ` RSA PRIVATE KEY-----`; -1: none.
qsizetype SecretHider::endOfTitle(qsizetype at) const
{
    while (at < m_cursor.text.size() &&
           (m_cursor.text[at] == ' ' || (m_cursor.text[at] >= 'A' && m_cursor.text[at] <= 'Z')))
        ++at;
    return m_cursor.stands("-----", at) ? at + 5 : -1;
}

void SecretHider::takeKey(qsizetype begin)
{
    const qsizetype title = endOfTitle(m_cursor.at);
    if (title >= 0 && m_cursor.between(m_cursor.at, title).contains("PRIVATE KEY"))
        hideFrom(begin, Hiding::Key, HiddenBy::Pattern);
}

// --- Hiding

void SecretHider::hide(qsizetype begin, qsizetype end, HiddenBy by, QByteArrayView quote)
{
    while (end > begin && m_cursor.text[end - 1] == '\\') // belongs to the text that follows
        --end;
    if (begin < end) // an odd backslash before it would escape the mark
        m_cursor.found->push_back({begin - m_cursor.backslashesBefore(begin) % 2, end, by, quote, m_isRest});
}

/// Hides everything from there to the end of that kind of text, even if it lies in another block.
void SecretHider::hideFrom(qsizetype begin, Hiding kind, HiddenBy by)
{
    m_cursor.at = begin;
    m_hiding = kind;
    m_by = by;
    continueHiding();
}

/// Hides that text and continues after it. Returns whether there was any.
bool SecretHider::hideQuoted(const QuotedText &quoted)
{
    if (quoted.range.end <= quoted.range.begin)
        return false;
    hide(quoted.range.begin, quoted.range.end, HiddenBy::Pattern);
    m_cursor.at = quoted.next;
    m_cursor.isNamed = false;
    m_cursor.endRun();
    return true;
}

void SecretHider::continueHiding()
{
    const qsizetype begin = m_cursor.at;
    m_cursor.at = endOfHidden();
    if (m_cursor.at == m_cursor.text.size() && !m_cursor.isLast) {
        // Backslashes may belong to a quote that is still to come.
        const qsizetype backslashes = m_cursor.backslashesBefore(m_cursor.at);
        m_cursor.at -= backslashes < m_cursor.at - begin ? backslashes : 0;
        hide(begin, m_cursor.at, m_by);
        m_isRest = m_isRest || m_cursor.at > begin;
        return;
    }
    hide(begin, m_cursor.at, m_by);
    const qsizetype key = m_hiding == Hiding::Key ? -1 : m_cursor.between(begin, m_cursor.at).lastIndexOf(KeyBegin);
    if (m_hiding == Hiding::Key && !m_cursor.between(begin, m_cursor.at).contains("-----END")) {
        // A key that was cut short may have taken the name of the next secret with it, so its text is scanned too.
        m_cursor.at = m_isRest ? begin : begin + KeyBegin.size();
    } else if (m_hiding == Hiding::Quoted) {
        const qsizetype quote = endOfBackslashes(m_cursor.text, m_cursor.at);
        if (m_cursor.charAt(quote) == m_quote && layerOf(quote - m_cursor.at) == m_layer)
            m_cursor.at = quote + 1;
    }
    m_hiding = Hiding::Nothing;
    m_quote = 0;
    m_isRest = false;
    if (key >= 0) { // the value may have ended with a word or a line, but a private key in it goes on
        const qsizetype end = std::exchange(m_cursor.at, begin + key + KeyBegin.size());
        takeKey(begin + key);
        m_cursor.at = std::max(m_cursor.at, end);
    }
}

qsizetype SecretHider::endOfHidden() const
{
    switch (m_hiding) {
    case Hiding::Nothing:
        break;
    case Hiding::Quoted:
        return m_cursor.endOfString(m_cursor.at, m_quote, m_layer);
    case Hiding::Token:
        return endOf(Word | Base64, m_cursor.text, m_cursor.at);
    case Hiding::Bare:
    case Hiding::ToBlank:
    case Hiding::Line:
    case Hiding::Element:
        return endOfText();
    case Hiding::Block:
        return endOfBlock();
    case Hiding::Key: {
        qsizetype at =
            m_isRest ? m_cursor.at : endOfTitle(m_cursor.at + KeyBegin.size()); // takeKey() has checked the title
        while (at < m_cursor.text.size() && !(m_cursor.text[at] == '-' && m_cursor.stands("-----", at)) &&
               (is(m_cursor.text[at], Word | Base64 | Blank) || QByteArrayView("\\:,").contains(m_cursor.text[at])))
            ++at;
        return m_cursor.stands("-----END", at) ? std::max(at, endOfTitle(at + 8)) : at;
    }
    }
    return m_cursor.at;
}

/// The end of a value without quotes around it.
qsizetype SecretHider::endOfText() const
{
    const bool isBare = m_hiding == Hiding::Bare;
    const bool isElement = m_hiding == Hiding::Element;
    const int ends = Quote | Blank | (isBare || isElement ? EndsValue : 0);
    for (qsizetype at = m_cursor.at; at < m_cursor.text.size(); ++at) {
        const char c = m_cursor.text[at];
        if (!is(c, ends))
            continue;
        if (c == '\\') {
            const qsizetype end = endOfBackslashes(m_cursor.text, at);
            if (m_cursor.isLineBreak(end - at, end) || (isBare && m_cursor.stands("u0026", end)) ||
                (isElement && m_cursor.stands("u003c", end)))
                return at;
            at = end - 1;
        } else if (is(c, Quote)) {
            if (isBare || c == m_quote || (c == '"' && m_cursor.closesOpenString(at)))
                return at;
        } else if (is(c, Blank)) {
            if (isBare || m_hiding == Hiding::ToBlank)
                return at > m_cursor.at && m_cursor.text[at - 1] == ':' ? at - 1 : at; // `token=x: refused`
            if (c == '\n' || c == '\r')
                return at;
        } else if (isBare && at > m_cursor.at && isInsideValue(m_cursor.text, at)) {
            continue;
        } else if (isBare || c == '<' ||
                   (c == '&' &&
                    (m_cursor.stands("&lt;", at) || m_cursor.stands("&quot;", at) || m_cursor.stands("&#3", at)))) {
            return at;
        }
    }
    return m_cursor.text.size();
}

/// The end of a block in YAML: the last line that is indented as far as its first one.
qsizetype SecretHider::endOfBlock() const
{
    qsizetype at = m_cursor.at;
    while (at < m_cursor.text.size()) {
        if (m_cursor.text[at] == '"' && m_cursor.endsString(at))
            return at;
        const qsizetype line =
            is(m_cursor.text[at], Blank | Quote) ? endOfLineBreak(m_cursor.text, at, m_cursor.open) : at;
        if (line == at) {
            at = std::max(at + 1, endOfBackslashes(m_cursor.text, at));
            continue;
        }
        const qsizetype word = endOfSpaces(m_cursor.text, line);
        constexpr qsizetype LongestBreak = 32; // with its backslashes; the rest of one may be still to come
        const bool isSeen = word + (m_cursor.isLast ? 0 : LongestBreak) < m_cursor.text.size();
        if (isSeen && word - line < m_indent && endOfLineBreak(m_cursor.text, word, m_cursor.open) == word)
            return at;
        at = word;
    }
    return m_cursor.text.size();
}

void SecretHider::hideString(qsizetype begin, char quote, int layer)
{
    m_quote = quote;
    m_layer = layer;
    hideFrom(begin, Hiding::Quoted, HiddenBy::Name);
}

void SecretHider::hideBlock(qsizetype begin, qsizetype indent)
{
    m_indent = indent;
    hideFrom(begin, Hiding::Block, HiddenBy::Name);
}

qsizetype SecretHider::endOfKind(Hiding kind)
{
    m_hiding = kind;
    const qsizetype end = endOfHidden();
    m_hiding = Hiding::Nothing;
    return end;
}

} // namespace rollcall
