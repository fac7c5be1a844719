// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/CodeBlock.h"

#include "ui/widgets/ButtonRole.h"

#include <QEvent>
#include <QMimeData>
#include <QPainter>
#include <QTextBlock>
#include <QTextCursor>
#include <QtMath>

namespace rollcall {

namespace {

/// Replaces spaces by line breaks. Qt's own wrapping would also break after the hyphen of an option.
QString brokenAtSpaces(const QString &code, const QFontMetricsF &metrics, int room)
{
    const qreal space = metrics.horizontalAdvance(u' ');
    QString text;
    qreal used = 0;
    for (const QString &word : code.split(u' ')) {
        const qreal start = metrics.horizontalAdvance(word.left(word.indexOf(u'\n')));
        if (!text.isEmpty() && used + start > room - 2) {
            text.back() = u'\n';
            used = 0;
        }
        text += word + u' ';
        const qsizetype lastBreak = word.lastIndexOf(u'\n');
        used = space + (lastBreak < 0 ? used + start : metrics.horizontalAdvance(word.mid(lastBreak + 1)));
    }
    return text.chopped(1);
}

} // namespace

CodeBlock::CodeBlock(const Theme &theme, const QString &code, QWidget *parent)
    : QTextEdit(parent), m_theme(theme), m_code(code)
{
    setObjectName(QStringLiteral("command"));
    setAccessibleName(code);
    setReadOnly(true);
    setUndoRedoEnabled(false);
    setFocusPolicy(Qt::ClickFocus);
    setFrameShape(NoFrame);
    setWordWrapMode(QTextOption::WrapAnywhere);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setAutoFillBackground(false);
    document()->setDocumentMargin(0);
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    connect(&theme, &Theme::changed, this, &CodeBlock::restyle);
    restyle();
}

void CodeBlock::setCode(const QString &code)
{
    if (code == m_code)
        return;
    if (accessibleName() == m_code)
        setAccessibleName(code);
    m_code = code;
    restyle();
}

void CodeBlock::setPrompt(const QString &prompt, Tone tone)
{
    const QString spaced = prompt.isEmpty() ? prompt : QString(prompt + u' ');
    if (spaced == m_prompt && tone == m_tone)
        return;
    m_prompt = spaced;
    m_tone = tone;
    restyle();
}

void CodeBlock::showDiffs()
{
    m_showsDiffs = true;
    restyle();
}

QPushButton *CodeBlock::addCopyButton(const QString &accessibleName)
{
    m_copy = newButton(tr("Copy"), QStringLiteral("copyCommand"), ButtonRole::Link, this);
    m_copy->setAccessibleName(accessibleName);
    m_copy->show();
    connect(m_copy, &QPushButton::clicked, this, [this] { Q_EMIT copyWanted(m_code); });
    restyle();
    return m_copy;
}

QSize CodeBlock::sizeHint() const
{
    return QSize(0, fontMetrics().height()).grownBy(viewportMargins());
}

int CodeBlock::roomIn(int width) const
{
    return std::max(m_theme.unit(4), width - viewportMargins().left() - viewportMargins().right());
}

int CodeBlock::heightForWidth(int width) const
{
    int &height = m_heights[width];
    if (height > 0)
        return height;
    QTextDocument text;
    text.setDefaultFont(font());
    text.setDocumentMargin(0);
    text.setDefaultTextOption(document()->defaultTextOption());
    text.setPlainText(brokenAtSpaces(m_prompt + m_code, QFontMetricsF(font()), roomIn(width)));
    text.setTextWidth(roomIn(width));
    height = qCeil(text.size().height()) + 2 * viewportMargins().top();
    return height;
}

void CodeBlock::restyle()
{
    setFont(m_theme.font(Theme::Text::Mono));
    if (m_copy) {
        m_copy->setFont(m_theme.font(Theme::Text::Caption));
        m_copy->resize(m_copy->sizeHint());
        m_copy->setAccessibleDescription(m_prompt + m_code);
    }
    const int side = m_theme.unit(1.25);
    setViewportMargins(side, m_theme.unit(), side + (m_copy ? m_copy->width() : 0), m_theme.unit());
    m_heights.clear();
    clear();
    fill();
    updateGeometry();
}

void CodeBlock::fill()
{
    if (m_copy)
        m_copy->move(width() - m_copy->width() - m_theme.unit(0.75), m_theme.unit() - 2);
    const QString text = brokenAtSpaces(m_prompt + m_code, QFontMetricsF(font()), roomIn(width()));
    if (text == toPlainText())
        return;
    QTextCharFormat prompt;
    prompt.setForeground(m_theme.colours().ink(m_tone));
    clear();
    QTextCursor writer(document());
    writer.insertText(text.left(m_prompt.size()), prompt);
    writer.insertText(text.mid(m_prompt.size()), QTextCharFormat());
    for (QTextBlock line = document()->begin(); m_showsDiffs && line.isValid(); line = line.next()) {
        if (!line.text().startsWith(u"- ") && !line.text().startsWith(u"+ "))
            continue;
        QTextCharFormat changed;
        changed.setForeground(m_theme.colours().ink(line.text().startsWith(u'-') ? Tone::Critical : Tone::Ok));
        QTextCursor whole(line);
        whole.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
        whole.mergeCharFormat(changed);
    }
    moveCursor(QTextCursor::Start);
}

/// paintEvent() only covers the viewport.
bool CodeBlock::event(QEvent *event)
{
    if (event->type() != QEvent::Paint)
        return QTextEdit::event(event);
    const Colours &colours = m_theme.colours();
    const bool isOutlined = colours.kind == Colours::Kind::HighContrast || window()->inherits("QDialog");
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() ? colours.accent : isOutlined ? colours.line : colours.window);
    painter.setBrush(colours.window);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), Theme::ControlRadius, Theme::ControlRadius);
    return true;
}

void CodeBlock::resizeEvent(QResizeEvent *event)
{
    QTextEdit::resizeEvent(event);
    fill();
}

QMimeData *CodeBlock::createMimeDataFromSelection() const
{
    const auto inCode = [this](int position) { return std::max<qsizetype>(0, position - m_prompt.size()); };
    auto *copied = new QMimeData;
    copied->setText(m_code.left(inCode(textCursor().selectionEnd())).mid(inCode(textCursor().selectionStart())));
    return copied;
}

} // namespace rollcall
