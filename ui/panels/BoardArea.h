// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/panels/TrendPanel.h"

namespace rollcall {

class BoardModel;
class BoardTools;
class BoardView;
class HistoryPanel;
class Label;
class PartCard;
class PartStrip;
class ProblemCard;
class UsersPanel;

/// The card with the tiles, the users and the chart below it, and the side card. In a narrow window, and for a list,
/// that stands below the tiles too.
class BoardArea final : public QWidget
{
    Q_OBJECT

public:
    /// The cards' links and announcements go to `page`, which becomes the parent.
    BoardArea(const PageContext &context, BoardModel &model, Page &page);

    BoardView &view() { return *m_view; }
    BoardTools &tools() { return *m_tools; }
    /// A few nodes have no tools above them until the user asks for the filter.
    void setToolsWanted(bool areWanted);
    /// Updates the cards and their places.
    void refresh();
    /// Returns whether the card of a part was open.
    bool closePart();
    void showProblem(int index);
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    bool hasTools() const;
    /// The card takes all of `room`, or only the height that the tiles need.
    void placeTiles(const QRect &room, bool fills);
    /// Returns the room that is left for the users and the chart.
    QRect placeCards(const QRect &room);
    int leastFigures(const QRect &room) const;
    void placeFigures(QRect room);
    void showPart(QWidget *part, bool isShown);

    OpenClusters &m_clusters;
    const Theme &m_theme;
    BoardModel &m_model;
    BoardTools *m_tools;
    BoardView *m_view;
    Label *m_nothingFound;
    PartStrip *m_parts;
    PartCard *m_part;
    ProblemCard *m_problem;
    HistoryPanel *m_history;
    UsersPanel *m_users;
    TrendPanel *m_trend;
    QRect m_card; ///< of the tiles
    TrendPanel::Relevance m_placedFor = TrendPanel::Relevance::None;
    bool m_areToolsWanted = false;
    bool m_isRefreshing = false;
};

} // namespace rollcall
