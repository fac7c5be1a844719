// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/logs/LogModels.h"
#include "ui/theme/Theme.h"

#include <QWidget>

namespace rollcall {

/// Warnings and errors over time, stacked by node. Dragging chooses a time range.
class LogHistogram final : public QWidget
{
    Q_OBJECT

public:
    /// `view` must outlive it.
    LogHistogram(const LogView &view, const Theme &theme, QWidget *parent);
    /// Call after the view has changed.
    void refresh();
    /// The starts of incidents and guided steps, with their names.
    void setMarks(std::map<qint64, QString> marks);

Q_SIGNALS:
    void rangeWanted(qint64 from, qint64 to);

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;

private:
    qint64 timeAt(double x) const;
    double xOf(qint64 at) const;
    QRectF plot() const;
    QString title() const;
    QString tipAt(double x) const;
    void paintCaption(QPainter &painter) const;
    void paintAxes(QPainter &painter) const;
    void paintBars(QPainter &painter) const;

    const LogView &m_view;
    const Theme &m_theme;
    std::array<int, LogView::Buckets> m_sums{};
    int m_most = 0;
    std::map<qint64, QString> m_marks;
    std::optional<std::pair<double, double>> m_drag;
};

} // namespace rollcall
