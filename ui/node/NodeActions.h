// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "ui/Page.h"

#include <QAction>

namespace rollcall {

/// What an administrator does next with a node: the buttons of its page, and the menu of its tile. Each change leads
/// to a procedure of the guide.
class NodeActions final : public QObject
{
    Q_OBJECT

public:
    /// The page follows the links, and says what failed. Without `hasGuide`, nothing can be changed.
    NodeActions(Page &page, bool hasGuide);

    /// Shows those that apply to this target now.
    void setTarget(const OpenClusters &clusters, ClusterKey cluster, TargetId target);
    const QList<QAction *> &all() const { return m_all; }

private:
    QAction *add(const QString &text, const QString &name);
    QAction *addProcedure(const QString &text, const QString &procedure);

    Page &m_page;
    bool m_hasGuide;
    ClusterKey m_cluster;
    TargetId m_target;
    std::shared_ptr<const ClusterFile> m_file;
    QList<QAction *> m_all;
    QAction *m_logs, *m_terminal, *m_drain, *m_undrain, *m_start, *m_restart;
};

} // namespace rollcall
