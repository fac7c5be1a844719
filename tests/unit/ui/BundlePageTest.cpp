// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bundle/BundlePage.h"
#include "support/BundleFixture.h"
#include "support/Places.h"
#include "support/PrintTo.h"
#include "support/ScriptedBundle.h"
#include "support/Settle.h"
#include "support/StrictMessages.h"
#include "support/WaitFor.h"
#include "ui/FileOpener.h"
#include "ui/MainWindow.h"
#include "ui/bundle/BundleReport.h"
#include "ui/bundle/FileViewer.h"
#include "ui/charts/TimeChart.h"
#include "ui/logs/LogBrowser.h"
#include "ui/models/bundle/OpenedBundle.h"
#include "ui/models/logs/LogModels.h"
#include "ui/shell/Shell.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/EmptyState.h"
#include "ui/widgets/SegmentedSwitch.h"
#include "ui/widgets/Speech.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDir>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTableView>
#include <QTest>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

TEST_F(BundlePageTest, SaysWhatItIsForWithoutACluster)
{
    open();
    EXPECT_TRUE(summary().startsWith(u"No cluster is open."_s)) << qPrintable(summary());
    EXPECT_FALSE(find<QPushButton>("bundleCollect").isVisible());
    EXPECT_TRUE(find<QPushButton>("bundleOpen").isVisible());
}

TEST_F(BundlePageTest, SaysThatARecordingGivesNothing)
{
    canCollect = false;
    openCluster();
    open();
    EXPECT_TRUE(summary().startsWith(u"Nothing can be collected here"_s)) << qPrintable(summary());
}

TEST_F(BundlePageTest, CollectsShowsAndOnlyThenSaves)
{
    openCluster();
    open();
    EXPECT_TRUE(summary().contains(u"About 28.4 MB"_s)) << qPrintable(summary());
    click("bundleCollect");
    job().advance(4);
    settle();
    EXPECT_EQ(summary(), u"Collecting: 4 of 10 done, 18.5 MB."_s);
    job().finishCollecting();
    settle();
    EXPECT_EQ(summary(), u"Collected, but not saved yet. Secrets and personal details hidden: 31."_s);
    const auto *files = find<QListView>("bundleFiles").model();
    ASSERT_EQ(files->rowCount(), 5);
    EXPECT_EQ(files->index(0, 0).data().toString(), u"nodes/app3/mattermost.log"_s) << "what is missing comes first";
    EXPECT_EQ(files->index(0, 0).data(Qt::AccessibleDescriptionRole).toString(),
              u"Not available: connection refused"_s);
    EXPECT_EQ(files->index(2, 0).data(Qt::AccessibleDescriptionRole).toString(), u"61.0 kB · 14 hidden"_s);
    EXPECT_TRUE(find<QListView>("bundleFindings").currentIndex().data().toString().contains(u"app3 is down"_s));
    const QString details = speech::textIn(*find<QScrollArea>("bundleDetails").widget());
    EXPECT_TRUE(details.contains(u"node.unreachable"_s));
    EXPECT_FALSE(details.contains(u"app3 is down"_s)) << "it stands beside them";

    const QString path = scratch.filePath(u"x.zip"_s);
    prompts.filesToSave = {path};
    click("bundleSave");
    EXPECT_EQ(job().writtenTo, path);
    job().finishWriting();
    settle();
    EXPECT_TRUE(summary().contains(u"x.zip (1.2 MB)"_s)) << qPrintable(summary());
    EXPECT_TRUE(summary().contains(u"incomplete: nodes/app3/mattermost.log (connection refused)"_s))
        << qPrintable(summary());
    click("bundleAgain");
    EXPECT_EQ(job().phase(), BundleJob::Phase::Idle);
}

TEST_F(BundlePageTest, SaysWhyNothingWasSaved)
{
    openCluster();
    open();
    click("bundleCollect");
    job().finishCollecting();
    prompts.filesToSave = {u"/full/x.zip"_s};
    click("bundleSave");
    job().finishWriting(u"no space left on the disk"_s);
    settle();
    EXPECT_EQ(summary(), u"Nothing was saved: no space left on the disk"_s);
    EXPECT_FALSE(find<QPushButton>("bundleFolder").isVisible());
}

