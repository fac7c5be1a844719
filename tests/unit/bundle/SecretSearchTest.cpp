// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/SecretSearch.h"

#include "support/PlantedSecrets.h"

#include "support/Places.h"
#include <QDirIterator>
#include <QFile>
#include <gtest/gtest.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

std::vector<Secret> secretsFrom(std::initializer_list<const char *> texts)
{
    std::vector<Secret> secrets;
    for (const char *text : texts)
        secrets.emplace_back(QByteArray(text));
    return secrets;
}

bool isFound(const char *secret, const QByteArray &text, const QStringList &open = {})
{
    return !SecretSearch(secretsFrom({secret}), open).find(text).empty();
}

} // namespace

TEST(SecretSearchTest, FindsEverySecretInEveryForm)
{
    // Ten thousand canaries here; the benchmark plants a million.
    constexpr int Secrets = 400;
    Planter planter(1);
    std::vector<QByteArray> texts;
    std::vector<Secret> secrets;
    for (int i = 0; i < Secrets; ++i) {
        texts.push_back(planter.secret());
        secrets.emplace_back(texts.back());
    }
    const SecretSearch search(secrets);
    const QByteArray around[][2] = {{"{\"a\":\"", "\"}"}, {"a=", "&b=1"}, {"<p>", "</p>"}, {"\n", "\n"}, {" ", " "}};
    for (const QByteArray &secret : texts) {
        for (int form = 0; form < Planter::Forms; ++form) {
            const auto &[before, after] = around[planter.below(5)];
            const QByteArray written = planter.written(secret, form);
            const std::vector<TextRange> found = search.find(QByteArray(before + written + after));
            ASSERT_EQ(found.size(), 1) << Planter::formName(form) << ": " << written.toStdString();
            EXPECT_LE(found[0].begin, before.size() + 6) << Planter::formName(form) << ": " << written.toStdString();
        }
    }
}

TEST(SecretSearchTest, FindsSecretsWhereverChunksEnd)
{
    Planter planter(2);
    const QByteArray secret = "Tr0ub4dor&3 <horse>";
    const SecretSearch search({Secret(secret)});
    for (int form = 0; form < Planter::Forms; ++form) {
        const QByteArray text =
            QByteArray(65536 - 10, 'x') + "\n" + planter.written(secret, form) + "\n" + QByteArray(500, 'x');
        for (const qsizetype step : {1, 7, 65536, 1 << 20}) {
            SecretSearch::Run run(search);
            for (qsizetype at = 0; at < text.size(); at += step)
                run.take(QByteArrayView(text).sliced(at, std::min(step, text.size() - at)));
            const std::vector<TextRange> found = run.finish();
            ASSERT_EQ(found.size(), 1) << Planter::formName(form) << " in steps of " << step;
            EXPECT_GE(found[0].begin, 65526) << Planter::formName(form);
            EXPECT_LE(found[0].begin, 65530) << Planter::formName(form);
        }
    }
}

TEST(SecretSearchTest, FindsASecretWithOneEscapeHoweverFarItIsSpread)
{
    const QByteArray secret = "q7zrk2mw9xtv4bhn";
    const SecretSearch search({Secret(secret)});
    const QByteArray around(300, '.');
    for (qsizetype escaped = 0; escaped < secret.size(); ++escaped) {
        for (const qsizetype gap : {0, 100}) {
            QByteArray text;
            for (qsizetype i = 0; i < secret.size(); ++i) {
                text += i == escaped ? secret.mid(i, 1).toHex().prepend('%') : secret.mid(i, 1);
                text += QByteArray(gap, ' ');
            }
            const std::vector<TextRange> found = search.find(QByteArray(around + text + around));
            ASSERT_EQ(found.size(), 1) << escaped << ", " << gap;
            EXPECT_EQ(found[0].begin, around.size());
        }
    }
}

TEST(SecretSearchTest, FindsTextInOtherAlphabets)
{
    const QString secret = u"Größe-Пароль-秘密𝄞"_s;
    const QByteArray bytes = secret.toUtf8();
    const SecretSearch search({Secret(bytes)});
    QByteArray json;
    for (const QChar c : secret)
        json += "\\u" + QByteArray::number(c.unicode(), 16).rightJustified(4, '0');
    const QByteArray utf16(reinterpret_cast<const char *>(secret.utf16()), secret.size() * 2);
    for (const QByteArray &text : {bytes, secret.toUpper().toUtf8(), json, utf16, bytes.toBase64(), bytes.toHex(),
                                   bytes.toPercentEncoding(), QByteArray("x" + utf16)})
        EXPECT_EQ(search.find(text).size(), 1) << text.toStdString();
}

TEST(SecretSearchTest, FindsTheWholeLengthOfASecret)
{
    const QByteArray secret = "abcdefghijklmnopqrstuvwxyz0123456789";
    const SecretSearch search({Secret(secret)});
    EXPECT_EQ(search.find(QByteArray("x " + secret + " y")), (std::vector<TextRange>{{2, 38}}));
    EXPECT_EQ(search.find(QByteArray("x " + secret.toHex() + " y")), (std::vector<TextRange>{{2, 74}}));
    // Less of it stands there: not more than the text has.
    EXPECT_EQ(search.find(QByteArray("x " + secret.left(16))), (std::vector<TextRange>{{2, 18}}));
}

