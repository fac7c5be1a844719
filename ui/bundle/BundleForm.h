// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/BundleJob.h"
#include "ui/models/trends/TrendsModel.h"
#include "ui/theme/Theme.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QTimer;

namespace rollcall {

class TimeChart;

/// The choices for a bundle: the time range, on a chart of the goroutines, and what is collected and hidden.
class BundleForm final : public QWidget
{
    Q_OBJECT

public:
    /// Both must outlive this widget.
    BundleForm(OpenClusters &clusters, const Theme &theme, QWidget *parent = nullptr);

    void setCluster(ClusterKey cluster);
    /// Chooses a time range, such as that of an incident.
    void setRange(const QDateTime &from, const QDateTime &to);
    /// Call regularly: the chart follows the present.
    void tick();
    BundleOptions options() const;
    /// The chosen time range, in words.
    QString rangeText() const;

Q_SIGNALS:
    /// The user has chosen something else.
    void changed();

private:
    void makeChart();
    void showRange();
    void showChart();
    void restyle();

    OpenClusters &m_clusters;
    const Theme &m_theme;
    TrendsModel m_trends;
    bool m_isRangeGiven = false; ///< chosen on the chart or for an incident
    TimeChart *m_chart = nullptr;
    QComboBox *m_span = nullptr;
    QComboBox *m_size = nullptr;
    QComboBox *m_hidden = nullptr;
    QCheckBox *m_logs = nullptr;
    QCheckBox *m_hosts = nullptr;
    QLineEdit *m_key = nullptr;
    QTimer *m_typing = nullptr; ///< applies typed text once the user pauses
};

} // namespace rollcall