TEST_F(BundlePageTest, KeepsWhatIsDoneWhenCancelled)
{
    openCluster();
    open();
    click("bundleCollect");
    window().showPage(u"board"_s);
    job().advance(2);
    window().showPage(u"bundle"_s);
    click("bundleCancel");
    EXPECT_EQ(job().cancelled, 1);
    EXPECT_TRUE(find<QPushButton>("bundleSave").isVisible());
}

TEST_F(BundlePageTest, AppliesTheChoices)
{
    openCluster();
    open();
    EXPECT_FALSE(find<QCheckBox>("bundleLogs").isVisible());
    EXPECT_FALSE(find<QWidget>("bundleItems").isVisible());
    click("bundleOptions");
    EXPECT_TRUE(find<QWidget>("bundleItems").isVisible());
    EXPECT_TRUE(find<QCheckBox>("bundleLogs").isVisible());
    find<QCheckBox>("bundleLogs").click();
    find<QLineEdit>("bundleKey").setText(u" ops@example.com "_s);
    auto &hidden = find<QComboBox>("bundleHidden");
    EXPECT_EQ(hidden.currentData().toInt(), int(RedactionMode::People));
    hidden.setCurrentIndex(2);
    Q_EMIT hidden.activated(2);
    click("bundleCollect");
    EXPECT_FALSE(job().options.hasLogs);
    EXPECT_EQ(job().options.mode, RedactionMode::Identities);
    EXPECT_EQ(job().options.encryptTo, u"ops@example.com"_s);
    EXPECT_FALSE(job().options.to.isValid()) << "it ends when it is collected";
}

TEST_F(BundlePageTest, TakesItsTimeRangeFromTheChartOrAnIncident)
{
    SyntheticSeries series;
    addTwoWeeks(series, clock.utc());
    clusters.seriesOfAll = &series;
    openCluster();
    BundlePage &page = open();
    click("bundleOptions");
    const auto &chart = find<TimeChart>("bundleChart");
    EXPECT_TRUE(chart.isVisible());
    EXPECT_TRUE(waitFor([&chart] { return chart.parentWidget()->rect().contains(chart.geometry()); }));
    const QDateTime to = clock.utc().addSecs(-3600);
    page.setRange(to.addSecs(-600), to);
    settle();
    EXPECT_EQ(job().options.from, to.addSecs(-600));
    EXPECT_EQ(job().options.to, to);
    Q_EMIT find<TimeChart>("bundleChart").backWanted();
    settle();
    EXPECT_FALSE(job().options.to.isValid());
}

TEST_F(BundlePageTest, OpensAnArchiveFromElsewhere)
{
    openCluster();
    open();
    prompts.filesToOpen = {u"x.zip"_s, dataPath(u"logs/bad-data-source.zip"_s)};
    click("bundleOpen");
    ASSERT_TRUE(waitFor([this] { return prompts.errors.size() == 1; }));
    click("bundleOpen");
    awaitFile(dataPath(u"logs/bad-data-source.zip"_s));
    EXPECT_THAT(window().findChild<QLabel *>(u"verdict"_s)->text().toStdString(),
                testing::StartsWith("app2 cannot start"));

    const auto isHidden =
        testing::AllOf(testing::HasSubstr("invalid port"), testing::Not(testing::HasSubstr("Zq7kWv")));
    auto &files = find<QListView>("bundleFiles");
    files.setCurrentIndex(
        files.model()->match(files.model()->index(0, 0), Qt::DisplayRole, u"nodes/app2/host/journal"_s).at(0));
    find<SegmentedSwitch>("bundleTabs").setCurrentIndex(1);
    auto *viewer = window().findChild<FileViewer *>();
    EXPECT_THAT(viewer->findChild<QPlainTextEdit *>()->toPlainText().toStdString(), isHidden);
    find<SegmentedSwitch>("bundleTabs").setCurrentIndex(0);
    settle();

    click("to.logs");
    ASSERT_EQ(window().currentPage()->id(), u"logs"_s);
    const auto *lines = window().findChild<QTableView *>(u"logLines"_s);
    EXPECT_TRUE(waitFor([lines] { return lines->currentIndex().data().toString().startsWith(u"Failed to ping DB"); }));
    EXPECT_THAT(window().findChild<QTextEdit *>(u"logDetails"_s)->toPlainText().toStdString(), isHidden);
    window().findChild<QLineEdit *>(u"logSearch"_s)->setText(u"INVALID port"_s);
    EXPECT_TRUE(waitFor([lines] { return lines->model()->rowCount() == 1; }));
}

