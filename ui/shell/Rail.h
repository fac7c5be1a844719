// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"

class QLabel;
class QMenu;
class QSpacerItem;

namespace rollcall {

class ClusterMarks;
class RailButton;

/// The left edge of the window: which cluster, and which page.
class Rail final : public QWidget
{
    Q_OBJECT
public:
    Rail(const OpenClusters &clusters, const Theme &theme, QWidget *parent = nullptr);

    void addPage(Page &page);
    void addSeparator();
    /// The pages after it are at the bottom.
    void addStretch();
    /// Shows a text in the free space, and returns whether it fits. `offer` labels a button for a new cluster below it.
    bool showNote(const QString &note, const QString &offer);
    /// The opened bundle or log, which is named in place of the cluster. Call before refresh().
    void setFile(const QString &name) { m_file = name; }
    /// The cluster and its environment, as the chooser names them.
    QString choice() const;
    /// What can be done with a cluster, below the clusters in the chooser's menu.
    void setClusterActions(const QList<QAction *> &actions) { m_actions = actions; }
    /// `cluster` invalid: all of them.
    void refresh(ClusterKey cluster, const QString &page);
    /// Shrinks to icons if the names would leave too little of that width.
    void fitInto(int width);
    bool isNarrow() const { return m_isNarrow; }

Q_SIGNALS:
    void pageWanted(const QString &id);
    /// Empty: all clusters.
    void groupWanted(const QString &group);
    void clusterWanted(rollcall::ClusterKey cluster);
    void newClusterWanted();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void showChooser();

    const OpenClusters &m_clusters;
    const Theme &m_theme;
    ClusterKey m_cluster;
    QString m_file;
    bool m_isNarrow = false;
    QList<QAction *> m_actions;
    QVBoxLayout *m_column;
    RailButton *m_chooser;
    ClusterMarks *m_marks;
    QLabel *m_note;
    QPushButton *m_offer;
    QMenu *m_menu = nullptr;
    std::vector<std::pair<Page *, RailButton *>> m_pages;
    std::vector<QSpacerItem *> m_separators;
};

} // namespace rollcall
