// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "ui/models/BeliefModel.h"
#include "ui/theme/Theme.h"

#include <QPersistentModelIndex>
#include <QWidget>

class QBoxLayout;
class QPushButton;

namespace rollcall {

class BeliefLegend;
class BeliefMatrixView;
class Card;
class Label;
class WrappedLabel;
class StateLines;

/// One block of nodes: its matrix, with the findings in words next to it. Each cell shows all selected sources.
class BeliefPanel final : public QWidget
{
    Q_OBJECT

public:
    explicit BeliefPanel(const Theme &theme, QWidget *parent = nullptr);

    /// `title` is empty if this is the only block; `withNote` is set for the last one. `canEdit`: whether the user can
    /// fix gaps by editing a file.
    void setBlock(const ClusterState &state, const BeliefBlock &block, const QString &title, bool withNote,
                  bool canEdit, TimePoint now);
    /// Selects the sources to show. Sources without data are left out.
    void setView(BeliefView view);
    void setNow(TimePoint now);

    const BeliefMatrix &matrix() const { return m_model->matrix(); }
    /// The sources actually shown.
    BeliefView view() const { return matrix().possible(m_wanted); }
    const std::vector<BeliefLine> &lines() const { return m_lines; }
    BeliefMatrixView &matrixView() { return *m_view; }
    /// A matrix for each visible source, with its title.
    QString toText() const;
    QString toMarkdown() const;
    /// The height that shows many rows, for panels placed one below the other.
    int wantedHeight() const;

Q_SIGNALS:
    void nodeWanted(rollcall::TargetId target);
    void copyWanted();
    void editWanted();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void refit();
    void showCell(const QModelIndex &index);
    QString caption(BeliefView view) const;

    const Theme &m_theme;
    BeliefView m_wanted = BeliefView::Both;
    TimePoint m_now;
    QPersistentModelIndex m_shown; ///< the cell described below the matrix
    std::vector<BeliefLine> m_lines;
    BeliefModel *m_model = nullptr;
    BeliefMatrixView *m_view = nullptr;
    Label *m_caption = nullptr;
    QBoxLayout *m_layout = nullptr;
    Card *m_left = nullptr;
    Card *m_right = nullptr;
    Label *m_title = nullptr;
    WrappedLabel *m_cell = nullptr;
    BeliefLegend *m_legend = nullptr;
    StateLines *m_sentences = nullptr;
    QPushButton *m_edit = nullptr;
};

} // namespace rollcall
