// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/BarStripView.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>
#include <array>

namespace rollcall {

BarStripView::BarStripView(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(&theme, &Theme::changed, this, &QWidget::updateGeometry);
}

void BarStripView::setStrip(const BarStrip &strip)
{
    m_bars = strip.bars;
    QStringList notable;
    for (const BarStrip::Bar &bar : m_bars) {
        if (bar.mark > BarStrip::Mark::Good)
            notable += bar.text;
    }
    setAccessibleName(strip.name);
    setAccessibleDescription(notable.join(u'\n'));
    update();
}

bool BarStripView::event(QEvent *event)
{
    if (event->type() != QEvent::ToolTip || m_bars.empty())
        return QWidget::event(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    const std::size_t bar = std::size_t(std::max(0, help->x())) * m_bars.size() / std::size_t(std::max(1, width()));
    QToolTip::showText(help->globalPos(), m_bars[std::min(bar, m_bars.size() - 1)].text, this);
    return true;
}

void BarStripView::paintEvent(QPaintEvent *)
{
    const Colours &colours = m_theme.colours();
    QColor good = colours.okShape;
    good.setAlphaF(0.6F);
    const std::array fills{colours.line,    good, colours.secondary, colours.accent, colours.warningShape,
                           colours.critical};
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(m_theme.font(Theme::Text::Small, true));
    const double pitch = width() / std::max(1.0, double(m_bars.size()));
    QRectF rect(0, 0, pitch - std::min(3.0, pitch / 4), height());
    for (const BarStrip::Bar &bar : m_bars) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(colours.line);
        painter.drawRoundedRect(rect, 2, 2);
        painter.setBrush(fills.at(std::size_t(bar.mark)));
        painter.drawRoundedRect(rect.adjusted(0, bar.isPartial ? rect.height() / 2 : 0, 0, 0), 2, 2);
        painter.setPen(bar.mark == BarStrip::Mark::Degraded ? QColor(Qt::black) : colours.card);
        painter.drawText(rect, Qt::AlignCenter, bar.sign());
        rect.translate(pitch, 0);
    }
}

} // namespace rollcall
