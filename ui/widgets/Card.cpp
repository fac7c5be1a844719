// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/Card.h"

#include "ui/widgets/Label.h"

#include <QBoxLayout>
#include <QPainter>

namespace rollcall {

void paintCard(QPainter &painter, const QRectF &rect, const Colours &colours, Tone tone, int radius)
{
    const bool isTinted = tone == Tone::Accent || tone == Tone::Warning || tone == Tone::Critical;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(isTinted ? colours.shape(tone) : colours.line);
    painter.setBrush(isTinted ? colours.tint(tone) : colours.card);
    painter.drawRoundedRect(rect.adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    painter.restore();
}

Card::Card(const Theme &theme, const QString &title, QWidget *parent)
    : QWidget(parent),
      m_theme(theme),
      m_title(new Label(theme, Label::Role::Title, {}, this)),
      m_caption(new Label(theme, Label::Role::Muted, {}, this)),
      m_head(new QHBoxLayout),
      m_body(new QVBoxLayout)
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(m_head);
    column->addLayout(m_body, 1);
    m_head->addWidget(m_title);
    m_head->addWidget(m_caption);
    m_head->addStretch(1);
    m_head->setSpacing(theme.unit());
    m_body->setSpacing(theme.unit());
    m_caption->hide();
    m_title->setTextOrHide(title);
    setAccessibleName(title);
    connect(&theme, &Theme::changed, this, &Card::arrange);
    arrange();
}

void Card::setTitle(const QString &title)
{
    if (title == m_title->text())
        return;
    m_title->setTextOrHide(title);
    setAccessibleName(title);
    arrange();
}

void Card::setCaption(const QString &caption)
{
    m_caption->setTextOrHide(caption);
    arrange();
}

void Card::addHeadWidget(QWidget *widget)
{
    m_head->addWidget(widget);
    m_hasHeadWidgets = true;
    arrange();
}

void Card::setFlush(bool isFlush)
{
    m_isFlush = isFlush;
    arrange();
}

void Card::setTone(Tone tone)
{
    if (std::exchange(m_tone, tone) != tone)
        update();
}

void Card::arrange()
{
    const bool hasHead = m_hasHeadWidgets || !m_title->text().isEmpty() || !m_caption->text().isEmpty();
    const int padding = m_theme.padding();
    const int side = m_isFlush ? m_theme.unit(0.75) : padding;
    const int end = m_theme.unit(m_isFlush ? 0.5 : 1.75);
    m_head->setContentsMargins(hasHead ? QMargins(padding, m_theme.unit(1.75), padding, m_theme.unit()) : QMargins());
    m_body->setContentsMargins(side, hasHead ? 0 : end, side, end);
}

void Card::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    paintCard(painter, rect(), m_theme.colours(), m_tone);
}

} // namespace rollcall
