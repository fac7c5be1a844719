// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/DesktopSession.h"

#include "platform/CrashReport.h"
#include "ui/MainWindow.h"
#include "ui/WindowActions.h"
#include "ui/dialogs/ClusterEditor.h"
#include "ui/shell/Shell.h"

#include <QAction>
#include <QApplication>
#include <QSessionManager>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {
constexpr auto PageKey = "session/page"_L1;
constexpr auto ClusterPathKey = "session/cluster"_L1; ///< empty: all
constexpr auto SubjectKey = "session/subject"_L1;
constexpr auto WallKey = "session/wall"_L1;
} // namespace

DesktopSession::DesktopSession(MainWindow &window) : m_window(window)
{
    connect(&window.shell(), &Shell::changed, this, &DesktopSession::save);
    // A session manager may send either one alone.
    for (const auto request : {&QGuiApplication::commitDataRequest, &QGuiApplication::saveStateRequest})
        connect(qApp, request, this, &DesktopSession::prepareLogout, Qt::DirectConnection);
}

void DesktopSession::restore(MainWindow &window)
{
    const MainWindow::Parts &parts = window.parts();
    const QString path = parts.settings.value(ClusterPathKey).toString();
    for (const ClusterKey key : parts.clusters.keys()) {
        if (!path.isEmpty() && parts.clusters.path(key) == path)
            window.shell().go({.page = parts.settings.value(PageKey).toString(),
                               .cluster = key,
                               .search = parts.settings.value(SubjectKey).toString()});
    }
    window.actions().wall->setChecked(parts.settings.value(WallKey).toBool());
}

void DesktopSession::reportCrash(MainWindow &window)
{
    const std::optional<CrashReport> report = CrashReport::takeUnseen();
    if (!report)
        return;
    window.parts().settings.remove(ClusterPathKey); // that page may crash again
    window.parts().prompts.showError(&window, tr("Crash report"),
                                     tr("Rollcall crashed. The report below contains no secrets and nothing about your "
                                        "clusters, and it was not sent anywhere. It is saved in %1.")
                                         .arg(report->path),
                                     report->text);
}

void DesktopSession::reportUnsavedSettings(MainWindow &window)
{
    window.parts().prompts.showError(
        &window, tr("Settings not saved"),
        tr("%1 cannot be written. Is the disk full or read-only? Rollcall keeps trying while it runs.")
            .arg(window.parts().settings.fileName()),
        {});
}

void DesktopSession::save()
{
    const MainWindow::Parts &parts = m_window.parts();
    const auto keep = [&parts](const QString &key, const QVariant &value) {
        if (parts.settings.value(key) != value) // each change is written to the disk
            parts.settings.setValue(key, value);
    };
    const ClusterKey cluster = m_window.shell().shownCluster();
    keep(PageKey, m_window.currentPage()->id());
    keep(ClusterPathKey, parts.clusters.contains(cluster) ? parts.clusters.path(cluster) : QString());
    keep(SubjectKey, m_window.currentPage()->subject());
    keep(WallKey, m_window.actions().wall->isChecked());
    if (m_window.isVisible() && !m_window.isFullScreen())
        keep(parts.geometryKey, m_window.saveGeometry());
}

void DesktopSession::prepareLogout(QSessionManager &manager)
{
    save();
    m_window.parts().settings.sync();
    for (ClusterEditor *editor : m_window.findChildren<ClusterEditor *>()) {
        if (!editor->isVisible() || !editor->isModified())
            continue;
        if (manager.allowsInteraction()) {
            manager.cancel();
            editor->close(); // asks whether to discard the changes
        } else {
            qApp->installEventFilter(this);
            connect(editor, &QDialog::finished, this, [this] { qApp->removeEventFilter(this); });
        }
    }
}

/// In a logout that allows no questions, an editor that refuses to close would only get the program killed.
bool DesktopSession::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::Quit)
        QCoreApplication::exit();
    return false;
}

} // namespace rollcall
