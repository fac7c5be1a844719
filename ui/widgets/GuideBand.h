// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/guide/GuideSessions.h"
#include "ui/theme/Theme.h"

#include <QWidget>
#include <vector>

namespace rollcall {

class NoticeBar;

/// Shows the current step of procedures in other clusters above every page, and offers those that were interrupted.
class GuideBand final : public QWidget
{
    Q_OBJECT

public:
    /// Shows `content` below. `guide` null: there are no procedures, and the band stays hidden.
    GuideBand(OpenClusters &clusters, const Theme &theme, GuideSessions *guide, QWidget *content,
              QWidget *parent = nullptr);
    /// The step of this cluster is in the header, and so needs no line here; invalid: none. Its guide also offers what
    /// was interrupted.
    void setShownPage(ClusterKey cluster, bool isGuide);
    /// The position and title of the cluster's current step; empty if no procedure runs.
    std::pair<QString, QString> stepOf(ClusterKey cluster) const;

Q_SIGNALS:
    void guideWanted(rollcall::ClusterKey cluster);

private:
    void refresh();

    OpenClusters &m_clusters;
    GuideSessions *m_guide;
    NoticeBar *m_bar;
    ClusterKey m_shown;
    bool m_isGuideShown = false;
    std::vector<ClusterKey> m_lines;
};

} // namespace rollcall
