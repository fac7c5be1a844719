// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "WindowFixture.h"

#include "cluster/RuleSettings.h"
#include "support/LeakInspection.h"
#include "support/StrictMessages.h"
#include "support/SyntheticSeries.h"
#include "support/WaitFor.h"
#include "ui/charts/TimeChart.h"
#include "ui/charts/TimePlot.h"
#include "ui/panels/TrendPanel.h"
#include "ui/trends/TrendsPage.h"
#include "ui/widgets/Announcer.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/TabOrder.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QInputDialog>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QToolButton>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 Minute = 60'000;

class TrendsPageTest : public WindowTest
{
protected:
    SyntheticSeries source;
    ClusterKey key;
    qint64 now = clock.utc().toMSecsSinceEpoch();

    ~TrendsPageTest() override { owned.reset(); } // before the source that it reads from

    void fill(qint64 gapFrom = 0, qint64 gapTo = 0)
    {
        bool isAfterGap = false;
        for (qint64 at = now - 120 * Minute; at <= now; at += 15'000) {
            const bool isGap = at > gapFrom && at < gapTo;
            if (!isGap) {
                source.add(u"app1"_s, u"goroutines"_s, at, 400, isAfterGap);
                source.add(u"app1"_s, u"latency_ms"_s, at, 20, isAfterGap);
            }
            isAfterGap = isGap;
            source.add(u"app2"_s, u"goroutines"_s, at, 500);
        }
        source.events = {{now - 40 * Minute, HistoryEvent::Kind::Restart, u"app2"_s, {}}};
    }
    TrendsPage &open(ClusterFile::Environment environment = ClusterFile::Environment::Production)
    {
        ClusterFixture fixture = nodes(3);
        fixture.file.environment = environment;
        fixture.file.rules->goroutineThreshold = 600;
        clusters.seriesOfAll = &source;
        key = clusters.add(fixture);
        window();
        press(Qt::Key_T, Qt::ControlModifier);
        settle();
        return page();
    }
    TrendsPage &page() { return *window().findChild<TrendsPage *>(); }
    TrendsModel &trends() { return page().model(); }
    TimeChart &chart(std::size_t index = 0) { return *page().charts().at(index); }
    QPoint at(qint64 time, double value, std::size_t index = 0)
    {
        const TimePlot &plot = chart(index).plot();
        return QPointF(plot.xOf(time), plot.yOf(value)).toPoint();
    }
    void drag(QPoint from, QPoint to)
    {
        QWidget *viewport = chart().viewport();
        QTest::mousePress(viewport, Qt::LeftButton, {}, from);
        QTest::mouseMove(viewport, (from + to) / 2);
        QTest::mouseMove(viewport, to);
        QTest::mouseRelease(viewport, Qt::LeftButton, {}, to);
        settle();
    }
    /// Pixels of about that colour within the box.
    int pixels(const QColor &colour, const QRect &box)
    {
        const QImage image = chart().viewport()->grab().toImage();
        int found = 0;
        for (int y = std::max(0, box.top()); y <= std::min(image.height() - 1, box.bottom()); ++y) {
            for (int x = std::max(0, box.left()); x <= std::min(image.width() - 1, box.right()); ++x) {
                const QColor pixel = image.pixelColor(x, y);
                const int distance = std::abs(pixel.red() - colour.red()) + std::abs(pixel.green() - colour.green()) +
                                     std::abs(pixel.blue() - colour.blue());
                found += distance < 180 ? 1 : 0;
            }
        }
        return found;
    }
    QColor colour(int place) { return theme.colours().chartLine(place); }
};

TEST_F(TrendsPageTest, NothingIsDrawnBeforeItIsShown)
{
    fill();
    window();
    clusters.seriesOfAll = &source;
    clusters.add(nodes(3));
    settle();
    EXPECT_TRUE(page().charts().empty());
    press(Qt::Key_T, Qt::ControlModifier);
    settle();
    EXPECT_FALSE(page().charts().empty());
}

