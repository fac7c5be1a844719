// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/logs/LogEntryCard.h"
#include "ui/widgets/ButtonRole.h"
#include <QBoxLayout>
#include <QTextTable>

using namespace Qt::StringLiterals;

namespace rollcall {

LogEntryCard::LogEntryCard(const Theme &theme, QWidget *parent)
    : Card(theme, {}, parent),
      m_theme(theme),
      m_text(makePane(u"logDetails"_s, tr("The selected entry"))),
      m_fields(makePane(u"logFields"_s, tr("Fields"))),
      m_links(new QHBoxLayout)
{
    auto *columns = new QHBoxLayout;
    auto *left = new QVBoxLayout;
    body()->addLayout(columns);
    columns->setSpacing(theme.padding());
    columns->addLayout(left, 3);
    columns->addWidget(m_fields, 2);
    left->setSpacing(theme.unit(0.5));
    left->addWidget(m_text, 1);
    left->addLayout(m_links);
    m_links->setSpacing(theme.padding());
    m_links->addStretch();
    const auto limit = [this] { setMaximumHeight(m_theme.unit(28)); };
    limit();
    connect(&theme, &Theme::changed, this, limit);
    connect(&theme, &Theme::changed, this, &LogEntryCard::writeText);
    connect(&theme, &Theme::changed, this, &LogEntryCard::writeFields);
}

QTextEdit *LogEntryCard::makePane(const QString &name, const QString &accessibleName)
{
    auto *pane = new QTextEdit(this);
    pane->setObjectName(name);
    pane->setAccessibleName(accessibleName);
    pane->setReadOnly(true);
    pane->setUndoRedoEnabled(false);
    pane->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    pane->setTabChangesFocus(true);
    pane->setFrameShape(QFrame::NoFrame);
    pane->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    pane->setMinimumHeight(m_theme.unit(7));
    pane->document()->setDocumentMargin(0);
    return pane;
}

QPushButton *LogEntryCard::addLink(const QString &text, const QString &name)
{
    QPushButton *link = newButton(text, name, ButtonRole::Link, this);
    m_links->insertWidget(m_links->count() - 1, link);
    return link;
}

void LogEntryCard::setDetails(LogDetails details)
{
    if (details == m_details)
        return;
    m_details = std::move(details);
    writeText();
    writeFields();
}

QTextCharFormat LogEntryCard::format(Theme::Text text, bool isMuted) const
{
    QTextCharFormat format;
    format.setFont(m_theme.font(text, text == Theme::Text::Title));
    format.setForeground(isMuted ? m_theme.colours().secondary : m_theme.colours().text);
    return format;
}

void LogEntryCard::writeText()
{
    m_text->clear();
    QTextCursor cursor(m_text->document());
    QTextBlockFormat block;
    block.setBottomMargin(m_theme.unit(0.5));
    cursor.beginEditBlock();
    cursor.setBlockFormat(block);
    if (!m_details.meaning.isEmpty())
        cursor.insertText(m_details.meaning + u'\n', format(Theme::Text::Title));
    if (!m_details.advice.isEmpty())
        cursor.insertText(m_details.advice + u'\n', format(Theme::Text::Body));
    cursor.setBlockFormat({});
    cursor.insertText(m_details.message, format(Theme::Text::Mono));
    cursor.endEditBlock();
    m_text->moveCursor(QTextCursor::Start);
}

void LogEntryCard::writeFields()
{
    m_fields->clear();
    if (m_details.fields.empty())
        return;
    QTextTableFormat frame;
    frame.setBorder(0);
    frame.setBorderCollapse(true);
    frame.setCellPadding(m_theme.unit(0.75));
    frame.setColumnWidthConstraints(
        {QTextLength(QTextLength::PercentageLength, 30), QTextLength(QTextLength::PercentageLength, 70)});
    QTextTableCellFormat ruled;
    ruled.setTopBorder(1);
    ruled.setTopBorderStyle(QTextFrameFormat::BorderStyle_Solid);
    ruled.setTopBorderBrush(m_theme.colours().line);
    QTextCursor cursor(m_fields->document());
    cursor.beginEditBlock();
    const QTextTable *table = cursor.insertTable(int(m_details.fields.size()), 2, frame);
    int row = 0;
    for (const auto &[key, value] : m_details.fields) {
        for (int column = 0; row > 0 && column < 2; ++column)
            table->cellAt(row, column).setFormat(ruled);
        table->cellAt(row, 0).firstCursorPosition().insertText(key, format(Theme::Text::Body, true));
        table->cellAt(row++, 1).firstCursorPosition().insertText(value, format(Theme::Text::Mono));
    }
    cursor.endEditBlock();
    m_fields->moveCursor(QTextCursor::Start);
}

} // namespace rollcall
