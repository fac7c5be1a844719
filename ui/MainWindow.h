// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/SystemClock.h"
#include "ui/ExtraMenu.h"
#include "ui/Page.h"
#include "ui/Prompts.h"
#include "ui/models/shell/Timeline.h"
#include "ui/theme/Theme.h"

#include <QMainWindow>
#include <QSettings>
#include <functional>
#include <memory>
#include <vector>

namespace rollcall {

class Announcer;
class BoardPage;
class BundleSessions;
class FileOpener;
class GuideSessions;
class Languages;
class Notifications;
class SecretVault;
class Shell;
class WindowActions;
struct SetupMeans;

/// The main window: menus, and the shell with its pages. Created by Application:
///
///     WatchedClusters clusters(watches);
///     Theme theme(application, settings);
///     DialogPrompts prompts;
///     MainWindow window({clusters, theme, prompts, settings, extraMenus, tryBuiltIn});
///     window.show();
class MainWindow final : public QMainWindow
{
    Q_OBJECT

public:
    struct Parts
    {
        OpenClusters &clusters;
        Theme &theme;
        Prompts &prompts;
        QSettings &settings;
        std::vector<ExtraMenu> extraMenus;
        /// Opens the built-in cluster; if empty, the window does not offer it.
        std::function<void()> tryBuiltIn;
        /// Null: notifications cannot be configured.
        Notifications *notifications = nullptr;
        /// Opens a recording in its own window, or reports an error on `asker`. If empty, recordings cannot be opened.
        std::function<void(const QString &path, MainWindow *asker)> openRecording = {};
        /// The same for a bundle, a support packet or logs.
        std::function<void(const QStringList &paths, MainWindow *asker)> openBundle = {};
        /// Whether clusters can be opened, edited and closed here. False for a window with a single fixed content.
        bool opensClusters = true;
        /// The settings key for the window's last position and size.
        QString geometryKey = QStringLiteral("window/geometry");
        /// The procedures of the open clusters. Null: the window has no guide.
        GuideSessions *guide = nullptr;
        /// The troubleshooting bundles of the open clusters. Null: the window makes none.
        BundleSessions *bundles = nullptr;
        /// Null: the language cannot be chosen.
        Languages *languages = nullptr;
        /// For playback and announcements. Null: the system's.
        Clock *clock = nullptr;
        /// Null: secrets cannot be entered or changed here.
        SecretVault *secrets = nullptr;
        /// For discovery and connection tests. Null: the window offers neither.
        const SetupMeans *setup = nullptr;
        /// The files that this window is about; `clusters` is then their recording, or empty. May be null.
        OpenedBundle *opened = nullptr;
    };

    explicit MainWindow(Parts parts, QWidget *parent = nullptr);
    ~MainWindow() override;

    void showPage(const QString &id);
    void showNode(ClusterKey cluster, TargetId target);
    Page *currentPage() const;

    /// The cluster that "close", "edit" and "pause" apply to; see Shell::currentCluster().
    ClusterKey currentCluster() const;
    /// The window that watches the clusters: this one, unless it shows a recording and there is another.
    MainWindow &home();
    bool offers(const ExtraMenu &menu) const;
    void probeNow();
    void setPaused(bool isPaused);
    void setWall(bool isWall);
    void showPalette();
    void showKeys();
    FileOpener &files() const { return *m_files; }
    Shell &shell() { return *m_shell; }
    /// The clusters at the moment of the time strip.
    Timeline &timeline() { return *m_timeline; }
    const Parts &parts() const { return m_parts; }
    WindowActions &actions() { return *m_actions; }

protected:
    void closeEvent(QCloseEvent *event) override;

private:
    void addPages();
    void connectBoard();
    void restoreSize();
    bool takeEscape();
    void refreshWindow();

    Parts m_parts;
    std::unique_ptr<FileOpener> m_files;
    SystemClock m_systemClock;
    std::unique_ptr<Timeline> m_liveTimeline; ///< null for a recording, which is a timeline itself
    Timeline *m_timeline = nullptr;
    std::unique_ptr<Announcer> m_announcer;
    std::unique_ptr<Shell> m_shell; ///< destroyed before the timeline that its pages use
    BoardPage *m_board = nullptr;
    std::unique_ptr<WindowActions> m_actions;
    bool m_wasMaximized = false;
};

} // namespace rollcall
