// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/gossip/BeliefMatrix.h"

#include <QAbstractTableModel>
#include <memory>

namespace rollcall {

using BeliefMatrixPtr = std::shared_ptr<const BeliefMatrix>;

/// A belief matrix as a table model: the row's node sees the column's member. A new matrix with the same members
/// updates cells in place, which preserves the current cell and the scroll position.
class BeliefModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    explicit BeliefModel(QObject *parent = nullptr);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    /// Display: the belief as a word. ToolTip and AccessibleText: the full sentence.
    QVariant data(const QModelIndex &index, int role) const override;
    /// Display: the name. ToolTip and AccessibleText: name, state and, for rows, the list's age.
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    void setMatrix(BeliefMatrixPtr matrix, TimePoint now);
    /// Updates the ages in the headers.
    void setNow(TimePoint now);

    const BeliefMatrix &matrix() const { return *m_matrix; }
    /// `app1 sees`.
    QString rowTitle(int row) const { return tr("%1 sees").arg(m_matrix->member(row).name); }
    /// The age of the row's list if it is old; otherwise empty.
    QString staleAge(int row) const;
    /// Whether there is a list for this row.
    bool isRowKnown(int row) const { return m_matrix->isKnown(row); }

private:
    void emitAllChanged();

    BeliefMatrixPtr m_matrix = std::make_shared<const BeliefMatrix>();
    TimePoint m_now;
};

} // namespace rollcall
