// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/FixtureClusters.h"
#include "support/RecordingMaker.h"
#include "support/ScriptedPrompts.h"
#include "support/Settle.h"
#include "support/WaitFor.h"
#include "ui/MainWindow.h"
#include "ui/Notifications.h"
#include "ui/models/bundle/BundleSessions.h"
#include "ui/models/guide/GuideSessions.h"
#include "ui/shell/Shell.h"

#include <QTemporaryDir>

namespace rollcall::test {

/// The window with all its pages, over a real watch and a real history in virtual time.
struct WholeWindow
{
    WholeWindow(Theme &theTheme, QSettings &theSettings, int nodes, Milliseconds interval = ClusterFile().interval)
        : theme(theTheme),
          settings(theSettings),
          maker(folder.filePath(QStringLiteral("history")), nodes, RecordingMaker::Keeps::History, interval),
          key(clusters.add(ClusterFixture(QStringLiteral("production"), nodes, maker.clock(), false)))
    {
        maker.keepsSeen = false;
    }

    /// Lets the watch run, and shows its state.
    void run(Milliseconds time)
    {
        maker.run(time);
        clusters.keptHistory = &maker.history();
        clusters.seriesOfAll = &maker.history().series();
        clusters.publish(key, maker.state());
    }

    MainWindow &open(QSize size = {1280, 800})
    {
        window = std::make_unique<MainWindow>(
            MainWindow::Parts{.clusters = clusters,
                              .theme = theme,
                              .prompts = prompts,
                              .settings = settings,
                              .extraMenus = {},
                              .tryBuiltIn = {},
                              .notifications = &notifications,
                              .openBundle = [this](const QStringList &paths, MainWindow *) { openedAsBundle = paths; },
                              .guide = &guide,
                              .bundles = &bundles,
                              .clock = &maker.clock()});
        window->resize(size);
        window->show();
        window->activateWindow();
        settle();
        return *window;
    }

    /// Waits for all that the pages read, where one answer leads to the next question.
    void settle()
    {
        waitFor([this] { return !window->timeline().isPending(); });
        for (int i = 0; i < 10; ++i)
            maker.settle();
        test::settle();
    }

    Theme &theme;
    QSettings &settings;
    QTemporaryDir folder;
    RecordingMaker maker;
    FixtureClusters clusters{maker.clock()};
    ClusterKey key;
    ScriptedPrompts prompts;
    Notifications notifications{maker.clock(), settings, theme, QDBusConnection(QStringLiteral("none"))};
    GuideSessions guide{clusters,
                        maker.clock(),
                        {folder.filePath(QStringLiteral("journals")), folder.filePath(QStringLiteral("work"))}};
    std::function<std::unique_ptr<BundleJob>(const BundleOptions &)> makeBundle; ///< empty: none can be collected
    BundleSessions bundles{clusters, [this](ClusterKey, const BundleOptions &options) {
                               return makeBundle ? makeBundle(options) : nullptr;
                           }};
    QStringList openedAsBundle;
    std::unique_ptr<MainWindow> window;
};

} // namespace rollcall::test
