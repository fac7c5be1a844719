// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/help/Help.h"

#include "WindowFixture.h"
#include "support/WholeWindow.h"
#include "ui/help/HelpWindow.h"

#include <QMap>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTreeWidget>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

class HelpTest : public WindowTest
{
protected:
    /// The file and any anchor that F1 shows; empty if it shows nothing.
    QString helpOf(QWidget &place)
    {
        place.activateWindow();
        settle();
        press(Qt::Key_F1);
        const std::unique_ptr<HelpWindow> help(place.findChild<HelpWindow *>());
        const auto *browser = help ? help->findChild<QTextBrowser *>() : nullptr;
        return browser && !browser->document()->isEmpty() ? browser->source().toString().section(u'/', -1) : QString();
    }
};

TEST_F(HelpTest, F1OpensThePageForThePlace)
{
    EXPECT_EQ(helpOf(window()), u"add-cluster.md"_s);
    WholeWindow whole(theme, settings, 2);
    whole.run(std::chrono::seconds(20));
    MainWindow &shown = whole.open();
    const QMap<QString, QString> sections{{u"audit"_s, u"compare.md#check-for-high-availability"_s},
                                          {u"gossip"_s, u"board.md#see-which-nodes-see-each-other"_s},
                                          {u"node"_s, u"board.md#look-at-one-node"_s}};
    for (const Page *page : shown.shell().pages()) {
        shown.shell().go({page->id(), whole.key, {0}});
        EXPECT_EQ(helpOf(shown), sections.value(page->id(), QString(page->id() + u".md"_s)));
    }
    for (const auto &[action, page] : {std::pair(u"new"_s, u"cluster-file-reference.md"_s),
                                       std::pair(u"maintenance"_s, u"alerts.md#plan-maintenance"_s),
                                       std::pair(u"exportRecordingOf"_s, u"bundle.md#record-and-replay"_s)}) {
        shown.findChild<QAction *>(action)->trigger();
        const std::unique_ptr<QDialog> dialog(shown.findChild<QDialog *>());
        ASSERT_TRUE(dialog);
        EXPECT_EQ(helpOf(*dialog), page);
    }
}

TEST_F(HelpTest, SearchAndLinksLeadToTheText)
{
    showHelp(window(), u"board"_s);
    auto &help = child<HelpWindow>("helpWindow");
    auto *browser = help.findChild<QTextBrowser *>();
    QTest::keyClicks(help.findChild<QLineEdit *>(), u"crash-seen"_s);
    QTest::keyClick(help.findChild<QLineEdit *>(), Qt::Key_Return);
    EXPECT_EQ(browser->source().fileName(), u"settings.md"_s);
    EXPECT_EQ(browser->textCursor().selectedText(), u"crash-seen"_s);

    browser->backward();
    EXPECT_EQ(browser->source().fileName(), u"board.md"_s);
    help.resize(500, 250);
    settle();
    browser->setSource(QUrl(u"settings.md#after-a-crash"_s));
    EXPECT_GT(browser->verticalScrollBar()->value(), 0);
    EXPECT_EQ(help.findChild<QTreeWidget *>()->currentItem()->data(0, Qt::UserRole), u"settings"_s);
}

TEST_F(HelpTest, ATopicThatIsASectionOpensAtItsHeading)
{
    showHelp(window(), u"run-a-step"_s);
    settle();
    auto &help = child<HelpWindow>("helpWindow");
    const auto *browser = help.findChild<QTextBrowser *>();
    EXPECT_EQ(help.findChild<QTreeWidget *>()->currentItem()->data(0, Qt::UserRole), u"guide"_s);
    const QTextCursor heading = browser->document()->find(u"Run a step over ssh"_s);
    ASSERT_FALSE(heading.isNull());
    EXPECT_GT(browser->verticalScrollBar()->value(), 0);
    EXPECT_TRUE(browser->viewport()->rect().contains(browser->cursorRect(heading).center()));
}

TEST_F(HelpTest, SearchFindsWholeWordsAndHeadingsFirst)
{
    using In = HelpMatch::In;
    const QString page = u"# Install Rollcall\n\nGo back to [the guide](guide.md#roll-back).\n\n## After a crash\n"_s;
    EXPECT_EQ(helpMatch(page, u"roll back"_s).in, In::Nothing);
    EXPECT_EQ(helpMatch(page, u"guide back"_s).in, In::Words);
    EXPECT_EQ(helpMatch(page, u"go back"_s).in, In::Phrase);
    EXPECT_EQ(helpMatch(page, u"crash"_s).heading, u"After a crash"_s);
    EXPECT_EQ(helpMatch(page, u"inst"_s).in, In::Nothing);
    EXPECT_EQ(helpMatch(page, u"inst"_s, true).in, In::Title);

    showHelp(window(), u"board"_s);
    auto &help = child<HelpWindow>("helpWindow");
    const auto *browser = help.findChild<QTextBrowser *>();
    QTest::keyClicks(help.findChild<QLineEdit *>(), u"roll back"_s);
    QTest::keyClick(help.findChild<QLineEdit *>(), Qt::Key_Return);
    EXPECT_EQ(browser->source().fileName(), u"guide.md"_s);
    EXPECT_EQ(browser->textCursor().block().text(), u"Roll back, abort or resume"_s);
    EXPECT_TRUE(browser->viewport()->rect().contains(browser->cursorRect().center()));
}

TEST_F(HelpTest, APictureFitsTheWidthAndHasOneCaption)
{
    showHelp(window(), u"board"_s);
    auto &help = child<HelpWindow>("helpWindow");
    auto *browser = help.findChild<QTextBrowser *>();
    for (const int width : {1000, 600}) {
        help.resize(width, 500);
        theme.setChoice(width == 600 ? Theme::Choice::Dark : Theme::Choice::Light);
        settle();
        const QTextDocument *page = browser->document();
        const QTextImageFormat picture =
            page->find(QString(QChar::ObjectReplacementCharacter)).charFormat().toImageFormat();
        ASSERT_TRUE(picture.isValid());
        EXPECT_LE(picture.width(), browser->viewport()->width());
        EXPECT_GT(picture.width(), 0.8 * browser->viewport()->width());
        EXPECT_EQ(page->resource(QTextDocument::ImageResource, QUrl(picture.name())).value<QImage>().width(),
                  qRound(picture.width() * browser->devicePixelRatioF()));
        EXPECT_EQ(browser->horizontalScrollBar()->maximum(), 0);
        EXPECT_EQ(page->toPlainText().count(picture.stringProperty(QTextFormat::ImageAltText)), 1);
    }
}

} // namespace
} // namespace rollcall::test
