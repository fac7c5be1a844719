// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/SettingsPage.h"
#include "WindowFixture.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/SegmentedSwitch.h"
#include <QAction>
#include <QMenu>
#include <QPushButton>

namespace rollcall {

namespace {

class SettingsPageTest : public test::WindowTest
{
protected:
    void SetUp() override
    {
        clusters.add(nodes(3));
        child<QAbstractButton>("rail.settings").click();
        settle();
    }
};

TEST_F(SettingsPageTest, CardsAreNoWiderThanProse)
{
    const QList<Card *> cards = window().findChild<SettingsPage *>()->findChildren<Card *>();
    ASSERT_FALSE(cards.isEmpty());
    for (const Card *card : cards)
        EXPECT_EQ(card->width(), theme.proseWidth());
}

TEST_F(SettingsPageTest, ControlsAndMenusFollowEachOther)
{
    auto &choice = child<SegmentedSwitch>("theme");
    choice.segment(2)->click();
    EXPECT_EQ(theme.choice(), Theme::Choice::Dark);
    theme.setChoice(Theme::Choice::Light);
    EXPECT_EQ(choice.currentIndex(), 1);
    const QMenu *menu = child<QPushButton>("settings.cluster").menu();
    for (const char *name : {"edit", "pause", "close", "new", "open"})
        EXPECT_TRUE(menu->actions().contains(&child<QAction>(name))) << name;
}

} // namespace

} // namespace rollcall
