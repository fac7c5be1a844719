// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

class QSessionManager;

namespace rollcall {

class MainWindow;

/// Remembers where the user is in the window, and takes part in logging out. SavedSession remembers the open files.
class DesktopSession final : public QObject
{
    Q_OBJECT

public:
    /// Saves from now on, so call restore() first. `window` must outlive this object.
    explicit DesktopSession(MainWindow &window);

    /// Returns to the page, cluster and node of the last run, if that cluster is open.
    static void restore(MainWindow &window);
    /// Shows the report of a crash that the user has not seen yet.
    static void reportCrash(MainWindow &window);
    static void reportUnsavedSettings(MainWindow &window);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void save();
    void prepareLogout(QSessionManager &manager);

    MainWindow &m_window;
};

} // namespace rollcall
