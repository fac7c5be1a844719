// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/PartGroup.h"
#include "ui/tiles/TilePainter.h"

#include <QWidget>

namespace rollcall {

/// One line of chips below the tiles, for the parts behind the nodes. It is one tab stop, and never scrolls away.
class PartStrip final : public QWidget
{
    Q_OBJECT

public:
    PartStrip(const Theme &theme, QWidget *parent);

    /// Returns the height that it needs; 0 without a state or parts. The wall shows only those that fail.
    int setCluster(const ClusterStatePtr &state, int width, bool isWall);
    /// Where the diagram's line from the nodes arrives; absent: there is none.
    void setTrunk(std::optional<int> x);
    /// Null if no chip is pressed.
    const PartGroup *selected() const;
    /// An empty key selects nothing.
    void select(const QString &key);

Q_SIGNALS:
    void selectionChanged();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    class Button;
    void placeButtons(int width, bool isGrey);
    void makeTabStop(Button *stop);

    const Theme &m_theme;
    std::unique_ptr<TilePainter> m_painter;
    std::weak_ptr<const ClusterState> m_shown;
    bool m_isWall = false;
    std::vector<PartGroup> m_groups;
    QList<Button *> m_buttons; ///< one for each group
    QString m_selected;
    std::optional<int> m_trunk;
};

} // namespace rollcall
