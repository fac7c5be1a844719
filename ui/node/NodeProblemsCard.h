// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/FindingsModel.h"
#include "ui/parts/Card.h"

namespace rollcall {

class StepsView;
class TextGridView;

/// The findings of one target, causes first, with the evidence and the steps for the selected one.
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
    void compareWanted();
    void answerWanted();
    void copyWanted(const QString &command);

private:
    int selectedRow() const;
    void showSelected();

    const OpenClusters &m_clusters;
    ClusterHandle m_cluster{m_clusters};
    TargetStatePtr m_target;
    std::vector<const Finding *> m_findings; ///< of m_target
    FindingsModel m_texts;
    bool m_isUpdating = false;
    TextGridView *m_list;
    QPushButton *m_compare;
    Label *m_evidence;
    StepsView *m_steps;
};

} // namespace rollcall