TEST_F(BundlePageTest, ACollectedBundleOutlastsAnOpenedOneAndIsOnlyDiscardedOnRequest)
{
    openCluster();
    open();
    click("bundleCollect");
    job().finishCollecting();
    openFile(writeLog(entry("10:00:00", "one")));
    find<QAction>("close").trigger();
    EXPECT_TRUE(find<QPushButton>("bundleSave").isVisible());
    prompts.confirms = false;
    click("bundleAgain");
    EXPECT_EQ(job().phase(), BundleJob::Phase::Collected);
    prompts.confirms = true;
    click("bundleAgain");
    EXPECT_TRUE(find<QPushButton>("bundleCollect").isVisible());
}

TEST_F(BundlePageTest, TheBoardLeadsToANewBundle)
{
    key = clusters.add(ClusterFixture(u"production"_s, 3, clock).breakDown(2));
    auto *link = window().currentPage()->findChild<QAbstractButton *>(u"doThisNow.bundle"_s);
    ASSERT_NE(link, nullptr);
    link->click();
    EXPECT_TRUE(find<QPushButton>("bundleCollect").isVisible());
}

TEST_F(BundlePageTest, AnOpenedLogHasAWindowOfItsOwn)
{
    key = clusters.add(ClusterFixture(u"chat"_s, 3, clock).breakDown(2));
    openFile(writeLog(entry("10:00:00", "one")));
    EXPECT_EQ(find<QAbstractButton>("rail.clusters").accessibleName(), u"app1.log, Opened file"_s);
    EXPECT_EQ(rail(), "logs bundle");
    EXPECT_FALSE(find<QAction>("pause").isEnabled());
    EXPECT_EQ(pageAfter(Qt::Key_J), "logs");
    EXPECT_TRUE(showsLines(1));
    EXPECT_EQ(pageAfter(Qt::Key_H), "logs");

    find<QAction>("close").trigger();
    EXPECT_EQ(find<QAbstractButton>("rail.clusters").accessibleName(), u"chat, Production"_s);
    EXPECT_TRUE(find<QLabel>("verdict").text().startsWith(u"app3 is down"));
}

TEST_F(BundlePageTest, SaysBeforeSavingThatSshFailed)
{
    openCluster();
    open();
    click("bundleCollect");
    for (const QString &node : {u"app1"_s, u"app2"_s, u"app3"_s})
        job().addItem(
            {.node = node, .name = u"machine"_s, .state = BundleItem::State::Failed, .reason = u"unknown host key"_s});
    job().finishCollecting();
    EXPECT_THAT(summary().toStdString(), testing::StartsWith("ssh failed on 3 node(s): unknown host key\nCollected"));
}

TEST_F(BundlePageTest, CountsWhatIsListed)
{
    QWidget page;
    BundleReport report([] { return nullptr; }, {clusters, theme, prompts}, &page);
    FileProblem withEffect = FileProblem::alone({});
    withEffect.findings.emplace_back();
    report.setContent({withEffect, FileProblem::alone({})}, {});
    EXPECT_EQ(page.findChild<SegmentedSwitch *>(u"bundleTabs"_s)->segment(0)->text(), u"Findings 2"_s);
}

