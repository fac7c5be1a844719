// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The board of a bundle that the command made, of a cluster that nobody was watching.
#include "commands/WindowHistory.h"
#include "diagnosis/Report.h"
#include "live/commands/Program.h"
#include "live/faults/Faults.h"
#include "support/BundleFixture.h"
#include "support/VirtualCommand.h"
#include "ui/widgets/TimeBar.h"

#include <QDir>
#include <QScopeGuard>

namespace rollcall::test {
namespace {

/// Some files of a bundle are dated by the real clock. If that were ahead, the board would seem outdated.
struct PresentDemo : VirtualDemo
{
    explicit PresentDemo(const QString &fault) : VirtualDemo(fault)
    {
        clock.sleep(Milliseconds(clock.utc().msecsTo(QDateTime::currentDateTimeUtc())));
    }
};

class BundledBoard : public BundlePageTest
{
protected:
    void bundleAndOpen(VirtualDemo &demo, const QStringList &options = {})
    {
        const QString path = scratch.filePath(u"bundle.zip"_s);
        ASSERT_THAT(VirtualCommand(demo, QStringList{u"bundle"_s, u"-o"_s, path} + options).status(),
                    testing::AnyOf(0, 1));
        while (!recordings.windows().empty())
            window().close();
        openFile(path);
        ASSERT_THAT(rail(), testing::StartsWith("board"));
    }

    QJsonObject shown() { return toReport(*window().timeline().state(window().currentCluster())); }

    void expectBoardAsReported(const QString &fault, const QStringList &options = {})
    {
        SCOPED_TRACE(fault.toStdString());
        PresentDemo demo(fault);
        ASSERT_NO_FATAL_FAILURE(bundleAndOpen(demo, options));
        const QJsonObject report = QJsonDocument::fromJson(opened().content()->read(u"report.json"_s).value()).object();
        EXPECT_EQ(shown().value(u"state").toString(), report[u"state"].toString());
        EXPECT_EQ(codes(shown()).join(u' '), codes(report).join(u' '));
    }
};

TEST_F(BundledBoard, ShowsWhatTheBundleSaw)
{
    for (const QString &fault : {u"gossip-split:node2"_s, u"requests-fail"_s})
        expectBoardAsReported(fault);
    EXPECT_EQ(window().currentPage()->id(), u"board"_s);
    EXPECT_EQ(rail(), "board compare gossip logs bundle");
    EXPECT_FALSE(window().shell().timeBar().isVisible()) << "there is only one moment";
}

TEST_F(BundledBoard, ShowsNoSplitThatWasNotReadTwice)
{
    expectBoardAsReported(u"gossip-split:node2"_s, {u"--no-retry"_s});
    EXPECT_FALSE(codes(shown()).contains(u"cluster.split"_s));
}

TEST_F(BundledBoard, SaysNothingOfAPastThatNobodyWatched)
{
    expectBoardAsReported({});
    window().showPage(u"board"_s);
    const auto texts = [this] {
        QString all;
        for (const QLabel *label : find<QWidget>("whatHappened").findChildren<QLabel *>())
            all += label->text() + u'\n';
        return all;
    };
    ASSERT_TRUE(waitFor([&] { return texts().contains(u"once the cluster has been watched"); })) << qPrintable(texts());
    EXPECT_FALSE(find<QWidget>("boardChanges").isVisible());
    EXPECT_FALSE(find<QAbstractButton>("whatHappened.summary").isVisible()) << "there is no page of incidents";
}

TEST_F(BundledBoard, DoesNotComeFirstIfOnlyTheLogsShowTheFault)
{
    expectBoardAsReported(u"mail-down"_s);
    EXPECT_EQ(window().currentPage()->id(), u"bundle"_s);
    EXPECT_THAT(findings(), testing::HasSubstr("could not send e-mail"));
}

TEST_F(BundledBoard, ShowsEveryFaultThatTheBundleSaw)
{
    for (const FaultRow &fault : Faults)
        expectBoardAsReported(fault.name + (fault.part < Part::Proxy ? u":node2"_s : QString()));
    for (const ServiceFault &fault : ServiceFaults)
        expectBoardAsReported(fault.name);
    for (const ActivityFault &fault : ActivityFaults)
        expectBoardAsReported(QString::fromLatin1(fault.name));
}

TEST_F(BundledBoard, EndsWithAFaultThatBeganAfterTheLastWatch)
{
    const auto forget = qScopeGuard([] { QDir(historyRoot()).removeRecursively(); });
    PresentDemo demo({});
    {
        VirtualCommand watch(demo, {u"watch"_s, u"--keep"_s});
        ASSERT_TRUE(watch.runUntil([&watch] { return watch.waited() > std::chrono::seconds(10); }));
    }
    demo.clock.advance(std::chrono::minutes(10));
    ASSERT_TRUE(demo.cluster.injectAll({u"node-crash:node2"_s}).ok());
    ASSERT_NO_FATAL_FAILURE(bundleAndOpen(demo));
    EXPECT_THAT(find<QLabel>("verdict").text().toStdString(), testing::StartsWith("node2 is down"));
    EXPECT_TRUE(opened().content()->read(u"nodes/node2/last-known.json"_s).ok());

    Timeline &timeline = window().timeline();
    timeline.setMoment(timeline.outline().begin.addSecs(8));
    ASSERT_TRUE(waitFor([&timeline] { return !timeline.isPending(); }));
    EXPECT_EQ(shown().value(u"state").toString(), u"ok"_s);
}

} // namespace
} // namespace rollcall::test
