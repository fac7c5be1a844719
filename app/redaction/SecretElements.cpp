// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The part of SecretScan that handles the text of secret elements in XML.
#include "redaction/AngleBrackets.h"
#include "redaction/JsonLayers.h"
#include "redaction/SecretScan.h"
#include "redaction/TextKinds.h"

#include <algorithm>

namespace rollcall {

namespace {

constexpr qsizetype LongestElement = qsizetype{16} * 1024; ///< enough for any private key
constexpr qsizetype LongestDescription = 512;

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

} // namespace

/// Hides the text up to the closing tag if that is the next bracket, or else its first line unless that is a
/// description. Only brackets in the notation of the opening tag count: in `<password>a&lt;b`, all is secret.
void SecretScan::takeElement()
{
    const AngleBrackets *brackets = bracketsClosedAt(m_text, m_at);
    const qsizetype begin = m_at = endOfEscapedBlanks(m_text, m_at, m_open);
    if (brackets != nullptr) {
        const QByteArrayView text = m_text.first(std::min(begin + LongestElement, m_text.size()));
        const auto opens = [&](qsizetype at) { return endOfBracket(text, at, brackets->opening); };
        const auto closes = [&](qsizetype at) { return endOfBracket(text, at, brackets->closing) >= 0; };
        uint layers = m_open; // in JSON, the first quote of an open layer ends its string; if not, this is no JSON
        const auto isCut = [&](qsizetype at) {
            if (text[at] != '"')
                return false;
            const uint layer = 1U << layerOf(backslashesBefore(at));
            layers &= endsString(at) ? layers : ~layer;
            return (layers & layer) != 0;
        };
        // Ending at either bracket keeps the time linear: the next element cannot start before one.
        const qsizetype end = firstEnd(text, begin, [&](auto at) { return opens(at) >= 0 || closes(at) || isCut(at); });
        const qsizetype tag = opens(end);
        constexpr QByteArrayView Data = "![CDATA[";
        if (tag >= 0 && end == begin && text.sliced(tag).startsWith(Data)) {
            const qsizetype data = tag + Data.size();
            m_at = firstEnd(text, data, [&](auto at) { return (stands("]]", at) && closes(at + 2)) || isCut(at); });
            hide(data, m_at, HiddenBy::Name);
            return;
        }
        if (tag >= 0 && charAt(endOfBackslashes(text, tag)) == '/') {
            m_at = endWithoutBlanks(text, {begin, end}, m_open);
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
