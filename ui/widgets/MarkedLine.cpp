// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/MarkedLine.h"

#include "ui/models/Words.h"
#include "ui/theme/StateShape.h"

#include <QEvent>
#include <QPainter>

namespace rollcall {

MarkedLine::MarkedLine(const Theme &theme, Tone mark, const QString &text, QWidget *parent)
    : Label(theme, Role::Body, text, parent), m_colours(theme.colours()), m_mark(Tone::Neutral)
{
    setAlignment(Qt::AlignLeft | Qt::AlignTop);
    setMark(mark);
    makeRoom();
}

void MarkedLine::setMark(Tone mark)
{
    if (std::exchange(m_mark, mark) == mark)
        return;
    QString word;
    for (const State state : {State::Ok, State::Unknown, State::Warning, State::Critical}) {
        if (toneOf(state) == mark)
            word = words::stateWord(state);
    }
    setAccessibleDescription(word);
    update();
}

void MarkedLine::makeRoom()
{
    setContentsMargins(fontMetrics().height() * 11 / 8, 0, 0, 0);
}

void MarkedLine::changeEvent(QEvent *event)
{
    Label::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        makeRoom();
}

void MarkedLine::paintEvent(QPaintEvent *event)
{
    Label::paintEvent(event);
    const int side = fontMetrics().height() - 2;
    const int top = alignment().testFlag(Qt::AlignTop) ? 0 : (height() - heightForWidth(width())) / 2;
    QPainter painter(this);
    paintMark(painter, QRectF(0, top + 1, side, side), m_mark, m_colours);
}

} // namespace rollcall
