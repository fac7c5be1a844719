// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/charts/TimeChart.h"

#include "ui/charts/ChartSeries.h"
#include "ui/charts/TimePlot.h"

#include <QApplication>
#include <QChart>
#include <QContextMenuEvent>
#include <QGraphicsLayout>
#include <QHelpEvent>
#include <QMouseEvent>
#include <QToolTip>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

TimeChart::TimeChart(const Theme &theme, QWidget *parent) : QChartView(new QChart, parent), m_theme(theme)
{
    QChart *drawn = chart();
    drawn->setAnimationOptions(QChart::NoAnimation);
    drawn->legend()->hide();
    drawn->setMargins({});
    drawn->layout()->setContentsMargins(0, 0, 0, 0);
    drawn->setBackgroundVisible(false);
    m_plot = new TimePlot(theme, drawn);
    m_bands = new RangeBands(*m_plot, drawn);
    m_series = std::make_unique<ChartSeries>(*drawn, theme);
    setRenderHint(QPainter::Antialiasing);
    setRubberBand(QChartView::NoRubberBand);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::StrongFocus);
    setAcceptDrops(false); // a graphics view would keep dropped files from the window
    viewport()->setAcceptDrops(false);
    setMouseTracking(true);
    viewport()->setMouseTracking(true);
    connect(&theme, &Theme::changed, this, &TimeChart::restyle);
    restyle();
}

TimeChart::~TimeChart() = default;

void TimeChart::setEmbedded()
{
    m_isEmbedded = true;
    m_plot->setPadded(false);
    setFocusPolicy(Qt::NoFocus);
    restyle();
}

void TimeChart::restyle()
{
    setMinimumHeight(m_isEmbedded ? 1 : m_theme.unit(24));
    layOut();
}

/// Qt Charts does not resize its own background if the plot area is set explicitly.
void TimeChart::drawBackground(QPainter *painter, const QRectF &rect)
{
    const Colours &colours = m_theme.colours();
    painter->fillRect(rect, m_isEmbedded ? colours.card : colours.window);
    painter->setRenderHint(QPainter::Antialiasing);
    if (!m_isEmbedded) {
        painter->setPen(QPen(colours.line, 1));
        painter->setBrush(colours.card);
        painter->drawRoundedRect(QRectF(QPointF(), size()).adjusted(0.5, 0.5, -0.5, -0.5), m_theme.unit(),
                                 m_theme.unit());
    }
    m_plot->paintIncidents(*painter);
    painter->setBrush(Qt::NoBrush); // render() passes it on, and Qt Charts would fill dashed lines with it
}

void TimeChart::layOut()
{
    m_plot->setSize(size());
    m_bands->follow();
    m_series->update(*m_plot);
}

void TimeChart::setContent(const ChartContent &content)
{
    if (content == m_plot->content())
        return; // nothing changed; painting is the most expensive part
    const int before = columns();
    m_plot->setContent(content);
    m_bands->follow();
    m_series->update(*m_plot);
    if (columns() != before)
        Q_EMIT columnsChanged();
}

const ChartContent &TimeChart::content() const
{
    return m_plot->content();
}

void TimeChart::setCrosshair(std::optional<qint64> at, std::vector<ChartReading> readings, bool showsValues)
{
    m_plot->setCrosshair(at, std::move(readings), showsValues);
}

int TimeChart::columns() const
{
    return std::max(1, static_cast<int>(m_plot->plot().width()));
}

void TimeChart::resizeEvent(QResizeEvent *event)
{
    QChartView::resizeEvent(event);
    const int before = columns();
    layOut();
    if (columns() != before)
        Q_EMIT columnsChanged();
}

bool TimeChart::isOnThreshold(const QPointF &place) const
{
    return m_plot->isThresholdInSight() && !content().isThresholdFixed && place.x() >= m_plot->plot().left() &&
           place.x() <= m_plot->plot().right() && std::abs(place.y() - m_plot->yOf(*m_plot->shownThreshold())) <= 4;
}

void TimeChart::showCursor(const QPointF &place)
{
    const QRectF plot = m_plot->plot();
    Qt::CursorShape shape = Qt::ArrowCursor;
    if (isOnThreshold(place))
        shape = Qt::SizeVerCursor;
    else if (plot.contains(place))
        shape = Qt::CrossCursor;
    else if (place.y() > plot.bottom())
        shape = Qt::OpenHandCursor;
    viewport()->setCursor(shape);
}

