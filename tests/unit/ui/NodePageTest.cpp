// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "WindowFixture.h"
#include "support/SyntheticSeries.h"
#include "support/WaitFor.h"
#include "ui/charts/TimeChart.h"

#include <QClipboard>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTabBar>
#include <QTabWidget>
#include <QTableView>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

class NodePageTest : public WindowTest
{
protected:
    QString clipboard() { return QApplication::clipboard()->text(); }
    QTableView &probes() { return child<QTableView>("probes"); }
    void select(const QString &probe)
    {
        for (int row = 0; row < probes().model()->rowCount(); ++row) {
            if (probes().model()->index(row, 0).data().toString() == probe)
                probes().setCurrentIndex(probes().model()->index(row, 0));
        }
    }
};

TEST_F(NodePageTest, EnterOpensEscapeAndAltLeftGoBack)
{
    clusters.add(nodes(3).breakDown(1));
    window();
    press(Qt::Key_Return);
    ASSERT_EQ(window().currentPage(), &node());
    EXPECT_EQ(child<QLabel>("nodeName").text(), u"app2 – Critical"_s);
    EXPECT_FALSE(child<QLabel>("nodeVerdict").isVisible()) << "the problem is stated once";
    EXPECT_THAT(child<QAbstractItemView>("reasons").model()->index(0, 0).data().toString().toStdString(),
                testing::StartsWith("app2 is down"));
    EXPECT_EQ(QApplication::focusWidget(), child<QTabWidget>("nodeTabs").tabBar());
    press(Qt::Key_Escape);
    EXPECT_EQ(window().currentPage(), &board());
    press(Qt::Key_Return);
    press(Qt::Key_Left, Qt::AltModifier);
    EXPECT_EQ(window().currentPage(), &board());
}

TEST_F(NodePageTest, SaysOnceThatTheNodeIsDown)
{
    window().showNode(clusters.add(nodes(3).breakDown(1)), {1});
    QStringList said;
    for (const QWidget *each : node().findChildren<QWidget *>()) {
        if (each->isVisible() && each->property("text").toString().contains(u"is down"))
            said << each->property("text").toString();
    }
    EXPECT_FALSE(child<QAbstractItemView>("reasons").isVisible());
    EXPECT_LE(said.size(), 1) << qPrintable(said.join(u'\n'));
}

TEST_F(NodePageTest, ShowsReasonsProbesFactsAndTheAnswer)
{
    const ClusterKey key = clusters.add(nodes(3).unhealthyDatabase(0));
    window().showNode(key, {0});
    EXPECT_TRUE(child<QLabel>("nodeEvidence").text().startsWith(u"component.failed\n"_s));
    child<QPushButton>("nodeAnswer").click();
    EXPECT_TRUE(probes().hasFocus());
    EXPECT_EQ(probes().model()->rowCount(), 9);
    EXPECT_GT(child<QTableView>("facts").model()->rowCount(), 20);
    EXPECT_THAT(child<QPlainTextEdit>("answer").toPlainText().toStdString(),
                testing::StartsWith("HTTP/1.1 200\nContent-Type: application/json\n"));
    select(u"ping.enhanced"_s);
    EXPECT_THAT(child<QPlainTextEdit>("answer").toPlainText().toStdString(),
                testing::HasSubstr("\"database_status\":\"OK\""));
    select(u"config"_s);
    EXPECT_EQ(child<QPlainTextEdit>("answer").toPlainText(), u"This probe has no answer yet."_s);
}

TEST_F(NodePageTest, ColumnsOfProbesHoldWhatStandsInThem)
{
    const ClusterKey key = clusters.add(nodes(3));
    theme.setTextScale(1);
    window().resize(1280, 800);
    window().showNode(key, {0});
    child<QTabWidget>("nodeTabs").setCurrentIndex(1);
    settle();
    const QFontMetrics metrics(theme.font(Theme::Text::Body));
    for (int row = 0; row < probes().model()->rowCount(); ++row) {
        for (const int column : {0, 2, 3, 4}) {
            const QString text = probes().model()->index(row, column).data().toString();
            EXPECT_GE(probes().columnWidth(column), metrics.horizontalAdvance(text)) << text.toStdString();
        }
    }
}

TEST_F(NodePageTest, OpensOnAnOverviewWithTheNodesOwnChart)
{
    auto *series = new SyntheticSeries;
    series->setParent(&clusters);
    for (const QString &name : {u"app1"_s, u"app2"_s})
        series->add(name, u"goroutines"_s, clock.utc().addSecs(-30).toMSecsSinceEpoch(), 400);
    clusters.seriesOfAll = series;
    const ClusterKey key = clusters.add(nodes(2));
    for (const int target : {0, 1}) {
        window().showNode(key, {target});
        ASSERT_TRUE(waitFor([this] {
            const auto *chart = node().findChild<TimeChart *>();
            return chart && chart->isVisible();
        }));
        const std::vector<ChartLine> &lines = node().findChild<TimeChart *>()->content().lines;
        ASSERT_EQ(lines.size(), 1U);
        EXPECT_EQ(lines.front().colour, theme.colours().chartLine(target));
        EXPECT_TRUE(child<QWidget>("nodeFigures").isVisible());
        child<QTabWidget>("nodeTabs").setCurrentIndex(1);
    }
}

