// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/charts/ChartContent.h"
#include "ui/theme/Theme.h"

#include <QChartView>
#include <memory>

namespace rollcall {

class ChartSeries;
class RangeBands;
class TimePlot;

/// One metric of all nodes over time. Dragging in the plot requests a zoom, a double-click zooms back, dragging below
/// the plot pans, and dragging the threshold moves it. The chart only emits signals; its owner applies the changes.
class TimeChart final : public QChartView
{
    Q_OBJECT

public:
    explicit TimeChart(const Theme &theme, QWidget *parent = nullptr);
    ~TimeChart() override;

    /// For use inside a card: without a frame and a minimum height, and no tab stop.
    void setEmbedded();
    void setContent(const ChartContent &content);
    const ChartContent &content() const;
    void setCrosshair(std::optional<qint64> at, std::vector<ChartReading> readings, bool showsValues = true);
    const TimePlot &plot() const { return *m_plot; }
    /// The length of the time axis in pixels.
    int columns() const;

Q_SIGNALS:
    void zoomWanted(qint64 from, qint64 to);
    void backWanted();
    /// Shift by this many milliseconds; positive values move towards the present.
    void panWanted(qint64 by);
    void crosshairWanted(std::optional<qint64> at);
    void thresholdWanted(int threshold);
    void columnsChanged();
    /// `place` is in screen coordinates. `value` is the one under the mouse, if the menu was opened there.
    void menuWanted(const QPoint &place, std::optional<int> value);

protected:
    void drawBackground(QPainter *painter, const QRectF &rect) override;
    void resizeEvent(QResizeEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    bool viewportEvent(QEvent *event) override;

private:
    enum class Drag { None, Zoom, Pan, Threshold };
    bool isOnThreshold(const QPointF &place) const;
    void restyle();
    void layOut();
    void showCursor(const QPointF &place);

    const Theme &m_theme;
    TimePlot *m_plot = nullptr;
    RangeBands *m_bands = nullptr;
    std::unique_ptr<ChartSeries> m_series;
    bool m_isEmbedded = false;
    Drag m_drag = Drag::None;
    QPointF m_pressed;
    qint64 m_pressedAt = 0;
};

} // namespace rollcall
