// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/gossip/BeliefModel.h"
#include "ui/theme/Theme.h"

#include <QTableView>

namespace rollcall {

class BeliefHeader;

/// The dimensions of a matrix, calculated from its names, number of members and available space. A plain value.
struct BeliefGeometry
{
    int cellWidth = 0;
    int cellHeight = 0;
    int rowHeader = 0;     ///< width of the row names
    int columnHeader = 0;  ///< height of the column names
    bool isTurned = false; ///< column names are rotated

    /// Input for the calculation, in device-independent pixels.
    struct Needs
    {
        int rows = 0;
        int columns = 0;
        int longestName = 0; ///< longest column name
        int longestRow = 0;  ///< longest row name, with its additions
        int line = 0;        ///< height of a text line
        int unit = 8;        ///< layout grid
    };
    static BeliefGeometry make(const Needs &needs, const QSize &room);
    /// The smallest width that shows all columns without scrolling.
    static int narrowestWidth(const Needs &needs);
    static int narrowestCell(const Needs &needs);

    QSize size(int rows, int columns) const
    {
        return {rowHeader + columns * cellWidth, columnHeader + rows * cellHeight};
    }
};

/// The mark of a cell. Of a stranger, "not seen" is the expected state.
Tone toneOfBelief(Belief belief, bool isStranger = false);

/// Shows who sees whom, with a mark in each cell. Arrow keys move between cells. Enter opens the row's node, and
/// Shift+Enter the column's, as does a click on their names.
class BeliefMatrixView final : public QTableView
{
    Q_OBJECT

public:
    BeliefMatrixView(BeliefModel &model, const Theme &theme, QWidget *parent = nullptr);

    BeliefModel &beliefs() const { return m_model; }
    BeliefGeometry::Needs needs() const;
    /// Resizes to its content, at most to `room`.
    void fit(const QSize &room);
    const BeliefGeometry &geometryOfCells() const { return m_geometry; }
    QSize sizeHint() const override { return m_hint; }
    QSize minimumSizeHint() const override { return {std::min(120, m_hint.width()), m_hint.height()}; }

Q_SIGNALS:
    void nodeWanted(rollcall::TargetId target);
    /// The cell that is current or under the mouse; invalid if there is none.
    void cellShown(const QModelIndex &index);
    void copyWanted();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;

private:
    void restyle();
    void open(int member);
    void showCell(const QModelIndex &index);

    BeliefModel &m_model;
    const Theme &m_theme;
    BeliefGeometry m_geometry;
    QSize m_hint{120, 96};
    BeliefHeader *m_rows = nullptr;
    BeliefHeader *m_columns = nullptr;
};

} // namespace rollcall
