// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/TextGrid.h"
#include "ui/theme/Theme.h"
#include <QTableView>

namespace rollcall {

class TextGridModel;

/// A table that wraps its texts and never elides them. It is as tall as its rows, up to a limit beyond which it
/// scrolls. Ctrl+C copies the current row.
class TextGridView final : public QTableView
{
    Q_OBJECT

public:
    TextGridView(const Theme &theme, const QString &name, const QString &accessibleName, QWidget *parent = nullptr);

    /// Keeps the current row and the scroll position.
    void setGrid(TextGrid grid);
    const TextGrid &grid() const;
    void setHeightLimit(int height);

Q_SIGNALS:
    /// By a click on the link, or Enter or Space in its row.
    void linkPressed(const QString &link);

protected:
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();
    /// Returns the height of header and rows.
    int fitInto(int room);

    const Theme &m_theme;
    TextGridModel *m_model;
    int m_limit;
    int m_arrangedWidth = 0;
};

} // namespace rollcall
