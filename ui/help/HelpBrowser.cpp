// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/help/HelpBrowser.h"

#include "base/ManualPlace.h"
#include "ui/theme/Theme.h"

#include <QPainter>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextTable>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Invalid unless the block is a picture.
QTextImageFormat pictureOf(const QTextBlock &block)
{
    return block.length() > 1 ? block.begin().fragment().charFormat().toImageFormat() : QTextFormat().toImageFormat();
}

/// Qt does not pass a picture's description to screen readers, so it becomes a caption.
void addCaption(const QTextBlock &block)
{
    const QString description = pictureOf(block).stringProperty(QTextFormat::ImageAltText);
    if (block.next().text() == description)
        return;
    QTextCursor cursor(block);
    cursor.movePosition(QTextCursor::EndOfBlock);
    cursor.insertBlock(block.blockFormat(), {});
    cursor.insertText(description, {});
}

/// Scaled here, because the document would do it without smoothing.
QImage framedPicture(const QString &link, int width, const QColor &line)
{
    QImage image = QImage(u":/help/"_s + link)
                       .convertToFormat(QImage::Format_RGB32)
                       .scaledToWidth(width, Qt::SmoothTransformation);
    if (!image.isNull()) {
        QPainter painter(&image);
        painter.setPen(line);
        painter.drawRect(image.rect().adjusted(0, 0, -1, -1));
    }
    return image;
}

void typesetLetters(const QTextBlock &block, const Theme &theme)
{
    const int level = block.blockFormat().headingLevel();
    const QFont mono = theme.font(Theme::Text::Mono);
    for (const QTextLayout::FormatRange &range : block.textFormats()) {
        QTextCharFormat format = range.format;
        if (level == 0 && (format.fontFixedPitch() || format.hasProperty(QTextFormat::FontFamilies)))
            format.setFont(mono);
        if (pictureOf(block.previous()).isValid())
            format.setForeground(theme.colours().secondary);
        if (!format.anchorHref().isEmpty()) {
            format.setForeground(theme.colours().accent);
            format.setFontUnderline(true);
        }
        if (level > 0) {
            using enum Theme::Text;
            format.clearProperty(QTextFormat::FontSizeAdjustment);
            format.setFont(theme.font(level == 1 ? Display : level == 2 ? Heading : Title, true));
            format.setAnchor(true);
            format.setAnchorNames({ManualPlace::anchorOf(block.text())});
        }
        QTextCursor cursor(block);
        cursor.setPosition(block.position() + range.start);
        cursor.setPosition(cursor.position() + range.length, QTextCursor::KeepAnchor);
        cursor.setCharFormat(format);
    }
}

} // namespace

HelpBrowser::HelpBrowser(const Theme &theme, QWidget *parent) : QTextBrowser(parent), m_theme(theme)
{
    setFrameShape(QFrame::NoFrame);
    setOpenExternalLinks(true);
    // A text cursor lets a screen reader go line by line.
    setTextInteractionFlags(Qt::TextBrowserInteraction | Qt::TextSelectableByKeyboard);
    connect(&theme, &Theme::changed, this, &HelpBrowser::typeset);
    connect(this, &QTextBrowser::sourceChanged, this, [this](const QUrl &url) {
        m_topic = url.fileName().section(u'.', 0, 0);
        typeset();
        setAccessibleName(document()->firstBlock().text());
        scrollToAnchor(url.fragment());
    });
}

void HelpBrowser::setTopic(const QString &topic)
{
    const ManualPlace place = ManualPlace::of(topic);
    QUrl url(u"qrc:/help/%1"_s.arg(place.file));
    if (!place.anchor.isEmpty())
        url.setFragment(place.anchor);
    setSource(url);
}

QVariant HelpBrowser::loadResource(int type, const QUrl &name)
{
    // Until typeset(). Otherwise Qt lays a table out again for each piece of text that it imports.
    if (type == QTextDocument::MarkdownResource)
        document()->setLayoutEnabled(false);
    return QTextBrowser::loadResource(type, name);
}

void HelpBrowser::resizeEvent(QResizeEvent *event)
{
    QTextBrowser::resizeEvent(event);
    fitToWidth();
}

void HelpBrowser::fitToWidth()
{
    // Always leaves room for the scroll bar, or a picture could make it come and go for ever.
    const int margin = m_theme.padding();
    const int room = std::max(1, width() - verticalScrollBar()->sizeHint().width() - 2 * margin);
    const int wanted = std::min(room, m_theme.proseWidth());
    QTextFrameFormat page = document()->rootFrame()->frameFormat();
    page.setMargin(margin);
    page.setRightMargin(margin + room - wanted);
    if (page != document()->rootFrame()->frameFormat())
        document()->rootFrame()->setFrameFormat(page);
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        QTextImageFormat picture = pictureOf(block);
        if (!picture.isValid() || qRound(picture.width()) == wanted)
            continue;
        const QImage image =
            framedPicture(picture.name(), qRound(wanted * devicePixelRatioF()), m_theme.colours().line);
        document()->addResource(QTextDocument::ImageResource, document()->baseUrl().resolved(QUrl(picture.name())),
                                image);
        picture.setWidth(wanted);
        picture.setHeight(image.height() / devicePixelRatioF());
        QTextCursor cursor(block);
        cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::KeepAnchor);
        cursor.setCharFormat(picture);
    }
}

void HelpBrowser::typeset()
{
    const double line = QFontMetrics(m_theme.font(Theme::Text::Body)).height();
    QTextCursor edit(document());
    edit.beginEditBlock();
    document()->setIndentWidth(1.6 * line);
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        if (pictureOf(block).isValid()) {
            addCaption(block);
            continue;
        }
        QTextBlockFormat format = block.blockFormat();
        if (format.hasProperty(QTextFormat::BlockCodeLanguage)) {
            format.setNonBreakableLines(false);
            format.setBackground(m_theme.colours().window);
        } else if (format.headingLevel() > 0) {
            format.setTopMargin(1.2 * line);
            format.setBottomMargin(line / 2);
        } else {
            format.setLineHeight(120, QTextBlockFormat::ProportionalHeight);
        }
        QTextCursor(block).setBlockFormat(format);
        typesetLetters(block, m_theme);
    }
    for (QTextFrame *frame : document()->rootFrame()->childFrames()) {
        if (auto *table = qobject_cast<QTextTable *>(frame)) {
            QTextTableFormat format = table->format();
            format.setBorderCollapse(true);
            format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
            format.setBorderBrush(m_theme.colours().line);
            format.setCellPadding(line / 4);
            table->setFormat(format);
        }
    }
    edit.endEditBlock();
    fitToWidth();
    document()->setLayoutEnabled(true);
}

} // namespace rollcall
