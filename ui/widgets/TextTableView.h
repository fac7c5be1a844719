// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/TextTable.h"
#include "ui/theme/Theme.h"

#include <QTableView>

namespace rollcall {

/// A text table with full-row selection: numbers are right-aligned, severities have symbols, and long texts are elided
/// in the middle and shown in full on hover. Ctrl+C copies.
class TextTableView final : public QTableView
{
    Q_OBJECT

public:
    /// `stretched` is the column that takes the remaining width. `shares` are the maximum widths of the others in
    /// average characters; each is only as wide as its content. If less than its minimum remains for the stretched
    /// column, the widest others shrink.
    TextTableView(TextTable &model, const Theme &theme, int stretched, const QList<int> &shares,
                  QWidget *parent = nullptr);
    /// The minimum width of the stretched column, as a fraction of the total; a third by default. Never more than it
    /// needs. Use a higher value if the other columns are only secondary.
    void setLeastPart(double part);
    /// These columns are hidden, in this order, before any other is cut.
    void setExpendable(const QList<int> &columns);
    /// Rows with a warning or worse get its tint.
    void setTinted(bool isTinted) { m_isTinted = isTinted; }
    bool isTinted() const { return m_isTinted; }
    /// All columns share the width that none needs.
    void setSpread(bool isSpread) { m_isSpread = isSpread; }
    /// Copies the selected rows, or all if none are selected.
    void copy();
    /// The height for all rows, at most `most`.
    int heightForRows(int most) const;

protected:
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void resizeColumns();
    void makeRoom();
    void dropColumns(int letter);
    int neededWidth(int column) const;
    void measure(bool isAnew);

    TextTable &m_model;
    const Theme &m_theme;
    int m_stretched;
    QList<int> m_shares;
    QList<int> m_expendable;
    double m_leastPart = 1.0 / 3;
    QList<int> m_needed; ///< in pixels, indexed by column
    bool m_isTinted = false;
    bool m_isSpread = false;
    bool m_isSetting = false;
    bool m_isOwn = false; ///< the user has resized columns
    bool m_isMeasuring = false;
};

} // namespace rollcall
