// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/TypedText.h"

#include <QCoreApplication>
#include <QDir>
#include <QStringDecoder>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class CharacterText
{
    Q_DECLARE_TR_FUNCTIONS(TypedText)
};

bool isOddSpace(QChar c)
{
    return c != u' ' && c.category() == QChar::Separator_Space;
}

/// Zero-width spaces and joiners, direction marks, the soft hyphen, the byte order mark.
bool isInvisible(QChar c)
{
    return c.category() == QChar::Other_Format;
}

QString characterName(QChar c)
{
    const char16_t code = c.unicode();
    if (code == 0x00a0 || code == 0x2007 || code == 0x202f)
        return CharacterText::tr("a no-break space (%1)");
    if (isOddSpace(c) || code == 0x2028 || code == 0x2029)
        return CharacterText::tr("a special space (%1)");
    if (isInvisible(c))
        return CharacterText::tr("an invisible character (%1)");
    if ((code >= 0x2018 && code <= 0x201f) || QStringView(u"«»‹›′″´").contains(c))
        return CharacterText::tr("a typographic quote (%1)");
    if ((code >= 0x2010 && code <= 0x2015) || code == 0x2212)
        return CharacterText::tr("a typographic dash (%1)");
    if (code >= 0xff01 && code <= 0xff5e)
        return CharacterText::tr("a full-width character (%1)");
    return {};
}

} // namespace

QByteArray asUtf8(const QByteArray &bytes)
{
    QStringDecoder decode(QStringConverter::encodingForData(bytes).value_or(QStringConverter::Utf8),
                          QStringDecoder::Flag::Stateless);
    const QString text = decode(bytes);
    return decode.hasError() ? bytes : text.toUtf8();
}

bool isReadableText(const QByteArray &bytes)
{
    const QByteArray text = asUtf8(bytes);
    return !text.contains('\0') && std::ranges::all_of(text.split('\n'), [](const QByteArray &line) {
        return line.isValidUtf8() || line.trimmed().startsWith('#');
    });
}

QString typedText(QStringView pasted)
{
    QString text;
    text.reserve(pasted.size());
    for (qsizetype i = 0; i < pasted.size(); ++i) {
        const QChar c = pasted[i];
        if (c == u'\r') {
            // A terminal adds a second carriage return to a line that already has one.
            if (pasted.sliced(i).startsWith(u"\r\r\n"))
                ++i;
            if (!pasted.sliced(i + 1).startsWith(u'\n'))
                text += u'\n';
        } else if (c == QChar::LineSeparator || c == QChar::ParagraphSeparator) {
            text += u'\n';
        } else if (isOddSpace(c)) {
            text += u' ';
        } else if (!isInvisible(c)) {
            text += c;
        }
    }
    return text;
}

QString typedFileText(const QByteArray &bytes)
{
    return typedText(QString::fromUtf8(asUtf8(bytes)));
}

QString typedValue(QStringView pasted)
{
    return typedText(pasted).trimmed();
}

QString overlookedCharacter(QStringView text)
{
    for (const QChar c : text) {
        if (const QString name = characterName(c); !name.isEmpty())
            return name.arg(u"U+"_s + QString::number(c.unicode(), 16).toUpper().rightJustified(4, u'0'));
    }
    return {};
}

QString expandHome(const QString &path)
{
    return path == u"~" || path.startsWith(u"~/") ? QString(QDir::homePath() + path.sliced(1)) : path;
}

} // namespace rollcall
