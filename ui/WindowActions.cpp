// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/WindowActions.h"

#include "base/ProgramVersion.h"
#include "ui/CloseQuestions.h"
#include "ui/FileOpener.h"
#include "ui/MainWindow.h"
#include "ui/SecretQuestions.h"
#include "ui/dialogs/RecordingDialog.h"
#include "ui/help/Help.h"
#include "ui/models/Words.h"
#include "ui/pages/IncidentsPage.h"
#include "ui/pages/SettingsPage.h"
#include "ui/shell/Shell.h"

#include <QActionGroup>
#include <QApplication>
#include <QFileInfo>
#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>

namespace rollcall {

using namespace Qt::StringLiterals;

WindowActions::WindowActions(MainWindow &window, std::vector<ExtraMenu> extraMenus)
    : QObject(&window), m_window(window), m_extraMenus(std::move(extraMenus))
{
    makeFile();
    makeView();
    makeWatch();
    for (const ExtraMenu &extra : m_extraMenus)
        makeExtra(extra);
    makeHelp();
}

QAction *WindowActions::add(QMenu *menu, const QString &name, const QString &text, const QList<QKeySequence> &keys)
{
    QAction *action = menu->addAction(text);
    action->setObjectName(name);
    action->setShortcuts(keys);
    // Also added to the window, so that the shortcuts work in wall mode, where the menu bar is hidden.
    m_window.addAction(action);
    m_all << action;
    return action;
}

void WindowActions::makeFile()
{
    QMenu *menu = m_window.menuBar()->addMenu(tr("&File"));
    const bool opensClusters = m_window.parts().opensClusters;
    if (opensClusters) {
        connect(add(menu, u"new"_s, tr("&New Cluster…"), {QKeySequence::New}), &QAction::triggered, &m_window.files(),
                &FileOpener::newCluster);
    }
    QAction *open = add(menu, u"open"_s, tr("&Open…"), {QKeySequence::Open});
    open->setWhatsThis(tr("cluster file, recording, bundle, support packet, log"));
    connect(open, &QAction::triggered, &m_window.files(), &FileOpener::askOpenFile);
    if (opensClusters) {
        m_recent = menu->addMenu(tr("Open &Recent"));
        connect(m_recent, &QMenu::aboutToShow, this, &WindowActions::fillRecent);
        menu->addSeparator();
        m_edit = add(menu, u"edit"_s, tr("&Edit Cluster File…"), {QKeySequence(Qt::CTRL | Qt::Key_E)});
        connect(m_edit, &QAction::triggered, &m_window,
                [this] { m_window.files().editCluster(m_window.currentCluster()); });
        if (m_window.parts().secrets) {
            auto *questions = new SecretQuestions(m_window);
            QAction *manage = add(menu, u"secrets"_s, tr("&Secrets…"), {});
            QAction *remove = add(menu, u"removeCluster"_s, tr("Remo&ve Cluster…"), {});
            connect(manage, &QAction::triggered, questions, &SecretQuestions::manage);
            connect(remove, &QAction::triggered, questions, &SecretQuestions::removeCluster);
            for (QAction *action : {manage, remove})
                connect(m_edit, &QAction::enabledChanged, action, &QAction::setEnabled);
        }
        m_exportRecording = add(menu, u"exportRecordingOf"_s, tr("E&xport Recording…"),
                                {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_E)});
        connect(m_exportRecording, &QAction::triggered, this, &WindowActions::exportRecording);
    }
    auto *closing = new CloseQuestions(m_window);
    m_close = add(menu, u"close"_s,
                  opensClusters             ? tr("&Close Cluster")
                  : m_window.parts().opened ? tr("&Close File")
                                            : tr("&Close Recording"),
                  {QKeySequence(Qt::CTRL | Qt::Key_W)});
    connect(m_close, &QAction::triggered, closing, &CloseQuestions::closeCluster);
    menu->addSeparator();
    connect(add(menu, u"quit"_s, tr("&Quit"), {QKeySequence(Qt::CTRL | Qt::Key_Q)}), &QAction::triggered, &m_window,
            [closing] {
                closing->confirmQuit([] {
                    QApplication::closeAllWindows();
                    // If closing only hides the window in the tray, this quits the program.
                    if (!QApplication::quitOnLastWindowClosed())
                        QCoreApplication::quit();
                });
            });
}

