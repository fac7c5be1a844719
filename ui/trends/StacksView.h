// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/trends/StackGroupsModel.h"
#include "ui/models/trends/StackReadings.h"

class QBoxLayout;
class QComboBox;

namespace rollcall {

class Card;
class CodeBlock;
class EmptyState;
class Label;
class TextTableView;

/// Where the goroutines of one node are, beside the stack of the selected group.
class StacksView final : public QWidget
{
    Q_OBJECT
public:
    StacksView(const PageContext &context, QWidget *parent);

    /// Whether it has goroutines, as far as is known.
    static bool isOffered(const TargetStatePtr &target);
    /// `cluster` may be invalid. Until a node is chosen, shows one that the watch has looked into.
    void refresh(ClusterKey cluster);
    void choose(TargetId target);

Q_SIGNALS:
    void announced(const QString &text);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void makeGroups();
    void makeStack();
    TargetStatePtr shownNode() const;
    void showSummary(const DumpSummary &summary);
    void showStack();
    void read();

    const OpenClusters &m_clusters;
    const Theme &m_theme;
    ClusterHandle m_cluster{m_clusters};
    StackReadings m_readings;
    StackGroupsModel m_model;
    QStringList m_names; ///< of the nodes that are offered
    QString m_chosen;
    std::optional<DumpSummary> m_summary; ///< as shown

    QBoxLayout *m_layout = nullptr;
    Card *m_groups = nullptr;
    QComboBox *m_nodes = nullptr;
    QPushButton *m_read = nullptr;
    Label *m_status = nullptr;
    TextTableView *m_table = nullptr;
    EmptyState *m_empty = nullptr;
    Card *m_stack = nullptr;
    QPushButton *m_copy = nullptr;
    CodeBlock *m_code = nullptr;
};

} // namespace rollcall
