// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/SecretForms.h"

#include "bundle/archive/EscapeReader.h"
#include "bundle/archive/FoldedText.h"

#include <QString>
#include <QStringConverter>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype Characters = 16;
/// A shorter one would be found in ordinary text.
constexpr qsizetype ShortestSecret = 8;

/// The lines of a private key, without its label.
QByteArray keyBody(const QByteArray &key)
{
    const qsizetype start = key.indexOf('\n', key.indexOf("-----BEGIN"));
    const qsizetype end = key.indexOf("-----END", start);
    return start < 0 ? QByteArray() : key.mid(start, end < 0 ? -1 : end - start).simplified().replace(' ', "");
}

/// Private keys of one kind begin with the same bytes. This is where their own begin.
QByteArray ownPartOfKey(const QByteArray &key)
{
    const QByteArray body = keyBody(key);
    constexpr qsizetype Ed25519 = 100; // lengths in base64, with room
    constexpr qsizetype EllipticCurve = 400;
    if (key.contains("BEGIN EC") || body.size() < Ed25519)
        return body.mid(24);
    return body.mid(body.size() < EllipticCurve ? 56 : body.size() * 9 / 20);
}

/// The part whose first characters tell this secret from others.
QByteArray ownPart(const QByteArray &secret)
{
    if (secret.contains("-----BEGIN")) {
        const QByteArray own = ownPartOfKey(secret);
        return own.size() >= Characters ? own : secret;
    }
    const qsizetype dot = secret.lastIndexOf('.');
    const bool isSignedToken = secret.startsWith("eyJ") && secret.count('.') == 2 && secret.size() - dot > Characters;
    return isSignedToken ? secret.mid(dot + 1) : secret;
}

QByteArray firstCharacters(const QByteArray &text)
{
    qsizetype end = 0;
    for (qsizetype characters = 0; end < text.size(); ++end) {
        const bool isStart = (static_cast<uchar>(text[end]) & 0xc0) != 0x80;
        if (isStart && characters++ == Characters)
            break;
        // Bytes that are no text may never start a character.
        if (end == LongestForm)
            break;
    }
    return text.first(end);
}

/// What base64 makes of these bytes alone, with `before` others in front of them.
QByteArray base64Core(const QByteArray &bytes, qsizetype before)
{
    const QByteArray all = QByteArray(QByteArray(before, 'x') + bytes).toBase64(QByteArray::OmitTrailingEquals);
    const qsizetype begin = (before * 8 + 5) / 6;
    return all.mid(begin, (before + bytes.size()) * 8 / 6 - begin);
}

/// The same text in other bytes.
std::vector<QByteArray> writingsOf(const QByteArray &start)
{
    std::vector<QByteArray> writings;
    writings.push_back(start);
    if (start.contains(' '))
        writings.push_back(QByteArray(start).replace(' ', '+')); // submitted forms
    const bool isAscii = std::ranges::all_of(start, [](char c) { return static_cast<uchar>(c) < 0x80; });
    if (!isAscii) {
        const QString text = QString::fromUtf8(start);
        const auto encoded = [&text](QStringConverter::Encoding encoding) {
            return QByteArray(QStringEncoder(encoding).encode(text));
        };
        writings.insert(writings.end(), {text.toLower().toUtf8(), text.toUpper().toUtf8(), text.toLatin1(),
                                         encoded(QStringConverter::Utf16LE), encoded(QStringConverter::Utf16BE)});
    }
    return writings;
}

} // namespace

Secret withoutScheme(const Secret &secret)
{
    const QByteArray text = secret.reveal().trimmed();
    for (const char *scheme : {"bearer ", "basic ", "token "}) {
        const auto length = static_cast<qsizetype>(qstrlen(scheme));
        if (qstrnicmp(text.constData(), scheme, static_cast<size_t>(length)) != 0)
            continue;
        const QByteArray value = text.mid(length).trimmed();
        const auto decoded = QByteArray::fromBase64Encoding(value, QByteArray::AbortOnBase64DecodingErrors);
        const qsizetype colon = decoded ? decoded.decoded.indexOf(':') : -1;
        return Secret(*scheme == 'b' && scheme[1] == 'a' && colon >= 0 ? decoded.decoded.mid(colon + 1) : value);
    }
    return secret;
}

std::vector<SecretForm> formsOf(const Secret &secret)
{
    const QByteArray own = ownPart(withoutScheme(secret).reveal());
    const QByteArray start = firstCharacters(own);
    std::vector<SecretForm> forms;
    if (start.size() < ShortestSecret)
        return {};
    const qsizetype shortest = std::clamp(folded::fold(withoutEscapes(start)).size(), ShortestForm, ShortestSecret);
    const auto add = [&](const QByteArray &text) {
        const QByteArray folded = folded::fold(text).left(LongestForm);
        const auto isSame = [&folded](const SecretForm &form) { return form.folded.reveal() == folded; };
        if (folded.size() >= shortest && std::ranges::none_of(forms, isSame))
            forms.push_back({Secret(folded), double(own.size()) / double(start.size())});
    };
    // What looks like an escape within the secret is removed from the text like any other, and so may be one that only
    // begins within the first characters, or that the text before the secret begins: `DOMAIN\name`. A line break can
    // make an escape of `\0`.
    for (const QByteArray &first :
         {start, withoutEscapes(start), firstCharacters(withoutEscapes(own)), withoutEscapes('\\' + start),
          withoutEscapes('%' + start), withoutEscapes(QByteArray(start).replace("\\0", ""))}) {
        for (const QByteArray &writing : writingsOf(first))
            add(writing);
    }
    if (forms.empty())
        return {};
    const QByteArray bytes = start.left(LongestForm / 2);
    add(bytes.toHex());
    for (const qsizetype before : {0, 1, 2})
        add(base64Core(bytes, before));
    return forms;
}

} // namespace rollcall
