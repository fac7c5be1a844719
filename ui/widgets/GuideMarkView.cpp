// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/GuideMarkView.h"

#include "ui/models/Words.h"
#include "ui/theme/StateShape.h"

#include <QFontMetrics>
#include <QPainter>

namespace rollcall {

namespace {

struct Look
{
    Shape shape;
    QColor colour;
};

Look lookOf(GuideMark mark, const Colours &colours)
{
    switch (mark) {
    case GuideMark::Good:
        return {Shape::Disc, colours.ok};
    case GuideMark::Waiting:
        return {Shape::Diamond, colours.info};
    case GuideMark::None:
    case GuideMark::Unknown:
        return {Shape::Ring, colours.unknown};
    case GuideMark::Warning:
        return {Shape::Triangle, colours.warning};
    case GuideMark::Bad:
        return {Shape::Octagon, colours.critical};
    }
    return {Shape::Ring, colours.unknown};
}

} // namespace

QPixmap guideMarkPixmap(GuideMark mark, const Colours &colours, int size, double devicePixelRatio)
{
    if (mark == GuideMark::None)
        return {};
    const Look look = lookOf(mark, colours);
    return shapePixmap(look.shape, look.colour, colours.window, size, devicePixelRatio);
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

void GuideMarkView::setMark(GuideMark mark)
{
    if (mark == m_mark)
        return;
    m_mark = mark;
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
    const Look look = lookOf(m_mark, m_theme.colours());
    const double inset = width() * 0.08;
    paintShape(painter, QRectF(rect()).adjusted(inset, inset, -inset, -inset), look.shape, look.colour,
               m_theme.colours().window);
}

} // namespace rollcall
