// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/TrendsModel.h"
#include "ui/theme/Theme.h"

#include <QWidget>

class QButtonGroup;
class QMenu;
class QPushButton;
class QSpinBox;

namespace rollcall {

class WrappedLabel;

/// The controls above the charts: the time range, the threshold, and the menus for charts and export.
class TrendsToolbar final : public QWidget
{
    Q_OBJECT

public:
    TrendsToolbar(TrendsModel &model, const OpenClusters &clusters, Theme &theme, QWidget *parent);

    enum class Format { Png, Svg, Csv };

    /// The buttons for the range, which the page puts into its head.
    QWidget *ranges() const { return m_ranges; }
    QMenu *chartMenu() const { return m_chartMenu; }
    QMenu *exportMenu() const { return m_exportMenu; }
    void showRange();
    void fillChartMenu();
    void showThreshold(bool hasThreshold);
    void resetThreshold();
    void editThreshold();
    void restyle(const QPalette &faint);

Q_SIGNALS:
    void thresholdWanted(int threshold);
    void exportWanted(rollcall::TrendsToolbar::Format format);

private:
    void makeRanges();

    TrendsModel &m_model;
    const OpenClusters &m_clusters;
    Theme &m_theme;
    QWidget *m_ranges = nullptr;
    QButtonGroup *m_spans = nullptr;
    QPushButton *m_back = nullptr;
    QPushButton *m_now = nullptr;
    WrappedLabel *m_when = nullptr;
    QMenu *m_chartMenu = nullptr;
    QMenu *m_exportMenu = nullptr;
    QWidget *m_thresholdBox = nullptr;
    QSpinBox *m_threshold = nullptr;
};

} // namespace rollcall
