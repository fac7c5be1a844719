// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/SegmentedSwitch.h"
#include "ui/widgets/TabOrder.h"
#include "unit/ui/WindowFixture.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QRadioButton>
#include <QScrollBar>

using namespace Qt::StringLiterals;

namespace rollcall::test {

using PartsTest = WindowTest;

TEST_F(PartsTest, ASwitchIsOneTabStopAndItsArrowsSkipWhatIsDisabled)
{
    SegmentedSwitch choice(theme, u"View"_s, {u"One"_s, u"Two"_s, u"Three"_s});
    choice.segment(1)->setEnabled(false);
    choice.show();
    QTest::keyClick(choice.segment(0), Qt::Key_Right);
    EXPECT_EQ(choice.currentIndex(), 2);
    EXPECT_FALSE(choice.segment(0)->isChecked());
    EXPECT_EQ(tabStops(choice), QList<QWidget *>{choice.segment(2)});
    choice.setCurrentIndex(-1);
    EXPECT_FALSE(choice.segment(2)->isChecked());
    EXPECT_EQ(tabStops(choice), QList<QWidget *>{choice.segment(0)});
}

TEST_F(PartsTest, CodeIsShownWholeAndCopiedWithoutPromptOrAddedBreaks)
{
    const QString code = u"mmctl --local plugin disable jira &&\ncat "_s + u"/long"_s.repeated(20);
    CodeBlock block(theme, code);
    block.setPrompt(u"app2$"_s);
    block.resize(200, block.heightForWidth(200));
    block.show();
    settle();
    EXPECT_GT(block.toPlainText().count(u'\n'), 1);
    EXPECT_EQ(block.verticalScrollBar()->maximum(), 0);
    EXPECT_EQ(block.horizontalScrollBar()->maximum(), 0);
    block.selectAll();
    block.copy();
    EXPECT_EQ(QApplication::clipboard()->text(), code);
}

TEST_F(PartsTest, RememberedSizesFollowTheContent)
{
    const QString longer = u"word "_s.repeated(40);
    Label label(theme, Label::Role::Body, u"word"_s);
    const int width = label.sizeHint().width();
    int height = label.heightForWidth(200);
    const auto hasGrown = [&] { return std::exchange(height, label.heightForWidth(200)) < label.heightForWidth(200); };
    label.setText(longer);
    EXPECT_TRUE(hasGrown());
    EXPECT_GT(label.sizeHint().width(), width);
    label.setRole(Label::Role::Heading);
    EXPECT_TRUE(hasGrown());
    label.setContentsMargins(100, 0, 0, 0);
    EXPECT_TRUE(hasGrown());

    CodeBlock block(theme, u"ls"_s);
    height = block.heightForWidth(200);
    block.setCode(longer);
    EXPECT_GT(block.heightForWidth(200), height);
}

TEST_F(PartsTest, OnlyTheAcceptingButtonOfADialogIsFilled)
{
    QDialogButtonBox box(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    box.show();
    EXPECT_EQ(buttonRoleOf(box.button(QDialogButtonBox::Ok)), ButtonRole::Primary);
    EXPECT_EQ(buttonRoleOf(box.button(QDialogButtonBox::Cancel)), ButtonRole::Plain);
}

TEST_F(PartsTest, AccessKeysAreUnderlinedWhileAltIsHeld)
{
    QPushButton button(u"&Pause"_s);
    const QImage plain = button.grab().toImage();
    QTest::keyPress(&button, Qt::Key_Alt);
    EXPECT_FALSE(button.grab().toImage() == plain);
    QTest::keyRelease(&button, Qt::Key_Alt);
    EXPECT_TRUE(button.grab().toImage() == plain);
}

TEST_F(PartsTest, AnUncheckedRadioButtonCanBeSeenInDark)
{
    theme.setChoice(Theme::Choice::Dark);
    QRadioButton button;
    const QImage picture = button.grab().toImage();
    double best = 1;
    for (int x = 0; x < picture.width(); ++x)
        best = std::max(best, contrast(picture.pixelColor(x, picture.height() / 2), theme.colours().window));
    EXPECT_GE(best, 3);
}

} // namespace rollcall::test
