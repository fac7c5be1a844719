// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/TypedText.h"

#include <QDir>
#include <QStringEncoder>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

QByteArray encoded(const QString &text, QStringConverter::Encoding encoding, bool hasMark)
{
    return QStringEncoder(encoding, hasMark ? QStringEncoder::Flag::WriteBom : QStringEncoder::Flag::Default)(text);
}

TEST(TypedText, EveryEncodingGivesTheSameText)
{
    const QString text = u"app1 Zürich 東京 😀\nlisten 443;\n"_s;
    for (const auto encoding : {QStringConverter::Utf8, QStringConverter::Utf16LE, QStringConverter::Utf16BE}) {
        EXPECT_EQ(asUtf8(encoded(text, encoding, true)), text.toUtf8()) << encoding;
        EXPECT_EQ(typedFileText(encoded(text, encoding, true)), text) << encoding;
        EXPECT_TRUE(isReadableText(encoded(text, encoding, true))) << encoding;
        EXPECT_EQ(isReadableText(encoded(text, encoding, false)), encoding == QStringConverter::Utf8) << encoding;
    }
    EXPECT_EQ(asUtf8(encoded(text, QStringConverter::Utf32LE, true)), text.toUtf8());
}

TEST(TypedText, WhatIsNotTextKeepsItsBytes)
{
    for (const QByteArray &bytes : {""_ba, "a"_ba, "a\0\0\0b\0c\0"_ba, "abc\0defg"_ba, "caf\xe9"_ba})
        EXPECT_EQ(asUtf8(bytes), bytes);
}

TEST(TypedText, AnotherEncodingIsNotGuessed)
{
    EXPECT_FALSE(isReadableText("Z\xfcrich"));
    EXPECT_EQ(typedFileText("Z\xfcrich\r\nZ\xc3\xbcrich"), u"Z\ufffdrich\nZürich"_s);
}

TEST(TypedText, LineEndsAndSpacesBecomePlain)
{
    EXPECT_EQ(typedText(u"a\r\nb\rc\r\r\nd\u2028e\r\r"), u"a\nb\nc\nd\ne\n\n"_s);
    EXPECT_EQ(typedText(u"  a\u00a0b\u202fc\u3000d\te\u200b\ufeff\u200e\u00adf "), u"  a b c d\tef "_s);
    EXPECT_EQ(typedValue(u"\ufeff\u00a0 15 s\u200b\r\n"), u"15 s"_s);
}

TEST(TypedText, NamesWhatIsEasilyOverlooked)
{
    EXPECT_EQ(overlookedCharacter(u"a “b”"), u"a typographic quote (U+201C)"_s);
    EXPECT_EQ(overlookedCharacter(u"a\u00a0b"), u"a no-break space (U+00A0)"_s);
    EXPECT_EQ(overlookedCharacter(u"a\u200b"), u"an invisible character (U+200B)"_s);
    EXPECT_EQ(overlookedCharacter(u"wso2–mi"), u"a typographic dash (U+2013)"_s);
    EXPECT_EQ(overlookedCharacter(u"a：1"), u"a full-width character (U+FF1A)"_s);
    EXPECT_EQ(overlookedCharacter(u"\"Zürich\" - 東京"), QString());
}

TEST(TypedText, OnlyALeadingTildeIsTheHomeFolder)
{
    EXPECT_EQ(expandHome(u"~/a"_s), QDir::homePath() + u"/a"_s);
    EXPECT_EQ(expandHome(u"~"_s), QDir::homePath());
    for (const QString &path : {u"~a"_s, u"./~/a"_s, u"a~"_s, QString()})
        EXPECT_EQ(expandHome(path), path);
}

} // namespace
} // namespace rollcall
