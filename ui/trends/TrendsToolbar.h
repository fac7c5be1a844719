// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/trends/TrendsModel.h"
#include "ui/theme/Theme.h"

#include <QWidget>

class QMenu;
class QPushButton;

namespace rollcall {

class SegmentedSwitch;
class WrapLayout;

/// The controls above the charts: the view, the time range, and the menus for charts and export.
class TrendsToolbar final : public QWidget
{
    Q_OBJECT

public:
    TrendsToolbar(TrendsModel &model, const OpenClusters &clusters, Theme &theme, QWidget *parent);

    enum class Format { Png, Svg, Csv };

    enum View { Overview, Goroutines, Users };
    SegmentedSwitch &views() const { return *m_views; }
    QMenu *chartMenu() const { return m_chartMenu; }
    QMenu *exportMenu() const { return m_exportMenu; }
    void showRange();
    void fillChartMenu();
    void offerThreshold(bool isOffered);

Q_SIGNALS:
    void exportWanted(rollcall::TrendsToolbar::Format format);
    void thresholdWanted();

private:
    void addRanges(WrapLayout &line);

    TrendsModel &m_model;
    const OpenClusters &m_clusters;
    Theme &m_theme;
    SegmentedSwitch *m_views = nullptr;
    QWidget *m_ranges = nullptr;
    SegmentedSwitch *m_spans = nullptr;
    QPushButton *m_back = nullptr;
    QPushButton *m_now = nullptr;
    QPushButton *m_threshold = nullptr;
    QPushButton *m_charts = nullptr;
    QMenu *m_chartMenu = nullptr;
    QMenu *m_exportMenu = nullptr;
};

} // namespace rollcall
