// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/MainWindow.h"

#include "diagnosis/Diagnosis.h"
#include "ui/FileOpener.h"
#include "ui/PaletteEntries.h"
#include "ui/SecretQuestions.h"
#include "ui/TrustQuestions.h"
#include "ui/WindowActions.h"
#include "ui/bundle/BundlePage.h"
#include "ui/bundle/OpenedBundlePage.h"
#include "ui/compare/ComparePage.h"
#include "ui/dialogs/KeysDialog.h"
#include "ui/gossip/GossipPage.h"
#include "ui/guide/AuditPage.h"
#include "ui/guide/GuidePage.h"
#include "ui/logs/LogsPage.h"
#include "ui/models/bundle/OpenedBundle.h"
#include "ui/models/shell/LiveTimeline.h"
#include "ui/pages/BoardPage.h"
#include "ui/pages/IncidentsPage.h"
#include "ui/pages/NodePage.h"
#include "ui/pages/SettingsPage.h"
#include "ui/setup/page/SetupPage.h"
#include "ui/shell/Accessibility.h"
#include "ui/shell/Rail.h"
#include "ui/shell/Shell.h"
#include "ui/theme/AppIcon.h"
#include "ui/trends/TrendsPage.h"
#include "ui/widgets/Announcer.h"
#include "ui/widgets/TimeBar.h"

#include <QAction>
#include <QApplication>
#include <QCloseEvent>
#include <QMenuBar>
#include <QScreen>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

MainWindow::MainWindow(Parts parts, QWidget *parent) : QMainWindow(parent), m_parts(std::move(parts))
{
    installAccessibility();
    setObjectName(u"window"_s);
    m_files = std::make_unique<FileOpener>(*this);
    Clock &clock = m_parts.clock ? *m_parts.clock : m_systemClock;
    m_timeline = qobject_cast<Timeline *>(&m_parts.clusters);
    if (!m_timeline) {
        m_liveTimeline = std::make_unique<LiveTimeline>(m_parts.clusters, clock);
        m_timeline = m_liveTimeline.get();
    }
    m_shell = std::make_unique<Shell>(m_parts.clusters, *m_timeline, m_parts.theme, m_parts.guide,
                                      m_parts.notifications, m_parts.opened, this);
    setCentralWidget(m_shell.get());
    m_actions = std::make_unique<WindowActions>(*this, m_parts.extraMenus);
    m_actions->addMenu(tr("&Time"), m_shell->timeBar().timeActions());
    m_shell->rail().setClusterActions(m_actions->clusterActions());
    m_announcer = std::make_unique<Announcer>(m_parts.clusters, clock, this);
    addPages();
    connectBoard();

    connect(m_actions->back, &QAction::triggered, this, [this] {
        if (!takeEscape())
            m_shell->goBack();
    });
    connect(m_actions->retrace, &QAction::triggered, this, [this] {
        if (!takeEscape())
            m_shell->retrace();
    });
    connect(m_shell.get(), &Shell::newClusterWanted, m_files.get(), &FileOpener::newCluster);
    connect(m_shell.get(), &Shell::changed, this, &MainWindow::refreshWindow);
    connect(m_shell.get(), &Shell::findWanted, this, &MainWindow::showPalette);
    connect(&m_parts.theme, &Theme::changed, this, &MainWindow::refreshWindow);
    connect(m_files.get(), &FileOpener::announced, m_announcer.get(), &Announcer::say);
    auto *tick = new QTimer(this);
    connect(tick, &QTimer::timeout, this, [this] {
        if (isVisible() && !isMinimized())
            m_shell->tick();
    });
    tick->setTimerType(Qt::VeryCoarseTimer); // on whole seconds, like the timers of the watches
    tick->start(std::chrono::seconds(1));

    setWindowIcon(appIcon());
    restoreSize();
    m_shell->start();
}

MainWindow::~MainWindow() = default;

