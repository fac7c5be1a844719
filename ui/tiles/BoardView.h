// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/board/BoardCaptions.h"
#include "ui/models/board/BoardModel.h"
#include "ui/models/board/BoardShape.h"
#include "ui/tiles/BoardFit.h"

#include <QListView>
#include <map>
#include <memory>

class QTimer;

namespace rollcall {

/// The board: a list view with its own layout. It derives from QListView so that screen readers find a list with items.
/// Only paints and requests visible rows.
class BoardView final : public QListView
{
    Q_OBJECT

public:
    BoardView(BoardModel &model, const Theme &theme, QWidget *parent = nullptr);
    ~BoardView() override;

    Density density() const { return m_density; }
    void setDensity(Density density);

    QRect visualRect(const QModelIndex &index) const override;
    QModelIndex indexAt(const QPoint &point) const override;
    void scrollTo(const QModelIndex &index, ScrollHint hint = EnsureVisible) override;
    void doItemsLayout() override;
    void reset() override;
    /// The height needed to show everything.
    int contentHeight() const;
    /// Where the diagram leaves room for the parts; empty if they have to stand below the view.
    QRect placeOfParts() const { return m_fit->diagram ? m_fit->diagram->placeOfParts() : QRect(); }
    bool showsIslands() const { return m_fit->diagram && m_fit->diagram->showsIslands(); }
    const BoardCaptions &captions() const { return m_captions; }
    /// Healthy nodes become small if large tiles would need more than this height.
    void setHeightBudget(int height, const PartsSize &parts = {});

Q_SIGNALS:
    /// A tile was clicked or opened with Enter.
    void tileOpened(rollcall::ClusterKey cluster, rollcall::TargetId target);
    void tileMenuWanted(rollcall::ClusterKey cluster, rollcall::TargetId target, const QPoint &globalPosition);
    /// The strip of a cluster was clicked, or opened with Shift+Enter.
    void clusterOpened(rollcall::ClusterKey cluster);
    /// Also emitted when placeOfParts() or showsIslands() changes.
    void contentHeightChanged();
    void captionsChanged();

protected:
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void scrollContentsBy(int dx, int dy) override;
    void updateGeometries() override;
    bool viewportEvent(QEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    QModelIndex moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) override;
    int horizontalOffset() const override { return 0; }
    int verticalOffset() const override;
    void setSelection(const QRect &rect, QItemSelectionModel::SelectionFlags command) override;
    QRegion visualRegionForSelection(const QItemSelection &selection) const override;
    void dataChanged(const QModelIndex &topLeft, const QModelIndex &bottomRight, const QList<int> &roles) override;
    void rowsInserted(const QModelIndex &parent, int start, int end) override;

private:
    void restyle();
    void relayout();
    QString loadHeading() const;
    void updateCaptions();
    void paintCaptions(QPainter &painter) const;
    /// Repaints all tiles if their scale has changed.
    void updateScales();
    void setHovered(int row);
    void holdOrder();
    void showToolTip(const QPoint &position, const QPoint &globalPosition);

    BoardModel &m_model;
    const Theme &m_theme;
    Density m_density = Density::Desk;
    std::unique_ptr<BoardFit> m_fit;
    BoardShape m_shape;           ///< that m_fit was made for
    QWidget *m_columns = nullptr; ///< the header of the list
    BoardCaptions m_captions;
    bool m_isKeyed = false; ///< the keyboard is in use, so the current tile is marked
    int m_budget = 0;
    PartsSize m_parts;
    std::map<ClusterKey, TrendScale> m_scales; ///< of the tiles in sight
    int m_hovered = -1;
    int m_pressed = -1;
    QTimer *m_pointerRests = nullptr;
    // The scroll position, which is restored after a reset of the model.
    ClusterKey m_keptCluster;
    TargetId m_keptTarget;
};

} // namespace rollcall