QList<QAction *> WindowActions::clusterActions() const
{
    QList<QAction *> actions;
    for (const QString &name : {u"setup"_s, u"edit"_s, u"secrets"_s, u"pause"_s, u"maintenance"_s, u"close"_s,
                                u"removeCluster"_s, u"new"_s, u"open"_s}) {
        if (const auto found = std::ranges::find(m_all, name, &QAction::objectName); found != m_all.end())
            actions << *found;
    }
    return actions;
}

void WindowActions::makePages(QMenu *menu)
{
    const auto page = [&](const QString &id, const QString &text, Qt::Key key) {
        QAction *action = add(menu, id, text, {QKeySequence(Qt::CTRL | key)});
        connect(action, &QAction::triggered, &m_window, [this, id] { m_window.showPage(id); });
        return action;
    };
    m_allClusters = add(menu, u"allClusters"_s, tr("&All Clusters"), {QKeySequence(Qt::CTRL | Qt::Key_L)});
    connect(m_allClusters, &QAction::triggered, &m_window, [this] { m_window.shell().showGroup({}); });
    page(u"board"_s, tr("B&oard"), Qt::Key_H);
    page(u"incidents"_s, tr("I&ncidents"), Qt::Key_I);
    page(u"trends"_s, tr("Tr&ends"), Qt::Key_T);
    page(u"compare"_s, tr("Compare"), Qt::Key_R);
    page(u"gossip"_s, tr("&Gossip"), Qt::Key_G);
    if (m_window.parts().bundles || m_window.parts().opened)
        page(u"logs"_s, tr("Logs"), Qt::Key_J);
    if (m_window.parts().guide) {
        page(u"audit"_s, tr("Audit"), Qt::Key_D);
        page(u"guide"_s, tr("G&uide"), Qt::Key_U);
    }
    if (m_window.parts().bundles || m_window.parts().opened)
        page(u"bundle"_s, tr("&Bundle"), Qt::Key_B);
    if (m_window.parts().opensClusters)
        page(u"setup"_s, tr("Setup"), Qt::Key_S)->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_S);
    page(u"settings"_s, tr("Settings"), Qt::Key_Comma);
}

void WindowActions::makeView()
{
    QMenu *menu = m_window.menuBar()->addMenu(tr("&View"));
    menu->setToolTipsVisible(true);
    back = add(menu, u"back"_s, tr("&Back"), {QKeySequence(Qt::Key_Escape)});
    retrace = add(menu, u"retrace"_s, tr("Back Across Clusters"), {QKeySequence(Qt::ALT | Qt::Key_Left)});
    connect(add(menu, u"find"_s, tr("&Find…"), {QKeySequence(Qt::CTRL | Qt::Key_K)}), &QAction::triggered, &m_window,
            &MainWindow::showPalette);
    filter = add(menu, u"filter"_s, tr("Fi&lter"), {QKeySequence(Qt::Key_Slash)});
    menu->addSeparator();
    makePages(menu);
    menu->addSeparator();
    auto *densities = new QActionGroup(this);
    tiles = add(menu, u"tiles"_s, tr("&Tiles"), {QKeySequence(Qt::CTRL | Qt::Key_1)});
    list = add(menu, u"list"_s, tr("L&ist"), {QKeySequence(Qt::CTRL | Qt::Key_2)});
    for (QAction *action : {tiles, list}) {
        action->setCheckable(true);
        densities->addAction(action);
    }
    wall = add(menu, u"wall"_s, tr("&Wall (Full Screen)"), {QKeySequence(Qt::Key_F11)});
    wall->setCheckable(true);
    wall->setWhatsThis(tr("fullscreen, kiosk, TV, big screen"));
    connect(wall, &QAction::toggled, &m_window, &MainWindow::setWall);
    menu->addSeparator();

    Theme &theme = m_window.parts().theme;
    QMenu *themes = menu->addMenu(tr("T&heme"));
    m_themes = new QActionGroup(this);
    const auto addTheme = [&](Theme::Choice choice, const QString &text) {
        QAction *action = add(themes, u"theme%1"_s.arg(static_cast<int>(choice)), text, {});
        action->setWhatsThis(tr("colours, theme, mode"));
        action->setCheckable(true);
        action->setData(static_cast<int>(choice));
        m_themes->addAction(action);
        connect(action, &QAction::triggered, &theme, [&theme, choice] { theme.setChoice(choice); });
    };
    addTheme(Theme::Choice::System, tr("Like the &Desktop"));
    addTheme(Theme::Choice::Light, tr("&Light"));
    addTheme(Theme::Choice::Dark, tr("&Dark"));
    addTheme(Theme::Choice::HighContrast, tr("&High Contrast"));
    const auto zoom = [&](const QString &name, const QString &text, const QList<QKeySequence> &keys, double step) {
        connect(add(menu, name, text, keys), &QAction::triggered, &theme, [&theme, step] {
            theme.setTextScale(step == 0 ? 1 : theme.textScale() + step); // NOLINT: 0 resets the scale
        });
    };
    zoom(u"larger"_s, tr("&Larger Text"),
         {QKeySequence(Qt::CTRL | Qt::Key_Plus), QKeySequence(Qt::CTRL | Qt::Key_Equal)}, 0.1);
    zoom(u"smaller"_s, tr("&Smaller Text"), {QKeySequence(Qt::CTRL | Qt::Key_Minus)}, -0.1);
    zoom(u"normal"_s, tr("&Normal Text"), {QKeySequence(Qt::CTRL | Qt::Key_0)}, 0);
}