TEST(SecretSearchTest, FindsShortSecretsOnlyAsValuesOfTellingKeys)
{
    for (const char *text : {"password=abc12", "{\"Password\": \"abc12\"}", "{\\\"api_key\\\":\\\"abc12\\\"}",
                             "<secret>abc12</secret>", "db.auth.token = 'abc12'", "x_password=abc12&y=1"})
        EXPECT_TRUE(isFound("abc12", text)) << text;
    for (const char *text :
         {"abc12", "name=abc12", "password=abc123", "password=xabc12", "password, abc12", "=abc12", ""})
        EXPECT_FALSE(isFound("abc12", text)) << text;
    EXPECT_EQ(SecretSearch(secretsFrom({"abc12"})).find("password=abc12"), (std::vector<TextRange>{{9, 14}}));
}

TEST(SecretSearchTest, FindsSecretsOfEightCharactersWithBlanksOrBackslashes)
{
    for (const QByteArray secret : {"zq9 7x!k", "zq\\Hn;7,", "b)qA\\0n["}) {
        const SecretSearch search({Secret(secret)});
        for (const QByteArray &text : {secret, secret.toBase64(), secret.toPercentEncoding()})
            EXPECT_FALSE(search.find(text).empty()) << text.constData();
    }
}

TEST(SecretSearchTest, LeavesPublicTextsAlone)
{
    EXPECT_TRUE(isFound("mattermost", "started Mattermost"));
    EXPECT_FALSE(isFound("mattermost", "started Mattermost", {u"mattermost-1"_s}));
    EXPECT_TRUE(isFound("mattermost", "\"password\":\"mattermost\"", {u"mattermost-1"_s}));
}

TEST(SecretSearchTest, KnowsWhatIsNoPartOfASecret)
{
    EXPECT_TRUE(isFound("Bearer abcdefgh12345678", "t=abcdefgh12345678"));
    EXPECT_FALSE(isFound("Bearer abcdefgh12345678", "Authorization: Bearer zzzzzzzzzzzz"));
    // Of user and password only the password.
    const QByteArray login = "Basic " + QByteArray("administrator-of-all:hunter2hunter2").toBase64();
    EXPECT_TRUE(isFound(login.constData(), "p hunter2hunter2"));
    EXPECT_TRUE(isFound(login.constData(), login));
    EXPECT_FALSE(isFound(login.constData(), "user administrator-of-all"));

    const char *token = "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhIn0.dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
    EXPECT_TRUE(isFound(token, token));
    EXPECT_FALSE(isFound(token, "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhIn0."));

    const QByteArray head = "-----BEGIN PRIVATE KEY-----\n";
    const QByteArray common = "MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg";
    const QByteArray own =
        "evZzL1gdAFr88hb2OF/2NxApJCzGCEDdfSp6VQO30hyhRANCAAQRWz+jn65BtOMvdyHKcvjBeBSDZH2r1RTwjmYSi9R/"
        "zpBnuQ4EiMnCqfMPWiZqB4QdbAd0E7oH50VpuZ1P087G";
    const auto inLines = [&](QByteArray body) -> QByteArray {
        for (qsizetype at = 64; at < body.size(); at += 65)
            body.insert(at, '\n');
        return head + body + "\n-----END PRIVATE KEY-----\n";
    };
    const QByteArray key = inLines(common + own);
    EXPECT_TRUE(isFound(key.constData(), key));
    EXPECT_TRUE(isFound(key.constData(), QByteArray(key).replace("\n", "\\n")));
    EXPECT_FALSE(isFound(key.constData(), inLines(common + QByteArray(own).replace('z', 'y').toLower().toBase64())));
}

TEST(SecretSearchTest, FindsNothingInRealFiles)
{
    Planter planter(3);
    std::vector<Secret> secrets;
    for (int i = 0; i < 5000; ++i)
        secrets.emplace_back(planter.secret());
    const SecretSearch search(secrets);
    int files = 0;
    for (QDirIterator each(dataPath(), QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
        QFile file(each.next());
        ASSERT_TRUE(file.open(QFile::ReadOnly));
        EXPECT_TRUE(search.find(file.read(1 << 18)).empty()) << qPrintable(file.fileName());
        ++files;
    }
    EXPECT_GT(files, 50);
}

TEST(SecretSearchTest, JoinsWhatOverlaps)
{
    const SecretSearch search({Secret(QByteArray(40, 'a'))});
    EXPECT_EQ(search.find(QByteArray(1 << 20, 'a')), (std::vector<TextRange>{{0, 1 << 20}}));
    EXPECT_TRUE(SecretSearch({}).find("anything").empty());
    EXPECT_TRUE(SecretSearch({Secret("")}).find("").empty());
}
