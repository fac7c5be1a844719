// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/board/PartGroup.h"
#include "ui/tiles/ShapeDiagram.h"
#include "ui/tiles/TilePainter.h"

#include <QWidget>

namespace rollcall {

/// The chips of the parts behind the nodes, in a line or a column. It is one tab stop, and never scrolls away.
class PartStrip final : public QWidget
{
    Q_OBJECT

public:
    PartStrip(const Theme &theme, QWidget *parent);

    /// Returns the room that it needs; none without a state or parts. The wall shows only those that fail, as banners.
    PartsSize setCluster(const ClusterStatePtr &state, int width, bool isWall);
    /// Sets its geometry. The chips stand in a column if `room` is higher than a line.
    void place(const QRect &room);
    /// Null if no chip is pressed.
    const PartGroup *selected() const;
    /// An empty key selects nothing.
    void select(const QString &key);

Q_SIGNALS:
    void selectionChanged();

private:
    class Button;
    int widthOf(const PartGroup &group) const;
    PartsSize needed() const;
    void makeButtons(bool isGrey);
    void makeTabStop(Button *stop);

    const Theme &m_theme;
    std::unique_ptr<TilePainter> m_painter;
    std::weak_ptr<const ClusterState> m_shown;
    bool m_isWall = false;
    std::vector<PartGroup> m_groups;
    QList<Button *> m_buttons; ///< one for each group
    QString m_selected;
    int m_width = 0; ///< that a line may take
};

} // namespace rollcall
