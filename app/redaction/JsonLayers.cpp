// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/JsonLayers.h"

#include "redaction/TextKinds.h"

#include <QJsonDocument>

namespace rollcall {

namespace {

/// The end of the escape at `at` if it has one of these letters; otherwise `at`.
qsizetype endOfEscape(QByteArrayView text, qsizetype at, quint64 open, QByteArrayView letters)
{
    const qsizetype letter = endOfBackslashes(text, at);
    const auto backslashes = static_cast<quint64>(letter - at);
    const bool isEscape = std::has_single_bit(backslashes) && std::bit_width(backslashes) <= std::bit_width(open);
    return isEscape && letters.contains(charIn(text, letter)) ? letter + 1 : at;
}

} // namespace

qsizetype endOfLineBreak(QByteArrayView text, qsizetype at, quint64 open)
{
    const qsizetype feed = charIn(text, at) == '\r' ? at + 1 : endOfEscape(text, at, open, "r");
    const qsizetype end = charIn(text, feed) == '\n' ? feed + 1 : endOfEscape(text, feed, open, "n");
    return end > feed ? end : at;
}

qsizetype endOfEscapedBlanks(QByteArrayView text, qsizetype at, quint64 open)
{
    while (true) {
        const qsizetype escape = endOf(Blank, text, at);
        at = endOfEscape(text, escape, open, "nrt");
        if (at == escape)
            return at;
    }
}

QByteArray withEscapedLineBreaks(const QByteArray &bytes)
{
    QByteArray escaped;
    qsizetype copied = 0;
    bool isInString = false;
    bool isEscaped = false;
    for (qsizetype at = 0; at < bytes.size(); ++at) {
        const char c = bytes[at];
        if (isInString && c == '\n') {
            escaped.append(bytes.constData() + copied, at - copied).append(isEscaped ? "n" : "\\n");
            copied = at + 1;
        }
        isInString = isInString != (c == '"' && !isEscaped);
        isEscaped = c == '\\' && !isEscaped;
    }
    return copied == 0 || QJsonDocument::fromJson(bytes).isNull() ? bytes : escaped.append(bytes.sliced(copied));
}

} // namespace rollcall
