// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/ExtraMenu.h"
#include "ui/theme/Theme.h"
#include "ui/tiles/TileLayout.h"

#include <QList>
#include <QObject>
#include <vector>

class QAction;
class QActionGroup;
class QMenu;

namespace rollcall {

class MainWindow;

/// The window's menus and shortcuts. The window itself carries out the actions.
class WindowActions final : public QObject
{
    Q_OBJECT

public:
    WindowActions(MainWindow &window, std::vector<ExtraMenu> extraMenus);

    /// All actions with a shortcut, in menu order, for the list of shortcuts and the command palette.
    const QList<QAction *> &all() const { return m_all; }
    /// Updates which actions are enabled and checked.
    void refresh();
    void setDensity(Density density);
    /// Adds a menu of external actions before "Help". Their shortcuts are listed with the window's own.
    void addMenu(const QString &title, const QList<QAction *> &actions);
    /// What can be done with the current cluster, and how to get another one.
    QList<QAction *> clusterActions() const;

    QAction *back = nullptr;
    QAction *retrace = nullptr;
    QAction *keysHelp = nullptr;
    QAction *filter = nullptr;
    QAction *pause = nullptr;
    QAction *wall = nullptr;
    QAction *tiles = nullptr;
    QAction *list = nullptr;

private:
    QAction *add(QMenu *menu, const QString &name, const QString &text, const QList<QKeySequence> &keys);
    void makeFile();
    void makeView();
    void makePages(QMenu *menu);
    void makeWatch();
    void makeHelp();
    void makeExtra(const ExtraMenu &extra);
    void fillExtra(QMenu *menu, const std::vector<ExtraAction> &actions);
    void fillRecent();
    void showAbout();
    void exportRecording();

    MainWindow &m_window;
    std::vector<ExtraMenu> m_extraMenus;
    std::vector<QMenu *> m_extra;
    QList<QAction *> m_all;
    QMenu *m_recent = nullptr; ///< null if this window cannot open clusters
    QAction *m_edit = nullptr; ///< null if this window cannot open clusters
    QAction *m_close = nullptr;
    QAction *m_exportRecording = nullptr;
    QAction *m_probe = nullptr;
    QAction *m_allClusters = nullptr;
    QAction *m_maintenance = nullptr;
    QAction *m_help = nullptr; ///< the Help menu
    QActionGroup *m_themes = nullptr;
};

} // namespace rollcall
