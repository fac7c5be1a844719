// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/PrintTo.h"
#include "support/WholeWindow.h"
#include "ui/models/board/PartGroup.h"
#include "ui/pages/BoardPage.h"
#include "ui/tiles/BoardView.h"
#include "ui/widgets/Speech.h"

#include <QAbstractButton>
#include <QApplication>
#include <QJsonArray>
#include <QTest>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

class BoardPartsTest : public testing::Test
{
protected:
    void fail(const QString &component, const std::vector<int> &nodes)
    {
        for (const int node : nodes)
            fixture.add(Code::ComponentFailed, {node},
                        {.subject = {.component = component}, .answer = {.status = 500}});
    }
    BoardPage &show(const QSize &size = {1280, 800})
    {
        whole.clusters.publish(whole.key, fixture.state());
        return *whole.open(size).findChild<BoardPage *>();
    }
    QWidget &child(const QString &name) const { return *whole.window->findChild<QWidget *>(name); }
    /// Those that are wholly in sight.
    QString chips() const
    {
        QStringList names;
        for (const auto *chip : child(u"boardParts"_s).findChildren<QAbstractButton *>()) {
            if (chip->visibleRegion().boundingRect() == chip->rect())
                names << chip->accessibleName();
        }
        return names.join(u"; ").toLower();
    }
    void press(Qt::Key key)
    {
        QTest::keyClick(whole.window->focusWidget(), key);
        whole.settle();
    }

    QTemporaryDir scratch;
    QSettings settings{scratch.filePath(u"settings.ini"_s), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    WholeWindow whole{theme, settings, 3};
    ClusterFixture fixture{u"production"_s, 3, whole.maker.clock()};
};

TEST_F(BoardPartsTest, TheKeyboardLeadsFromAPartToItsProblem)
{
    fixture.unhealthyDatabase(0);
    fail(u"filestore"_s, {2});
    show().view().setFocus();
    EXPECT_EQ(chips(), u"database, ok; files, ok"_s) << "other nodes reach both";
    for (const Qt::Key key : {Qt::Key_Tab, Qt::Key_Right, Qt::Key_Return})
        press(key);
    ASSERT_TRUE(child(u"partCard"_s).isVisible());
    EXPECT_THAT(speech::textIn(child(u"partFacts"_s)).toStdString(), testing::HasSubstr("It fails on app3"));
    press(Qt::Key_Escape);
    EXPECT_FALSE(child(u"partCard"_s).isVisible());
    EXPECT_THAT(speech::textIn(child(u"boardEvidence"_s)).toStdString(), testing::HasSubstr("app1"));

    press(Qt::Key_Space);
    child(u"to.problem"_s).setFocus();
    press(Qt::Key_Space);
    EXPECT_FALSE(child(u"partCard"_s).isVisible());
    EXPECT_THAT(speech::textIn(child(u"boardWhy"_s)).toStdString(), testing::HasSubstr("app3"));
}

TEST_F(BoardPartsTest, APartThatAllNodesFailWithIsMarkedAndLeadsTheWall)
{
    fail(u"filestore"_s, {0, 1, 2});
    BoardPage &board = show();
    EXPECT_EQ(chips(), u"database, ok; files, critical"_s);
    board.setWall(true);
    whole.settle();
    EXPECT_EQ(chips(), u"files, critical"_s);
    EXPECT_LT(child(u"boardParts"_s).geometry().bottom(), board.view().y());
    EXPECT_GT(child(u"boardParts"_s).findChild<QAbstractButton *>(u"files/"_s)->width(), board.view().width() * 0.9);
}

TEST_F(BoardPartsTest, ThePartThatGoroutinesWaitForIsNotGreen)
{
    fixture.goroutineLeak(1);
    const QJsonObject place{{u"place"_s, u"files"_s}, {u"waiting"_s, 610}, {u"excess"_s, true}};
    fixture.target(1).facts.dump = DumpSummary{.total = 900, .places = {place}};
    show();
    EXPECT_EQ(chips(), u"database, ok; files, warning"_s);
}

TEST_F(BoardPartsTest, PartsStayInSightBelowManyNodes)
{
    fixture = ClusterFixture(u"production"_s, 200, whole.maker.clock());
    show({800, 600});
    EXPECT_EQ(chips(), u"database, ok; files, ok"_s);
}

TEST(PartGroups, FailingOnesAreFoldedLast)
{
    using enum State;
    std::vector<PartGroup> groups;
    for (const State state : {Ok, Warning, Unknown, Ok, Critical})
        groups.push_back({{}, QString::number(groups.size()), state, {PartState()}});
    const auto statesIn = [&](std::size_t most) {
        std::vector<State> states;
        std::ranges::transform(PartGroup::folded(groups, most), std::back_inserter(states), &PartGroup::state);
        return states;
    };
    EXPECT_THAT(statesIn(9), testing::ElementsAre(Ok, Warning, Ok, Critical, Unknown));
    EXPECT_TRUE(PartGroup::folded(groups, 9).back().isRest()) << "a part without evidence has no chip";
    EXPECT_THAT(statesIn(4), testing::ElementsAre(Ok, Warning, Critical, Unknown));
    EXPECT_THAT(statesIn(2), testing::ElementsAre(Critical, Warning));
    EXPECT_EQ(PartGroup::folded(groups, 1).at(0).parts.size(), 5U);
}

} // namespace
} // namespace rollcall::test