void WindowActions::makeWatch()
{
    QMenu *menu = m_window.menuBar()->addMenu(tr("&Watch"));
    menu->setToolTipsVisible(true);
    m_probe = add(menu, u"probe"_s, tr("&Check Now"), {QKeySequence(Qt::Key_F5)});
    connect(m_probe, &QAction::triggered, &m_window, &MainWindow::probeNow);
    pause = add(menu, u"pause"_s, tr("P&ause"), {QKeySequence(Qt::CTRL | Qt::Key_P)});
    pause->setCheckable(true);
    pause->setWhatsThis(tr("stop, resume, mute"));
    m_probe->setWhatsThis(tr("refresh, reload, check, ask"));
    connect(pause, &QAction::triggered, &m_window, &MainWindow::setPaused);
    m_maintenance = add(menu, u"maintenance"_s, tr("&Maintenance…"), {QKeySequence(Qt::CTRL | Qt::Key_M)});
    m_maintenance->setWhatsThis(tr("mute, silence, snooze, downtime, window"));
    connect(m_maintenance, &QAction::triggered, this, [this] {
        m_window.showPage(u"incidents"_s);
        m_window.findChild<IncidentsPage *>()->editMaintenance();
    });
    if (m_window.parts().notifications == nullptr)
        return;
    menu->addSeparator();
    QAction *notifications = menu->addAction(tr("&Notifications…"));
    notifications->setObjectName(u"notifications"_s);
    connect(notifications, &QAction::triggered, this,
            [this] { m_window.shell().go({.page = u"settings"_s, .search = SettingsPage::tr("Notifications")}); });
}

void WindowActions::makeHelp()
{
    QMenu *menu = m_window.menuBar()->addMenu(tr("&Help"));
    m_help = menu->menuAction();
    connect(add(menu, u"help"_s, tr("&Help for This Page"), {QKeySequence(Qt::Key_F1)}), &QAction::triggered, this,
            [this] {
                const OpenClusters &clusters = m_window.parts().clusters;
                const QString page = m_window.currentPage()->id();
                const QString board = clusters.keys().empty() ? u"add-cluster"_s
                                      : clusters.isRecorded() ? u"recordings"_s
                                                              : page;
                showHelp(m_window, page == u"board" ? board : page);
            });
    keysHelp = add(menu, u"keys"_s, tr("&Keys"), {QKeySequence(Qt::Key_Question)});
    connect(keysHelp, &QAction::triggered, &m_window, &MainWindow::showKeys);
    connect(menu->addAction(tr("&About Rollcall")), &QAction::triggered, this, &WindowActions::showAbout);
}

void WindowActions::showAbout()
{
    auto *box =
        new QMessageBox(QMessageBox::NoIcon, tr("About Rollcall"),
                        tr("Rollcall %1").arg(QString::fromLatin1(programVersion())), QMessageBox::Close, &m_window);
    box->setInformativeText(tr("Watches the nodes of self-hosted clusters one by one and says what is wrong.\n\n"
                               "Free software: GNU General Public License, version 3 or later. No account, no "
                               "telemetry, no calls to anything but your clusters, your alert channels and, when you "
                               "ask, the list of releases."));
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
}

