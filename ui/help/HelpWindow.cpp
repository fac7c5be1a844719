// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/help/HelpWindow.h"

#include "ui/help/HelpBrowser.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/Speech.h"

#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QShortcut>
#include <QSplitter>
#include <QTextBlock>
#include <QTreeWidget>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString topicOf(const QTreeWidgetItem *item)
{
    return item ? item->data(0, Qt::UserRole).toString() : QString();
}

Card *cardAround(QWidget *content, const Theme &theme)
{
    auto *card = new Card(theme);
    card->setFlush();
    card->body()->addWidget(content);
    return card;
}

} // namespace

HelpWindow::HelpWindow(const Theme &theme, QWidget *parent)
    : QDialog(parent),
      m_search(new QLineEdit),
      m_nothing(new Label(theme, Label::Role::Muted, tr("No page contains these words."))),
      m_contents(new QTreeWidget),
      m_browser(new HelpBrowser(theme))
{
    setObjectName(u"helpWindow"_s);
    setWindowTitle(tr("Help"));
    setAttribute(Qt::WA_DeleteOnClose);
    m_search->setPlaceholderText(tr("Search the help (English)"));
    m_search->setAccessibleName(m_search->placeholderText());
    m_nothing->hide();
    m_contents->setAccessibleName(tr("Table of contents"));
    m_contents->setHeaderHidden(true);
    m_contents->setRootIsDecorated(false);
    m_contents->setItemsExpandable(false);
    m_contents->setIndentation(0);
    m_contents->setUniformRowHeights(true);
    styleItemView(*m_contents, theme);
    auto *back = new QPushButton(tr("Back"));
    auto *close = new QPushButton(tr("Close"));
    back->setEnabled(false);
    back->setAutoDefault(false);
    close->setAutoDefault(false);

    auto *body = new QSplitter;
    auto *side = new QVBoxLayout(new QWidget(body));
    side->setContentsMargins({});
    side->addWidget(m_search);
    side->addWidget(m_nothing);
    side->addWidget(cardAround(m_contents, theme), 1);
    body->addWidget(cardAround(m_browser, theme));
    body->setHandleWidth(theme.gap());
    body->setChildrenCollapsible(false);
    body->setSizes({1000, 2200});
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(back);
    buttons->addStretch();
    buttons->addWidget(close);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(body, 1);
    layout->addLayout(buttons);
    resize((QSize(72, 48) * fontMetrics().height()).boundedTo(screen()->availableSize() * 0.9));
    fillContents();

    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(back, &QPushButton::clicked, m_browser, &QTextBrowser::backward);
    connect(m_browser, &QTextBrowser::backwardAvailable, back, &QWidget::setEnabled);
    connect(m_browser, &QTextBrowser::sourceChanged, this, &HelpWindow::followPage);
    connect(m_search, &QLineEdit::textChanged, this, &HelpWindow::search);
    connect(m_search, &QLineEdit::returnPressed, this, &HelpWindow::openBestMatch);
    connect(m_contents, &QTreeWidget::currentItemChanged, this, [this](const QTreeWidgetItem *item) {
        if (topicOf(item).isEmpty() || topicOf(item) == m_browser->topic())
            return;
        m_browser->setTopic(topicOf(item));
        showMatch();
    });
    new QShortcut(QKeySequence::Find, this, [this] { m_search->setFocus(Qt::ShortcutFocusReason); });
}

void HelpWindow::showTopic(const QString &topic)
{
    m_search->clear();
    m_browser->setTopic(topic);
    m_browser->setFocus();
}

void HelpWindow::fillContents()
{
    QFont bold;
    bold.setWeight(QFont::DemiBold);
    QTreeWidgetItem *section = m_contents->invisibleRootItem();
    for (const HelpEntry &entry : helpContents()) {
        if (entry.topic.isEmpty()) {
            section = new QTreeWidgetItem(m_contents, {entry.title});
            section->setFont(0, bold);
        } else {
            auto *page = new QTreeWidgetItem(section, {entry.title});
            page->setToolTip(0, page->text(0));
            page->setData(0, Qt::UserRole, entry.topic);
        }
    }
    m_contents->expandAll();
}

void HelpWindow::search()
{
    m_matches.clear();
    for (const bool isUnfinished : {false, true}) {
        for (const HelpEntry &entry : m_matches.empty() ? helpContents() : std::vector<HelpEntry>()) {
            const HelpMatch match = helpMatch(helpMarkdown(entry.topic), m_search->text(), isUnfinished);
            if (match.in != HelpMatch::In::Nothing)
                m_matches[entry.topic] = match;
        }
    }
    for (QTreeWidgetItemIterator it(m_contents); *it; ++it) {
        (*it)->setHidden(!m_matches.contains(topicOf(*it)));
        if (!(*it)->isHidden() && (*it)->parent())
            (*it)->parent()->setHidden(false);
    }
    speech::showStatus(*m_nothing, m_matches.empty());
}

HelpMatch HelpWindow::matchIn(const QString &topic) const
{
    const auto found = m_matches.find(topic);
    return found == m_matches.end() ? HelpMatch() : found->second;
}

void HelpWindow::openBestMatch()
{
    QTreeWidgetItemIterator it(m_contents, QTreeWidgetItemIterator::NotHidden | QTreeWidgetItemIterator::NoChildren);
    QTreeWidgetItem *best = *it;
    if (!best)
        return;
    for (; *it; ++it)
        best = matchIn(topicOf(*it)).in > matchIn(topicOf(best)).in ? *it : best;
    m_contents->setCurrentItem(best);
    m_contents->setFocus();
    showMatch();
}

void HelpWindow::showMatch()
{
    const QString phrase = m_search->text().simplified();
    const QString heading = matchIn(m_browser->topic()).heading.remove(u'`');
    m_browser->moveCursor(QTextCursor::Start);
    for (QTextBlock block = m_browser->document()->begin(); block.isValid(); block = block.next()) {
        if (block.blockFormat().headingLevel() > 0 && block.text() == heading) {
            m_browser->moveCursor(QTextCursor::End); // so that the heading comes to the top
            m_browser->setTextCursor(QTextCursor(block));
            return;
        }
    }
    if (!m_browser->find(phrase, QTextDocument::FindWholeWords) &&
        !m_browser->find(phrase.section(u' ', 0, 0), QTextDocument::FindWholeWords))
        m_browser->find(phrase);
}

void HelpWindow::followPage()
{
    QTreeWidgetItemIterator it(m_contents);
    while (*it && topicOf(*it) != m_browser->topic())
        ++it;
    m_contents->setCurrentItem(*it);
}

} // namespace rollcall
