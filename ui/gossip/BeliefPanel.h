// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "ui/models/gossip/BeliefModel.h"
#include "ui/panels/CardLine.h"
#include "ui/widgets/Card.h"

#include <QPersistentModelIndex>

namespace rollcall {

class BeliefMatrixView;
class CardLinesView;
class WrappedLabel;

/// Who sees whom among the nodes of one product: the matrix, what it means, and the way to the problem.
class BeliefPanel final : public Card
{
    Q_OBJECT

public:
    explicit BeliefPanel(const Theme &theme, QWidget *parent = nullptr);

    /// `canEdit`: whether the user can fix gaps by editing a file.
    void setBlock(const ClusterState &state, const BeliefBlock &block, bool canEdit, TimePoint now);
    void setNow(TimePoint now);
    /// The least width that shows all columns.
    int neededWidth() const;
    /// The matrix scrolls if it is higher.
    void setMostHeight(int height);

    const BeliefMatrix &matrix() const { return m_model->matrix(); }
    const std::vector<BeliefLine> &lines() const { return m_lines; }
    BeliefMatrixView &matrixView() { return *m_view; }
    QString toMarkdown() const;

Q_SIGNALS:
    void wanted(const rollcall::Link &link);
    void editWanted();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void refit();
    void showCell(const QModelIndex &index);

    const Theme &m_theme;
    TimePoint m_now;
    int m_mostHeight = QWIDGETSIZE_MAX;
    QPersistentModelIndex m_shown; ///< the cell that is described in words
    std::vector<BeliefLine> m_lines;
    BeliefModel *m_model;
    BeliefMatrixView *m_view;
    CardLinesView *m_sentences;
    QPushButton *m_edit;
    WrappedLabel *m_cell;
};

} // namespace rollcall
