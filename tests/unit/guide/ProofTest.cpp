// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/Proof.h"

#include "base/Utc.h"
#include "support/PrintTo.h"

#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

const QDateTime Now(QDate(2026, 12, 17), QTime(12, 0), Utc);

QString listing(const QString &created, const QString &name = u"mattermost"_s, const QString &table = u"posts"_s)
{
    // As pg_restore 15 prints it.
    return u";\n; Archive created at %1\n;     dbname: %2\n;     TOC Entries: 412\n;     Compression: -1\n"
           ";     Dump Version: 1.14-0\n;     Format: CUSTOM\n;\n;\n; Selected TOC Entries:\n;\n"
           "259; 1259 16673 TABLE public audits mmuser\n"
           "3811; 0 16673 TABLE DATA public audits mmuser\n"
           "3790; 0 16520 TABLE DATA public %3 mmuser\nThe whole dump was read.\n"_s.arg(created, name, table);
}

ProofResult judge(ProofKind kind, const QString &text, const QString &expected = {})
{
    const ProofResult result = judgeProof(kind, text, expected, Now);
    EXPECT_FALSE(result.evidence.english().isEmpty());
    return result;
}

TEST(Proof, ABackupIsOfTheRightDatabaseAndNewAndHoldsThePosts)
{
    const auto backup = [](const QString &text) { return judge(ProofKind::DatabaseBackup, text, u"mattermost"_s); };
    const ProofResult good = backup(listing(u"2026-12-17 09:30:00 UTC"_s));
    EXPECT_TRUE(good.isGood);
    EXPECT_EQ(good.evidence.english(),
              u"The dump of the database mattermost from 2026-12-17 09:30 is whole, and holds the posts.");
    EXPECT_TRUE(backup(listing(u"2026-12-17 01:30:00 PST"_s)).isGood);
    EXPECT_FALSE(backup(listing(u"2026-12-15 09:30:00 UTC"_s)).isGood) << "that is from before yesterday";
    EXPECT_FALSE(backup(listing(u"2026-12-17 09:30:00 UTC"_s, u"gitlab"_s)).isGood);
    EXPECT_FALSE(backup(listing(u"2026-12-17 09:30:00 UTC"_s, u"mattermost"_s, u"sessions"_s)).isGood);
    EXPECT_FALSE(backup(listing(u"one day"_s)).isGood);
    EXPECT_FALSE(backup(u"pg_restore: error: could not open input file \"mattermost.dump\""_s).isGood);
    EXPECT_FALSE(backup({}).isGood);
}

TEST(Proof, NobodyIsAskedWhetherADatabaseIsNewEnough)
{
    const auto atLeast14 = [](const QString &text) { return judge(ProofKind::PostgresVersion, text, u"14"_s); };
    for (const QString &text : {u"15.18 (Debian 15.18-0+deb12u1)\n"_s, u"postgres (PostgreSQL) 14.0\r\n"_s,
                                u" server_version\n----\n 17.2\n(1 row)\n"_s, u"PostgreSQL 16.4 on x86_64"_s})
        EXPECT_TRUE(atLeast14(text).isGood) << text.toStdString();
    EXPECT_EQ(atLeast14(u"postgres (PostgreSQL) 13.21\n"_s).evidence.english(),
              u"This is PostgreSQL 13.21, but the upgrade needs 14 or later. Upgrade the database first.");
    for (const QString &text : {u"9.6.24"_s, u"psql (PostgreSQL) 15.18"_s, u"sudo: unknown user postgres"_s})
        EXPECT_FALSE(atLeast14(text).isGood) << text.toStdString();
}

TEST(Proof, HalfADumpIsNoBackup)
{
    const QString contents = listing(u"2026-12-17 09:30:00 UTC"_s).remove(u"The whole dump was read."_s);
    EXPECT_FALSE(judge(ProofKind::DatabaseBackup, contents).isGood);
    EXPECT_FALSE(judge(ProofKind::DatabaseBackup, u"> echo 'The whole dump was read.'\n"_s + contents).isGood);
}

TEST(Proof, AChecksumEndsInOk)
{
    EXPECT_TRUE(judge(ProofKind::Checksum, u"mattermost-10.12.0-linux-amd64.tar.gz: OK\n"_s).isGood);
    EXPECT_FALSE(judge(ProofKind::Checksum, u"mattermost-10.12.0-linux-amd64.tar.gz: FAILED\nsha256sum: WARNING: 1 "
                                            "computed checksum did NOT match\n"_s)
                     .isGood);
    EXPECT_FALSE(judge(ProofKind::Checksum, u"a: OK\nb: FAILED\n"_s).isGood);
    EXPECT_FALSE(judge(ProofKind::Checksum, u"OK"_s).isGood);
}

TEST(Proof, TheInstalledVersionIsTheBuild)
{
    const QString output = u"{\"level\":\"info\",\"msg\":\"loaded\"}\nVersion: 10.12.0\nBuild Number: 10.12.4\n"
                           "Build Date: Tue Sep 16\nBuild Hash: 06a8638\nDB Version: 10.12.0\n"_s;
    EXPECT_TRUE(judge(ProofKind::InstalledVersion, output, u"10.12.4"_s).isGood);
    EXPECT_FALSE(judge(ProofKind::InstalledVersion, output, u"10.12.0"_s).isGood);
    EXPECT_TRUE(judge(ProofKind::InstalledVersion, u"Version: 5.36.1\nBuild Number: dev\n"_s, u"5.36.1"_s).isGood);
    EXPECT_FALSE(judge(ProofKind::InstalledVersion, u"bash: bin/mattermost: No such file"_s, u"5.36.1"_s).isGood);
}

TEST(Proof, MayBePastedFromAChat)
{
    EXPECT_TRUE(
        judge(ProofKind::InstalledVersion, u"\ufeffBuild\u00a0Number:\u00a0v10.12.4\r\n"_s, u"10.12.4"_s).isGood);
    EXPECT_FALSE(judge(ProofKind::Checksum, u"a: OK\r\nb:\u00a0FAILED\r\n"_s).isGood);
}

TEST(Proof, NginxSaysHowItsTestWent)
{
    EXPECT_TRUE(judge(ProofKind::ProxyConfig, u"nginx: the configuration file /etc/nginx/nginx.conf syntax is ok\n"
                                              "nginx: configuration file /etc/nginx/nginx.conf test is successful\n"_s)
                    .isGood);
    EXPECT_FALSE(judge(ProofKind::ProxyConfig, u"nginx: [emerg] unexpected \"}\" in /etc/nginx/nginx.conf:9\nnginx: "
                                               "configuration file /etc/nginx/nginx.conf test failed\n"_s)
                     .isGood);
}

TEST(Proof, AnyTextGivesAnAnswer)
{
    const QString huge(5'000'000, u'x');
    const QString odd = u"; Archive created at \n; dbname: \n\0\u202e TABLE DATA  posts "_s;
    for (const ProofKind kind :
         {ProofKind::DatabaseBackup, ProofKind::Checksum, ProofKind::InstalledVersion, ProofKind::ProxyConfig}) {
        EXPECT_EQ(proofKindFromName(proofKindName(kind)), kind);
        for (const QString &text : {huge, odd, QString(1000, u'\n')})
            EXPECT_FALSE(judge(kind, text).isGood);
    }
}

} // namespace
} // namespace rollcall
