// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "WindowFixture.h"
#include "cluster/RuleSettings.h"
#include "support/ClippedText.h"
#include "ui/models/board/BoardShape.h"
#include "ui/panels/ProblemSheet.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/SegmentedSwitch.h"
#include "ui/widgets/Speech.h"
#include <QClipboard>
#include <QComboBox>
#include <QJsonArray>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <gmock/gmock.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {

namespace {

class BoardCardsTest : public WindowTest
{
protected:
    ~BoardCardsTest() override { theme.setTextScale(1); }

    void settleLayouts()
    {
        window();
        settle();
    }
    std::string textOf(const char *name) { return speech::textIn(child<QWidget>(name)).toStdString(); }
    QRect placeOf(ClusterKey key, int target) { return view().visualRect(model().index(model().rowOf(key, {target}))); }
    /// Where a button leads. The window stays on the board.
    Link linkOf(const char *button)
    {
        Link link;
        const QObject context;
        QObject::disconnect(&board(), &Page::wanted, nullptr, nullptr);
        QObject::connect(&board(), &Page::wanted, &context, [&link](const Link &wanted) { link = wanted; });
        child<QPushButton>(button).click();
        return link;
    }
};

TEST_F(BoardCardsTest, AmongFiftyNodesTheDeadOneAndAllOthersAreInSight)
{
    const ClusterKey key = clusters.add(nodes(50).breakDown(46));
    settleLayouts();
    EXPECT_TRUE(view().viewport()->rect().contains(placeOf(key, 46)));
    EXPECT_GT(placeOf(key, 46).height(), 2 * placeOf(key, 0).height());
    EXPECT_TRUE(child<QLabel>("boardTitle").text().startsWith(u"1 need"));
    EXPECT_TRUE(view().captions().rest.startsWith(u"49 healthy")) << "the proxy is no node";
    EXPECT_EQ(view().verticalScrollBar()->maximum(), 0);

    clusters.publish(key, nodes(50).unasked().state());
    EXPECT_TRUE(child<QLabel>("boardTitle").text().startsWith(u"50 node")) << "not checked is not healthy";
}

TEST_F(BoardCardsTest, AmongFiftyNodesALeakKeepsItsChart)
{
    const ClusterKey key = clusters.add(nodes(50).goroutineLeak(6));
    settleLayouts();
    EXPECT_TRUE(view().viewport()->rect().contains(placeOf(key, 6)));
    EXPECT_TRUE(child<QWidget>("boardTrend").isVisible());
    EXPECT_LT(child<QWidget>("boardUsersCard").height(), theme.unit(10)) << "it has one line";
}

TEST_F(BoardCardsTest, AFaultMovesNoCardAndNoneOfAFewTiles)
{
    const ClusterKey key = clusters.add(nodes(3));
    settleLayouts();
    const auto places = [&](const char *side) {
        EXPECT_TRUE(child<QWidget>(side).isVisible());
        return std::vector{placeOf(key, 2), child<QWidget>("boardTrend").geometry(), child<QWidget>(side).geometry()};
    };
    const std::vector<QRect> before = places("whatHappened");
    clusters.publish(key, nodes(3).breakDown(2).state());
    settleLayouts();
    EXPECT_EQ(places("doThisNow"), before);

    window().resize(800, 600);
    settleLayouts();
    EXPECT_GT(child<QWidget>("doThisNow").y(), view().geometry().bottom());
    EXPECT_TRUE(child<QWidget>("boardUsersCard").isVisible());
}

TEST_F(BoardCardsTest, TilesAndChipsAreAsWideAsTheirNames)
{
    const QString name = u"mm-production-frankfurt-node-1"_s;
    const ClusterKey key = clusters.add(nodes(1));
    for (const int count : {3, 6, 20}) {
        ClusterFixture fixture = nodes(count);
        fixture.file.nodes[0].name = fixture.target(0).settings.name = name;
        clusters.publish(key, fixture.state());
        settleLayouts();
        const bool isChip = placeOf(key, 0).height() < theme.unit(6);
        EXPECT_GE(placeOf(key, 0).width(), TilePainter(theme, isChip ? Density::Chip : Density::Desk).widthFor(name))
            << count;
    }
}

TEST_F(BoardCardsTest, AChosenProblemStaysWhileOthersComeAndGo)
{
    const ClusterKey key = clusters.add(nodes(5).breakDown(0).clockSkew(2));
    EXPECT_THAT(textOf("boardSteps"), testing::HasSubstr("nothing listens"));
    EXPECT_THAT(textOf("boardWhy"), testing::Not(testing::HasSubstr("is down"))) << "the header says so";
    child<SegmentedSwitch>("problemSwitch").segment(1)->click();
    EXPECT_THAT(textOf("boardWhy"), testing::HasSubstr("clock of app3"));
    const QPointer step = &child<QWidget>("step1");
    clusters.fixture(key).unhealthyDatabase(3);
    clusters.publish(key);
    EXPECT_THAT(textOf("boardWhy"), testing::HasSubstr("clock of app3"));
    EXPECT_FALSE(step.isNull());
    child<QPushButton>("doThisNow.primary").click();
    EXPECT_TRUE(QGuiApplication::clipboard()->text().startsWith(u"timedatectl"));

    clusters.publish(key, nodes(5).breakDown(0).state());
    EXPECT_THAT(textOf("boardSteps"), testing::HasSubstr("nothing listens"));
    EXPECT_THAT(textOf("boardWhy"), testing::Not(testing::HasSubstr("is down"))) << "the header says so";
    EXPECT_FALSE(child<QWidget>("problemSwitch").isVisible());
}

TEST_F(BoardCardsTest, AMismatchShowsItsValuesAndLeadsToCompare)
{
    ClusterFixture fixture = nodes(3).oldVersion(1, u"10.10.1"_s);
    const QJsonObject place{{u"place"_s, u"lock"_s}, {u"waiting"_s, 610}, {u"excess"_s, true}};
    fixture.target(1).facts.dump = DumpSummary{.total = 900, .places = {place}};
    clusters.add(fixture);
    EXPECT_THAT(textOf("boardEvidence"), testing::ContainsRegex("app2.*10.10.1.*app1.*10.11.2"));
    EXPECT_EQ(linkOf("to.compare").page, u"compare"_s);
}

TEST_F(BoardCardsTest, AMismatchLeadsToItsProcedure)
{
    const ClusterKey key = clusters.add(nodes(3).oldVersion(1, u"10.12.1"_s));
    EXPECT_EQ(child<QPushButton>("doThisNow.primary").text(), u"Bring app1 and app3 to 10.12.1…"_s);
    EXPECT_EQ(linkOf("doThisNow.primary").search, u"upgrade 10.12.1"_s);

    clusters.publish(
        key, nodes(3).add(Code::ConfigMismatch, {1}, {.compared = {.majority = std::optional(u"h0"_s)}}).state());
    EXPECT_EQ(linkOf("doThisNow.primary").search, u"config-repair"_s);
    EXPECT_EQ(linkOf("doThisNow.primary").target, TargetId{1});
}

TEST_F(BoardCardsTest, ALeakShowsItsGroupsAndLeadsToTheStacksAndARestart)
{
    ClusterFixture fixture = nodes(3).goroutineLeak(1);
    const QJsonObject place{{u"place"_s, u"lock"_s}, {u"waiting"_s, 610}, {u"onPeer"_s, 2}, {u"excess"_s, true}};
    fixture.target(1).facts.dump = DumpSummary{.total = 900, .places = {place}};
    clusters.add(fixture);
    EXPECT_THAT(textOf("boardEvidence"),
                testing::ContainsRegex("Waiting for a lock.*610.*peer 2.*Everything else.*290"));
    EXPECT_EQ(linkOf("to.trends").search, u"goroutines"_s);
    EXPECT_EQ(linkOf("to.trends").target, TargetId{1});
    EXPECT_EQ(linkOf("doThisNow.primary").search, u"restart"_s);
}

TEST_F(BoardCardsTest, TheHeaderHasTheForecastOfALeakOnce)
{
    const ClusterKey key = clusters.add(nodes(3).goroutineLeak(1));
    const auto forecasts = [this] {
        return QString(child<QLabel>("verdict").text() + child<QLabel>("detail").text()).count(u"in about 8 min");
    };
    EXPECT_EQ(forecasts(), 1);
    const Evidence stuck{.part = {.place = u"plugin"_s}, .figures = {.goroutines = 900}, .details = {{"waiting", 600}}};
    clusters.publish(key, nodes(3).goroutineLeak(1).add(Code::GoroutinesWaiting, {1}, stuck).state());
    EXPECT_THAT(child<QLabel>("detail").text().toStdString(),
                testing::HasSubstr("leaks 30 a minute · threshold reached in 7 min to 11 min"));
}

TEST_F(BoardCardsTest, StuckGoroutinesKeepTheirChart)
{
    clusters.add(nodes(3).add(Code::GoroutinesWaiting, {1}, {.details = {{"waiting", 598}}}));
    settleLayouts();
    EXPECT_TRUE(child<QWidget>("boardTrend").isVisible());
}

TEST_F(BoardCardsTest, ACauseFromALogIsQuotedAndLeadsThere)
{
    const QString line = u"listen tcp :8065: <b>address already in use"_s;
    const LoggedFinding log{
        .code = Code::LogPortTaken, .evidence = Evidence{.said = {.logged = line}}, .node = u"app2"_s};
    clusters.add(nodes(3).add(Code::NodeUnreachable, {1}, {.log = log}));
    const auto *quote = child<QWidget>("boardQuotes").findChild<CodeBlock *>();
    ASSERT_NE(quote, nullptr);
    EXPECT_EQ(quote->code(), line);
    EXPECT_EQ(linkOf("to.logs").search, u"app2"_s);
}

TEST_F(BoardCardsTest, TheMapFramesTheNodesThatSeeEachOtherAndMovesNoTile)
{
    const ClusterKey key = clusters.add(nodes(3).agreed());
    settleLayouts();
    const QRect before = placeOf(key, 1);
    const auto framesOf = [&](ClusterFixture fixture) {
        clusters.publish(key, fixture.state());
        settleLayouts();
        EXPECT_EQ(placeOf(key, 1), before);
        return view().accessibleDescription().section(u". "_s, 1);
    };
    EXPECT_EQ(framesOf(nodes(3).agreed()), u"app1, app2, app3: See each other"_s);
    EXPECT_FALSE(child<QWidget>("whoSeesWhom").isVisible()) << "the map says it";
    EXPECT_EQ(framesOf(nodes(3).agreed().split({0, 2}, {1})),
              u"app1, app3: See each other. app2: Sees no other node"_s);
    EXPECT_EQ(framesOf(nodes(3).agreed().believe(0, 1, Belief::Dead, BeliefSource::Gossip)),
              u"app1, app2, app3: Not all see each other"_s);
    EXPECT_EQ(framesOf(nodes(3).agreed().staleLists(2, std::chrono::minutes(5))), u"app1, app2: See each other"_s);
    EXPECT_EQ(framesOf(nodes(3).agreed().paused()), QString());
}

TEST_F(BoardCardsTest, AStoppedNodeDividesNoFrameButASplitDoes)
{
    const ClusterKey key = clusters.add(nodes(3).agreed().breakDown(1).staleLists(1, std::chrono::minutes(1)));
    settleLayouts();
    EXPECT_EQ(BoardShape::of(model()).endOfFrame(0, 3), 3U);
    EXPECT_EQ(BoardShape::of(model()).endOfFrame(0, 2), 1U) << "the third is in the next line";
    clusters.publish(key, nodes(3).agreed().split({0, 2}, {1}).state());
    settleLayouts();
    EXPECT_EQ(BoardShape::of(model()).endOfFrame(0, 3), 1U);
}

TEST_F(BoardCardsTest, ASplitOfFiftyNodesIsTwoGroupsInSight)
{
    std::vector<int> few, others;
    for (int node = 0; node < 50; ++node)
        (node % 3 == 1 ? few : others).push_back(node);
    const ClusterKey key = clusters.add(nodes(50).agreed().split(few, others).add(Code::ClusterSplit, few));
    settleLayouts();
    ASSERT_TRUE(view().showsIslands());
    EXPECT_EQ(BoardShape::of(model()).islands.size(), 2U);
    EXPECT_LT(placeOf(key, few.back()).bottom(), placeOf(key, others.front()).top());
    EXPECT_LT(placeOf(key, others.back()).bottom(), view().viewport()->height());
    clusters.publish(key, nodes(50).agreed().state());
    settleLayouts();
    EXPECT_FALSE(view().showsIslands());
}

TEST_F(BoardCardsTest, AmongManyNodesTheCardLeadsToWhoSeesWhom)
{
    const ClusterKey key = clusters.add(nodes(30).agreed());
    settleLayouts();
    EXPECT_TRUE(child<QWidget>("whoSeesWhom").isVisible());
    clusters.publish(key, nodes(30).agreed().believe(11, 20, Belief::Suspected).add(Code::GossipSuspect, {20}).state());
    EXPECT_EQ(linkOf("to.gossip").page, u"gossip"_s);
    clusters.publish(key, nodes(30).agreed().believe(0, 20, Belief::Dead).add(Code::GossipSuspect, {20}).state());
    EXPECT_THAT(textOf("boardEvidence"),
                testing::ContainsRegex("app21.*Sees all other nodes.*app1.*Does not see app21"));
}

TEST_F(BoardCardsTest, OneServerStandsBetweenItsProxyAndItsParts)
{
    const ClusterKey key = clusters.add(nodes(1));
    settleLayouts();
    EXPECT_LT(placeOf(key, 1).right(), placeOf(key, 0).left());
    EXPECT_GT(child<QWidget>("boardParts").x(), view().x() + placeOf(key, 0).right());
}

TEST_F(BoardCardsTest, ProductsWithoutMemberListsHaveNoGossipPage)
{
    ClusterFixture fixture = nodes(3);
    const ClusterKey key = clusters.add(fixture);
    settleLayouts();
    EXPECT_TRUE(child<QWidget>("rail.gossip").isVisible());
    for (int node = 0; node < 3; ++node) {
        fixture.target(node).settings.product = u"gitlab"_s;
        fixture.target(node).settings.gossip.reset();
        fixture.target(node).facts.specs.clear();
    }
    clusters.publish(key, fixture.state());
    EXPECT_FALSE(child<QWidget>("rail.gossip").isVisible());
}

TEST(ProblemSheet, WhatHasNoRoomIsFoldedAndNothingIsLost)
{
    const QDateTime now(QDate(2026, 5, 4), QTime(12, 0));
    ProblemStory story;
    story.evidence = {{ProblemCheck::Result::Found, u"found"_s}, {ProblemCheck::Result::RuledOut, u"fine"_s}};
    story.quotes = {{u"often"_s, 28}, {u"once"_s, 1}};
    story.changes = {{now.addSecs(-90), u"old"_s}, {now.addSecs(-60), u"newer"_s}, {now, u"newest"_s}};
    const auto textOf = [&](bool isBrief) {
        ProblemSheet sheet;
        sheet.add(outlineOf(story, {.setsQuotesApart = true}), now.date(), {.isBrief = isBrief}, 1);
        QStringList parts;
        for (const CardLines *lines : {&sheet.evidence, &sheet.quotes, &sheet.changes, &sheet.rest}) {
            QStringList texts;
            for (const CardLine &line : *lines) {
                if (line.kind != CardLine::Kind::Section)
                    texts << line.text;
            }
            parts << texts.join(u' ');
        }
        return parts.join(u" | ");
    };
    EXPECT_EQ(textOf(false), u"found | often once | newest newer | fine old"_s);
    EXPECT_EQ(textOf(true), u"found | often | newest | fine once newer old"_s);
}

TEST_F(BoardCardsTest, NoTextInTheSideCardIsClipped)
{
    clusters.add(nodes(5).oldVersion(1, u"10.10.1-"_s + u"w"_s.repeated(70)).clockSkew(2));
    const QWidget &card = child<QWidget>("doThisNow");
    for (const auto &[size, scale] : {std::pair(QSize(800, 600), 1), {{1024, 700}, 1}, {{1280, 800}, 2}}) {
        theme.setTextScale(scale);
        window().resize(size);
        settleLayouts();
        ASSERT_TRUE(card.isVisible());
        EXPECT_EQ(clippedTexts(card).join(u'\n'), QString()) << size.width();
        for (const QLabel *label : card.findChildren<QLabel *>()) {
            const QRect needed = label->fontMetrics().boundingRect(label->rect(), Qt::TextWordWrap, label->text());
            EXPECT_TRUE(!label->isVisible() || needed.width() <= label->width()) << qPrintable(label->text());
        }
    }
}

} // namespace

} // namespace rollcall::test
