// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/TrendsModel.h"
#include "ui/parts/Card.h"
#include "ui/theme/Theme.h"

class QLabel;
class QListWidget;
class QSpinBox;

namespace rollcall {

/// The card beside the charts: the nodes, the events of the range, and the threshold.
class TrendsSide final : public Card
{
    Q_OBJECT

public:
    TrendsSide(TrendsModel &model, const OpenClusters &clusters, Theme &theme, QWidget *parent);

    void jump(int direction);
    void showEvents();
    void showThreshold(bool hasThreshold);
    void resetThreshold();
    void editThreshold();
    void restyle();

Q_SIGNALS:
    void announced(const QString &text);
    void thresholdWanted(int threshold);

private:
    void makeThreshold();

    TrendsModel &m_model;
    const OpenClusters &m_clusters;
    Theme &m_theme;
    QLabel *m_eventsTitle = nullptr;
    QLabel *m_when = nullptr;
    QListWidget *m_events = nullptr;
    QWidget *m_thresholdBox = nullptr;
    QSpinBox *m_threshold = nullptr;
};

} // namespace rollcall
