// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/OpenClusters.h"
#include "ui/theme/Theme.h"

#include <QWidget>

class QToolButton;

namespace rollcall {

/// A line with the state of each open cluster, the worst first, so that trouble shows on the pages of another.
class ClusterMarks final : public QWidget
{
    Q_OBJECT
public:
    ClusterMarks(const OpenClusters &clusters, const Theme &theme, QWidget *parent);

    /// Shows as many as fit into that width; none if there is only one cluster.
    void refresh(int width);

Q_SIGNALS:
    void chosen(rollcall::ClusterKey cluster);

private:
    const OpenClusters &m_clusters;
    const Theme &m_theme;
    std::vector<ClusterKey> m_keys;
    std::vector<QToolButton *> m_buttons;
};

} // namespace rollcall
