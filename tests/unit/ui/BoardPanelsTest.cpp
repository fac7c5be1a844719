// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The board's panels and chart, which need the cluster's history.
#include "ShellFixture.h"
#include "cluster/RuleSettings.h"
#include "ui/charts/TimeChart.h"
#include "ui/charts/TimePlot.h"
#include "ui/widgets/MarkedLine.h"

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using testing::HasSubstr;

using BoardPanels = ShellFixture;

TEST_F(BoardPanels, TheBoardOfASmallClusterSaysWhatToDoAndWhatHappened)
{
    EXPECT_FALSE(child("doThisNow").isVisible());
    crash();
    whole.settle();
    EXPECT_THAT(child("doThisNow").findChild<QTextEdit *>()->toPlainText().toStdString(), HasSubstr("systemctl"));
    EXPECT_TRUE(child("boardTrend").findChild<TimeChart *>()->isVisible()) << "the goroutines stay in view";

    whole.maker.mend(1);
    whole.run(3min);
    whole.settle();
    EXPECT_TRUE(child("whatHappened").isVisible());
    ASSERT_TRUE(waitFor([this] { return text("boardChanges").contains("· over"); }));
    EXPECT_THAT(text("boardChanges"), HasSubstr("app2 was down"));
    for (const MarkedLine *line : child("boardChanges").findChildren<MarkedLine *>())
        EXPECT_EQ(line->mark() == Tone::Over, line->text() == u"app2 was down") << qPrintable(line->text());
    EXPECT_THAT(text("whatHappened"), HasSubstr("100 %\navailable · watched for only"));
    EXPECT_THAT(text("whatHappened"), HasSubstr(" · impact unknown for "));
    child("boardChanges").findChild<QAbstractButton *>(u"to.incidents"_s)->click();
    EXPECT_EQ(page(), u"incidents"_s);
    EXPECT_TRUE(waitFor([this] { return text("incidentDetails").contains("app2"); }));
}

TEST_F(BoardPanels, TheBoardNamesANodeThatNoOtherCanReplace)
{
    ASSERT_TRUE(waitFor([this] { return text("whatHappened").contains("If a node fails"); }));
    EXPECT_THAT(text("whatHappened"), testing::Not(HasSubstr("No other node")));
    whole.window.reset();
    ClusterFixture &fixture = whole.clusters.fixture(whole.key);
    fixture.file.nodes[2].product = fixture.target(2).settings.product = u"generic"_s;
    fixture.file.nodes[2].name = fixture.target(2).settings.name = u"wiki"_s;
    whole.clusters.publish(whole.key);
    EXPECT_TRUE(waitFor([this] { return text("whatHappened").contains("No other node does the job of wiki\n"); }))
        << text("whatHappened");
}

TEST_F(BoardPanels, TheBoardSaysWhatWasNotWatchedAndLeadsToTheUpgrade)
{
    whole.maker.pause(8h);
    whole.run(1min);
    whole.clusters.publish(whole.key);
    EXPECT_TRUE(waitFor([this] { return text("boardChanges").contains("(8 h)"); }));
    ASSERT_TRUE(waitFor([this] { return text("comingUp").contains("Overdue\nSupport for 10.11 ended"); }));
    EXPECT_TRUE(text("comingUp").starts_with("Security fixes\n10.11.26 is out."));
    child("comingUp").findChild<QAbstractButton *>(u"to.guide"_s)->click();
    EXPECT_EQ(page(), u"guide"_s);
}

TEST_F(BoardPanels, TheBoardsChartHasThresholdAndForecast)
{
    whole.clusters.fixture(whole.key).goroutineLeak(2).file.rules->goroutineThreshold = 2000;
    whole.clusters.publish(whole.key);
    const ChartContent &content = child("boardTrend").findChild<TimeChart *>()->content();
    EXPECT_EQ(content.threshold, 2000);
    ASSERT_EQ(content.forecasts.size(), 1U);
    EXPECT_GT(content.forecasts[0].to, content.forecasts[0].from);
    EXPECT_GT(content.to, content.forecasts[0].at);
}

TEST_F(BoardPanels, TheAxesFollowAChartThatShrinks)
{
    const TimeChart &chart = *child("boardTrend").findChild<TimeChart *>();
    window().resize(1280, 780);
    whole.settle();
    double lowest = 0;
    for (const QGraphicsItem *item : chart.scene()->items()) {
        const auto *line = qgraphicsitem_cast<const QGraphicsLineItem *>(item);
        if (line && line->isVisible() && line->line().dx() > 100)
            lowest = std::max(lowest, line->line().y1());
    }
    EXPECT_NEAR(lowest, chart.plot().plot().bottom(), 1);
}