TEST_F(BundlePageTest, ALinkKeepsAnUnsavedBundleButNotASavedOne)
{
    openCluster();
    open();
    click("bundleCollect");
    job().finishCollecting();
    const Link link{.page = u"bundle"_s, .from = clock.utc().addSecs(-900), .to = clock.utc().addSecs(-300)};
    window().shell().go(link);
    ASSERT_EQ(job().phase(), BundleJob::Phase::Collected);
    job().finishWriting();
    window().shell().go(link);
    EXPECT_EQ(job().phase(), BundleJob::Phase::Idle);
}

TEST_F(BundlePageTest, CopiesACommandWithoutItsPrompt)
{
    QWidget page;
    auto &viewer = *new BundleReport({}, {clusters, theme, prompts}, &page);
    FileProblem problem = FileProblem::alone({});
    problem.story.advice = {{u"Look at the disk."_s, {}, u"df -P $HOME"_s, u"app2"_s, {}}};
    viewer.setContent({problem}, {});
    viewer.findChild<QPushButton *>(u"copyCommand"_s)->click();
    EXPECT_EQ(QGuiApplication::clipboard()->text(), u"df -P $HOME"_s);
}

TEST_F(BundlePageTest, SearchesBeyondTheStartOfALongFile)
{
    openFile(writeLog(entry("10:00:00", "hay").repeated(1200) + entry("10:00:01", "needle")));
    find<SegmentedSwitch>("bundleTabs").setCurrentIndex(1);
    const auto *text = window().findChild<FileViewer *>()->findChild<QPlainTextEdit *>();
    EXPECT_FALSE(text->toPlainText().contains(u"needle"));
    EXPECT_TRUE(find<QPushButton>("bundleRead").isVisible());
    QTest::keyClicks(window().currentPage()->filterField(), u"needle"_s);
    QTest::keyClick(window().currentPage()->filterField(), Qt::Key_Return);
    EXPECT_EQ(text->textCursor().selectedText(), u"needle"_s);
}

TEST_F(BundlePageTest, TheFileDialogListsLogsAndBundles)
{
    DialogPrompts().askOpenFile(&window(), {}, [](const QString &) {});
    const QString patterns = window().findChild<QFileDialog *>()->nameFilters().front().section(u'(', 1).chopped(1);
    for (const QString &name : {u"a.json"_s, u"a.recording"_s, u"a.log"_s, u"a.log.1"_s, u"a.zip"_s, u"a.tar.gz"_s})
        EXPECT_TRUE(QDir::match(patterns, name)) << qPrintable(name);
}

