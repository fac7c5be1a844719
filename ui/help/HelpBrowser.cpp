// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/help/HelpBrowser.h"

#include <QEvent>
#include <QRegularExpression>
#include <QTextBlock>
#include <QTextTable>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString anchorOf(const QString &heading)
{
    static const QRegularExpression Punctuation(uR"([^\w\- ])"_s);
    return heading.toLower().remove(Punctuation).replace(u' ', u'-');
}

void typesetLetters(const QTextBlock &block, const QWidget &view)
{
    const bool isHeading = block.blockFormat().headingLevel() > 0;
    for (const QTextLayout::FormatRange &range : block.textFormats()) {
        QTextCharFormat format = range.format;
        format.clearProperty(QTextFormat::FontPointSize); // code would ignore the user's text size
        if (!format.anchorHref().isEmpty()) {
            format.setForeground(view.palette().link());
            format.setFontUnderline(true);
        }
        if (isHeading) {
            format.setProperty(QTextFormat::FontSizeAdjustment, std::max(0, 3 - block.blockFormat().headingLevel()));
            format.setAnchor(true);
            format.setAnchorNames({anchorOf(block.text())});
        }
        QTextCursor cursor(block);
        cursor.setPosition(block.position() + range.start);
        cursor.setPosition(cursor.position() + range.length, QTextCursor::KeepAnchor);
        cursor.setCharFormat(format);
    }
}

} // namespace

HelpBrowser::HelpBrowser(QWidget *parent) : QTextBrowser(parent)
{
    setOpenExternalLinks(true);
    // A text cursor lets a screen reader go line by line.
    setTextInteractionFlags(Qt::TextBrowserInteraction | Qt::TextSelectableByKeyboard);
    connect(this, &QTextBrowser::sourceChanged, this, [this](const QUrl &url) {
        m_topic = url.fileName().section(u'.', 0, 0);
        typeset();
        setAccessibleName(document()->firstBlock().text());
        scrollToAnchor(url.fragment());
    });
}

void HelpBrowser::setTopic(const QString &topic)
{
    setSource(QUrl(u"qrc:/help/%1.md"_s.arg(topic)));
}

void HelpBrowser::changeEvent(QEvent *event)
{
    QTextBrowser::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        typeset();
}

void HelpBrowser::typeset()
{
    const double line = fontMetrics().height();
    QTextCursor edit(document());
    edit.beginEditBlock();
    document()->setDocumentMargin(line);
    document()->setIndentWidth(1.6 * line);
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        QTextBlockFormat format = block.blockFormat();
        if (format.hasProperty(QTextFormat::BlockCodeLanguage)) {
            format.setNonBreakableLines(false);
            format.setBackground(palette().window());
        } else if (format.headingLevel() > 0) {
            format.setTopMargin(1.2 * line);
            format.setBottomMargin(line / 2);
        } else {
            format.setLineHeight(120, QTextBlockFormat::ProportionalHeight);
        }
        QTextCursor(block).setBlockFormat(format);
        typesetLetters(block, *this);
    }
    for (QTextFrame *frame : document()->rootFrame()->childFrames()) {
        if (auto *table = qobject_cast<QTextTable *>(frame)) {
            QTextTableFormat format = table->format();
            format.setBorderCollapse(true);
            format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
            format.setBorderBrush(palette().mid());
            format.setCellPadding(line / 4);
            table->setFormat(format);
        }
    }
    edit.endEditBlock();
}

} // namespace rollcall
