// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "WindowFixture.h"
#include "support/StrictMessages.h"
#include "ui/PaletteEntries.h"
#include "ui/shell/Shell.h"

#include <QAbstractButton>
#include <QAbstractItemModelTester>
#include <QMenu>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

class ManyClustersTest : public WindowTest
{
protected:
    ManyClustersTest()
    {
        for (int i = 0; i < 50; ++i) {
            ClusterFixture fixture = nodes(2, u"chat-%1"_s.arg(i));
            fixture.file.group = i % 5 == 0 ? u"Europe"_s : u"Europe West"_s;
            keys.push_back(clusters.add(i == 45 ? fixture.breakDown(1) : fixture));
        }
    }

    std::vector<ClusterKey> keys;
};

TEST_F(ManyClustersTest, AGroupShowsItsClustersWorstFirst)
{
    EXPECT_EQ(model().sections().size(), 50U);
    const ExpectWarning noGrab(u"does not support grabbing the keyboard"_s); // offscreen, for any menu
    window().findChild<QWidget *>(u"rail"_s)->findChild<QAbstractButton *>()->click();
    QMenu *worst = child<QMenu>("clusterMenu").actions().at(1)->menu();
    ASSERT_TRUE(worst);
    EXPECT_EQ(worst->actions().at(1)->text(), u"chat-45"_s);
    worst->actions().first()->trigger();
    EXPECT_EQ(model().sections().size(), 10U);
    EXPECT_EQ(model().section(0).name, u"Europe / chat-45"_s);

    const auto entries = paletteEntries(window(), {});
    const auto west = std::ranges::find(entries, u"Europe West"_s, &CommandPalette::Entry::title);
    ASSERT_NE(west, entries.end());
    west->run();
    EXPECT_EQ(model().sections().size(), 40U);
    window().shell().showCluster(keys[0]);
    EXPECT_EQ(model().tileCount(), 3) << "another group's filter would hide it";
}

TEST_F(ManyClustersTest, TheSidebarMarksTheWorstOnThePagesOfAnother)
{
    window().shell().showCluster(keys[0]);
    auto &worst = child<QAbstractButton>("clusterMark0");
    EXPECT_TRUE(worst.isVisible());
    EXPECT_TRUE(worst.accessibleName().startsWith(u"chat-45: "));
    worst.click();
    EXPECT_EQ(window().currentCluster(), keys[45]);
}

TEST_F(ManyClustersTest, TheSelectionFollowsTheWorstUntilTheUserMovesIt)
{
    view().setCurrentIndex(model().index(1));
    for (const std::size_t broken : {10U, 5U}) {
        clusters.fixture(keys[broken]).breakDown(0);
        clusters.publish(keys[broken]);
        EXPECT_EQ(window().currentCluster(), keys[10]);
        view().setCurrentIndex(model().index(2));
    }
}

TEST_F(ManyClustersTest, ASearchShowsOnlyClustersWithAMatchWhileTheyChange)
{
    const QAbstractItemModelTester tester(&model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    model().setFilter(u"node.unreachable"_s);
    EXPECT_EQ(model().rowCount(), 2);
    clusters.fixture(keys[7]).breakDown(0);
    clusters.publish(keys[7]);
    clusters.publish(keys[49]);
    clusters.close(keys[3]);
    EXPECT_EQ(model().rowOf(keys[7], {0}), 3);
    for (const int i : {7, 45})
        clusters.publish(keys[std::size_t(i)], nodes(2).state());
    model().tick();
    window().repaint();
    EXPECT_EQ(model().rowCount(), 0);
    model().setFilter({});
    EXPECT_EQ(model().tileCount(), 49 * 3);
}

} // namespace
} // namespace rollcall::test
