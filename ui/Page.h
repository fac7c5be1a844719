// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Utc.h"
#include "ui/Prompts.h"
#include "ui/models/ClusterHandle.h"
#include "ui/models/shell/Headline.h"
#include "ui/theme/Theme.h"

#include <QWidget>

class QAction;
class QPushButton;
class QVBoxLayout;

namespace rollcall {

class GuideSessions;
class HostAccess;
class NoticeBar;
class OpenedBundle;
class PageHead;

/// What every page needs.
struct PageContext
{
    OpenClusters &clusters;
    Theme &theme;
    Prompts &prompts;
    OpenClusters &live = clusters;  ///< their present, where `clusters` follows the time strip
    HostAccess *hosts = nullptr;    ///< null: nothing is read over ssh
    OpenedBundle *opened = nullptr; ///< the files that this window is about; null: none
    GuideSessions *guide = nullptr; ///< null: this window guides nothing
};

/// A place in the window.
struct Link
{
    QString page;            ///< see Page::id()
    ClusterKey cluster = {}; ///< invalid: the one that is shown
    TargetId target = {};
    QDateTime moment = {}; ///< the window goes to this time; invalid: it stays where it is
    QDateTime from = {};   ///< the time of interest, for charts and bundles
    QDateTime to = {};
    qint64 incident = 0;
    QString search = {}; ///< words for the settings, or the name of a node in place of `target`
    qint64 logRow = -1;  ///< an entry in the logs of the bundle that is shown
    int problem = -1;    ///< for the board's card, in the diagnosis of the state that is shown

    /// `place` at that moment, or the charts of that time if it is too old for the time strip.
    static Link at(const QDateTime &moment, const QDateTime &now, Link place);
    /// A `moment` later than any, which leads to the end of the timeline.
    static QDateTime present() { return {QDate(9999, 1, 1), QTime(0, 0), Utc}; }
};

/// A short count beside a page's name in the rail.
struct Badge
{
    QString text = {}; ///< empty: none
    State state = State::Unknown;
    bool operator==(const Badge &) const = default;
};

/// A page of the window. To add one, create its class and register it in MainWindow.cpp. Pages connect to the clusters'
/// signals themselves.
class Page : public QWidget
{
    Q_OBJECT

public:
    explicit Page(const PageContext &context, QWidget *parent = nullptr);

    /// Stable and English; also used as the object name.
    virtual QString id() const = 0;
    /// For the window's title and the command palette.
    virtual QString title() const = 0;
    /// Other words by which the command palette finds it, separated by commas.
    virtual QString keywords() const { return {}; }
    /// `clusters`: those that are shown.
    virtual Badge badge(const std::vector<ClusterKey> & /*clusters*/) const { return {}; }
    /// Whether the rail offers it for this cluster.
    virtual bool appliesTo(const ClusterState &) const { return true; }
    /// The ids of the rows of Setup that the user does without.
    virtual QStringList declined(ClusterKey) const { return {}; }
    /// Whether it shows the moment chosen on this timeline.
    bool follows(const OpenClusters &timeline) const { return &m_clusters == &timeline; }
    /// Null if it has none.
    NoticeBar *notices() const { return m_notices; }
    /// The cluster it shows; invalid if it shows all.
    virtual ClusterKey cluster() const { return m_cluster; }
    /// The node it shows; invalid if it shows none.
    virtual TargetId target() const { return {}; }
    /// The Link::search that leads back to what it shows.
    virtual QString subject() const { return {}; }
    /// Called before entered(), with the cluster chosen in the rail; invalid if none is open, or if the board shows
    /// all. Also called, with an invalid key, when its cluster is closed, even if the page is hidden.
    virtual void showCluster(ClusterKey cluster) { m_cluster.set(cluster); }
    /// Called when it becomes the current page.
    virtual void entered() {}
    /// Called after entered(), to select what the link was about.
    virtual void reveal(const Link &) {}
    /// Called every second while it is the current page, to update ages.
    virtual void tick() {}
    /// Handles Escape, for example by clearing a filter. Returns false to let the window go back.
    virtual bool takeEscape() { return false; }
    /// The field that `/` focuses; nullptr if there is none.
    virtual QWidget *filterField() { return nullptr; }
    virtual void setWall(bool) {}
    /// False if the opened files have nothing for it. Then neither the rail nor a key leads to it.
    virtual bool hasContent() const { return !m_opened || !m_clusters.keys().empty(); }
    /// Whether it shows the opened files themselves, rather than a moment of their recording.
    virtual bool showsFiles() const { return false; }

    /// The least height, so that the shell only scrolls a page that cannot shrink any more.
    int heightForWidth(int width) const override;

    static QPushButton *makeButton(QWidget *parent, const QString &text, const QString &name, const QString &tip);

Q_SIGNALS:
    void wanted(const rollcall::Link &link);
    void nodeWanted(rollcall::ClusterKey cluster, rollcall::TargetId target);
    void backWanted();
    void probeWanted();
    void openWanted();
    void editWanted(rollcall::ClusterKey cluster);
    /// A text to show briefly and to announce to screen readers.
    void announced(const QString &text);

protected:
    /// Creates a button for the page's header, which also reacts to Enter. `name` is its object name.
    QPushButton *makeButton(const QString &text, const QString &name, const QString &tip)
    {
        return makeButton(this, text, name, tip);
    }
    /// Creates Back and a title, which the rail's pages do not have. The arguments are the object names of its back
    /// button and title.
    PageHead *makeHead(const QString &backName, const QString &titleName);
    /// Creates the notices at the top of the page, and returns the layout below them. `spacing` and the `bottom` margin
    /// are in units of the theme.
    QVBoxLayout *makeBody(double spacing = 1.5, double bottom = 1.5);

    OpenClusters &m_clusters;
    ClusterHandle m_cluster{m_clusters};
    Theme &m_theme;
    Prompts &m_prompts;
    OpenedBundle *m_opened;         ///< may be null
    NoticeBar *m_notices = nullptr; ///< created by makeBody() or by the page itself
};

} // namespace rollcall