void MainWindow::addPages()
{
    const auto add = [this](Page *page, bool isInRail = true) {
        m_shell->addPage(page);
        if (isInRail)
            m_shell->rail().addPage(*page);
        connect(page, &Page::announced, m_announcer.get(), &Announcer::say);
        connect(page, &Page::probeWanted, this, &MainWindow::probeNow);
        connect(page, &Page::openWanted, m_files.get(), &FileOpener::askOpenFile);
        connect(page, &Page::editWanted, m_files.get(), &FileOpener::editCluster);
    };
    // Pages that act on a cluster always see its present.
    const PageContext live{m_parts.clusters, m_parts.theme, m_parts.prompts, m_parts.clusters, nullptr, m_parts.opened};
    const PageContext timed{*m_timeline,
                            m_parts.theme,
                            m_parts.prompts,
                            m_parts.clusters,
                            m_parts.guide ? m_parts.guide->hosts() : nullptr,
                            m_parts.opened,
                            m_parts.guide};
    m_board = new BoardPage(timed, m_parts.settings);
    auto *incidents = new IncidentsPage(live);
    add(m_board);
    add(new NodePage(timed), false);
    add(incidents);
    add(new TrendsPage(timed));
    add(new ComparePage(timed, m_parts.guide != nullptr));
    add(new GossipPage(timed, *m_timeline));
    if (m_parts.bundles || m_parts.opened)
        add(new LogsPage(live, m_parts.bundles, m_parts.guide));
    if (m_parts.guide || m_parts.bundles || m_parts.opened)
        m_shell->rail().addSeparator();
    if (m_parts.opened)
        add(new OpenedBundlePage(live, *m_timeline));
    if (m_parts.guide) {
        add(new AuditPage(live, m_parts.guide->hosts()));
        add(new GuidePage(live, *m_parts.guide));
    }
    if (m_parts.bundles) {
        add(new BundlePage(live, *m_parts.bundles));
        incidents->offerBundles();
    }
    if (m_parts.opensClusters) {
        auto *questions = findChild<SecretQuestions *>();
        add(new SetupPage(live, m_parts.settings, m_parts.setup, questions ? &questions->secrets() : nullptr,
                          m_parts.notifications),
            false);
    }
    m_shell->rail().addStretch();
    add(new SettingsPage(live, m_parts.notifications, m_parts.languages, m_actions->clusterActions(),
                         m_actions->keysHelp));
}

void MainWindow::connectBoard()
{
    auto *questions = new TrustQuestions(m_parts.clusters, m_parts.prompts, m_parts.settings, *this);
    connect(m_board, &BoardPage::agreementWanted, questions, &TrustQuestions::ask);
    if (const auto *setup = findChild<SetupPage *>()) {
        connect(setup, &SetupPage::agreementWanted, questions, &TrustQuestions::ask);
        connect(setup, &SetupPage::newWanted, m_files.get(), &FileOpener::newCluster);
        connect(setup, &SetupPage::progressed, m_shell.get(), &Shell::tick);
    }
    connect(m_board, &BoardPage::densityChanged, m_actions.get(), &WindowActions::setDensity);
    m_actions->setDensity(m_board->density());
    for (QAction *action : {m_actions->tiles, m_actions->list}) {
        connect(action, &QAction::triggered, this, [this, action] {
            showPage(m_board->id());
            m_board->setDensity(action == m_actions->list ? Density::List : Density::Desk);
        });
    }
    connect(m_actions->filter, &QAction::triggered, this, [this] {
        if (!currentPage()->filterField())
            showPage(m_board->id());
        if (QWidget *field = currentPage()->filterField())
            field->setFocus(Qt::ShortcutFocusReason);
    });
    EmptyBoard &empty = m_board->emptyBoard();
    empty.setBuiltInOffered(static_cast<bool>(m_parts.tryBuiltIn));
    connect(&empty, &EmptyBoard::builtInWanted, this, [this] { m_parts.tryBuiltIn(); });
    connect(&empty, &EmptyBoard::newWanted, m_files.get(), &FileOpener::discoverCluster);
    connect(&empty, &EmptyBoard::fileDropped, m_files.get(), &FileOpener::openFile);
}

