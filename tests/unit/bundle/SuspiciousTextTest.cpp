// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/SuspiciousText.h"
#include "ArchiveFixture.h"
#include "support/PlantedSecrets.h"

#include "support/Places.h"
#include <QDirIterator>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

qint64 countIn(const QByteArray &text, qsizetype step = 1 << 20)
{
    SuspiciousText search;
    for (qsizetype at = 0; at < text.size(); at += step)
        search.take(QByteArrayView(text).sliced(at, std::min(step, text.size() - at)));
    search.finish();
    return search.count();
}

} // namespace

TEST(SuspiciousTextTest, CountsWhatMayBeASecret)
{
    for (const char *text : {
             "key wJalrXUtnFEMI/K7MDeNg/bPxRfiCY8eX4mPLk3y",
             "x=AbC3dEf6GhI9jKl2MnO5pQr8",
             "password=Tr0ub4dor3x",
             "{\"SmtpPassword\": \"aB3dE6gH\"}",
             "secret: 'Winter2026Snow'",
         })
        EXPECT_EQ(countIn(text), 1) << text;
}

TEST(SuspiciousTextTest, IgnoresIdentifiersDigestsAndNames)
{
    for (const char *text : {
             "8k3hqzr1c3f8xq8f5t8e9z1yoh",                                       // an id of Mattermost
             "123e4567-e89b-12d3-a456-426614174000",                             // a UUID
             "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08", // a digest
             "github.com/mattermost/mattermost/server/v8/channels/app/platform/cluster_handlers.go:187",
             "com.mattermost.plugin.NewHTTPServer2HandlerFactoryBuilder",
             "org.apache.synapse.core.axis2.ProxyServiceMessageReceiver",
             "2026-11-20T20:23:42.100Z 0xc000123456 /api/v4/users/me?since=1795206222100",
             "password=«hidden:12345678»",
             "password=********************************",
             "token=expired session=created key=UserSettings",
         })
        EXPECT_EQ(countIn(text), 0) << text;
}

TEST(SuspiciousTextTest, CountsOnceWhereverChunksEnd)
{
    const QByteArray text =
        QByteArray(70000, ' ') + "a\npassword=Tr0ub4dor3x\n" + QByteArray(70000, 'x') + "\nAbC3dEf6GhI9jKl2MnO5pQr8\n";
    for (const qsizetype step : {1, 1000, 65536, 1 << 20})
        EXPECT_EQ(countIn(text, step), 2) << step;
}

TEST(SuspiciousTextTest, IsQuietOnRealFiles)
{
    const Redaction redaction;
    // By name, because every release stores the same samples again.
    QSet<QString> files;
    QSet<QString> loud;
    for (QDirIterator each(dataPath(), QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
        QFile file(each.next());
        ASSERT_TRUE(file.open(QFile::ReadOnly));
        files << each.fileName();
        // As it is in a bundle.
        if (countIn(redaction.body(file.read(1 << 17))) > 0)
            loud << each.fileName();
    }
    EXPECT_LE(loud.size() * 40, files.size()) << qPrintable(loud.values().join(u'\n')); // some hold random public keys
}

class SuspiciousFilesTest : public ArchiveFixture
{};

TEST_F(SuspiciousFilesTest, NamesNoLineOfABinaryFile)
{
    staging->add(named(u"nodes/app1/heap.prof"_s), QByteArray(1, '\0').append("\n x=AbC3dEf6GhI9jKl2MnO5pQr8\n"));
    EXPECT_EQ(suspiciousFiles(*staging, isCancelled),
              QStringList{u"nodes/app1/heap.prof: this binary file holds text that may be a secret"_s});
}

TEST_F(SuspiciousFilesTest, DoesNotWarnAboutTheBundlesOwnRecording)
{
    // A status and the id of a node, as they lie in a real recording.
    staging->add(named(u"recording/recording.rollcall"_s),
                 QByteArray("SQLite format 3").append('\0').append("0UNHEALTHY71e68p8jxi8o9ry4qhre6n6q1y5"));
    ASSERT_TRUE(staging->files().front().hasContent());
    EXPECT_EQ(suspiciousFiles(*staging, isCancelled), QStringList());
}

TEST_F(SuspiciousFilesTest, SaysWhichFileAndLine)
{
    staging->add(named(u"nodes/app1/a.log"_s), "one\ntwo x=AbC3dEf6GhI9jKl2MnO5pQr8\n");
    staging->add(named(u"nodes/app1/b.log"_s), "x=AbC3dEf6GhI9jKl2MnO5pQr8 y=BbC3dEf6GhI9jKl2MnO5pQr8");
    EXPECT_EQ(suspiciousFiles(*staging, isCancelled),
              (QStringList{u"nodes/app1/a.log: a text in line 2 may be a secret"_s,
                           u"nodes/app1/b.log: 2 texts may be secrets; the first is in line 1"_s}));
}
