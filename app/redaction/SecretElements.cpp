// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The part of SecretScan that handles the text of secret elements in XML.
#include "redaction/AngleBrackets.h"
#include "redaction/JsonLayers.h"
#include "redaction/SecretNames.h"
#include "redaction/SecretScan.h"
#include "redaction/TextKinds.h"

#include <algorithm>

namespace rollcall {

namespace {

constexpr qsizetype LongestElement = qsizetype{16} * 1024; ///< enough for any private key
constexpr qsizetype LongestDescription = 512;
constexpr qsizetype LongestTag = 512;
constexpr int DeepestChild = 4;
constexpr QByteArrayView DataBegin = "![CDATA[";

/// The first position from `at` that `isEnd` accepts, or the end of the text. Backslashes are tried once for each run.
qsizetype firstEnd(QByteArrayView text, qsizetype at, const auto &isEnd)
{
    while (at < text.size() && !isEnd(at))
        at = std::max(at + 1, endOfBackslashes(text, at));
    return at;
}

/// The end of the last character in this range that is no white space.
qsizetype endWithoutBlanks(QByteArrayView text, TextRange range, quint64 open)
{
    qsizetype end = range.begin;
    for (qsizetype at = end; at < range.end; at = endOfEscapedBlanks(text, end, open))
        end = std::max(at + 1, endOfBackslashes(text, at));
    return std::min(end, range.end);
}

/// What ends the comment or CDATA that this text after a `<` starts; empty if it starts neither.
QByteArrayView endOfSection(QByteArrayView text)
{
    if (charIn(text, 0) != '!')
        return {};
    if (text.startsWith("!--"))
        return "--";
    return text.startsWith(DataBegin) ? "]]" : QByteArrayView();
}

/// Reads tags in one notation of brackets. Other notations are text: in `<password>a&lt;b`, all is secret.
class Markup
{
public:
    Markup(QByteArrayView text, const AngleBrackets &brackets) : m_text(text), m_brackets(brackets) {}

    /// The tag that ends at `end`, without its brackets; empty: none does.
    QByteArrayView tagBefore(qsizetype end) const
    {
        const qsizetype bracket = end - m_brackets.closing.size();
        for (qsizetype at = bracket; at > std::max<qsizetype>(bracket - LongestTag, 0); --at) {
            if (standsBefore(m_brackets.closing, at))
                break;
            if (standsBefore(m_brackets.opening, at))
                return m_text.sliced(at, bracket - at);
        }
        return {};
    }

    /// The data of a CDATA section that starts at `at`; empty if there is none.
    TextRange dataAt(qsizetype at, auto isCut) const
    {
        const qsizetype tag = opens(at);
        if (charIn(m_text, tag) != '!' || !m_text.sliced(tag).startsWith(DataBegin))
            return {};
        const auto isEnd = [&](qsizetype end) {
            return (m_text[end] == ']' && charIn(m_text, end + 1) == ']' && closes(end + 2)) || isCut(end);
        };
        return {tag + DataBegin.size(), firstEnd(m_text, tag + DataBegin.size(), isEnd)};
    }

    /// The start of the tag that closes the element with that name; -1: none, or its children are nested too deeply.
    /// Opening tags count even in comments and CDATA, so only a few searches pass one place and the time stays linear.
    qsizetype closingTagOf(QByteArrayView name, qsizetype from, auto isCut) const
    {
        int depth = 0;
        int namesakes = 0; // open children with the same name
        bool isInTag = false;
        QByteArrayView awaited;   // the end of the comment or CDATA
        qsizetype inComment = -1; // counts if that never ends
        for (qsizetype at = from; !name.isEmpty() && depth >= 0 && depth <= DeepestChild;) {
            at = nextBracket(at, isCut);
            const qsizetype closing = nameOfClosingTag(at);
            const bool isNamesake = closing >= 0 && tagNameAt(m_text, closing) == name;
            const bool wasInTag = std::exchange(isInTag, false);
            if (closing >= 0 && !awaited.isEmpty()) {
                inComment = isNamesake && inComment < 0 ? at : inComment;
            } else if (closing >= 0) {
                if (isNamesake && namesakes-- == 0)
                    return at;
                --depth;
            } else if (const qsizetype tag = opens(at); tag >= 0) {
                const QByteArrayView child = tagNameAt(m_text, tag);
                depth += child.isEmpty() ? 0 : 1;
                isInTag = awaited.isEmpty() && !child.isEmpty();
                namesakes += isInTag && child == name ? 1 : 0;
                awaited = awaited.isEmpty() ? endOfSection(m_text.sliced(tag)) : awaited;
            } else if (!closes(at)) {
                break;
            } else if (wasInTag && m_text[at - 1] == '/') {
                namesakes = std::min(namesakes, --depth);
            } else if (!awaited.isEmpty() && standsBefore(awaited, at)) {
                awaited = {};
            }
            at = std::max(at + 1, endOfBackslashes(m_text, at));
        }
        return inComment;
    }

