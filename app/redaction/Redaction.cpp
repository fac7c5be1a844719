// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/Redaction.h"

#include "redaction/JsonLayers.h"
#include "redaction/SecretNames.h"
#include "redaction/TerminalSequences.h"
#include "redaction/TextKinds.h"

#include <QCryptographicHash>
#include <QList>
#include <QRandomGenerator>
#include <QStringConverter>
#include <QVarLengthArray>
#include <algorithm>
#include <array>

namespace rollcall {

namespace {

constexpr std::size_t MostPassing = 4096;
constexpr qsizetype MarkDigits = 8;

bool isMark(QByteArrayView value)
{
    return value.size() == MarkBegin.size() + MarkDigits + MarkEnd.size() && value.startsWith(MarkBegin);
}

/// Parts of a secret that are sent, written or repeated separately and reveal it as well.
std::vector<Secret> partsOf(const Secret &secret)
{
    const QByteArray &whole = secret.reveal();
    std::vector<Secret> parts;
    if (whole.startsWith("-----BEGIN")) {
        // For a key in PEM format, its lines without the titles, which all keys share.
        for (const QByteArray &line : whole.split('\n')) {
            if (!line.startsWith("-----"))
                parts.emplace_back(line.trimmed());
        }
        return parts;
    }
    const qsizetype blank = whole.indexOf(' ');
    const QByteArray scheme = whole.first(std::max<qsizetype>(blank, 0)).toLower();
    const QByteArray rest = whole.mid(blank + 1);
    if (scheme != "basic" && scheme != "bearer" && scheme != "token")
        parts.push_back(secret);
    if (whole.count(' ') == 1) // any scheme followed by a value
        parts.emplace_back(rest);
    if (const QByteArray login = QByteArray::fromBase64(rest); scheme == "basic" && login.contains(':'))
        parts.emplace_back(login.mid(login.indexOf(':') + 1));
    return parts;
}

/// The quote before the name of a number in JSON that this range is a part of; empty if there is none. The range is
/// extended to the whole number, because with a mark in it the number becomes a string.
QByteArrayView quoteOfNumber(QByteArrayView text, HiddenRange &range)
{
    const auto isOfNumber = [](char c) { return is(c, Digit) || c == '.' || c == '-'; };
    if (!isOfNumber(text[range.begin]) || !isOfNumber(text[range.end - 1]))
        return {};
    constexpr qsizetype Most = 64;
    qsizetype begin = range.begin;
    while (begin > 0 && range.begin - begin < Most && isOfNumber(text[begin - 1]))
        --begin;
    qsizetype colon = begin;
    while (colon > 0 && begin - colon < Most && is(text[colon - 1], Blank))
        --colon;
    qsizetype quote = colon - 2;
    if (quote < 0 || text[colon - 1] != ':' || text[quote] != '"')
        return {};
    while (quote > 0 && text[quote - 1] == '\\')
        --quote;
    range.begin = begin;
    return text.sliced(quote, colon - 1 - quote);
}

} // namespace

Redaction::Redaction()
{
    std::array<quint32, 8> random{};
    QRandomGenerator::system()->fillRange(random.data(), static_cast<qsizetype>(random.size()));
    m_key = QByteArray(reinterpret_cast<const char *>(random.data()), sizeof random); // NOLINT: bytes
}

bool Redaction::namesSecret(const QString &name)
{
    return rollcall::namesSecret(name.toUtf8());
}

// --- Known secrets

void Redaction::setOpenTexts(const QStringList &texts)
{
    QByteArrayList bytes;
    for (const QString &text : texts)
        bytes.append(text.toUtf8());
    m_known.setOpenTexts(bytes);
}

void Redaction::learn(const Secret &secret)
{
    if (secret.isEmpty() || !m_learnt.insert(secret).second)
        return;
    for (const Secret &part : partsOf(secret)) {
        if (part.isEmpty() || m_known.learn(part))
            continue;
        if (std::find(m_short.begin(), m_short.end(), part) == m_short.end())
            m_short.push_back(part);
    }
}

void Redaction::learnPassing(const Secret &secret)
{
    if (m_known.knows(secret) || !m_known.learn(secret))
        return;
    m_passing.push_back(secret);
    if (m_passing.size() > MostPassing) {
        m_known.forget(m_passing.front());
        m_passing.pop_front();
    }
}

std::vector<HiddenRange> Redaction::findKnown(QByteArrayView text) const
{
    Ranges ranges;
    for (const TextRange &found : m_known.find(text)) {
        ranges.push_back({found.begin, found.end, HiddenBy::Known});
        ranges.back().quote = quoteOfNumber(text, ranges.back());
    }
    return ranges;
}

std::vector<HiddenRange> Redaction::known(QByteArrayView text) const
{
    Ranges ranges = findKnown(text);
    const auto isIn = [text](const Secret &secret) { return text.contains(secret.reveal()); };
    if (std::none_of(m_short.begin(), m_short.end(), isIn))
        return ranges;
    for (const HiddenRange &value : findSecretText(text)) {
        const QByteArrayView bytes = text.sliced(value.begin, value.end - value.begin);
        if (value.by == HiddenBy::Name &&
            std::any_of(m_short.begin(), m_short.end(), [bytes](auto &secret) { return bytes == secret.reveal(); }))
            ranges.push_back(value);
    }
    sortAndJoin(ranges);
    return ranges;
}

/// The text with marks for what `find` finds; nullopt if that is nothing, so that binary data keeps its bytes.
std::optional<QByteArray> Redaction::hidden(QByteArrayView text, Finder find) const
{
    const std::optional<QByteArray> plain = withoutTerminalSequences(text);
    const QByteArrayView searched = plain ? QByteArrayView(*plain) : text;
    const Ranges ranges = (this->*find)(searched);
    // A sequence may hold a secret itself, such as the login in a link.
    if (ranges.empty() && (!plain || (this->*find)(text).empty()))
        return std::nullopt;
    return replaced(searched, ranges);
}

bool Redaction::hideKnown(QByteArray &bytes) const
{
    const std::optional<QByteArray> changed = knowsNothing() ? std::nullopt : hidden(bytes, &Redaction::known);
    if (changed)
        bytes = *changed;
    return changed.has_value();
}

bool Redaction::hideKnown(QString &text) const
{
    if (knowsNothing())
        return false;
    // Avoids allocating a QByteArray, because most calls are for short texts without a secret.
    QStringEncoder encoder(QStringEncoder::Utf8);
    QVarLengthArray<char, 512> utf8(encoder.requiredSpace(text.size()));
    const char *end = encoder.appendToBuffer(utf8.data(), text);
    const QByteArrayView bytes(utf8.constData(), end - utf8.constData());
    const std::optional<QByteArray> changed = hidden(bytes, &Redaction::known);
    if (changed)
        text = QString::fromUtf8(*changed);
    return changed.has_value();
}

// --- Text that looks like a secret

QByteArray Redaction::head(const QByteArray &lines) const
{
    QByteArray known = withoutTerminalSequences(lines).value_or(lines);
    hideKnown(known);
    Ranges found;
    qsizetype at = 0;
    while (at < known.size()) {
        qsizetype end = known.indexOf('\n', at);
        end = end < 0 ? known.size() : end;
        const QByteArrayView line = QByteArrayView(known).sliced(at, end - at);
        const qsizetype colon = line.indexOf(':');
        if (colon > 0 && rollcall::namesSecret(line.first(colon))) {
            const QByteArrayView value = line.sliced(colon + 1).trimmed();
            const qsizetype begin = value.isEmpty() ? end : value.data() - known.constData();
            found.push_back({begin, begin + value.size()});
        } else {
            for (HiddenRange range : findSecretText(line)) {
                range.begin += at;
                range.end += at;
                found.push_back(range);
            }
        }
        at = end + 1;
    }
    return replaced(known, found);
}

std::vector<HiddenRange> Redaction::allFrom(QByteArrayView text, TextSource source) const
{
    Ranges ranges = knowsNothing() ? Ranges() : known(text);
    const Ranges found = findSecretText(text, source);
    ranges.insert(ranges.end(), found.begin(), found.end());
    sortAndJoin(ranges);
    return ranges;
}

QByteArray Redaction::body(const QByteArray &bytes) const
{
    return hidden(withEscapedLineBreaks(bytes), &Redaction::all).value_or(bytes);
}

QString Redaction::text(const QString &text, TextSource source) const
{
    const QByteArray given = text.toUtf8();
    const std::optional<QByteArray> plain = withoutTerminalSequences(given);
    const QByteArray &bytes = plain ? *plain : given;
    const Ranges ranges = allFrom(bytes, source);
    return ranges.empty() && !plain ? text : QString::fromUtf8(replaced(bytes, ranges));
}

QByteArray Redaction::replaced(QByteArrayView text, const Ranges &ranges) const
{
    QByteArray out;
    out.reserve(text.size());
    qsizetype at = 0;
    for (const HiddenRange &range : ranges) {
        out += text.sliced(at, range.begin - at);
        out += range.quote;
        out += mark(text.sliced(range.begin, range.end - range.begin));
        out += range.quote;
        at = range.end;
    }
    return out += text.sliced(at);
}

QByteArray Redaction::mark(QByteArrayView secret) const
{
    const bool isMasked = std::all_of(secret.begin(), secret.end(), [](char c) { return c == '*'; }); // by the server
    if (isMasked || isMark(secret))
        return secret.toByteArray();
    // BLAKE2 with the key in front is a keyed digest, and quicker than an HMAC where a text is full of secrets.
    QCryptographicHash digest(QCryptographicHash::Blake2s_256);
    digest.addData(m_key);
    digest.addData(secret);
    QByteArray text(MarkBegin.size() + MarkDigits + MarkEnd.size(), Qt::Uninitialized);
    char *to = std::copy(MarkBegin.begin(), MarkBegin.end(), text.data());
    for (const char byte : digest.resultView().first(MarkDigits / 2)) {
        constexpr std::string_view Digits = "0123456789abcdef";
        *to++ = Digits[uchar(byte) / 16];
        *to++ = Digits[uchar(byte) % 16];
    }
    std::copy(MarkEnd.begin(), MarkEnd.end(), to);
    return text;
}

} // namespace rollcall