void MainWindow::restoreSize()
{
    constexpr QSize Decoration(16, 48); // the window manager's frame and title bar
    setMinimumSize(480, 360);
    resize(QSize(1280, 800).boundedTo(screen()->availableSize() - Decoration));
    restoreGeometry(m_parts.settings.value(m_parts.geometryKey).toByteArray());
}

Page *MainWindow::currentPage() const
{
    return m_shell->currentPage();
}

void MainWindow::showPage(const QString &id)
{
    m_shell->go({id});
}

void MainWindow::showNode(ClusterKey cluster, TargetId target)
{
    m_shell->go({u"node"_s, cluster, target});
}

bool MainWindow::takeEscape()
{
    if (currentPage()->takeEscape())
        return true;
    const bool isWall = currentPage() == m_board && m_actions->wall->isChecked();
    if (isWall)
        m_actions->wall->setChecked(false);
    return isWall;
}

MainWindow &MainWindow::home()
{
    for (QWidget *each : m_parts.opensClusters ? QWidgetList() : QApplication::topLevelWidgets()) {
        if (auto *other = qobject_cast<MainWindow *>(each); other && other->m_parts.opensClusters)
            return *other;
    }
    return *this;
}

bool MainWindow::offers(const ExtraMenu &menu) const
{
    return !menu.isVisible || menu.isVisible(m_shell->shownCluster());
}

ClusterKey MainWindow::currentCluster() const
{
    return m_shell->currentCluster();
}

void MainWindow::probeNow()
{
    const ClusterKey key = currentCluster();
    if (!key.isValid())
        return;
    // On the board, probes everything; on a node's page, only that node.
    const TargetId target = currentPage() == m_board || m_timeline->isRewound() ? TargetId{} : currentPage()->target();
    if (target.isValid()) {
        m_parts.clusters.probeNow(key, target);
    } else {
        for (const ClusterKey each : m_parts.clusters.keys())
            m_parts.clusters.probeNow(each, {});
    }
    m_parts.clusters.retryLogins(key);
    m_announcer->say(tr("Checking now"));
}

void MainWindow::setPaused(bool isPaused)
{
    const ClusterKey key = currentCluster();
    if (key.isValid())
        m_parts.clusters.setPaused(key, isPaused);
    refreshWindow();
}

void MainWindow::setWall(bool isWall)
{
    if (isWall) {
        m_wasMaximized = isMaximized();
        showFullScreen();
    } else if (isFullScreen()) {
        m_wasMaximized ? showMaximized() : showNormal();
    }
    menuBar()->setVisible(!isWall);
    m_shell->setWall(isWall);
}

void MainWindow::showPalette()
{
    (new CommandPalette(m_parts.theme, paletteEntries(*this, m_actions->all()), this))->open();
}

void MainWindow::showKeys()
{
    (new KeysDialog(m_parts.theme, m_actions->all(), this))->open();
}

void MainWindow::refreshWindow()
{
    int critical = 0;
    for (const ClusterKey key : m_parts.clusters.keys())
        critical += static_cast<int>(std::ranges::count(diagnosisOf(*m_parts.clusters.state(key))->problems,
                                                        Severity::Critical, &Problem::severity));
    const QString caption = m_timeline->isRewound() ? tr("Past")
                            : m_parts.opened        ? m_parts.opened->name()
                                                    : m_parts.clusters.caption();
    const QString page = currentPage()->title();
    const QString title = caption.isEmpty() ? page : QString(caption + u" – " + page);
    setWindowTitle(critical > 0 ? tr("%1 – %n critical", nullptr, critical).arg(title) : title);
    m_actions->refresh();
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (!isFullScreen())
        m_parts.settings.setValue(m_parts.geometryKey, saveGeometry());
    QMainWindow::closeEvent(event);
}

} // namespace rollcall