    /// The start of any closing tag if that is the next bracket; otherwise -1.
    qsizetype nextClosingTag(qsizetype from, auto isCut) const
    {
        const qsizetype at = nextBracket(from, isCut);
        return nameOfClosingTag(at) >= 0 ? at : -1;
    }

private:
    qsizetype opens(qsizetype at) const { return endOfBracket(m_text, at, m_brackets.opening); }
    bool closes(qsizetype at) const { return endOfBracket(m_text, at, m_brackets.closing) >= 0; }

    bool standsBefore(QByteArrayView sign, qsizetype end) const
    {
        return charIn(m_text, end - 1) == sign.back() && (sign.size() == 1 || m_text.first(end).endsWith(sign));
    }

    qsizetype nextBracket(qsizetype at, auto &isCut) const
    {
        while (true) {
            at = endBefore(EndsValue | Quote, m_text, at); // every notation starts with one of these
            if (at == m_text.size() || opens(at) >= 0 || closes(at) || isCut(at))
                return at;
            at = std::max(at + 1, endOfBackslashes(m_text, at));
        }
    }

    /// Where the name starts if a closing tag starts at `at`; otherwise -1.
    qsizetype nameOfClosingTag(qsizetype at) const
    {
        const qsizetype tag = opens(at);
        const qsizetype slash = tag >= 0 ? endOfBackslashes(m_text, tag) : -1;
        return slash >= 0 && charIn(m_text, slash) == '/' ? slash + 1 : -1;
    }

    QByteArrayView m_text;
    AngleBrackets m_brackets;
};

} // namespace

/// Hides the first that can be found: all up to the element's own closing tag, its CDATA, its text before any closing
/// tag, or its first line unless that is a description.
void SecretScan::takeElement()
{
    const qsizetype endOfTag = m_at;
    const qsizetype begin = m_at = endOfEscapedBlanks(m_text, m_at, m_open);
    if (const AngleBrackets *brackets = bracketsClosedAt(m_text, endOfTag)) {
        const Markup markup(m_text.first(std::min(begin + LongestElement, m_text.size())), *brackets);
        // In JSON, the first quote of an open layer ends its string; if not, this is no JSON. Each search takes a copy.
        const auto isCut = [this, layers = m_open](qsizetype at) mutable {
            if (m_text[at] != '"')
                return false;
            const uint layer = 1U << layerOf(backslashesBefore(at));
            layers &= endsString(at) ? layers : ~layer;
            return (layers & layer) != 0;
        };
        const QByteArrayView tag = markup.tagBefore(endOfTag);
        // A tag that merely follows the name of a secret keeps its children: the `value` may be still to come.
        qsizetype end =
            m_isSecretTag || mentionsSecret(tag) ? markup.closingTagOf(tagNameAt(tag, 0), begin, isCut) : -1;
        if (const TextRange data = markup.dataAt(begin, isCut); data.end > 0) {
            // If CDATA is all there is, its brackets stay: the secret gets the same mark as elsewhere.
            const qsizetype rest = endOfClosingBracket(m_text, data.end + 2);
            if (data.end > end || (rest >= 0 && endOfEscapedBlanks(m_text, rest, m_open) == end)) {
                m_at = data.end;
                hide(data.begin, data.end, HiddenBy::Name);
                return;
            }
        }
        end = end >= 0 ? end : markup.nextClosingTag(begin, isCut);
        if (end >= 0) {
            m_at = endWithoutBlanks(m_text, {begin, end}, m_open);
            hide(begin, m_at, HiddenBy::Name);
            return;
        }
    }
    m_hiding = Hiding::Element;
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

} // namespace rollcall
