// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/charts/TimeChart.h"
#include "ui/models/trends/TrendsModel.h"
#include "ui/theme/Theme.h"

#include <QScrollArea>

class QGridLayout;

namespace rollcall {

/// The charts that are chosen, in two columns if they fit, and their picture.
class ChartGrid final : public QScrollArea
{
    Q_OBJECT

public:
    ChartGrid(TrendsModel &model, const OpenClusters &clusters, Theme &theme, QWidget *parent);

    const std::vector<TimeChart *> &charts() const { return m_charts; }
    void showCharts();
    /// Returns whether one of them has a threshold.
    bool showContents();
    void writePng(QIODevice &buffer) const;
    void writeSvg(QIODevice &buffer, const QString &title) const;

Q_SIGNALS:
    void chartAdded(rollcall::TimeChart *chart);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();
    TimeChart *makeChart();
    void showCrosshair();
    QSize chartsSize() const;
    void paintCharts(QPainter &painter) const;

    TrendsModel &m_model;
    const OpenClusters &m_clusters;
    Theme &m_theme;
    std::vector<TimeChart *> m_charts;
    std::vector<TrendChart> m_shown; ///< parallel to m_charts
    QWidget *m_content = nullptr;
    QGridLayout *m_grid = nullptr;
};

} // namespace rollcall
