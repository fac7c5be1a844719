// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/Staging.h"
#include "ArchiveFixture.h"
#include "redaction/Pseudonyms.h"

#include <QCryptographicHash>
#include <QDir>
#include <QTemporaryDir>
#include <csignal>
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <thread>
#include <unistd.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

const QDir::Filters Everything = QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot;

class StagingTest : public testing::Test
{
protected:
    StagingTest()
    {
        redaction->learn(Secret("hunter2hunter2"));
        staging = std::move(Staging::make(folder.path(), redaction, RedactionMode::Secrets).value());
    }

    static BundleFile named(const QString &path)
    {
        BundleFile file;
        file.path = path;
        file.source = u"GET /test"_s;
        file.node = u"app1"_s;
        return file;
    }
    QByteArray read(const QString &path)
    {
        const Result<QByteArray> content = staging->read(path);
        EXPECT_TRUE(content.ok()) << qPrintable(content.ok() ? QString() : content.error().message);
        return content.ok() ? content.value() : QByteArray();
    }

    QTemporaryDir folder;
    std::shared_ptr<Redaction> redaction = std::make_shared<Redaction>(QByteArray(32, 'k'));
    std::unique_ptr<Staging> staging;
};

} // namespace

TEST_F(StagingTest, KeepsFilesInTheOrderOfTheirPaths)
{
    staging->add(named(u"nodes/app2/ping.json"_s), "two");
    staging->add(named(u"nodes/app1/ping.json"_s), "one");
    BundleFile missing = named(u"nodes/app1/metrics.txt"_s);
    missing.status = BundleFile::Status::Refused;
    missing.reason = u"403"_s;
    staging->addMissing(missing);

    ASSERT_EQ(staging->files().size(), 3);
    EXPECT_EQ(staging->files()[0].path, u"nodes/app1/metrics.txt"_s);
    EXPECT_EQ(staging->files()[0].status, BundleFile::Status::Refused);
    EXPECT_FALSE(staging->open(u"nodes/app1/metrics.txt"_s).ok());
    EXPECT_EQ(staging->files()[1].size, 3);
    EXPECT_EQ(read(u"nodes/app1/ping.json"_s), "one");
    EXPECT_EQ(read(u"nodes/app2/ping.json"_s), "two");
}

TEST_F(StagingTest, HidesSecretsInContentPathsAndDescriptions)
{
    BundleFile file = named(u"nodes/hunter2hunter2/x.log"_s);
    file.source = u"GET /x?t=hunter2hunter2"_s;
    file.node = u"hunter2hunter2"_s;
    const auto writer = staging->create(file);
    EXPECT_TRUE(writer->write("user root, word hunter2"));
    EXPECT_TRUE(writer->write("hunter2 end\n"));
    EXPECT_EQ(writer->taken(), 35);
    writer->finish(BundleFile::Status::Partial, u"cut at hunter2hunter2"_s);

    const BundleFile &kept = staging->files().front();
    const QString all = kept.path + kept.source + kept.node + kept.reason + QString::fromUtf8(read(kept.path));
    EXPECT_FALSE(all.contains(u"hunter2"_s)) << qPrintable(all);
    EXPECT_EQ(kept.hidden.total(), 1);
}

TEST_F(StagingTest, KeepsOnlyTheNewestLinesOverALimit)
{
    constexpr int Lines = 20000;
    constexpr qint64 Most = 100000;
    const auto writer = staging->create(named(u"a.log"_s), Most);
    QByteArray all;
    for (int i = 0; i < Lines; ++i) {
        const QByteArray line = "line " + QByteArray::number(i) + '\n';
        all += line;
        ASSERT_TRUE(writer->write(line));
    }
    writer->finish();
    const QByteArray content = read(u"a.log"_s);
    EXPECT_LE(content.size(), Most);
    EXPECT_GT(content.size(), Most - 20);
    EXPECT_TRUE(content.startsWith("line "));
    EXPECT_TRUE(all.endsWith(content));
    EXPECT_EQ(staging->files()[0].size, content.size());
    EXPECT_EQ(staging->files()[0].status, BundleFile::Status::Partial);
    EXPECT_EQ(staging->files()[0].reason, u"only the newest part, to keep the size limit"_s);

    staging->add(named(u"exact.log"_s), "12345\n");
    const auto exact = staging->create(named(u"exact2.log"_s), 6);
    exact->write("12345\n");
    exact->finish();
    EXPECT_EQ(read(u"exact2.log"_s), "12345\n");
    EXPECT_EQ(staging->files().back().status, BundleFile::Status::Ok);
}

TEST_F(StagingTest, MakesPathsSafeAndUnique)
{
    const std::pair<const char *, const char *> paths[] = {
        {"../../etc/passwd", "etc/passwd"},
        {"/etc/passwd", "etc/passwd-2"},
        {"etc//./PASSWD", "etc/PASSWD-3"},
        {"a\\..\\b.txt", "a-..-b.txt"},
        {"manifest.json", "manifest-2.json"},
        {"nodes/con/aux.log", "nodes/_con/_aux.log"},
        {"x\n\x01y: z.log", "x--y- z.log"},
        {"end. . ", "end"},
        {"..", "unnamed"},
        {"", "unnamed-2"},
        {"a/b/c/d/e/f/g/h/i.log", "a/b/c/d/e/i.log"},
    };
    for (const auto &[given, expected] : paths) {
        staging->add(named(QString::fromLatin1(given)), "x");
        EXPECT_TRUE(staging->open(QString::fromLatin1(expected)).ok()) << given << " is not " << expected;
    }
    staging->add(named(QString(500, u'n') + u".log"_s), "x");
    EXPECT_TRUE(staging->open(QString(76, u'n') + u".log"_s).ok());
}

