// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/trends/TrendsModel.h"
#include "ui/trends/TrendsToolbar.h"

class QPushButton;
class QStackedLayout;

namespace rollcall {

class EmptyState;
class StacksView;
class ChartGrid;
class TimeChart;

/// The history of one cluster: charts with a shared time range, crosshair and colours.
class TrendsPage final : public Page
{
    Q_OBJECT

public:
    explicit TrendsPage(const PageContext &context, QWidget *parent = nullptr);

    QString id() const override { return QStringLiteral("trends"); }
    QString title() const override { return tr("Trends"); }
    bool appliesTo(const ClusterState &) const override { return !m_clusters.isOneMoment(); }
    QString keywords() const override
    {
        return tr("goroutines, charts, graphs, metrics, latency, memory, leak, last night, threshold");
    }
    void reveal(const Link &link) override;
    QString subject() const override { return showsStacks() ? QStringLiteral("goroutines") : QString(); }
    void entered() override;
    void tick() override;

    TrendsModel &model() { return m_model; }
    const std::vector<TimeChart *> &charts() const;

Q_SIGNALS:
    /// The user moved the threshold, and confirmed it if this is production. The cluster has been told to apply it.
    void thresholdMoved(rollcall::ClusterKey cluster, int threshold);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *) override { m_model.setHidden(false); }
    void hideEvent(QHideEvent *) override { m_model.setHidden(true); }

private:
    using Format = TrendsToolbar::Format;
    QWidget *makeEmpty();
    /// Opens a menu with everything that can be done with the chart.
    void showMenu(const QPoint &place, const TimeChart &chart, std::optional<int> value);
    void refresh();
    bool showsStacks() const;
    void showView();
    void showStage();
    void connectChart(TimeChart *chart);
    void showCharts();
    void showContents();
    void restyle();
    bool takeKey(QKeyEvent *event);
    void moveCrosshair(int columns);
    void jump(int direction);
    void editThreshold();
    void askThreshold(int threshold);
    void askExport(Format format);
    void writeExport(Format format, const QString &path);

    TrendsModel m_model;
    std::optional<qint64> m_moment; ///< of the time strip; absent: the present
    QString m_setupRow;             ///< to which the notice leads

    StacksView *m_stacks = nullptr;
    TrendsToolbar *m_tools = nullptr;
    QStackedLayout *m_stack = nullptr;
    ChartGrid *m_grid = nullptr;
    EmptyState *m_empty = nullptr;
    QPushButton *m_emptyAction = nullptr;
};

} // namespace rollcall
