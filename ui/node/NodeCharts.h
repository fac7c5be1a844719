// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/trends/TrendsModel.h"

class QGridLayout;

namespace rollcall {

class Card;
class TimeChart;

/// The last hour of one target: its first two charts, or four where there is room for two columns.
class NodeCharts final : public QWidget
{
    Q_OBJECT

public:
    explicit NodeCharts(const PageContext &context, QWidget *parent = nullptr);

    /// Call regularly; does nothing while hidden. `target` is the name of its series.
    void follow(ClusterKey cluster, const QString &target);

Q_SIGNALS:
    void wanted(const rollcall::Link &link);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    int columns() const;
    void addCard();
    void showCharts();
    void showCrosshair(std::optional<qint64> at);

    const Theme &m_theme;
    TrendsModel m_model;
    ClusterKey m_cluster;
    QString m_target;
    std::vector<TrendChart> m_shown;
    std::vector<std::pair<Card *, TimeChart *>> m_cards; ///< created with the first data, to keep the start quick
    QGridLayout *m_grid;
    Card *m_empty;
    QWidget *m_emptyState;
    int m_columns = 0;
};

} // namespace rollcall