TEST_F(BundlePageTest, DroppedConfigurationsAndWrappedDumpsOpenTogether)
{
    QStringList paths;
    for (const auto &[name, text] :
         {std::pair(u"a.json"_s, R"({"SqlSettings":{"Trace":true}})"),
          {u"b.json"_s, R"({"SqlSettings":{"Trace":false}})"},
          {u"c.json"_s, R"({"log":"goroutine profile: total 1\n1 @ 0x1\n#\t0x1\ta.B+0x1\n"})"}}) {
        QFile file(paths.emplace_back(scratch.filePath(name)));
        ASSERT_TRUE(file.open(QFile::WriteOnly));
        file.write(text);
    }
    window().files().openAll(paths);
    awaitFile(paths.front());
    EXPECT_EQ(opened().judgement().nodes.size(), 3U);
    EXPECT_THAT(comparison(), testing::HasSubstr("SqlSettings.Trace"));
    EXPECT_TRUE(prompts.errors.empty());
}

using LogsPageTest = BundlePageTest;

TEST_F(LogsPageTest, FollowsAGrowingAndRotatedFileWithItsFilter)
{
    const QString path = writeLog(entry("10:00:00", "job one") + entry("10:00:01", "noise"));
    openFile(path);
    window().showPage(u"logs"_s);
    find<QLineEdit>("logSearch").setText(u"job"_s);
    ASSERT_TRUE(showsLines(1));
    click("logsFollow");
    writeLog(entry("10:00:02", "job two"));
    ASSERT_TRUE(showsLines(2));
    EXPECT_EQ(currentLine(), u"job two error=it broke worker=mail"_s);

    ASSERT_TRUE(QFile::rename(path, path + u".1"_s));
    ASSERT_TRUE(waitFor([this] { return !opened().judgement().unread.isEmpty(); }));
    EXPECT_TRUE(prompts.errors.empty());
    writeLog(entry("10:00:03", "job three"));
    EXPECT_TRUE(waitFor([this] { return currentLine().startsWith(u"job three"); }));
}

TEST_F(LogsPageTest, OffersFollowForAFolderButNotForAnArchive)
{
    writeLog(entry("10:00:00", "one"));
    for (const QString &path :
         {scratch.path(), dataPath(u"logs/port-taken.log.xz"_s), dataPath(u"logs/logs-by-node.zip"_s)}) {
        openFile(path);
        window().showPage(u"logs"_s);
        EXPECT_EQ(find<QPushButton>("logsFollow").isVisible(), path == scratch.path()) << qPrintable(path);
    }
}

TEST_F(LogsPageTest, OffersOnlyTheSpansThatTheLogsCover)
{
    openFile(writeLog(entry("10:00:00", "one") + entry("10:00:01", "two") + entry("10:55:00", "three")));
    window().showPage(u"logs"_s);
    ASSERT_TRUE(showsLines(3));
    EXPECT_EQ(find<QWidget>("logHistogram").accessibleDescription(), u"Warnings and errors per minute: at most 2"_s);
    auto &span = find<QComboBox>("logSpan");
    QTest::keyClick(&span, Qt::Key_Down);
    QTest::keyClick(&span, Qt::Key_Down);
    EXPECT_EQ(span.currentText(), u"Last 10 minutes"_s);
    ASSERT_TRUE(showsLines(1));
    click("logAround");
    ASSERT_TRUE(showsLines(3));
    EXPECT_TRUE(currentLine().startsWith(u"three"));
    EXPECT_TRUE(find<QTextEdit>("logFields").toPlainText().contains(u"app1.log:3"));
}

TEST_F(LogsPageTest, ShowsNeitherOtherLinesNorThatThereAreNoneWhileItFilters)
{
    openFile(writeLog(entry("10:00:00", "one")));
    const LogIndexPtr first = opened().logs();
    openFile(writeLog(entry("10:00:01", "two")));
    ASSERT_TRUE(waitFor([this] { return opened().logs() && opened().logs()->size() == 2; }));
    const LogIndexPtr second = opened().logs();
    const QObject production;
    const QObject staging;
    LogBrowser browser(theme, nullptr);
    const QAbstractItemModel &lines = *browser.findChild<QTableView *>(u"logLines"_s)->model();

    browser.setLogs(&production, nullptr, {}, {});
    EXPECT_TRUE(browser.emptyState().isVisibleTo(&browser));
    browser.setLogs(&production, first, {}, {});
    EXPECT_FALSE(browser.emptyState().isVisibleTo(&browser));
    settle();
    browser.setLogs(&production, second, {}, {});
    EXPECT_EQ(lines.rowCount(), 1) << "a log that grows does not flicker";
    settle();
    EXPECT_EQ(lines.rowCount(), 2);
    browser.setLogs(&staging, first, {}, {});
    EXPECT_EQ(lines.rowCount(), 0);
    EXPECT_FALSE(browser.emptyState().isVisibleTo(&browser));
    settle();
    EXPECT_EQ(lines.rowCount(), 1);
}

TEST(LogView, GivesEachNodeItsColourInTheCluster)
{
    auto index = std::make_shared<LogIndex>();
    index->nodes = QStringList{u"proxy"_s, u"a"_s, u"c"_s};
    EXPECT_THAT(LogView::of(index, {}, {}, {u"c"_s, u"b"_s, u"a"_s}).colours, testing::ElementsAre(3, 2, 0));
}

} // namespace