void TimeChart::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return;
    m_pressed = event->position();
    m_pressedAt = m_plot->timeAt(m_pressed.x());
    const QRectF plot = m_plot->plot();
    if (isOnThreshold(m_pressed))
        m_drag = Drag::Threshold;
    else if (plot.contains(m_pressed))
        m_drag = Drag::Zoom;
    else if (m_pressed.y() > plot.bottom())
        m_drag = Drag::Pan;
    if (const int flag = m_plot->eventAt(m_pressed); flag >= 0)
        Q_EMIT crosshairWanted(content().events[static_cast<std::size_t>(flag)].at);
}

void TimeChart::mouseMoveEvent(QMouseEvent *event)
{
    const QPointF place = event->position();
    switch (m_drag) {
    case Drag::None:
        showCursor(place);
        if (m_plot->plot().contains(place))
            Q_EMIT crosshairWanted(m_plot->timeAt(place.x()));
        break;
    case Drag::Zoom:
        Q_EMIT crosshairWanted(std::nullopt);
        m_plot->setBand(std::pair(m_pressedAt, m_plot->timeAt(place.x())));
        break;
    case Drag::Pan: {
        viewport()->setCursor(Qt::ClosedHandCursor);
        Q_EMIT crosshairWanted(std::nullopt);
        const double span = static_cast<double>(content().to - content().from);
        const qint64 by = std::llround((m_pressed.x() - place.x()) / m_plot->plot().width() * span);
        m_pressed = place;
        if (by != 0)
            Q_EMIT panWanted(by);
        break;
    }
    case Drag::Threshold:
        m_plot->setDraggedThreshold(std::max(1, static_cast<int>(std::lround(m_plot->valueAt(std::clamp(
                                                    place.y(), m_plot->plot().top(), m_plot->plot().bottom()))))));
        m_series->updateThreshold(*m_plot);
        break;
    }
}

void TimeChart::mouseReleaseEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return;
    const Drag drag = std::exchange(m_drag, Drag::None);
    m_plot->setBand(std::nullopt);
    const QPointF place = event->position();
    showCursor(place);
    if (drag == Drag::Zoom && std::abs(place.x() - m_pressed.x()) >= QApplication::startDragDistance()) {
        const qint64 at = m_plot->timeAt(place.x());
        Q_EMIT crosshairWanted(std::nullopt);
        Q_EMIT zoomWanted(std::min(at, m_pressedAt), std::max(at, m_pressedAt));
    } else if (drag == Drag::Threshold) {
        const std::optional<int> wanted = m_plot->shownThreshold();
        // The line returns to its old position until the new threshold is applied.
        m_plot->setDraggedThreshold(std::nullopt);
        m_series->updateThreshold(*m_plot);
        if (wanted && wanted != content().threshold)
            Q_EMIT thresholdWanted(*wanted);
    }
}

void TimeChart::mouseDoubleClickEvent(QMouseEvent *event)
{
    m_drag = Drag::None;
    if (event->button() == Qt::LeftButton)
        Q_EMIT backWanted();
}

void TimeChart::contextMenuEvent(QContextMenuEvent *event)
{
    event->accept();
    const QRectF plot = m_plot->plot();
    const bool isInPlot = event->reason() == QContextMenuEvent::Mouse && plot.contains(event->pos());
    const int value = static_cast<int>(std::lround(m_plot->valueAt(event->pos().y())));
    Q_EMIT menuWanted(event->reason() == QContextMenuEvent::Mouse ? event->globalPos()
                                                                  : viewport()->mapToGlobal(plot.center().toPoint()),
                      isInPlot && value > 0 ? std::optional(value) : std::nullopt);
}

void TimeChart::wheelEvent(QWheelEvent *event)
{
    event->ignore(); // let the page scroll
}

void TimeChart::keyPressEvent(QKeyEvent *event)
{
    event->ignore(); // the page handles keys
}

void TimeChart::focusInEvent(QFocusEvent *event)
{
    QChartView::focusInEvent(event);
    m_plot->setFocusShown(event->reason() != Qt::MouseFocusReason);
}

void TimeChart::focusOutEvent(QFocusEvent *event)
{
    QChartView::focusOutEvent(event);
    m_plot->setFocusShown(false);
}

bool TimeChart::viewportEvent(QEvent *event)
{
    if (event->type() == QEvent::Leave && QApplication::activePopupWidget() == nullptr)
        Q_EMIT crosshairWanted(std::nullopt);
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        const int flag = m_plot->eventAt(help->pos());
        if (flag < 0) {
            QToolTip::hideText();
        } else {
            const HistoryEvent &shown = content().events[static_cast<std::size_t>(flag)];
            QToolTip::showText(help->globalPos(),
                               u"<qt>" % trends::momentText(shown.at) % u"<br>" %
                                   trends::eventText(shown).toHtmlEscaped() % u"</qt>",
                               viewport());
        }
        return true;
    }
    return QChartView::viewportEvent(event);
}

} // namespace rollcall