TEST_F(TrendsPageTest, EmptyPlacesSayWhy)
{
    window();
    press(Qt::Key_T, Qt::ControlModifier);
    EXPECT_EQ(window().currentPage(), &page());
    EXPECT_EQ(child<QLabel>("trendsEmptyTitle").text(), u"No cluster is open"_s);
    clusters.trouble = u"The disk is full."_s;
    key = clusters.add(nodes(2));
    settle();
    EXPECT_EQ(child<QLabel>("trendsEmptyText").text(), u"The disk is full."_s);
    clusters.trouble.clear();
    clusters.seriesOfAll = &source;
    clusters.publish(key);
    settle();
    EXPECT_EQ(child<QLabel>("trendsEmptyTitle").text(), u"Collecting history"_s);
    fill();
    source.grow();
    settle();
    EXPECT_EQ(page().charts().size(), 2U);
    press(Qt::Key_Escape);
    EXPECT_EQ(window().currentPage(), &board());
    clusters.close(key);
    settle();
    EXPECT_EQ(trends().stage(), TrendsModel::Stage::NoCluster);
}

TEST_F(TrendsPageTest, AnExportedDashedLineDoesNotCoverWhatIsBelowIt)
{
    TimeChart drawn(theme);
    drawn.resize(600, 300);
    drawn.show();
    const auto point = [](qint64 minute, double value) {
        return SeriesPoint{.at = minute * Minute, .minimum = value, .mean = value, .maximum = value, .count = 1};
    };
    ChartContent content;
    content.to = 10 * Minute;
    content.lines = {{u"low"_s, Qt::red, false, {point(4, 40), point(6, 40)}},
                     {u"arch"_s, Qt::blue, true, {point(0, 10), point(5, 100), point(10, 10)}}};
    drawn.setContent(content);
    QCoreApplication::processEvents();
    QImage picture(drawn.size(), QImage::Format_RGB32);
    QPainter painter(&picture);
    drawn.render(&painter, picture.rect(), drawn.rect());
    const int x = qRound(drawn.chart()->plotArea().center().x());
    int reddest = 0;
    for (int y = 0; y < picture.height(); ++y)
        reddest = std::max(reddest, qRed(picture.pixel(x, y)) - qGreen(picture.pixel(x, y)));
    EXPECT_GT(reddest, 100);
}

