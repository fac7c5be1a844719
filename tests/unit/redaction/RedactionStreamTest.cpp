// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/RedactionStream.h"

#include "redaction/Pseudonyms.h"
#include "redaction/Redaction.h"
#include "support/SecretForms.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <gmock/gmock.h>
#include <random>

namespace rollcall {
namespace {

using testing::MatchesRegex;

constexpr char Known[] = "7pd3wofqcjnw3qaohhoae7jg4a";

QByteArray redacted(RedactionStream &stream, const QByteArray &text, qsizetype chunk)
{
    QByteArray out;
    for (qsizetype at = 0; at < text.size(); at += chunk)
        out += stream.take(QByteArrayView(text).sliced(at, std::min(chunk, text.size() - at)));
    return out + stream.finish();
}

QByteArray redacted(const Redaction &redaction, const QByteArray &text)
{
    RedactionStream stream(redaction);
    return redacted(stream, text, text.size() + 1);
}

/// Lines of many kinds, with `zq9secret` and a known secret in them.
QByteArray log(qsizetype size)
{
    std::mt19937 random(7);
    const auto any = [&random](int most) { return std::uniform_int_distribution<int>(0, most)(random); };
    const std::vector<QByteArray> lines{
        R"({"level":"info","msg":"from 10.0.0.7 by john@corp.example.com","password":"zq9secret"})",
        R"({"log":"{\"token\":\"zq9secret\",\"n\":\"a\\nb\"}"})",
        "-----BEGIN PRIVATE KEY-----\nzq9secret\nzq9secret\n-----END PRIVATE KEY-----",
        QByteArray("sent ") + Known + " again",
        "postgres://user:zq9secret@db.corp.example.com/x",
        "x password='zq9secret' x --token zq9secret x",
    };
    QByteArray text;
    while (text.size() < size) {
        text += lines[static_cast<std::size_t>(any(5))];
        text += any(3) == 0 ? QByteArray(static_cast<qsizetype>(any(200)), '.') + ' ' : QByteArray("\n");
    }
    return text;
}

TEST(RedactionStream, ChunksDoNotChangeTheResult)
{
    Redaction redaction;
    redaction.learn(Secret(Known));
    const QByteArray text = log(600'000);
    Pseudonyms pseudonyms;
    RedactionStream whole(redaction, &pseudonyms);
    const QByteArray expected = redacted(whole, text, text.size());
    EXPECT_FALSE(expected.contains("zq9secret"));
    EXPECT_FALSE(expected.contains(Known));
    EXPECT_FALSE(expected.contains("corp.example.com"));
    for (const qsizetype chunk : {977, 65'536, 300'001}) {
        RedactionStream stream(redaction, &pseudonyms);
        EXPECT_TRUE(redacted(stream, text, chunk) == expected) << chunk;
        EXPECT_EQ(stream.counts(), whole.counts());
    }
    RedactionStream bytes(redaction);
    EXPECT_TRUE(redacted(bytes, text.left(2000), 1) == redacted(redaction, text.left(2000)));
}

TEST(RedactionStream, OneLineMayBeLongerThanAnyBlock)
{
    Redaction redaction;
    redaction.learn(Secret(Known));
    QJsonArray lines;
    for (const QByteArray &line : log(600'000).split('\n'))
        lines.append(QString::fromUtf8(line));
    const QByteArray left = redacted(redaction, QJsonDocument(lines).toJson(QJsonDocument::Compact));
    EXPECT_EQ(QJsonDocument::fromJson(left).array().size(), lines.size());
    EXPECT_FALSE(left.contains(Known));
    // A private key is only recognised as long as its lines are together.
    EXPECT_FALSE(QByteArray(left).replace("\"zq9secret\"", "").contains("zq9secret"));
}

TEST(RedactionStream, ASecretMayBeLongerThanAnyBlock)
{
    const Redaction redaction;
    const QByteArray longest = QByteArray(R"(zq9secret\\\\x)").repeated(50'000);
    for (const auto &[text, expected] : std::vector<std::pair<QByteArray, std::string>>{
             {R"({"password":"%1","next":"b"})", R"(\{"password":"«hidden:[0-9a-f]*»","next":"b"\})"},
             {R"({"a":"{\"password\":\"%1\",\"next\":\"b\"}"})",
              R"(\{"a":"\{\\"password\\":\\"«hidden:[0-9a-f]*»\\",\\"next\\":\\"b\\"\}"\})"},
             {"x -----BEGIN PRIVATE KEY-----%1-----END PRIVATE KEY----- y", "x «hidden:[0-9a-f]*» y"},
             {"x token=%1 y", "x token=«hidden:[0-9a-f]*» y"},
         })
        EXPECT_THAT(redacted(redaction, QByteArray(text).replace("%1", longest)).left(1000).toStdString(),
                    MatchesRegex(expected));
}

TEST(RedactionStream, ABlockOfYamlGoesOnWhereverALineBreakIsDivided)
{
    const Redaction redaction;
    for (const QByteArray lines : {"\r\n\r\n zq9secret", R"(\n\n zq9secret)"}) {
        for (qsizetype shift = 0; shift < lines.size(); ++shift) {
            const QByteArray text = QByteArray(shift, ' ') + "\"token: |" + lines.repeated(20'000).sliced(2);
            EXPECT_FALSE(redacted(redaction, text).contains("zq9secret")) << shift;
        }
    }
}

TEST(RedactionStream, AKeyThatIsCutShortExposesNothingAtTheEndOfABlock)
{
    const Redaction redaction;
    const QByteArray title = "-----BEGIN PRIVATE KEY-----\n";
    constexpr qsizetype Block = qsizetype{256} * 1024;
    const QByteArray lines = QByteArray("AAA\n").repeated(Block / 4);
    for (const QByteArray next : {"password: \"zq9secret\"", "-----BEGIN X509 CRL-----\ntoken=zq9secret",
                                  "-----BEGIN PRIVATE KEY-----\nzq9secret"}) {
        for (const qsizetype size : {Block - 1000, Block}) {
            const QByteArray text = QByteArray(title + lines).first(size) + next + "\n!" + lines;
            EXPECT_FALSE(redacted(redaction, text).contains("zq9secret")) << size << next.toStdString();
        }
    }
}

TEST(RedactionStream, FindsKnownSecretsInEveryFormAndFile)
{
    Redaction redaction;
    redaction.learn(Secret(Known));
    redaction.learn(Secret("p&ss%20w\"rd=/\\+<x>'42"));
    QByteArray text;
    int planted = 0;
    for (const QByteArray &secret : {QByteArray(Known), QByteArray("p&ss%20w\"rd=/\\+<x>'42")}) {
        for (const auto &[form, written] : test::formsOf(secret)) {
            text += "a line of a log: " + written + " [end]\n";
            ++planted;
        }
    }
    RedactionStream stream(redaction);
    const QByteArray left = redacted(stream, text, 100);
    EXPECT_EQ(left.count("«hidden:"), planted);
    EXPECT_GE(stream.counts().known, planted - 4); // some look like passwords, too, and count once
    for (const auto &[form, written] : test::formsOf(Known))
        EXPECT_FALSE(left.contains(written)) << form.toStdString();
}

TEST(RedactionStream, LeavesBinaryFilesAsTheyAre)
{
    Redaction redaction;
    redaction.learn(Secret(Known));
    std::mt19937 random(7);
    QByteArray bytes;
    for (int i = 0; i < 300'000; ++i)
        bytes += static_cast<char>(std::uniform_int_distribution<int>(0, 255)(random));
    bytes.insert(1000, "password=zq9secret token: zq9secret");
    EXPECT_FALSE(redacted(redaction, bytes + "\npassword=zq9other\n").contains("zq9other")) << "a log with garbage";
    bytes.prepend("\x1f\x8b");
    EXPECT_TRUE(redacted(redaction, bytes) == bytes);
    bytes.insert(200'000, Known);
    EXPECT_FALSE(redacted(redaction, bytes).contains(Known));
    // A log with the gap that a crash left is a text.
    EXPECT_FALSE(redacted(redaction, QByteArray(4096, '\0') + "\npassword=zq9secret\n").contains("zq9secret"));
}

TEST(RedactionStream, CountsByReason)
{
    Redaction redaction;
    redaction.learn(Secret(Known));
    Pseudonyms pseudonyms;
    RedactionStream stream(redaction, &pseudonyms);
    redacted(stream, QByteArray("token=zq9secret glpat-zq9secretzq9secret from 10.0.0.7: ") + Known, 7);
    EXPECT_EQ(stream.counts(), (RedactionCounts{1, 1, 1, 1}));
    EXPECT_EQ(stream.counts().total(), 4);
}

} // namespace
} // namespace rollcall