void WindowActions::exportRecording()
{
    const MainWindow::Parts &parts = m_window.parts();
    const ClusterKey cluster = m_window.currentCluster();
    if (!cluster.isValid() || parts.clusters.history(cluster) == nullptr)
        return;
    const auto *incidents = qobject_cast<const IncidentsPage *>(m_window.currentPage());
    (new RecordingDialog(parts.theme, parts.prompts, parts.clusters, cluster,
                         incidents ? incidents->aroundChosen() : std::nullopt, &m_window))
        ->open();
}

void WindowActions::makeExtra(const ExtraMenu &extra)
{
    QMenu *menu = m_window.menuBar()->addMenu(extra.title);
    menu->setToolTipsVisible(true);
    m_extra.push_back(menu);
    const auto actions = extra.actions;
    connect(menu, &QMenu::aboutToShow, this, [this, menu, actions] {
        qDeleteAll(menu->findChildren<QMenu *>(Qt::FindDirectChildrenOnly));
        menu->clear();
        fillExtra(menu, actions());
    });
}

void WindowActions::addMenu(const QString &title, const QList<QAction *> &actions)
{
    auto *menu = new QMenu(title, &m_window);
    for (QAction *action : actions) {
        menu->addAction(action);
        m_window.addAction(action);
        m_all << action;
    }
    m_window.menuBar()->insertMenu(m_help, menu);
}

void WindowActions::fillExtra(QMenu *menu, const std::vector<ExtraAction> &actions)
{
    for (const ExtraAction &extra : actions) {
        if (extra.isSeparator) {
            menu->addSeparator();
            continue;
        }
        if (!extra.children.empty()) {
            QMenu *inner = menu->addMenu(extra.title);
            inner->setToolTipsVisible(true);
            inner->menuAction()->setToolTip(extra.toolTip);
            // The submenu is marked if a fault inside it is active.
            const bool isOn = extra.hasChecked();
            inner->menuAction()->setCheckable(isOn);
            inner->menuAction()->setChecked(isOn);
            fillExtra(inner, extra.children);
            continue;
        }
        QAction *action = menu->addAction(extra.title);
        action->setToolTip(extra.toolTip);
        action->setCheckable(extra.isCheckable);
        action->setChecked(extra.isChecked);
        const auto triggered = extra.triggered;
        connect(action, &QAction::triggered, this, [triggered] {
            if (triggered)
                triggered();
        });
    }
}

void WindowActions::fillRecent()
{
    m_recent->clear();
    const QStringList paths = m_window.files().recentFiles();
    for (const QString &path : paths) {
        QAction *action = m_recent->addAction(QFileInfo(path).fileName() + u"  –  " + QFileInfo(path).path());
        connect(action, &QAction::triggered, &m_window, [this, path] { m_window.files().openFile(path); });
    }
    if (paths.isEmpty())
        m_recent->addAction(tr("No recent clusters"))->setEnabled(false);
}

void WindowActions::setDensity(Density density)
{
    tiles->setChecked(density == Density::Desk);
    list->setChecked(density == Density::List);
}

void WindowActions::refresh()
{
    OpenClusters &clusters = m_window.parts().clusters;
    const ClusterKey current = m_window.currentCluster();
    const bool isOpen = clusters.contains(current);
    if (m_edit != nullptr) {
        m_edit->setEnabled(isOpen && !clusters.path(current).isEmpty());
        m_exportRecording->setEnabled(isOpen && clusters.history(current) != nullptr);
    }
    for (const Page *page : m_window.shell().pages()) {
        if (const auto action = std::ranges::find(m_all, page->id(), &QAction::objectName); action != m_all.end())
            (*action)->setVisible(page->hasContent());
    }
    m_close->setEnabled(isOpen || m_window.parts().opened);
    m_allClusters->setEnabled(clusters.keys().size() > 1);
    m_maintenance->setEnabled(isOpen && clusters.history(current) != nullptr);
    const QString whyNot = isOpen ? clusters.whyNotAsked(current) : QString();
    for (QAction *action : {m_probe, pause}) {
        action->setEnabled(isOpen && whyNot.isEmpty());
        action->setToolTip(whyNot);
    }

    pause->setChecked(isOpen && clusters.state(current)->isPaused);
    for (std::size_t i = 0; i < m_extra.size(); ++i)
        m_extra[i]->menuAction()->setVisible(m_window.offers(m_extraMenus[i]));
    for (QAction *action : m_themes->actions())
        action->setChecked(action->data().toInt() == static_cast<int>(m_window.parts().theme.choice()));
}

} // namespace rollcall
