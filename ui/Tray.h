// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "ui/theme/Theme.h"

#include <QIcon>
#include <QObject>
#include <QString>
#include <map>
#include <memory>

class QAction;
class QMenu;
class QSystemTrayIcon;
class QTimer;

namespace rollcall {

/// The icon in the system tray: the symbol of the worst state, with the number of targets in it. Optional; without a
/// tray there is no icon.
class Tray final : public QObject
{
    Q_OBJECT

public:
    explicit Tray(const Theme &theme, QObject *parent = nullptr);
    ~Tray() override;

    /// Looks for a tray now and at regular intervals.
    void start();
    bool isAvailable() const { return m_isAvailable; }
    void setCluster(ClusterKey key, const ClusterStatePtr &state, const QString &verdict);
    void removeCluster(ClusterKey key);

    State worst() const;
    /// The number of targets in the worst state if that is warning or critical; otherwise 0.
    int count() const;
    /// One line per cluster, at most five.
    QString toolTip() const;
    QIcon icon() const;

Q_SIGNALS:
    /// `cluster` invalid: the window as it was.
    void showWanted(rollcall::ClusterKey cluster);
    /// Applies to all clusters.
    void pauseWanted(bool isPaused);
    void acknowledgeWanted();
    void quitWanted();
    void availabilityChanged(bool isAvailable);

private:
    struct Cluster
    {
        ClusterStatePtr state;
        QString verdict;
    };
    void look();
    void refresh();
    void listClusters();

    const Theme &m_theme;
    std::map<ClusterKey, Cluster> m_clusters;
    std::unique_ptr<QMenu> m_menu;
    std::unique_ptr<QSystemTrayIcon> m_icon;
    QList<QAction *> m_clusterActions;
    QAction *m_pause = nullptr;
    QAction *m_acknowledge = nullptr;
    QTimer *m_timer = nullptr;
    bool m_isAvailable = false;
};

} // namespace rollcall
