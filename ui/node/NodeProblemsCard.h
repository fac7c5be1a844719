// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/panels/ProblemSheet.h"
#include "ui/widgets/Card.h"

namespace rollcall {

class ProblemView;
class TextGridView;

/// The problems and notes of one target, each once, and the outline of the selected one.
class NodeProblemsCard final : public Card
{
    Q_OBJECT

public:
    explicit NodeProblemsCard(const PageContext &context, QWidget *parent = nullptr);

    void setTarget(ClusterKey cluster, const ClusterStatePtr &state, TargetId target);
    void forgetChoice();
    /// Whether the user has selected another finding than the first.
    bool hasChoice() const;
    /// Null if the target has none.
    const Finding *selected() const;

Q_SIGNALS:
    void chosen();
    void trendsWanted();
    void answerWanted();
    void wanted(const rollcall::Link &link);
    void announced(const QString &text);

private:
    struct Row
    {
        std::vector<const Finding *> findings; ///< the one that explains the others first
        ProblemSheet sheet = {};
    };

    int selectedRow() const;
    void showSelected();

    const OpenClusters &m_clusters;
    ClusterHandle m_cluster{m_clusters};
    TargetStatePtr m_target;
    std::vector<Row> m_rows; ///< point into that
    QDate m_today;
    bool m_isUpdating = false;
    TextGridView *m_list;
    Label *m_evidence;
    ProblemView *m_view;
};

} // namespace rollcall
