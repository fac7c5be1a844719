// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/shell/Timeline.h"
#include "ui/shell/ViewState.h"

#include <deque>

class QStackedWidget;

namespace rollcall {

class GuideBand;
class GuideSessions;
class Header;
class Notifications;
class OpenedBundle;
class PastFrame;
class Rail;
class TimeBar;

/// Rail, header and time strip around the current page. Decides which cluster, page and moment are shown, and remembers
/// the way back.
class Shell final : public QWidget
{
    Q_OBJECT
public:
    /// All must outlive this object. `live` and `timeline` are the same for a recording. The pointers may be null.
    Shell(OpenClusters &live, Timeline &timeline, const Theme &theme, GuideSessions *guide,
          const Notifications *notifications, const OpenedBundle *file, QWidget *parent = nullptr);

    ~Shell() override;

    /// Takes ownership. The first page is the board: the only one that can show all clusters.
    void addPage(Page *page);
    /// Call after the last addPage().
    void start();
    const std::vector<Page *> &pages() const { return m_pages; }
    Page *currentPage() const;
    Rail &rail() { return *m_rail; }
    TimeBar &timeBar() { return *m_time; }

    /// The cluster that is shown. Of all clusters, that of the selected node, or else the worst. Invalid if none is
    /// open.
    ClusterKey currentCluster() const;
    /// Invalid while the board shows all clusters.
    ClusterKey shownCluster() const { return m_cluster; }
    /// Shows the current page for another cluster; invalid: the board of all.
    void showCluster(ClusterKey cluster);
    /// Shows the board of a group of clusters; empty: of all.
    void showGroup(const QString &group);
    /// Shows the board of all clusters, and forgets the way back.
    void reset();
    void go(const Link &link);
    /// Returns to the previous page and moment, but never to another cluster; finally to the board and the present.
    void goBack();
    /// Like goBack(), whichever cluster that leads to.
    void retrace();
    void setWall(bool isWall);
    /// Updates the ages. Call every second.
    void tick();

Q_SIGNALS:
    /// The page, the cluster or its state has changed.
    void changed();
    void findWanted();
    void newClusterWanted();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    bool focusNextPrevChild(bool next) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Visit
    {
        Link place; ///< an invalid cluster: all
        ViewState view;
    };

    void remember(bool isLeavingItsTime);
    void enter(const Link &place);
    void follow(ClusterKey cluster);
    void leave(ClusterKey closed);
    /// The board, unless the opened files have none.
    QString firstPage() const;
    void refresh();
    void showAlerts();
    /// Whether the time strip has anything to show.
    bool hasPast() const;
    void showNote();
    void foldNotices();
    void fit();

    OpenClusters &m_live;
    Timeline &m_timeline;
    const Theme &m_theme;
    const Notifications *m_notifications;
    const OpenedBundle *m_file;
    ClusterKey m_cluster; ///< invalid: all
    std::vector<Page *> m_pages;
    std::deque<Visit> m_visits;
    bool m_isWall = false;
    ClusterStatePtr m_lastLive; ///< what the user saw before leaving the present
    ClusterKey m_alerted;       ///< where the alert leads

    QStackedWidget *m_stack;
    Rail *m_rail;
    Header *m_header;
    NoticeBar *m_past;
    NoticeBar *m_alert;
    NoticeBar *m_note; ///< if the rail has no room for it
    GuideBand *m_band;
    TimeBar *m_time;
    PastFrame *m_frame = nullptr;
};

} // namespace rollcall
