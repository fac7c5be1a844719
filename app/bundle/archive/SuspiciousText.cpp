// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/SuspiciousText.h"

#include "bundle/archive/ValueSearch.h"
#include "redaction/WordEnds.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype PartSize = qsizetype{1} << 16;
constexpr qsizetype Before = 100; ///< how far a key may begin before its value
constexpr qsizetype LongestWord = 1024;
constexpr QByteArrayView PublicKey = "MFkwEwYHKoZIzj0CAQ";

enum Kind : uchar { None, Lower, Upper, Numeral, Sign };

constexpr std::array<Kind, 256> makeKinds()
{
    std::array<Kind, 256> kinds{};
    for (size_t c = 0; c < 256; ++c) {
        kinds[c] = c >= 'a' && c <= 'z'                           ? Lower
                   : c >= 'A' && c <= 'Z'                         ? Upper
                   : c >= '0' && c <= '9'                         ? Numeral
                   : c == '+' || c == '/' || c == '_' || c == '-' ? Sign
                                                                  : None;
    }
    return kinds;
}
constexpr std::array<Kind, 256> Kinds = makeKinds();

Kind kindOf(char c)
{
    return Kinds[static_cast<uchar>(c)];
}

struct Shape
{
    std::array<qsizetype, 5> count{}; ///< by kind
    qsizetype changes = 0;            ///< from one kind to another
};

Shape shapeOf(QByteArrayView word)
{
    Shape shape;
    Kind last = None;
    for (const char c : word) {
        const Kind kind = kindOf(c);
        ++shape.count[kind];
        shape.changes += kind != last ? 1 : 0;
        last = kind;
    }
    return shape;
}

/// Random bytes in base64 or the like. Names in mixed case change less often, identifiers and digests have one case.
bool isRandom(QByteArrayView word)
{
    constexpr qsizetype Shortest = 24;
    constexpr double LeastEntropy = 3.8; // bits a character; English has about 3.5 in so short a text
    // A digest in a web page, and a public key for elliptic curves, which every Mattermost server gives to anybody.
    if (word.size() < Shortest || word.startsWith("sha256-") || word.startsWith(PublicKey))
        return false;
    const Shape shape = shapeOf(word);
    if (shape.count[Lower] < 4 || shape.count[Upper] < 4 || shape.count[Numeral] < 1 ||
        shape.count[Sign] > word.size() / 8 || shape.changes * 2 < word.size())
        return false;
    std::array<int, 256> counts{};
    for (const char c : word)
        ++counts[static_cast<uchar>(c)];
    double entropy = 0;
    for (const int count : counts) {
        if (count > 0)
            entropy -= count * std::log2(double(count) / double(word.size()));
    }
    return entropy >= LeastEntropy * double(word.size());
}

/// A password or key, and not a word, a number or an identifier.
bool isLikeAPassword(QByteArrayView word)
{
    constexpr qsizetype Shortest = 8;
    if (word.size() < Shortest || word.contains('/') || word.startsWith(PublicKey))
        return false;
    const Shape shape = shapeOf(word);
    return shape.count[Numeral] > 0 && shape.count[Lower] > 0 && shape.count[Upper] > 0 && shape.changes >= 4;
}

} // namespace

void SuspiciousText::search(bool isLast)
{
    const QByteArrayView text(m_text);
    const auto lineAt = [&](qsizetype at) { // count() is several times slower
        qint64 line = m_line;
        for (qsizetype next = m_at; (next = text.first(at).indexOf('\n', next) + 1) > 0;)
            ++line;
        return line;
    };
    qsizetype at = m_at;
    while (at < text.size()) {
        // Only a word with a capital can count, or the last one, which may go on.
        const qsizetype from = at;
        at = firstWhere(text, at, [](auto c) { return (c >= 'A') & (c <= 'Z'); });
        while (at > from && kindOf(text[at - 1]) != None)
            --at;
        const auto end = std::find_if(m_text.cbegin() + at, m_text.cend(), [](char c) { return kindOf(c) == None; });
        const QByteArrayView word = QByteArrayView(m_text).sliced(at, end - m_text.cbegin() - at);
        if (end == m_text.cend() && !isLast && word.size() < LongestWord)
            break;
        if (isRandom(word) || (isLikeAPassword(word) && followsSecretKey(m_text, at))) {
            ++m_count;
            m_firstLine = m_firstLine == 0 ? lineAt(at) : m_firstLine;
        }
        at += word.size();
    }
    m_line = lineAt(at);
    const qsizetype done = std::max<qsizetype>(0, at - Before);
    m_text.remove(0, done);
    m_at = at - done;
}

void SuspiciousText::take(QByteArrayView chunk)
{
    while (!chunk.isEmpty()) {
        const QByteArrayView part = chunk.first(std::min(chunk.size(), PartSize));
        m_text.append(part.data(), part.size());
        if (m_text.size() >= PartSize)
            search(false);
        chunk = chunk.sliced(part.size());
    }
}

void SuspiciousText::finish()
{
    search(true);
}

QStringList suspiciousFiles(const BundleContent &content, const std::atomic<bool> &isCancelled)
{
    QStringList lines;
    for (const BundleFile &file : content.files()) {
        // A recording is redacted before it is packed. In its packed bytes, ordinary values run together and look
        // random.
        const bool isSearched = file.hasContent() && !file.path.startsWith("recording/"_L1);
        const auto device = isSearched ? content.open(file.path) : Error{};
        if (!device)
            continue;
        SuspiciousText text;
        bool isBinary = false;
        for (QByteArray part; !(part = device.value()->read(PartSize)).isEmpty() && !isCancelled;) {
            text.take(part);
            isBinary = isBinary || part.contains('\0');
        }
        text.finish();
        if (isBinary && text.count() > 0)
            lines.append(u"%1: this binary file holds text that may be a secret"_s.arg(file.path));
        else if (text.count() == 1)
            lines.append(u"%1: a text in line %2 may be a secret"_s.arg(file.path).arg(text.firstLine()));
        else if (text.count() > 1)
            lines.append(u"%1: %2 texts may be secrets; the first is in line %3"_s.arg(file.path)
                             .arg(text.count())
                             .arg(text.firstLine()));
    }
    return lines;
}

} // namespace rollcall
