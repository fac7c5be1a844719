// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/Chip.h"

#include <QPainter>

namespace rollcall {

QSize chipSize(const Theme &theme, const QString &text)
{
    const QFontMetrics metrics(theme.font(Theme::Text::Small, true));
    return {metrics.horizontalAdvance(text) + theme.unit(1.5), metrics.height() + theme.unit(0.5)};
}

void paintChip(QPainter &painter, const QRect &rect, const Theme &theme, const QString &text, Tone tone)
{
    if (text.isEmpty())
        return;
    const Colours &colours = theme.colours();
    const QSize size = chipSize(theme, text);
    const QRectF plate(QPoint(rect.left(), rect.top() + (rect.height() - size.height()) / 2), size);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(colours.kind == Colours::Kind::HighContrast ? colours.ink(tone) : colours.tint(tone));
    painter.setBrush(colours.tint(tone));
    painter.drawRoundedRect(plate.adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    painter.setPen(colours.ink(tone));
    painter.setFont(theme.font(Theme::Text::Small, true));
    painter.drawText(plate, Qt::AlignCenter | Qt::TextSingleLine, text);
    painter.restore();
}

} // namespace rollcall