TEST_F(StagingTest, KeepsTheNamesOfFilesWhenIdentitiesAreHidden)
{
    staging = std::move(Staging::make(folder.path(), redaction, RedactionMode::Identities)).value();
    ASSERT_NE(staging->pseudonyms(), nullptr);
    staging->pseudonyms()->keep({u"app1"_s});
    for (const QString &path : {u"nodes/app1/mattermost.log"_s, u"nodes/app1/ping.json"_s, u"nodes/app1/cpu.pprof"_s,
                                u"findings.html"_s, u"README.txt"_s, u"recording/recording.rollcall"_s}) {
        staging->add(named(path), "x");
        EXPECT_TRUE(staging->open(path).ok()) << qPrintable(path);
    }
}

TEST_F(StagingTest, DiscardsWhatIsNotFinished)
{
    staging->create(named(u"a.log"_s))->write("half");
    EXPECT_TRUE(staging->files().empty());
    staging->add(named(u"a.log"_s), "whole");
    EXPECT_EQ(read(u"a.log"_s), "whole");
}

TEST_F(StagingTest, TakesFilesFromSeveralThreads)
{
    std::vector<std::thread> threads;
    for (int thread = 0; thread < 4; ++thread) {
        threads.emplace_back([this, thread] {
            for (int i = 0; i < 50; ++i)
                staging->add(named(u"t%1/%2.log"_s.arg(thread).arg(i)), QByteArray::number(thread * 50 + i));
        });
    }
    for (std::thread &thread : threads)
        thread.join();
    ASSERT_EQ(staging->files().size(), 200);
    EXPECT_EQ(read(u"t3/49.log"_s), "199");
}

TEST_F(StagingTest, ReplacesPartsAndRenames)
{
    QByteArray content(200000, ' ');
    content.replace(65530, 12, "secretsecret").replace(0, 6, "secret").replace(199994, 6, "secret");
    staging->add(named(u"a.log"_s), content);
    std::atomic<bool> isCancelled = false;
    ASSERT_TRUE(staging->computeDigests(isCancelled).ok());
    EXPECT_EQ(staging->files()[0].sha256, QCryptographicHash::hash(content, QCryptographicHash::Sha256));

    ASSERT_TRUE(staging->hide(u"a.log"_s, {{0, 6}, {65530, 65537}, {65540, 65541}, {199994, 200000}}).ok());
    BundleFile changed = staging->files()[0];
    changed.path = u"b.log"_s;
    staging->rename(u"a.log"_s, changed);
    content.replace("secretsecret", "«hidden»").replace("secret", "«hidden»");
    EXPECT_EQ(read(u"b.log"_s), content);
    ASSERT_TRUE(staging->computeDigests(isCancelled).ok());
    EXPECT_EQ(staging->files()[0].sha256, QCryptographicHash::hash(content, QCryptographicHash::Sha256));
    EXPECT_EQ(staging->files()[0].hidden.known, 4);
}

TEST_F(StagingTest, KeepsTheLengthOfBinaryFiles)
{
    staging->add(named(u"a.db"_s), QByteArray("\0secret-1", 9));
    ASSERT_TRUE(staging->hide(u"a.db"_s, {{1, 7}}).ok());
    EXPECT_EQ(read(u"a.db"_s), QByteArray("\0******-1", 9));
}

TEST_F(StagingTest, ListsAFileAsPartialWhenTheDiskIsFull)
{
    const int status = statusOfChild([this] {
        // The system then refuses to let any file grow, just as on a full disk.
        std::signal(SIGXFSZ, SIG_IGN);
        const rlimit limit{100000, 100000};
        ::setrlimit(RLIMIT_FSIZE, &limit);
        const auto writer = staging->create(named(u"a.log"_s));
        const QByteArray line = QByteArray(999, 'x') + '\n';
        int lines = 0;
        while (lines < 1000 && writer->write(line))
            ++lines;
        writer->finish();
        const BundleFile &file = staging->files().front();
        const bool isRight = lines < 1000 && file.status == BundleFile::Status::Partial &&
                             file.reason.startsWith(u"not all of it could be stored: "_s) && file.size == 100000 &&
                             staging->read(file.path).value().size() == file.size;
        return isRight ? 0 : 1;
    });
    EXPECT_EQ(status, 0);
}

TEST_F(StagingTest, LeavesNothingBehindEvenWhenKilled)
{
    const int status = statusOfChild([this] {
        const auto other = Staging::make(folder.path(), redaction, RedactionMode::Secrets);
        other.value()->add(named(u"a.log"_s), "text");
        ::kill(::getpid(), SIGKILL);
        return 0;
    });
    EXPECT_TRUE(WIFSIGNALED(status));
    const QDir parent(folder.path());
    EXPECT_EQ(parent.entryList(Everything).size(), 2);
    staging->add(named(u"mine.log"_s), "mine");
    // Removes what the killed process left, and nothing that is in use.
    const auto next = Staging::make(folder.path(), redaction, RedactionMode::Secrets);
    EXPECT_EQ(parent.entryList(Everything).size(), 2);
    EXPECT_EQ(read(u"mine.log"_s), "mine");
    staging.reset();
    EXPECT_EQ(parent.entryList(Everything).size(), 1);
}

TEST_F(StagingTest, SaysWhereNothingCanBeWritten)
{
    const auto made = Staging::make(u"/nowhere/at/all"_s, redaction, RedactionMode::Secrets);
    ASSERT_FALSE(made.ok());
    EXPECT_EQ(made.error().code, u"bundle.unwritable"_s);
    EXPECT_TRUE(made.error().message.contains(u"/nowhere/at/all"_s));
}
