// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/OpenedFiles.h"
#include "support/BundleFixture.h"
#include "support/Places.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/SegmentedSwitch.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/TimeBar.h"

#include <QAction>
#include <QDir>

namespace rollcall::test {
namespace {

class OpenedBundleTest : public BundlePageTest
{
protected:
    /// A folder with the files of a released bundle, after `change`.
    QString unpacked(const std::function<void(const QString &path, QByteArray &content)> &change)
    {
        const auto files = openFiles({dataPath(u"released/0.4.0/stored/bundle.zip"_s)});
        const QDir folder(scratch.filePath(u"unpacked"_s));
        for (const BundleFile &each : files.value()->files()) {
            if (!each.hasContent())
                continue;
            QByteArray content = files.value()->read(each.path).value();
            change(each.path, content);
            QFile file(folder.filePath(each.path));
            EXPECT_TRUE(folder.mkpath(QFileInfo(file).path()) && file.open(QFile::WriteOnly));
            file.write(content);
        }
        return folder.path();
    }
};

TEST_F(OpenedBundleTest, ABundleOpensAsTheClusterThatItWas)
{
    openCluster();
    openFile(dataPath(u"released/0.4.0/stored/bundle.zip"_s));
    EXPECT_EQ(window().currentPage()->id(), u"board"_s);
    EXPECT_EQ(rail(), "board incidents trends compare gossip logs bundle");
    EXPECT_THAT(find<QLabel>("verdict").text().toStdString(), testing::StartsWith("node2 is down"));
    EXPECT_EQ(find<QAbstractButton>("rail.clusters").accessibleName(), u"bundle.zip, Opened file"_s);
    EXPECT_TRUE(window().shell().timeBar().isVisible());
    EXPECT_EQ(pageAfter(Qt::Key_T), "trends");
    EXPECT_EQ(pageAfter(Qt::Key_G), "gossip");
    EXPECT_THAT(comparison(), testing::HasSubstr("SqlSettings.MaxOpenConns")) << "which no recording has";
    EXPECT_EQ(pageAfter(Qt::Key_J), "logs");
    EXPECT_TRUE(waitFor([this] { return find<QTableView>("logLines").model()->rowCount() > 0; }));
    EXPECT_FALSE(window().shell().timeBar().isVisible());
    EXPECT_EQ(pageAfter(Qt::Key_H), "board");
    EXPECT_THAT(find<QLabel>("verdict").text().toStdString(), testing::StartsWith("node2 is down"));

    const QString copy = opened().recordingPath();
    find<QAction>("close").trigger();
    EXPECT_TRUE(recordings.windows().empty());
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    EXPECT_FALSE(QFile::exists(copy));
    EXPECT_TRUE(clusters.contains(key));
}

TEST_F(OpenedBundleTest, OpeningItAgainLeavesOneWindow)
{
    for (int times = 0; times < 2; ++times)
        openFile(dataPath(u"released/0.4.0/stored/bundle.zip"_s));
    EXPECT_EQ(recordings.windows().size(), 1U);
}

TEST_F(OpenedBundleTest, ListsOnlyWhatTheBoardLacksAndCountsThat)
{
    openFile(dataPath(u"released/0.4.0/stored/bundle.zip"_s));
    ASSERT_EQ(pageAfter(Qt::Key_B), "bundle");
    EXPECT_THAT(findings(), testing::Not(testing::HasSubstr("node2 is down")));
    EXPECT_THAT(findings(), testing::HasSubstr("store files in a local folder"));
    EXPECT_THAT(findings(), testing::HasSubstr("lost contact with other nodes"));
    EXPECT_EQ(find<SegmentedSwitch>("bundleTabs").segment(0)->text(),
              u"Findings %1"_s.arg(find<QListView>("bundleFindings").model()->rowCount()));
    for (const FileFinding &finding : opened().judgement().findings)
        EXPECT_THAT(finding.lines.join(u'\n').toStdString(),
                    testing::Not(testing::ContainsRegex("report\\.json: |values: ")));

    const std::string atEnd = findings();
    window().timeline().setMoment(window().timeline().outline().begin);
    ASSERT_TRUE(waitFor([this] { return !window().timeline().isPending(); }));
    EXPECT_EQ(findings(), atEnd);
}

TEST_F(OpenedBundleTest, TheBundlesOfEarlierReleasesOpenOnTheirBoards)
{
    for (const QString &release : {u"0.1.0"_s, u"0.2.0"_s, u"0.3.0"_s}) {
        openFile(dataPath(u"released/%1/stored/bundle.zip"_s.arg(release)));
        EXPECT_EQ(window().currentPage()->id(), u"board"_s) << qPrintable(release);
        EXPECT_EQ(window().timeline().state(window().currentCluster())->state, State::Critical) << qPrintable(release);
    }
}

TEST_F(OpenedBundleTest, ADamagedRecordingLeavesTheRestReadable)
{
    openFile(unpacked([](const QString &path, QByteArray &content) {
        if (path.startsWith(u"recording/"))
            content.truncate(5000);
    }));
    EXPECT_EQ(rail(), "compare logs bundle");
    EXPECT_THAT(opened().headline().gaps.toStdString(), testing::HasSubstr("recording/recording.rollcall: "));
    EXPECT_THAT(findings(), testing::HasSubstr("node2 is down"));
    EXPECT_THAT(summary().toStdString(), testing::HasSubstr("There is no Board"));
    EXPECT_TRUE(prompts.errors.empty());
}

TEST_F(OpenedBundleTest, ABoardFromLongBeforeAnOutageDoesNotComeFirst)
{
    openFile(unpacked([](const QString &path, QByteArray &content) {
        if (!path.startsWith(u"recording/"))
            content.replace("2027-01-01", "2027-01-02");
    }));
    EXPECT_EQ(window().currentPage()->id(), u"bundle"_s);
    EXPECT_EQ(pageAfter(Qt::Key_H), "board");
    EXPECT_THAT(speech::textIn(*window().currentPage()->notices()).toStdString(),
                testing::HasSubstr("The bundle was made later"));
}

TEST_F(OpenedBundleTest, NeverShowsTheStartOfTheRecordingForItsEnd)
{
    QString first;
    QObject::connect(&recordings, &Recordings::opened, &recordings, [&](RecordingWindow *made) {
        Shell &shell = made->window().shell();
        const auto look = [&] {
            if (first.isEmpty() && window().currentPage()->id() == u"board")
                first = find<QLabel>("verdict").text();
        };
        QObject::connect(&shell, &Shell::changed, &shell, look);
        look();
    });
    openFile(dataPath(u"released/0.4.0/stored/bundle.zip"_s));
    EXPECT_THAT(first.toStdString(), testing::StartsWith("node2 is down"));
}

TEST_F(OpenedBundleTest, ASupportPacketHasOnlyThePagesThatItFills)
{
    openCluster();
    openFile(dataPath(u"logs/packet-in-zip.zip"_s));
    EXPECT_EQ(rail(), "compare logs bundle");
    EXPECT_EQ(pageAfter(Qt::Key_H), "bundle");
    EXPECT_THAT(comparison(), testing::HasSubstr("ServiceSettings.SiteURL"));
    EXPECT_EQ(pageAfter(Qt::Key_Escape, {}), "bundle");
    EXPECT_EQ(pageAfter(Qt::Key_Escape, {}), "bundle");
}

} // namespace
} // namespace rollcall::test
