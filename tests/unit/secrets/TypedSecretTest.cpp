// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "secrets/TypedSecret.h"

#include "support/PrintTo.h"

#include <QStringEncoder>
#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

namespace {

/// The secret, or the code of the error.
QByteArray read(const QByteArray &saved, SecretUse use)
{
    const Result<Secret> secret = typedSecret(Secret(saved), use, u"file x"_s);
    if (secret)
        return secret.value().reveal();
    EXPECT_FALSE(secret.error().message.contains(u"s3cret"_s));
    return secret.error().code.toLatin1();
}

} // namespace

TEST(TypedSecret, ATokenLosesWhatWasCopiedWithIt)
{
    for (const QString &text :
         {u"s3cret"_s, u"\n s3cret\t\r\n\r\n"_s, u"\ufeffs3cret\u00a0\u200b"_s, u"Bearer s3cret"_s,
          u"bearer\u00a0 s3cret"_s, u"\"s3cret\"\n"_s, u"“s3cret”"_s, u"'Authorization: Bearer s3cret'"_s,
          u"Bearer \"s3cret\""_s, u"Token: s3cret"_s, u"export ROLLCALL_TOKEN='s3cret'"_s}) {
        for (const auto encoding : {QStringConverter::Utf8, QStringConverter::Utf16LE, QStringConverter::Utf16BE})
            EXPECT_EQ(read(QStringEncoder(encoding, QStringEncoder::Flag::WriteBom)(text), SecretUse::Token), "s3cret")
                << text.toStdString();
    }
    for (const char *token : {"Bearers3cret", "user:s3cret", "glpat-s3cret_.~+/==", "s3cret\""})
        EXPECT_EQ(read(token, SecretUse::Token), token);
}

TEST(TypedSecret, ATokenThatCannotBeSentSaysWhy)
{
    EXPECT_EQ(read("# the bot\ns3cret\n", SecretUse::Token), "secret.multiline");
    EXPECT_EQ(read("s3cret\x1b[0m", SecretUse::Token), "secret.control_character");
    EXPECT_EQ(read("s3cret\0"_ba, SecretUse::Token), "secret.control_character");
    EXPECT_EQ(read("s3cret…", SecretUse::Token), "secret.non_ascii");
    EXPECT_EQ(read("s3cret\xe4", SecretUse::Token), "secret.non_ascii");
    EXPECT_EQ(read("\"\"\n", SecretUse::Token), "secret.empty");
    EXPECT_EQ(typedSecret(Secret("glpat–s3cret"), SecretUse::Token, u"file x"_s).error().message,
              u"file x contains a typographic dash (U+2013); copy the token again"_s);
}

TEST(TypedSecret, APasswordKeepsEveryCharacter)
{
    for (const char *password :
         {" s3cret ", "\"s3cret\"", "Bearer s3cret", "s3cret\u00a0ä\u200d", "s3cret\xe4", "s3cret\t"})
        EXPECT_EQ(read(password, SecretUse::Password), password);
    EXPECT_EQ(read("\xef\xbb\xbf s3cret \r\n", SecretUse::Password), " s3cret ");
    EXPECT_EQ(read(QStringEncoder(QStringConverter::Utf16BE, QStringEncoder::Flag::WriteBom)(u"s3cretä\r\n"_s),
                   SecretUse::Password),
              "s3cretä");
}

TEST(TypedSecret, AHeaderKeepsItsSchemeAndAKeyItsBytes)
{
    EXPECT_EQ(read("\xef\xbb\xbf Bearer \"s3cretä\"\r\n\n", SecretUse::Header), "Bearer \"s3cretä\"");
    EXPECT_EQ(read("s3cret\nmore", SecretUse::Header), "secret.multiline");
    EXPECT_EQ(read("\xff\xfe s3cret\n", SecretUse::Key), "\xff\xfe s3cret\n");
}
