// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/HistoryFolders.h"

#include "history/StoredHistory.h"
#include "history/recording/RecordingFile.h"
#include "platform/SavedFile.h"
#include "support/FakeClock.h"

#include <QTemporaryDir>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

ClusterFile clusterOn(const QString &name, const QString &hosts = u"a b c"_s)
{
    ClusterFile file;
    file.name = name;
    for (const QString &host : hosts.split(u' ')) {
        Node &node = file.nodes.emplace_back();
        node.name = u"app%1"_s.arg(file.nodes.size());
        node.url = QUrl(u"http://%1.example:8065"_s.arg(host));
    }
    return file;
}

TEST(HistoryFolders, AreOneForEachName)
{
    const QString one = historyfolders::ofName(u"/r"_s, u"../a b"_s);
    EXPECT_TRUE(one.startsWith(u"/r/---a-b-"_s)) << one.toStdString();
    EXPECT_NE(one, historyfolders::ofName(u"/r"_s, u"../a_b"_s));
}

TEST(HistoryFolders, AreOneForEachFileAndAreFoundAgain)
{
    const QTemporaryDir scratch;
    const QString root = scratch.filePath(u"history"_s);
    const auto make = [&scratch](const QString &name) {
        QFile file(scratch.filePath(name));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        return file.fileName();
    };
    const QString a = make(u"a.json"_s);
    const QString b = make(u"b.json"_s);
    // A folder from before the notes goes to the first that comes.
    const QString usual = historyfolders::ofName(root, u"production"_s);
    ASSERT_TRUE(QDir().mkpath(usual));
    const QString ofA = historyfolders::ofFile(root, clusterOn(u"production"_s), a);
    const QString ofB = historyfolders::ofFile(root, clusterOn(u"production"_s), b);
    EXPECT_EQ(ofA, usual);
    EXPECT_NE(ofB, ofA);
    EXPECT_TRUE(ofB.startsWith(usual)) << ofB.toStdString();
    EXPECT_EQ(historyfolders::ofFile(root, clusterOn(u"production"_s), b), ofB);
    EXPECT_EQ(historyfolders::ofFile(root, clusterOn(u"production"_s), a), ofA);
    EXPECT_EQ(historyfolders::ofFile(root, clusterOn(u"another name"_s), b), ofB) << "renamed";
    const QString moved = scratch.filePath(u"moved.json"_s);
    ASSERT_TRUE(QFile::rename(a, moved));
    EXPECT_EQ(historyfolders::ofFile(root, clusterOn(u"production"_s), moved), ofA) << "moved";
    EXPECT_EQ(historyfolders::ofFile(root, clusterOn(u"production"_s), moved), ofA);
}

class MovedCluster : public testing::Test
{
protected:
    QString watch(const ClusterFile &file, const QString &name)
    {
        EXPECT_TRUE(saveFile(scratch.filePath(name), file.toJson()));
        QString folder = historyfolders::ofFile(root, file, scratch.filePath(name));
        const auto state = std::make_shared<ClusterState>();
        state->file = std::make_shared<const ClusterFile>(file);
        state->utc = test::FakeClock().utc();
        EXPECT_TRUE(RecordingFile(storedhistory::recordingIn(folder), {})
                        .write(std::vector<RecordedItem>{{{}, {}, state, {}}}));
        return folder;
    }
    QString find(const ClusterFile &file) const
    {
        return historyfolders::existingOfFile(root, file, scratch.filePath(u"new"_s));
    }

    QTemporaryDir scratch;
    QString root = scratch.filePath(u"history"_s);
    QString own = watch(clusterOn(u"chat"_s), u"old"_s);
};

TEST_F(MovedCluster, KeepsItsHistoryUnderAnyName)
{
    EXPECT_EQ(watch(clusterOn(u"talk"_s), u"old"_s), own);
    ASSERT_TRUE(QFile::remove(scratch.filePath(u"old"_s)));
    EXPECT_EQ(find(clusterOn(u"talk"_s, u"a x y"_s)), own);
    EXPECT_EQ(find(clusterOn(u"third"_s)), own);
    EXPECT_EQ(watch(clusterOn(u"talk"_s), u"new"_s), own);
    EXPECT_NE(watch(clusterOn(u"chat"_s), u"old"_s), own) << "now that is a copy";
}

TEST_F(MovedCluster, IsToldOfAHistoryThatMayBeItsOwn)
{
    ASSERT_TRUE(QFile::remove(scratch.filePath(u"old"_s)));
    ClusterFile behindSameTunnels = clusterOn(u"other"_s);
    behindSameTunnels.publicUrl = QUrl(u"https://other.example"_s);
    for (const ClusterFile &file : {behindSameTunnels, clusterOn(u"chat"_s, u"x y z"_s)})
        EXPECT_TRUE(historyfolders::leftBehind(watch(file, file.name), file).startsWith(own + u' '));
    const ClusterFile stranger = clusterOn(u"git"_s, u"g"_s);
    EXPECT_EQ(historyfolders::leftBehind(watch(stranger, u"git"_s), stranger), QString());
}

TEST_F(MovedCluster, MayLeaveALinkBehind)
{
    ASSERT_TRUE(QFile::rename(scratch.filePath(u"old"_s), scratch.filePath(u"new"_s)));
    ASSERT_TRUE(QFile::link(scratch.filePath(u"new"_s), scratch.filePath(u"old"_s)));
    EXPECT_EQ(find(clusterOn(u"chat"_s)), own);
}

TEST_F(MovedCluster, LosesNothingToACopyOrANamesake)
{
    EXPECT_NE(watch(clusterOn(u"chat"_s), u"copy"_s), own);
    ASSERT_TRUE(QFile::remove(scratch.filePath(u"old"_s)));
    EXPECT_NE(watch(clusterOn(u"chat"_s), u"copy"_s), own);
    EXPECT_NE(watch(clusterOn(u"chat"_s, u"x y z"_s), u"namesake"_s), own);
    EXPECT_EQ(find(clusterOn(u"staging"_s, u"a x y"_s)), QString());
    ClusterFile elsewhere = clusterOn(u"chat"_s);
    elsewhere.jumpHost = u"bastion.example"_s;
    EXPECT_EQ(find(elsewhere), QString());
    EXPECT_EQ(find(clusterOn(u"chat"_s)), own);
}

} // namespace
} // namespace rollcall