TEST_F(TrendsPageTest, ADragZoomsAllChartsAndADoubleClickComesBack)
{
    fill();
    open();
    const TrendRange before = trends().range();
    drag(at(now - 40 * Minute, 100), at(now - 20 * Minute, 300));
    EXPECT_NEAR(static_cast<double>(trends().range().from), static_cast<double>(now - 40 * Minute), 10'000);
    EXPECT_NEAR(static_cast<double>(trends().range().to), static_cast<double>(now - 20 * Minute), 10'000);
    for (const TimeChart *each : page().charts())
        EXPECT_EQ(each->content().from, trends().range().from);
    EXPECT_TRUE(child<QPushButton>("trendsZoomBack").isVisible());
    QTest::mouseDClick(chart().viewport(), Qt::LeftButton, {}, at(now - 30 * Minute, 100));
    settle();
    EXPECT_EQ(trends().range(), before);
    press(Qt::Key_Plus);
    EXPECT_EQ(trends().range().span(), 30 * Minute);
    press(Qt::Key_Backspace);
    EXPECT_EQ(trends().range(), before);
    child<QAbstractButton>("trendSpan0").click();
    EXPECT_EQ(trends().range().span(), 15 * Minute);
}

TEST_F(TrendsPageTest, ADragOnTheTimeAxisAndShiftedArrowsPan)
{
    fill();
    open();
    const QPoint axis(static_cast<int>(chart().plot().plot().center().x()), chart().height() - 6);
    drag(axis, axis + QPoint(chart().columns() / 4, 0));
    EXPECT_NEAR(static_cast<double>(trends().range().to), static_cast<double>(now - 15 * Minute), 20'000);
    EXPECT_FALSE(trends().followsNow());
    press(Qt::Key_Right, Qt::ShiftModifier);
    press(Qt::Key_Right, Qt::ShiftModifier);
    EXPECT_TRUE(trends().followsNow());
    EXPECT_EQ(trends().range().to, now);
}

TEST_F(TrendsPageTest, OneCrosshairStandsInAllCharts)
{
    fill();
    open();
    QTest::mouseMove(chart().viewport(), at(now - 30 * Minute, 250));
    settle();
    ASSERT_TRUE(trends().crosshair());
    for (const TimeChart *each : page().charts())
        EXPECT_EQ(each->plot().crosshair(), trends().crosshair());
    const qint64 before = *trends().crosshair();
    press(Qt::Key_Left);
    EXPECT_LT(*trends().crosshair(), before);
    EXPECT_TRUE(window().findChild<Announcer *>()->text().contains(u"app1 400"_s));
}

TEST_F(TrendsPageTest, DigitsToggleAndDoubleClickIsolates)
{
    fill();
    open();
    EXPECT_EQ(chart().content().lines.size(), 2U);
    press(Qt::Key_1);
    ASSERT_EQ(chart().content().lines.size(), 1U);
    EXPECT_EQ(chart().content().lines[0].colour, colour(1)); // it keeps its colour
    EXPECT_TRUE(child<QPushButton>("trendsShowAll").isVisible());
    press(Qt::Key_1, Qt::AltModifier);
    ASSERT_EQ(chart().content().lines.size(), 1U);
    EXPECT_EQ(chart().content().lines[0].name, u"app1"_s);
    press(Qt::Key_1, Qt::AltModifier);
    EXPECT_EQ(chart().content().lines.size(), 2U);
    EXPECT_FALSE(child<QPushButton>("trendsShowAll").isVisible());
}

void enterThreshold(QWidget &page, int value)
{
    page.findChild<QPushButton *>(u"trendsThreshold"_s)->click();
    QInputDialog *dialog = page.findChildren<QInputDialog *>().last();
    dialog->setIntValue(value);
    dialog->accept();
}

TEST_F(TrendsPageTest, TheThresholdIsDraggedAndConfirmedInProduction)
{
    fill();
    open();
    QSignalSpy moved(&page(), &TrendsPage::thresholdMoved);
    drag(at(now - 30 * Minute, 600), at(now - 30 * Minute, 550));
    ASSERT_EQ(prompts.questions.size(), 1);
    ASSERT_EQ(clusters.thresholds.size(), 1U);
    EXPECT_NEAR(clusters.thresholds[0], 550, 5);
    EXPECT_EQ(moved.size(), 1);
    EXPECT_EQ(chart().content().threshold, clusters.thresholds[0]);
    prompts.confirms = false;
    enterThreshold(page(), 700);
    EXPECT_EQ(clusters.thresholds.size(), 1U);
    prompts.confirms = true;
    clusters.thresholdError = u"The file is read-only."_s;
    enterThreshold(page(), 700);
    ASSERT_EQ(prompts.errors.size(), 1U);
    EXPECT_EQ(prompts.errors[0].text, u"The file is read-only."_s);
    EXPECT_EQ(moved.size(), 1);
}

TEST_F(TrendsPageTest, OutsideProductionTheThresholdNeedsNoQuestion)
{
    fill();
    open(ClusterFile::Environment::Test);
    enterThreshold(page(), 700);
    EXPECT_TRUE(prompts.questions.isEmpty());
    EXPECT_EQ(clusters.thresholds, std::vector<int>{700});
}

TEST_F(TrendsPageTest, KeysJumpToEvents)
{
    fill();
    open();
    press(Qt::Key_BracketLeft);
    EXPECT_EQ(trends().crosshair(), now - 40 * Minute);
    EXPECT_TRUE(window().findChild<Announcer *>()->text().contains(u"app2 restarted"_s));
    press(Qt::Key_N);
    EXPECT_TRUE(window().findChild<Announcer *>()->text().contains(u"No later event"_s));
}

TEST_F(TrendsPageTest, EveryGestureIsInTheMenuOfAChartWithItsKey)
{
    const ExpectWarning noGrab(u"does not support grabbing the keyboard"_s); // offscreen, for any menu
    fill();
    open();
    const auto menu = [this](QContextMenuEvent::Reason reason, const QPoint &place) -> QMenu & {
        QContextMenuEvent asked(reason, place, chart().viewport()->mapToGlobal(place));
        QCoreApplication::sendEvent(chart().viewport(), &asked);
        return child<QMenu>("trendsMenu");
    };
    const auto pick = [&](const QString &name) {
        QMenu &shown = menu(QContextMenuEvent::Keyboard, {});
        auto *action = shown.findChild<QAction *>(name);
        ASSERT_NE(action, nullptr) << qPrintable(name);
        EXPECT_TRUE(action->isEnabled()) << qPrintable(name);
        shown.close(); // as it does before it triggers
        action->trigger();
        settle();
    };
    const TrendRange before = trends().range();
    EXPECT_FALSE(menu(QContextMenuEvent::Keyboard, {}).findChild<QAction *>(u"menuZoomBack"_s)->isEnabled());
    EXPECT_TRUE(child<QAction>("menuZoomIn").text().endsWith(u"\t+"_s));
    pick(u"menuZoomIn"_s);
    EXPECT_EQ(trends().range().span(), before.span() / 2);
    pick(u"menuZoomBack"_s);
    EXPECT_EQ(trends().range(), before);
    pick(u"menuEarlier"_s);
    EXPECT_LT(trends().range().to, before.to);
    pick(u"menuLater"_s);
    EXPECT_EQ(trends().range(), before);
    pick(u"menuPrevious"_s);
    EXPECT_EQ(trends().crosshair(), now - 40 * Minute);
    pick(u"menuAlone2"_s);
    EXPECT_EQ(trends().isolated(), u"app2"_s);
    pick(u"menuShowAll"_s);
    EXPECT_EQ(chart().content().lines.size(), 2U);
    // By key no place is meant, and so no value; with the mouse it is the one under the pointer.
    EXPECT_EQ(menu(QContextMenuEvent::Keyboard, {}).findChild<QAction *>(u"menuThresholdHere"_s), nullptr);
    pick(u"menuThreshold"_s);
    EXPECT_TRUE(child<QInputDialog>("trendsThresholdDialog").isVisible());
    child<QInputDialog>("trendsThresholdDialog").reject();
    QMenu &here = menu(QContextMenuEvent::Mouse, at(now - 30 * Minute, 550));
    here.findChild<QAction *>(u"menuThresholdHere"_s)->trigger();
    ASSERT_EQ(clusters.thresholds.size(), 1U);
    EXPECT_NEAR(clusters.thresholds[0], 550, 5);
    EXPECT_TRUE(here.actions().contains(child<QPushButton>("trendsExport").menu()->menuAction()));
    here.close();
    EXPECT_FALSE(chart().accessibleDescription().isEmpty());
}

TEST_F(TrendsPageTest, TheCrosshairGoesWithADragAndWithThePointer)
{
    fill();
    open();
    const QPoint middle = chart(0).plot().plot().center().toPoint();
    const auto point = [&] { Q_EMIT chart(0).crosshairWanted(chart(0).plot().timeAt(middle.x())); };
    point();
    ASSERT_TRUE(chart(1).plot().crosshair());
    QTest::mousePress(chart(0).viewport(), Qt::LeftButton, {}, middle);
    QTest::mouseRelease(chart(0).viewport(), Qt::LeftButton, {}, middle + QPoint(100, 0));
    EXPECT_FALSE(chart(1).plot().crosshair());
    point();
    QEvent leave(QEvent::Leave);
    QApplication::sendEvent(chart(0).viewport(), &leave);
    EXPECT_FALSE(chart(1).plot().crosshair());
}

TEST_F(TrendsPageTest, TabGoesAsThePageIsRead)
{
    fill();
    open();
    const QList<QWidget *> chain = tabStops(window());
    const QList<QWidget *> wanted{&child<QWidget>("trendsOverview"), &child<QWidget>("trendSpan1"),
                                  &child<QWidget>("trendsExport"), &chart(0), &chart(1)};
    for (qsizetype i = 1; i < wanted.size(); ++i)
        EXPECT_LT(chain.indexOf(wanted[i - 1]), chain.indexOf(wanted[i])) << wanted[i]->objectName().toStdString();
}

TEST_F(TrendsPageTest, ExportsWhatIsSeen)
{
    fill();
    open();
    press(Qt::Key_1);
    const auto save = [this](const char *action, const QString &name) {
        const QString path = scratch.filePath(name);
        prompts.filesToSave.push_back(path);
        child<QAction>(action).trigger();
        QFile file(path);
        EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << qPrintable(path);
        return file.readAll();
    };
    const QImage image = QImage::fromData(save("trendsPng", u"a.png"_s), "PNG");
    EXPECT_EQ(image.width(), (chart(1).geometry().right() + 1) * 2);
    const QByteArray svg = save("trendsSvg", u"a.svg"_s);
    EXPECT_TRUE(svg.contains("<svg"));
    EXPECT_TRUE(svg.contains("Goroutines"));
    EXPECT_TRUE(svg.contains("<polyline"));
    const QByteArray csv = save("trendsCsv", u"a.csv"_s);
    EXPECT_TRUE(csv.contains(",app2,goroutines,count,500,500,500,"));
    EXPECT_FALSE(csv.contains("app1"));
    EXPECT_TRUE(prompts.proposals[2].endsWith(u".csv"_s));
    prompts.filesToSave.push_back(scratch.filePath(u"no/such/folder.csv"_s));
    child<QAction>("trendsCsv").trigger();
    EXPECT_EQ(prompts.errors.size(), 1U);
}

TEST_F(TrendsPageTest, ThreeMinutesAreNotCalledAnHour)
{
    for (qint64 time = now - 3 * Minute; time <= now; time += 15'000)
        source.add(u"app1"_s, u"goroutines"_s, time, 400);
    open();
    auto &other = child<QAbstractButton>("trendSpanOther");
    ASSERT_TRUE(waitFor([&] { return other.isChecked(); }));
    EXPECT_EQ(other.text(), u"3 min"_s);
    TrendPanel panel({clusters, theme, prompts}, nullptr);
    panel.refresh(key);
    EXPECT_TRUE(waitFor([&] { return speech::textIn(panel).contains(u"last 3 min"); }));
    child<QAbstractButton>("trendSpan1").click();
    EXPECT_EQ(trends().range().span(), 60 * Minute);
    EXPECT_FALSE(other.isVisible());
}

TEST_F(TrendsPageTest, AmongManyOnlyTheSickAndTheOutlierHaveColoursAndTheAxisFits)
{
    for (int i = 1; i <= 20; ++i) {
        for (const qint64 time : {now - Minute, now})
            source.add(u"app%1"_s.arg(i), u"websockets"_s, time, i == 17 ? 3000 : 1000 + i);
    }
    clusters.seriesOfAll = &source;
    clusters.add(nodes(20).breakDown(4));
    window().showPage(u"trends"_s);
    ASSERT_TRUE(waitFor([&] { return !page().charts().empty() && chart().content().lines.size() == 20; }));
    const std::vector<ChartLine> &lines = chart().content().lines;
    EXPECT_EQ(std::ranges::count(lines, true, &ChartLine::isMuted), 18);
    EXPECT_EQ(lines[4].colour, colour(4));
    EXPECT_EQ(lines[16].colour, colour(16));
    EXPECT_EQ(chart().plot().low(), 0);
    trends().toggle(u"app17"_s);
    EXPECT_GE(chart().plot().low(), 800);
    EXPECT_LE(chart().plot().high(), 1200);
}

TEST_F(TrendsPageTest, ALinkOpensTheStacksThatTheWatchRead)
{
    fill();
    open();
    clusters.fixture(key).target(1).facts.dump = leakInspection(clock.utc());
    auto state = std::make_shared<ClusterState>(*clusters.state(key));
    state->targets[1] = std::make_shared<TargetState>(clusters.fixture(key).target(1));
    clusters.publish(key, state);
    Q_EMIT page().wanted({.page = u"trends"_s, .target = {1}, .search = u"goroutines"_s});
    EXPECT_EQ(page().charts().size(), 1U);
    auto &groups = child<QTableView>("stackGroups");
    ASSERT_TRUE(groups.isVisible());
    EXPECT_EQ(groups.model()->index(0, 2).data().toString(), u"600"_s);
    child<QPushButton>("stackCopy").click();
    EXPECT_EQ(QApplication::clipboard()->text(),
              u"chat.example/app.(*Queue).Push\n\tqueue.go:1\nchat.example/app.CreatePost\n\tpost.go:1"_s);
    child<QPushButton>("stacksRead").click();
    EXPECT_TRUE(child<QLabel>("stacksStatus").text().contains(u"once a minute"));
    Q_EMIT page().wanted({.page = u"trends"_s, .target = {0}, .search = u"goroutines"_s});
    EXPECT_FALSE(groups.isVisible());
    child<QAbstractButton>("trendsOverview").click();
    EXPECT_EQ(page().charts().size(), 2U);
}

TEST_F(TrendsPageTest, AGapIsDrawnAsAGap)
{
    fill(now - 40 * Minute, now - 30 * Minute);
    open();
    const auto around = [this](qint64 time) { return QRect(at(time, 400) - QPoint(3, 2), QSize(7, 5)); };
    EXPECT_GT(pixels(colour(0), around(now - 45 * Minute)), 0);
    EXPECT_EQ(pixels(colour(0), around(now - 35 * Minute)), 0);
    EXPECT_GT(pixels(colour(0), around(now - 25 * Minute)), 0);
}

TEST_F(TrendsPageTest, ASpikeOfOneSampleIsInTheDrawing)
{
    // Two hours with a sample every second: many fall into one pixel.
    for (qint64 time = now - 60 * Minute; time <= now; time += 500)
        source.add(u"app1"_s, u"goroutines"_s, time, time == now - 30 * Minute ? 590 : 400);
    open();
    const QRect top(at(now - 30 * Minute, 580) - QPoint(3, 1), QSize(7, 4));
    EXPECT_GT(pixels(colour(0), top), 0);
    EXPECT_EQ(pixels(colour(0), top.translated(40, 0)), 0);
}

TEST_F(TrendsPageTest, HasOneToolbarAndTwoColumnsWhereTheyFit)
{
    fill();
    open();
    ASSERT_GE(page().charts().size(), 2U);
    EXPECT_TRUE(waitFor([this] { return chart(1).y() == chart(0).y() && chart(1).x() > chart(0).x(); }));
    EXPECT_LT(page().findChild<TrendsToolbar *>()->height(), 2 * child<QPushButton>("trendsCharts").height());
    window().resize(800, 600);
    EXPECT_TRUE(waitFor([this] { return chart(1).y() > chart(0).y() && chart(1).x() == chart(0).x(); }));
    EXPECT_EQ(chart(1).width(), chart(1).parentWidget()->width());
}

TEST_F(TrendsPageTest, DashesGoOnFromPointToPoint)
{
    TimeChart drawn(theme);
    drawn.resize(900, 300);
    drawn.show();
    settle();
    ChartContent content;
    content.from = now - 60 * Minute;
    content.to = now;
    content.lines = {{u"app1"_s, Qt::magenta, false, {}}};
    for (int i = 0; i <= 1800; ++i) // two points a pixel
        content.lines[0].points.push_back({content.from + i * 2000, 400, 400, 400});
    const auto share = [&] {
        drawn.setContent(content);
        const QImage image = drawn.viewport()->grab().toImage();
        const QRectF plot = drawn.plot().plot();
        const int row = static_cast<int>(drawn.plot().yOf(400));
        int coloured = 0;
        for (int x = static_cast<int>(plot.left()) + 1; x < static_cast<int>(plot.right()); ++x) {
            const QColor pixel = image.pixelColor(x, row);
            coloured += pixel.red() - pixel.green() > 60 ? 1 : 0;
        }
        return coloured / plot.width();
    };
    EXPECT_GT(share(), 0.98);
    content.lines[0].isDashed = true;
    EXPECT_NEAR(share(), 5.0 / 8, 0.12);
    // The answer of two years while the range is two seconds already: what is far away costs nothing.
    content.lines[0].points = {{now - qint64(730) * 1440 * Minute, 400, 400, 400}, {now, 400, 400, 400}};
    content.from = now - 2000;
    EXPECT_NEAR(share(), 5.0 / 8, 0.12);
}

TEST_F(TrendsPageTest, AFreeServerWithoutGoroutinesLeadsToSetup)
{
    ClusterFixture fixture(u"chat"_s, 1, clock, false);
    TargetState &server = fixture.target(0);
    server.goroutines.reset();
    server.facts.metrics.reset();
    Known<IdentityFact> identity = *server.facts.identity;
    identity.value.licensed = false;
    server.facts.identity = identity;
    clusters.seriesOfAll = &source;
    key = clusters.add(fixture);
    window();
    press(Qt::Key_T, Qt::ControlModifier);
    settle();
    EXPECT_THAT(speech::textIn(*page().notices()).toStdString(),
                testing::HasSubstr("goroutines are not being counted"));
    const auto buttons = page().notices()->findChildren<QPushButton *>();
    const auto setup = std::ranges::find(buttons, u"Open Setup"_s, &QPushButton::text);
    ASSERT_NE(setup, buttons.end());
    (*setup)->click();
    settle();
    EXPECT_EQ(window().currentPage()->id(), u"setup"_s);
}

TEST_F(TrendsPageTest, AClusterWithoutMetricsSaysSoOnceTheyWereAskedFor)
{
    ClusterFixture fixture(u"chat"_s, 3, clock);
    fixture.proxy().facts.metrics = fixture.target(0).facts.metrics; // those of other targets do not count
    for (int node = 0; node < 3; ++node) {
        fixture.target(node).goroutines.reset();
        fixture.target(node).facts.metrics.reset();
        fixture.target(node).facts.outcomes[u"metrics"_s].kind = Outcome::Kind::Failed;
    }
    fixture.isFirstSweep = true;
    clusters.seriesOfAll = &source;
    key = clusters.add(fixture);
    window();
    press(Qt::Key_T, Qt::ControlModifier);
    settle();
    EXPECT_EQ(speech::textIn(*page().notices()), QString());
    clusters.fixture(key).isFirstSweep = false;
    clusters.publish(key);
    settle();
    EXPECT_THAT(speech::textIn(*page().notices()).toStdString(), testing::HasSubstr("metrics are not being read"));
}

} // namespace
