// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The whole window over a real watch and history: rail, header, the time strip and the ways between pages.
#include "ShellFixture.h"
#include "cluster/RuleSettings.h"
#include "support/Places.h"
#include "support/StrictMessages.h"
#include "ui/CommandPalette.h"
#include "ui/charts/TimeChart.h"
#include "ui/models/guide/GuideDraft.h"
#include "ui/shell/Rail.h"
#include "ui/trends/TrendsPage.h"

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using testing::HasSubstr;
using testing::StartsWith;

namespace {

class ShellTest : public ShellFixture
{
protected:
    QString firstFound(const QString &words)
    {
        window().showPalette();
        const std::unique_ptr<CommandPalette> palette(&child<CommandPalette>("palette"));
        palette->findChild<QLineEdit *>()->setText(words);
        const QListWidgetItem *item = palette->findChild<QListWidget *>()->currentItem();
        return item ? item->text() : QString::fromStdString(text("nothingFound"));
    }
};

TEST_F(ShellTest, TheRailLeadsToEveryPageWithTheVerdictInSight)
{
    crash();
    for (const std::string id :
         {"incidents", "trends", "compare", "gossip", "audit", "guide", "bundle", "settings", "board"}) {
        click(("rail." + id).c_str());
        EXPECT_EQ(page().toStdString(), id);
        EXPECT_THAT(text("verdict"), StartsWith("app2 is down"));
        EXPECT_THAT(text("freshness"), testing::ContainsRegex("[0-9]+ s ago"));
        EXPECT_EQ(child("timeSlider").isVisible(), id == "trends" || id == "compare" || id == "gossip" || id == "board")
            << id;
    }
    EXPECT_EQ(child("rail.board").accessibleName(), u"Board"_s);
    EXPECT_EQ(child("rail.incidents").accessibleName(), u"Incidents, 1"_s);
    EXPECT_FALSE(window().shell().rail().isNarrow());
    window().resize(800, 600);
    whole.settle();
    EXPECT_TRUE(window().shell().rail().isNarrow());
    press(Qt::Key_F11);
    EXPECT_FALSE(child("rail").isVisible());
}

TEST_F(ShellTest, HiddenPagesOutliveTheirCluster)
{
    // Large enough to be planned in the background.
    const ClusterKey key = whole.clusters.add(ClusterFixture(u"large"_s, 31, whole.maker.clock()).breakDown(1));
    for (const Page *each : window().shell().pages())
        window().shell().go({.page = each->id(), .cluster = key, .target = {1}});
    const auto *draft = window().findChild<GuideDraft *>();
    ASSERT_TRUE(draft->isChecking());
    whole.clusters.close(key);
    ASSERT_TRUE(waitFor([draft] { return !draft->isChecking(); }));
    theme.setTextScale(1.2);
    crash();
    whole.settle();
    for (const Page *each : window().shell().pages()) {
        window().shell().go({.page = each->id(), .target = {1}});
        EXPECT_EQ(window().currentCluster(), whole.key);
    }
}

TEST_F(ShellTest, TabVisitsEveryControlOfEveryPage)
{
    crash();
    whole.clusters.fixture(whole.key).agreed().breakDown(1);
    whole.clusters.publish(whole.key);
    const auto visitAll = [this] {
        whole.settle();
        for (const Qt::Key key : {Qt::Key_Tab, Qt::Key_Backtab}) {
            QSet<QWidget *> visited;
            for (; !visited.contains(window().focusWidget()); QTest::keyClick(window().focusWidget(), key)) {
                visited << window().focusWidget();
                if (qobject_cast<QDateTimeEdit *>(window().focusWidget())) // hours, then minutes
                    QTest::keyClick(window().focusWidget(), key);
            }
            for (QWidget *widget : window().findChildren<QWidget *>()) {
                const bool isControl = (widget->focusPolicy() & Qt::TabFocus) || widget->inherits("QAbstractButton");
                if (!isControl || !widget->isVisible() || !widget->isEnabled() || widget->focusProxy())
                    continue;
                const QString what =
                    page() + u' ' + QLatin1StringView(widget->metaObject()->className()) + u' ' + widget->objectName();
                // The arrow keys lead to the other segments of a switch, and to the other parts.
                const bool isSegment = widget->parent()->inherits("rollcall::SegmentedSwitch") ||
                                       widget->parentWidget()->inherits("rollcall::PartStrip");
                EXPECT_TRUE(visited.contains(isSegment ? widget->parentWidget()->focusProxy() : widget))
                    << qPrintable(what);
                EXPECT_NE(QAccessible::queryAccessibleInterface(widget)->text(QAccessible::Name), QString())
                    << qPrintable(what);
            }
        }
    };
    for (Page *each : window().shell().pages()) {
        window().shell().go({each->id(), whole.key, {1}});
        visitAll();
        auto *tabs = each->findChild<QTabWidget *>();
        for (int tab = 1; tabs && tabs->isVisible() && tab < tabs->count(); ++tab) {
            tabs->setCurrentIndex(tab);
            visitAll();
        }
    }
}

TEST_F(ShellTest, NoPageIsWiderThanASmallWindowOrMakesItGrow)
{
    crash();
    for (const auto &[size, scale] : {std::pair(QSize(800, 600), 1), std::pair(QSize(1280, 800), 2)}) {
        theme.setTextScale(scale);
        window().resize(size);
        for (const Page *each : window().shell().pages()) {
            window().shell().go({each->id(), whole.key, {1}});
            whole.settle();
            EXPECT_EQ(window().size(), size);
            EXPECT_LE(each->width(), each->parentWidget()->width()) << qPrintable(page()) << scale;
        }
    }
}

TEST_F(ShellTest, ASearchFieldLeavesTheKeysOfPagesAlone)
{
    click("rail.settings");
    press(Qt::Key_D, Qt::ControlModifier);
    EXPECT_EQ(page(), u"audit"_s);
    click("rail.settings");
    press(Qt::Key_X);
    press(Qt::Key_U, Qt::ControlModifier);
    EXPECT_EQ(page(), u"guide"_s);
}

TEST_F(ShellTest, SilenceShowsInTheHeaderAndOnItsTilesUntilItEnds)
{
    crash();
    EXPECT_EQ(text("silence"), "");
    ClusterHistory &history = whole.maker.history();
    const QDateTime now = history.utc();
    history.setMaintenance({{u"one"_s, {}, {u"app3"_s}, now, now.addSecs(60)}});
    history.acknowledge(history.openIncidents().at(0).id, {u"mara"_s, u"on it"_s, now, now.addSecs(60)});
    EXPECT_THAT(text("silence"), testing::ContainsRegex("Maintenance of app3 until .*acknowledged by mara until"));
    EXPECT_EQ(tiles().tile(1)->silence, u"acknowledged by mara"_s);
    EXPECT_EQ(tiles().tile(2)->silence, QString());
    EXPECT_TRUE(tiles().tile(3)->silence.startsWith(u"maintenance until"));
    whole.run(2min);
    window().shell().tick();
    EXPECT_EQ(text("silence"), "");
    EXPECT_EQ(tiles().tile(3)->silence, QString());
    press(Qt::Key_P, Qt::ControlModifier);
    EXPECT_EQ(text("silence"), "Paused");
}

TEST_F(ShellTest, AnAcknowledgementIsNamedUnderAnotherHeadline)
{
    crash();
    ClusterHistory &history = whole.maker.history();
    history.acknowledge(history.openIncidents().at(0).id, {u"mara"_s, u"on it"_s, history.utc(), {}});
    EXPECT_EQ(text("silence"), "Acknowledged by mara");
    whole.clusters.fixture(whole.key).clockSkew(2);
    whole.clusters.publish(whole.key);
    EXPECT_THAT(text("silence"), testing::MatchesRegex("“app2: .+” acknowledged by mara"));
}

TEST_F(ShellTest, EscapeInAnOpenListOnlyClosesIt)
{
    click("rail.settings");
    const ExpectWarning noGrab(u"does not support grabbing the keyboard"_s);
    auto &choice = child<QComboBox>("textSize");
    choice.showPopup();
    QTest::keyClick(choice.view(), Qt::Key_Escape);
    EXPECT_TRUE(waitFor([&choice] { return !choice.view()->isVisible(); }));
    EXPECT_EQ(page(), u"settings"_s);
}

TEST_F(ShellTest, AFileDroppedOnTheChartOpens)
{
    const TimeChart &chart = *child("boardTrend").findChild<TimeChart *>();
    ASSERT_TRUE(chart.isVisible());
    const QPoint at = chart.mapTo(&window(), chart.rect().center());
    QMimeData data;
    data.setUrls({QUrl::fromLocalFile(dataPath(u"logs/port-taken.log.xz"_s))});
    QDragEnterEvent enter(at, Qt::CopyAction, &data, Qt::LeftButton, {});
    QCoreApplication::sendEvent(window().windowHandle(), &enter);
    QDropEvent drop(at, Qt::CopyAction, &data, Qt::LeftButton, {});
    QCoreApplication::sendEvent(window().windowHandle(), &drop);
    EXPECT_TRUE(waitFor([this] { return !whole.openedAsBundle.isEmpty(); }));
}

TEST_F(ShellTest, ADragShowsTheStoredBoardFirstAndTheAnswersAfterIt)
{
    const QDateTime then = crashAndHeal();
    std::vector<ClusterStatePtr> shown;
    QObject context;
    QObject::connect(&window().timeline(), &Timeline::shown, &context,
                     [&] { shown.push_back(window().timeline().state(whole.key)); });
    dragTo(then);
    whole.settle();
    ASSERT_EQ(shown.size(), 2U);
    for (const ClusterStatePtr &state : shown) {
        EXPECT_EQ(state->target({1}).state, State::Critical);
        EXPECT_TRUE(state->target({1}).facts.reachability.lastContactUtc.isValid());
        EXPECT_NEAR(state->target({0}).goroutines.value_or(0), 320, 20);
    }
    EXPECT_TRUE(shown[0]->target({0}).facts.outcomes.empty());
    EXPECT_THAT(text("verdict"), StartsWith("app2 is down"));
    EXPECT_THAT(text("past"), HasSubstr("You are looking at the past"));
    EXPECT_TRUE(child("pastFrame").isVisible());

    window().showNode(whole.key, {0});
    whole.settle();
    EXPECT_THAT(child<QPlainTextEdit>("answer").toPlainText().toStdString(), HasSubstr("\"status\":\"OK\""));
    click("rail.trends");
    EXPECT_LT(std::abs(child<TrendsPage>("trends").model().range().to - then.toMSecsSinceEpoch()), 10'000);

    click("rail.board");
    const std::weak_ptr<const ClusterState> past = shown.back();
    press(Qt::Key_End);
    EXPECT_THAT(text("verdict"), HasSubstr("All 3 nodes are healthy"));
    EXPECT_EQ(text("past"), "");
    shown.clear();
    EXPECT_TRUE(past.expired());
}

TEST_F(ShellTest, AnOutageLongerThanTheReplayKeepsItsStart)
{
    const QDateTime began = whole.maker.utc();
    crash();
    whole.run(20min);
    dragTo(whole.maker.utc().addSecs(-60));
    whole.settle();
    const ClusterStatePtr state = window().timeline().state(whole.key);
    EXPECT_LT(std::abs(state->target({1}).findings.at(0).since.secsTo(began)), 45);
    EXPECT_LT(std::abs(state->target({1}).facts.reachability.lastContactUtc.secsTo(began)), 20);
    EXPECT_EQ(state->target({0}).state, State::Ok);
}

TEST_F(ShellTest, WhatBecomesCriticalMeanwhileIsSaidOverThePast)
{
    crash();
    dragTo(whole.maker.utc().addSecs(-130));
    whole.settle();
    EXPECT_EQ(text("alert"), "") << "app2 was down before";
    whole.maker.breakDown(2);
    whole.run(1min);
    EXPECT_THAT(text("verdict"), HasSubstr("All 3 nodes are healthy"));
    EXPECT_THAT(text("alert"), StartsWith("New, right now: app3 is down"));
    click("live");
    EXPECT_EQ(text("alert"), "");
    EXPECT_EQ(tiles().counts().of(State::Critical), 2);
}

TEST_F(ShellTest, AGapIsNeverShownAsHealthy)
{
    whole.maker.pause(3h);
    whole.run(1min);
    dragTo(whole.maker.utc().addSecs(-3600));
    whole.settle();
    EXPECT_THAT(text("verdict"), StartsWith("Nothing was recorded from"));
    EXPECT_EQ(tiles().counts().of(State::Unknown), 3);
}

TEST_F(ShellTest, AClusterCanBeClosedOnAnyPageWhileItsPastIsRead)
{
    for (const Page *each : window().shell().pages()) {
        window().shell().go({each->id(), whole.key, {1}, whole.maker.utc().addSecs(-20)});
        whole.settle();
        dragTo(whole.maker.utc().addSecs(-30));
        whole.clusters.close(whole.key);
        whole.settle();
        window().shell().tick();
        EXPECT_EQ(text("past"), "");
        EXPECT_NE(page(), u"node"_s);
        whole.key = whole.clusters.add(ClusterFixture(u"again"_s, 3, whole.maker.clock(), false));
    }
}

TEST_F(ShellTest, AnIncidentLeadsToItsNodeItsProbeAndItsChartAndBack)
{
    const QDateTime began = whole.maker.utc();
    crashAndHeal();
    crashAndHeal();
    click("rail.incidents");
    press(Qt::Key_Down);
    press(Qt::Key_Down);
    press(Qt::Key_Return);
    ASSERT_EQ(page(), u"node"_s);
    EXPECT_EQ(text("nodeName"), "app2 – Critical");
    EXPECT_THAT(child<QPlainTextEdit>("answer").toPlainText().toStdString(), HasSubstr("refused"));
    click("nodeAnswer");
    press(Qt::Key_Down);
    click("nodeTrends");
    EXPECT_LT(std::abs(child<TrendsPage>("trends").model().crosshair().value_or(0) - began.toMSecsSinceEpoch()),
              45'000);
    press(Qt::Key_Escape);
    EXPECT_EQ(text("nodeName"), "app2 – Critical");
    EXPECT_EQ(child<QTableView>("probes").currentIndex().row(), 1);
    press(Qt::Key_Escape);
    EXPECT_EQ(page(), u"incidents"_s);
    EXPECT_EQ(child<QListView>("incidentTable").currentIndex().row(), 2);
    EXPECT_FALSE(window().timeline().isRewound());
}

TEST_F(ShellTest, AnIncidentThatHasJustHealedLeadsToItsTime)
{
    crash();
    whole.maker.mend(1);
    while (whole.maker.history().openIncidents().at(0).course.back().severity)
        whole.run(5s);
    click("rail.incidents");
    press(Qt::Key_Return);
    EXPECT_EQ(text("nodeName"), "app2 – Critical");
    click("rail.settings");
    press(Qt::Key_End);
    EXPECT_FALSE(window().timeline().isRewound());
}

TEST_F(ShellTest, BackFindsANodeByItsName)
{
    window().showNode(whole.key, {1});
    click("rail.trends");
    ClusterFixture &fixture = whole.clusters.fixture(whole.key);
    std::swap(fixture.target(0).settings.name, fixture.target(1).settings.name);
    whole.clusters.publish(whole.key);
    press(Qt::Key_Escape);
    EXPECT_EQ(text("nodeName"), "app2 – Ok");
}

TEST_F(ShellTest, BackRestoresSelectionAndScrollPositionAcrossClusters)
{
    window();
    whole.clusters.add(ClusterFixture(u"large"_s, 400, whole.maker.clock(), false));
    press(Qt::Key_End);
    view().verticalScrollBar()->setValue(123);
    window().shell().showCluster(whole.key);
    whole.settle();
    press(Qt::Key_Escape);
    EXPECT_EQ(window().currentCluster(), whole.key) << "Escape never changes the cluster";
    press(Qt::Key_Left, Qt::AltModifier);
    EXPECT_EQ(view().currentIndex().data().toString(), u"app400"_s);
    EXPECT_EQ(view().verticalScrollBar()->value(), 123);
}

TEST_F(ShellTest, AllClustersAreCountedAndTheWorstComesFirst)
{
    const ClusterKey lab = whole.clusters.add(ClusterFixture(u"lab"_s, 2, whole.maker.clock()));
    EXPECT_EQ(text("verdict"), "All 5 nodes in 2 clusters are healthy");
    whole.clusters.fixture(lab).breakDown(0);
    whole.clusters.publish(lab);
    QEvent leave(QEvent::Leave); // nothing moves under the pointer, wherever an earlier test left it
    QApplication::sendEvent(view().viewport(), &leave);
    whole.settle();
    EXPECT_EQ(tiles().section(0).name, u"lab"_s);
    QTest::mouseClick(view().viewport(), Qt::LeftButton, {}, view().visualRect(tiles().index(4)).center());
    EXPECT_EQ(tiles().only(), whole.key);
    EXPECT_EQ(text("alert"), "Another cluster is critical: lab");
    const ExpectWarning noGrab(u"does not support grabbing the keyboard"_s); // offscreen, for any menu
    click("rail.clusters");
    child<QMenu>("clusterMenu").actions().front()->trigger();
    EXPECT_EQ(tiles().sections().size(), 2U);
    EXPECT_EQ(text("stripCluster"), "lab");
}

TEST_F(ShellTest, SickNodesStayLargeAndTheWallNeverScrolls)
{
    window();
    for (const int nodes : {1, 12, 40, 300, 2000}) {
        whole.clusters.add(ClusterFixture(u"many"_s, nodes, whole.maker.clock(), false).breakDown(0));
        for (const bool isWall : {false, true}) {
            window().shell().setWall(isWall);
            whole.settle();
            if (nodes > 1 && nodes <= 300)
                EXPECT_GT(view().visualRect(tiles().index(1)).height(),
                          2 * view().visualRect(tiles().index(2)).height())
                    << nodes;
        }
        EXPECT_TRUE(view().viewport()->rect().contains(view().visualRect(tiles().index(nodes)))) << nodes;
        EXPECT_EQ(view().verticalScrollBar()->maximum(), 0) << nodes;
        whole.clusters.close(window().currentCluster());
    }
}

TEST_F(ShellTest, FindKnowsTheWordsThatPeopleUse)
{
    crash();
    EXPECT_EQ(firstFound(u"dark"_s), u"Dark"_s);
    EXPECT_EQ(firstFound(u"mute"_s), u"Maintenance…"_s);
    EXPECT_EQ(firstFound(u"who sees whom"_s), u"Gossip"_s);
    EXPECT_EQ(firstFound(u"goroutines"_s), u"Trends"_s);
    EXPECT_EQ(firstFound(u"quiet hours"_s), u"Notifications"_s);
    EXPECT_EQ(firstFound(u"refused"_s), u"app2"_s);
    EXPECT_EQ(firstFound(u"production"_s), u"production"_s);
    EXPECT_THAT(firstFound(u"supported"_s).toStdString(), testing::Not(StartsWith("Nothing"))) << "only in the help";
    EXPECT_THAT(firstFound(u"zebra"_s).toStdString(), StartsWith("Nothing matches “zebra”"));
}

TEST_F(ShellTest, SettingsAreSearchedAndApplyAtOnce)
{
    click("rail.settings");
    QTest::keyClicks(window().focusWidget(), u"font"_s);
    EXPECT_FALSE(child("quiet").isVisible());
    QTest::keyClick(&child("textSize"), Qt::Key_Down);
    EXPECT_DOUBLE_EQ(theme.textScale(), 1.1);
    QTest::keyClicks(window().focusWidget(), u"x"_s);
    EXPECT_TRUE(child("noSetting").isVisible());
    press(Qt::Key_Escape);
    child<QCheckBox>("on").click();
    window().shell().tick();
    EXPECT_EQ(text("silence"), "Notifications are off");
}

TEST_F(ShellTest, KeepingLessHistoryAsksFirst)
{
    click("rail.settings");
    const Retention &kept = whole.clusters.fixture(whole.key).file.retention;
    whole.prompts.confirms = false;
    QTest::keyClick(&child("keepRaw"), Qt::Key_Down);
    EXPECT_EQ(kept.raw, 30 * 24h);
    QTest::keyClick(&child("keepMinutes"), Qt::Key_Home);
    EXPECT_EQ(kept.minute, 90 * 24h);
    EXPECT_EQ(whole.prompts.confirmations.at(0).typed, u"production"_s);
    whole.prompts.confirms = true;
    QTest::keyClick(&child("keepMinutes"), Qt::Key_Home);
    EXPECT_EQ(kept, (Retention{24h, 24h, 730 * 24h}));
}

TEST_F(ShellTest, ClosingProductionAsksAndAnnouncementsGoAway)
{
    whole.prompts.confirms = false;
    press(Qt::Key_W, Qt::ControlModifier);
    EXPECT_EQ(whole.prompts.questions.size(), 1);
    EXPECT_TRUE(whole.clusters.contains(whole.key));
    press(Qt::Key_F5);
    EXPECT_EQ(text("announcer"), "Checking now");
    whole.run(10s);
    EXPECT_EQ(text("announcer"), "");
}

TEST_F(ShellTest, ChoosingAViewLeadsToTheBoard)
{
    click("rail.trends");
    press(Qt::Key_2, Qt::ControlModifier);
    EXPECT_TRUE(child("boardColumns").isVisible());
    click("rail.gossip");
    press(Qt::Key_1, Qt::ControlModifier);
    EXPECT_EQ(page(), u"board"_s);
    EXPECT_FALSE(child("boardColumns").isVisible());
}

TEST_F(ShellTest, ANarrowProbeTableDropsColumnsInsteadOfCuttingAll)
{
    whole.open({800, 600}).showNode(whole.key, {0});
    child<QTabWidget>("nodeTabs").setCurrentIndex(1);
    whole.settle();
    const auto &probes = child<QTableView>("probes");
    EXPECT_GT(probes.columnWidth(2), probes.fontMetrics().horizontalAdvance(u"Answered"_s) + theme.unit(1.5));
}

} // namespace