TEST_F(NodePageTest, SaysThatThereAreNoChartsOnlyOnceTheyAreRead)
{
    auto *series = new SyntheticSeries;
    series->setParent(&clusters);
    series->add(u"app2"_s, u"goroutines"_s, clock.utc().addSecs(-30).toMSecsSinceEpoch(), 400);
    series->isHeld = true;
    clusters.seriesOfAll = series;
    window().showNode(clusters.add(nodes(2)), {0});
    const auto saysNone = [this] {
        settle();
        return std::ranges::any_of(node().findChildren<QLabel *>(), [](const QLabel *label) {
            return label->isVisible() && label->text() == u"No charts yet";
        });
    };
    EXPECT_FALSE(saysNone());
    series->release();
    EXPECT_FALSE(saysNone()) << "only the catalogue has come";
    series->isHeld = false;
    series->release();
    EXPECT_TRUE(saysNone());
}

TEST_F(NodePageTest, AHealthyNodeSaysSo)
{
    const ClusterKey key = clusters.add(nodes(1));
    window().showNode(key, {0});
    EXPECT_EQ(child<QLabel>("nodeVerdict").text(), u"Nothing indicates a problem."_s);
    EXPECT_FALSE(child<QTableView>("reasons").isVisible());
}

TEST_F(NodePageTest, AnUnaskedNodeIsNotBlank)
{
    const ClusterKey key = clusters.add(nodes(2).unasked());
    window().showNode(key, {1});
    EXPECT_EQ(child<QLabel>("nodeName").text(), u"app2 – Unknown"_s);
    EXPECT_EQ(child<QLabel>("nodeVerdict").text(), u"It has not been probed yet."_s);
    EXPECT_EQ(probes().model()->rowCount(), 9);
    EXPECT_EQ(probes().model()->index(0, 2).data().toString(), u"Not asked yet"_s);
}

TEST_F(NodePageTest, SaysWhatIsUnknownAndWhy)
{
    const ClusterKey key = clusters.add(nodes(2).forbiddenToken());
    window().showNode(key, {0});
    const QAbstractItemModel &facts = *child<QTableView>("facts").model();
    EXPECT_FALSE(facts
                     .match(facts.index(0, 1), Qt::DisplayRole, u"sysconsole_read_environment_high_availability"_s, 1,
                            Qt::MatchContains)
                     .isEmpty());
}

TEST_F(NodePageTest, F5AsksThisNodeAndOnTheBoardAll)
{
    const ClusterKey key = clusters.add(nodes(2));
    window().showNode(key, {1});
    press(Qt::Key_F5);
    child<QPushButton>("probeNow").click();
    press(Qt::Key_Escape);
    press(Qt::Key_F5);
    EXPECT_EQ(clusters.probed, (std::vector<std::pair<ClusterKey, TargetId>>{{key, {1}}, {key, {1}}, {key, {}}}));
}

TEST_F(NodePageTest, CopiesCarryNoSecret)
{
    const ClusterKey key = clusters.add(nodes(2).breakDown(0));
    window().showNode(key, {0});
    const QString secret = QString::fromUtf8(ClusterFixture::secretToken());
    select(u"cluster.status"_s);
    child<QPushButton>("copyCurl").click();
    EXPECT_THAT(clipboard().toStdString(), testing::HasSubstr("\"Authorization: Bearer $ROLLCALL_TOKEN\""));
    EXPECT_THAT(clipboard().toStdString(), testing::HasSubstr("'http://10.10.10.2:8065/api/v4/cluster/status'"));
    EXPECT_FALSE(clipboard().contains(secret));
    child<QPushButton>("copyMarkdown").click();
    EXPECT_THAT(clipboard().toStdString(), testing::StartsWith("## production / app1: Critical"));
    EXPECT_FALSE(clipboard().contains(secret));
    EXPECT_EQ(child<QLabel>("announcer").text(), u"Copied as Markdown."_s);
    for (const QPlainTextEdit *text : node().findChildren<QPlainTextEdit *>())
        EXPECT_FALSE(text->toPlainText().contains(secret));
}

TEST_F(NodePageTest, HostileTextStaysText)
{
    const ClusterKey key = clusters.add(nodes(2).hostile(0));
    window().showNode(key, {0});
    for (const QLabel *label : node().findChildren<QLabel *>()) {
        EXPECT_TRUE(!label->text().contains(u"<b"_s) || label->textFormat() == Qt::PlainText)
            << label->objectName().toStdString();
        EXPECT_FALSE(label->text().contains(QChar(0x202e)));
    }
    EXPECT_THAT(child<QAbstractItemView>("reasons").model()->index(0, 0).data().toString().toStdString(),
                testing::HasSubstr("<b onclick=alert(1)>"));
}

TEST_F(NodePageTest, TheSelectedProbeAndTheReadersPlaceSurviveANewSnapshot)
{
    const ClusterKey key = clusters.add(nodes(2));
    window().showNode(key, {0});
    select(u"metrics"_s);
    clusters.fixture(key).target(0).latencyMs = 55;
    clusters.fixture(key).target(0).facts.outcomes.at(u"ping"_s).latency = std::chrono::milliseconds(55);
    clusters.publish(key);
    EXPECT_EQ(probes().currentIndex().data().toString(), u"metrics"_s);
    EXPECT_EQ(probes().model()->index(0, 4).data().toString(), u"55 ms"_s);
}

TEST_F(NodePageTest, SaysWhenItsNodeIsGoneAndLeavesWithItsCluster)
{
    const ClusterKey key = clusters.add(nodes(3));
    window().showNode(key, {2});
    clusters.fixture(key) = nodes(2);
    clusters.publish(key);
    EXPECT_EQ(child<QLabel>("nodeSubtitle").text(), u"This node is not in the cluster file at this time."_s);
    EXPECT_FALSE(child<QTabWidget>("nodeTabs").isVisible());
    window().showNode(key, {1});
    clusters.close(key);
    EXPECT_EQ(window().currentPage(), &board());
}

} // namespace
