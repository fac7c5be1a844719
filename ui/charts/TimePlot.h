// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/charts/ChartContent.h"
#include "ui/theme/Theme.h"

#include <QGraphicsItem>
#include <span>

namespace rollcall {

/// The layout of a chart, and everything painted above the lines of Qt Charts: title, events, restarts, crosshair and
/// line names. RangeBands paints below the lines.
class TimePlot final : public QGraphicsItem
{
public:
    TimePlot(const Theme &theme, QGraphicsItem *parent);

    QRectF boundingRect() const override { return QRectF(QPointF(), m_size); }
    void paint(QPainter *painter, const QStyleOptionGraphicsItem *option, QWidget *widget) override;

    /// The size of the whole chart.
    void setSize(const QSizeF &size);
    void setContent(const ChartContent &content);
    const Colours &colours() const { return m_theme.colours(); }
    const ChartContent &content() const { return m_content; }
    void setCrosshair(std::optional<qint64> at, std::vector<ChartReading> readings, bool showsValues);
    std::optional<qint64> crosshair() const { return m_crosshair; }
    /// The range selected while dragging for a zoom.
    void setBand(std::optional<std::pair<qint64, qint64>> band);
    /// The threshold while it is being dragged; nullopt: use that of the content.
    void setDraggedThreshold(std::optional<int> threshold);
    std::optional<int> shownThreshold() const { return m_dragged ? m_dragged : m_content.threshold; }
    bool isThresholdDragged() const { return m_dragged.has_value(); }
    void setFocusShown(bool isShown);
    /// Whether it keeps the distance of a card to its edges.
    void setPadded(bool isPadded) { m_isPadded = isPadded; }
    /// For the background, below the grid.
    void paintIncidents(QPainter &painter) const;

    /// The area for the lines.
    QRectF plot() const { return m_plot; }
    double xOf(qint64 at) const;
    double yOf(double value) const;
    qint64 timeAt(double x) const;
    double valueAt(double y) const;
    double low() const { return m_low; }
    double high() const { return m_high; }
    /// Evenly spaced from low() to high().
    const std::vector<double> &valueTicks() const { return m_ticks; }
    /// As many round local times as fit.
    std::vector<qint64> timeTicks() const;
    /// The points within the range, plus the nearest one on either side, to which the line continues.
    std::span<const SeriesPoint> pointsInSight(const ChartLine &line) const;
    /// Whether the threshold is within the drawn range of values.
    bool isThresholdInSight() const;
    /// The event whose mark is at this position, or -1.
    int eventAt(const QPointF &place) const;

private:
    double padding() const { return m_isPadded ? m_theme.unit(2) : 0; }
    void layOut();
    void findValues();
    void paintRestarts(QPainter &painter, const ChartLine &line) const;
    void paintForecasts(QPainter &painter) const;
    void paintEvents(QPainter &painter) const;
    void paintCrosshair(QPainter &painter) const;
    void paintReadings(QPainter &painter, double x) const;

    const Theme &m_theme;
    QSizeF m_size;
    QRectF m_plot;
    ChartContent m_content;
    double m_low = 0;
    double m_high = 1;
    std::vector<double> m_ticks;
    std::optional<qint64> m_crosshair;
    std::vector<ChartReading> m_readings;
    std::optional<std::pair<qint64, qint64>> m_band;
    std::optional<int> m_dragged;
    bool m_showsValues = true;
    bool m_hasFocus = false;
    bool m_isPadded = true;
};

/// Bars from the lowest to the highest value of each point, below the lines, so that no spike is lost. An area series
/// of Qt Charts takes over half a second for this. Also paints the muted lines, which may be a thousand.
class RangeBands final : public QGraphicsItem
{
public:
    /// `plot` must outlive this object.
    RangeBands(const TimePlot &plot, QGraphicsItem *parent);

    /// Call after the plot's content or size has changed.
    void follow();
    QRectF boundingRect() const override { return QRectF(QPointF(), m_size); }
    void paint(QPainter *painter, const QStyleOptionGraphicsItem *option, QWidget *widget) override;

private:
    void paintBands(QPainter &painter, bool ofMuted) const;
    void paintMuted(QPainter &painter, const ChartLine &line) const;

    const TimePlot &m_plot;
    QSizeF m_size;
};

} // namespace rollcall
