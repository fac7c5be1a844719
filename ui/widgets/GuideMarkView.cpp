// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/GuideMarkView.h"

#include "ui/models/Words.h"
#include "ui/theme/StateShape.h"

#include <QFontMetrics>
#include <QPainter>

namespace rollcall {

Tone guideTone(GuideMark mark)
{
    switch (mark) {
    case GuideMark::None:
        break;
    case GuideMark::Good:
        return Tone::Ok;
    case GuideMark::Waiting:
        return Tone::Accent;
    case GuideMark::Unknown:
        return Tone::Unknown;
    case GuideMark::Warning:
        return Tone::Warning;
    case GuideMark::Bad:
        return Tone::Critical;
    }
    return Tone::Neutral;
}

QString guideMarkWord(GuideMark mark)
{
    switch (mark) {
    case GuideMark::None:
        break;
    case GuideMark::Good:
        return words::stateWord(State::Ok);
    case GuideMark::Waiting:
        return GuideMarkView::tr("Waiting");
    case GuideMark::Unknown:
        return words::stateWord(State::Unknown);
    case GuideMark::Warning:
        return words::stateWord(State::Warning);
    case GuideMark::Bad:
        return words::stateWord(State::Critical);
    }
    return {};
}

GuideMarkView::GuideMarkView(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(&theme, &Theme::changed, this, [this] {
        updateGeometry();
        update();
    });
}

void GuideMarkView::setMark(GuideMark mark, bool isGoal)
{
    const Tone tone = isGoal && mark == GuideMark::Waiting ? Tone::Neutral : guideTone(mark);
    if (mark == m_mark && tone == m_tone)
        return;
    m_mark = mark;
    m_tone = tone;
    setAccessibleName(guideMarkWord(mark));
    update();
}

QSize GuideMarkView::sizeHint() const
{
    const int side = QFontMetrics(m_theme.font(Theme::Text::Body, true)).height();
    return {side, side};
}

void GuideMarkView::paintEvent(QPaintEvent *)
{
    if (m_mark == GuideMark::None)
        return;
    QPainter painter(this);
    paintMark(painter, QRectF(rect()).adjusted(1, 1, -1, -1), m_tone, m_theme.colours());
}

} // namespace rollcall
