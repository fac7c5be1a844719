// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Application.h"

#include "base/ProgramVersion.h"
#include "bundle/collect/CollectJob.h"
#include "commands/Command.h"
#include "commands/SingleInstance.h"
#include "commands/WindowHistory.h"
#include "demo/DemoCluster.h"
#include "demo/FaultGroups.h"
#include "guide/rollout/JournalFolder.h"
#include "host/SshAccess.h"
#include "platform/BackgroundTask.h"
#include "platform/Exit.h"
#include "platform/Interrupt.h"
#include "platform/NamedFile.h"
#include "platform/ProcessPrivacy.h"
#include "platform/StoredSettings.h"
#include "platform/Streams.h"
#include "platform/SystemClock.h"
#include "secrets/SecretVault.h"
#include "setup/SetupMeans.h"
#include "trial/Sandbox.h"
#include "trust/HostAgreement.h"
#include "trust/TrustPlan.h"
#include "ui/DesktopSession.h"
#include "ui/FileOpener.h"
#include "ui/Languages.h"
#include "ui/MainWindow.h"
#include "ui/NotificationLink.h"
#include "ui/Recordings.h"
#include "ui/models/SavedSession.h"
#include "ui/models/WatchedClusters.h"
#include "ui/models/Words.h"
#include "ui/models/bundle/BundleSessions.h"
#include "ui/models/guide/GuideSessions.h"
#include "ui/models/guide/WindowRehearsal.h"
#include "ui/pages/SettingsPage.h"
#include "ui/shell/Shell.h"
#include "watch/Watches.h"

#include <QApplication>
#include <QFile>
#include <QFileInfo>
#include <QIcon>
#include <QLoggingCategory>
#include <QStandardPaths>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Whether the built-in cluster is open in its own process, which outlives a crash of this one.
const QString RehearsalKey = u"session/rehearsal"_s; ///< its product
const QString ComposeDemo = u"mattermost-compose"_s;

void sayNoDisplay(const char *what)
{
    Output errors(streams::Errors);
    complain(errors,
             QString::fromLatin1(what) +
                 u": use \"rollcall check FILE\" or \"rollcall watch FILE\", which need none, or set DISPLAY or "
                 "WAYLAND_DISPLAY"_s);
}

/// While Qt connects to the display. Its own end would be abort(), with a page about plug-ins.
void onMessageWhileStarting(QtMsgType type, const QMessageLogContext &, const QString &)
{
    if (type != QtFatalMsg)
        return;
    sayNoDisplay("the display cannot be used");
    exitNow(ExitUnknown);
}

/// Qt calls exit() when the display goes away, which would destroy static objects under the threads that still use
/// them. The thread-local objects of the calling thread are destroyed before those, so one can end the process in time.
struct ExitGuard
{
    bool isArmed = false;

    ~ExitGuard()
    {
        if (isArmed)
            exitNow(ExitUnknown);
    }
};

bool hasDisplay()
{
    return !qEnvironmentVariableIsEmpty("DISPLAY") || !qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY") ||
           !qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM");
}

} // namespace

// The order of the members is the order of life: the window goes first, the clock last.
struct Application::Private
{
    QApplication &application;
    SystemClock clock;
    std::unique_ptr<HttpClient> http = HttpClient::make(clock);
    std::unique_ptr<SecretVault> keychain = SecretVault::ofUser(makeWritableKeychain());
    std::unique_ptr<SecretStore> environment = makeEnvironmentStore();
    std::unique_ptr<SecretStore> files = makeFileStore();
    std::unique_ptr<DemoCluster> demo;          ///< serves nothing, but knows the faults
    std::unique_ptr<WindowRehearsal> rehearsal; ///< the built-in cluster, in a process of its own
    QString demoProduct;                        ///< what it speaks
    QString demoRelease;                        ///< of Mattermost, at its start; empty: the usual one
    QStringList pendingFaults;                  ///< of `--fault`, until the built-in cluster runs
    Agreements agreements{Agreements::usualPath()};
    Watches watches{clock, *http, SecretStores{keychain.get(), environment.get(), files.get()}, historyRoot(),
                    &agreements};
    SetupMeans setup{.clock = clock,
                     .http = *http,
                     .secrets = {keychain.get(), environment.get(), files.get()},
                     .agreements = &agreements,
                     .language = words::wording().language()};
    StoredSettings settings{clock, [this] { DesktopSession::reportUnsavedSettings(*window); }};
    Languages languages{settings};
    WatchedClusters clusters{watches};
    SavedSession session{clusters, settings};
    SshAccess hosts{clock, agreedCommands(agreements), {.isAskedFor = true}};
    GuideSessions guide{clusters, clock, GuideSessions::Places::usual(), administration(), &hosts};

    BundleSessions bundles{clusters,
                           [this](ClusterKey key, const BundleOptions &options) { return makeBundle(key, options); }};
    Theme theme{application, settings};
    DialogPrompts prompts;
    Notifications notifications{clock, settings, theme};
    Recordings recordings{theme, prompts, settings, clock};
    std::unique_ptr<MainWindow> window;
    std::unique_ptr<NotificationLink> link;
    std::unique_ptr<DesktopSession> desktop;
    QObject context; ///< of the connections below: goes before what they use

    explicit Private(QApplication &app) : application(app)
    {
        clusters.sendAlerts({clock, *http, setup.secrets, agreements});
    }

    std::unique_ptr<BundleJob> makeBundle(ClusterKey key, const BundleOptions &options);
    void agreeToKnownClusters();
    void openDemo(const QString &product, const QString &release = {});
    void injectPendingFaults();
    void joinRehearsal(const QString &release, bool isStarted);
    void rehearsalFailed(const Error &error);
    void reportDemoFailure(const Error &error);
    void leaveRehearsal();
    void watchDemo(const QByteArray &clusterFile);
    Rehearsal administration();
    void command(const QString &line, const Rehearsal::Done &done = {});
    void changeDemo(const QString &product, const QString &release);
    ExtraAction productMenu();
    void makeWindow();
    void changeLanguage();
    void restoreSession();
    bool hasDemo() const;
    void open(const Invocation &invocation);
    void onSecondStart(const Invocation &invocation);
    std::vector<ExtraAction> faultActions();
    ExtraAction faultAction(const DemoCluster::Fault &fault, const QStringList &active);
    ExtraAction toggle(const QString &title, const QString &fault, const QString &node, bool isOn);
};

std::unique_ptr<BundleJob> Application::Private::makeBundle(ClusterKey key, const BundleOptions &options)
{
    std::unique_ptr<BundleSource> source = clusters.bundleSource(key);
    if (!source)
        return nullptr;
    const ClusterHistory *history = clusters.history(key);
    BundleMeans means{.clock = clock, .journals = journals::usualFolder(), .hosts = &hosts};
    means.history = history ? history->folder() : QString();
    means.isHistoryMadeUp = history && history->hasSimulatedPast();
    means.wording = words::wording();
    return std::make_unique<CollectJob>(std::move(source), options, std::move(means));
}

/// It is the only one that has no file.
bool Application::Private::hasDemo() const
{
    for (int i = 0; i < watches.count(); ++i) {
        if (watches.at(i).path.isEmpty())
            return true;
    }
    return false;
}

void Application::Private::openDemo(const QString &product, const QString &release)
{
    if (hasDemo() || rehearsal)
        return;
    demoProduct = product;
    const bool isCompose = product == ComposeDemo; // it is there to rehearse the way to version 11
    demoRelease = !release.isEmpty() ? release : DemoCluster::releases().at(isCompose ? 1 : 0);
    demo = std::make_unique<DemoCluster>(DemoCluster::Options{.product = product, .version = demoRelease});
    joinRehearsal(isCompose ? demoRelease : release, true);
}

/// `isStarted`: starts one if none runs.
void Application::Private::joinRehearsal(const QString &release, bool isStarted)
{
    rehearsal = std::make_unique<WindowRehearsal>(clock, guide, demoProduct, release);
    QObject::connect(rehearsal.get(), &WindowRehearsal::ready, &context, [this](const QByteArray &file) {
        settings.setValue(RehearsalKey, demoProduct);
        watchDemo(file);
    });
    // Queued, because the client cannot be deleted by its own signal.
    QObject::connect(
        rehearsal.get(), &RehearsalClient::failed, &context, [this](const Error &error) { rehearsalFailed(error); },
        Qt::QueuedConnection);
    QObject::connect(
        rehearsal.get(), &WindowRehearsal::abandoned, &context, [this] { changeDemo(demoProduct, demoRelease); },
        Qt::QueuedConnection);
    if (isStarted)
        rehearsal->open();
    else
        rehearsal->join();
}

void Application::Private::rehearsalFailed(const Error &error)
{
    if (!rehearsal || rehearsal->isOpen())
        return;
    rehearsal.reset();
    if (hasDemo()) {
        changeDemo(demoProduct, demoRelease); // its process has ended
        return;
    }
    demo.reset();
    settings.remove(RehearsalKey);
    if (error.code != "rehearsal.none"_L1)
        reportDemoFailure(error);
}

void Application::Private::reportDemoFailure(const Error &error)
{
    prompts.showError(window.get(),
                      QCoreApplication::translate("Application", "The built-in cluster cannot be started"),
                      error.message, {});
}

/// It ends with this program, unless a procedure is to be continued there.
void Application::Private::leaveRehearsal()
{
    if (!rehearsal)
        return;
    bool isInUse = false;
    for (const ClusterKey key : clusters.keys()) {
        const GuideController *procedure = guide.of(key);
        isInUse = isInUse || (clusters.path(key).isEmpty() && procedure && !procedure->state().isOver());
    }
    if (!isInUse) {
        rehearsal->leave();
        settings.remove(RehearsalKey);
    }
    rehearsal.reset();
}

void Application::Private::watchDemo(const QByteArray &clusterFile)
{
    Result<ClusterFile> file = ClusterFile::parse(clusterFile, u"built-in cluster"_s);
    if (!file)
        return reportDemoFailure(file.error());
    const char *notice = QT_TRANSLATE_NOOP(
        "Application", "This is a demonstration with a made-up past. Break something in the Faults menu.");
    agreements.agreeForThisRun(agreementsFor(file.value()));
    const int index = watches.add(std::move(file).value(), QString::fromUtf8(notice));
    watches.at(index).history->simulatePast();
    injectPendingFaults();
}

void Application::Private::injectPendingFaults()
{
    for (const QString &fault : std::exchange(pendingFaults, {})) {
        command(u"fault "_s + fault, [this](const Result<QString> &answer) {
            if (!answer)
                prompts.showError(window.get(),
                                  QCoreApplication::translate("Application", "The fault cannot be started"),
                                  answer.error().message, {});
        });
    }
}

/// The built-in cluster is the only one without a file.
Rehearsal Application::Private::administration()
{
    return {.isOf = [this](ClusterKey key) { return demo && clusters.path(key).isEmpty(); },
            .send = [this](const QString &line, const Rehearsal::Done &done) { command(line, done); }};
}

void Application::Private::command(const QString &line, const Rehearsal::Done &done)
{
    if (rehearsal)
        rehearsal->send(line, done);
    else if (done)
        done(Error{u"rehearsal.refused"_s,
                   QCoreApplication::translate("Application", "The built-in cluster is closed.")});
}

/// Once: the clusters that were open before anything had to be agreed go on as they stand.
void Application::Private::agreeToKnownClusters()
{
    const QString isDone = u"trust/asks"_s;
    if (settings.value(isDone).toBool())
        return;
    for (const QString &path : session.lastOpen()) {
        const Result<ClusterFile> file = ClusterFile::load(path);
        const Result<void> kept = file ? agreements.agree(agreementsFor(file.value())) : Result<void>();
        Q_UNUSED(kept) // it is asked for at the next start
    }
    settings.setValue(isDone, true);
}

void Application::Private::open(const Invocation &invocation)
{
    agreeToKnownClusters();
    for (const QString &path : invocation.trusts ? invocation.files : QStringList()) {
        if (const Result<ClusterFile> file = ClusterFile::load(path))
            agreements.agreeForThisRun(agreementsFor(file.value()));
    }
    if (invocation.isDemo)
        openDemo(invocation.product, invocation.release);
    else if (invocation.files.isEmpty())
        restoreSession();
    pendingFaults += invocation.faults;
    if (hasDemo())
        injectPendingFaults();
    window->files().openAll(invocation.files);
}

void Application::Private::onSecondStart(const Invocation &invocation)
{
    const bool isOtherRelease = !invocation.release.isEmpty() && invocation.release != demoRelease;
    if (invocation.isDemo && (invocation.product != demoProduct || isOtherRelease))
        changeDemo(invocation.product, invocation.release);
    if (invocation.isDemo || !invocation.files.isEmpty())
        open(invocation);
    if (invocation.trusts) {
        for (int i = 0; i < watches.count(); ++i)
            watches.at(i).watch->agreementsChanged(); // the file may have been open already
    }
    window->setWindowState(window->windowState() & ~Qt::WindowMinimized);
    window->show();
    window->raise();
    window->activateWindow();
}

void Application::Private::restoreSession()
{
    const SavedSession::Files last = session.restore();
    if (!last.suspects.isEmpty())
        prompts.showError(window.get(), QCoreApplication::translate("Application", "Not reopened"),
                          QCoreApplication::translate("Application",
                                                      "Rollcall stopped unexpectedly while it was opening these "
                                                      "files. To try again, open them from the File menu."),
                          last.suspects.join(u'\n'));
    for (const QString &path : last.open)
        window->files().openFile(path);
    if (last.open.isEmpty() && !session.wasEmptied()) {
        openDemo(u"mattermost"_s);
    } else if (const QString product = settings.value(RehearsalKey).toString(); !product.isEmpty()) {
        // After a crash the built-in cluster may still be running, with a procedure to continue.
        demoProduct = DemoCluster::products().contains(product) ? product : u"mattermost"_s;
        demo = std::make_unique<DemoCluster>(DemoCluster::Options{.product = demoProduct});
        joinRehearsal({}, false);
    }
}

/// Restarts the built-in cluster as another product or version.
void Application::Private::changeDemo(const QString &product, const QString &release)
{
    for (int i = watches.count() - 1; i >= 0; --i) {
        if (watches.at(i).path.isEmpty())
            watches.close(i); // which takes the cluster itself down, too
    }
    openDemo(product, release);
}

ExtraAction Application::Private::productMenu()
{
    ExtraAction menu;
    const QMap<QString, QString> names{
        {u"mixed"_s, QCoreApplication::translate("Application", "All Products in One")},
        {u"gitlab-roles"_s, QCoreApplication::translate("Application", "GitLab with Gitaly and Sidekiq")},
        {u"mattermost-free"_s, QCoreApplication::translate("Application", "One Free Mattermost Server")},
        {ComposeDemo, QCoreApplication::translate("Application", "Mattermost 10 in Docker Compose")}};
    menu.title = QCoreApplication::translate("Application", "Restart As");
    menu.toolTip =
        QCoreApplication::translate("Application", "Restarts the built-in cluster as another product or version");
    for (const QString &product : DemoCluster::products()) {
        for (const QString &release : product == u"mattermost" ? DemoCluster::releases() : QStringList{QString()}) {
            ExtraAction action;
            action.title = QString(names.value(product, words::product(product)) + u' ' + release).trimmed();
            // After the menu has closed: it belongs to the cluster that goes.
            action.triggered = [this, product, release] {
                QMetaObject::invokeMethod(
                    &context, [this, product, release] { changeDemo(product, release); }, Qt::QueuedConnection);
            };
            menu.children.push_back(std::move(action));
        }
    }
    return menu;
}

ExtraAction Application::Private::toggle(const QString &title, const QString &fault, const QString &node, bool isOn)
{
    ExtraAction action;
    action.title = title;
    action.isCheckable = true;
    action.isChecked = isOn;
    action.triggered = [this, fault, node, isOn] {
        // The names come from the cluster itself, so it cannot fail.
        command((isOn ? u"mend "_s : u"fault "_s) + fault + u':' + node);
    };
    return action;
}

ExtraAction Application::Private::faultAction(const DemoCluster::Fault &fault, const QStringList &active)
{
    const QString title = QCoreApplication::translate("Faults", fault.title.toLatin1().constData());
    const QString effect = QCoreApplication::translate("Faults", fault.effect.toLatin1().constData());
    const QString proxy = u"proxy"_s;
    if (demo->isOfProxy(fault.name)) {
        ExtraAction action = toggle(title, fault.name, proxy, active.contains(QString(fault.name + u':' + proxy)));
        action.toolTip = effect;
        return action;
    }
    ExtraAction menu;
    menu.title = title;
    menu.toolTip = effect;
    for (const QString &node : demo->nodesFor(fault.name))
        menu.children.push_back(toggle(node, fault.name, node, active.contains(QString(fault.name + u':' + node))));
    if (fault.isOfPart)
        menu.children.insert(menu.children.begin(),
                             toggle(QCoreApplication::translate("Application", "All Nodes"), fault.name, {},
                                    std::ranges::all_of(menu.children, &ExtraAction::isChecked)));
    return menu;
}

std::vector<ExtraAction> Application::Private::faultActions()
{
    std::vector<ExtraAction> actions;
    if (!rehearsal)
        return actions;
    actions.push_back(productMenu());
    ExtraAction mend;
    mend.title = QCoreApplication::translate("Application", "Mend Everything");
    mend.toolTip = QCoreApplication::translate("Application", "Removes every fault from the built-in cluster");
    mend.triggered = [this] { command(u"mend"_s); };
    actions.push_back(std::move(mend));
    ExtraAction separator;
    separator.isSeparator = true;
    actions.push_back(std::move(separator));
    const QStringList active = rehearsal->faults();
    std::map<QString, ExtraAction> groups;
    for (const DemoCluster::Fault &fault : demo->faults())
        groups[demo::faultGroupOf(fault.name)].children.push_back(faultAction(fault, active));
    for (const QString &title : demo::faultGroups()) {
        groups[title].title = QCoreApplication::translate("Faults", title.toLatin1().constData());
        if (!groups[title].children.empty())
            actions.push_back(groups[title]);
    }
    return actions;
}

void Application::Private::makeWindow()
{
    link.reset();
    const auto isDemo = [this](auto key) { return clusters.contains(key) ? clusters.path(key).isEmpty() : hasDemo(); };
    window = std::make_unique<MainWindow>(MainWindow::Parts{
        .clusters = clusters,
        .theme = theme,
        .prompts = prompts,
        .settings = settings,
        .extraMenus = {{.title = QCoreApplication::translate("Application", "F&aults"),
                        .actions = [this] { return faultActions(); },
                        .isVisible = isDemo}},
        .tryBuiltIn = [this] { openDemo(u"mattermost"_s); },
        .notifications = &notifications,
        .openRecording = [this](const QString &path, MainWindow *asker) { recordings.open(path, asker); },
        .openBundle = [this](const QStringList &paths, MainWindow *asker) { recordings.openBundle(paths, asker); },
        .guide = &guide,
        .bundles = &bundles,
        .languages = &languages,
        .secrets = keychain.get(),
        .setup = &setup});
    link = std::make_unique<NotificationLink>(clusters, notifications, *window);
}

/// Watches, procedures and bundles continue, because none of them belongs to the window.
void Application::Private::changeLanguage()
{
    const std::unique_ptr<MainWindow> old = std::move(window);
    makeWindow();
    window->restoreGeometry(old->saveGeometry());
    desktop = std::make_unique<DesktopSession>(*window);
    window->show();
    window->shell().go(
        {.page = u"settings"_s, .cluster = old->currentCluster(), .search = SettingsPage::tr("Language")});
}

Application::Application(QApplication &application, const Invocation &invocation)
    : d(std::make_unique<Private>(application))
{
    Private *p = d.get();
    d->makeWindow();
    QObject::connect(
        &d->languages, &Languages::changed, &d->context, [p] { p->changeLanguage(); }, Qt::QueuedConnection);
    // A bundle or recording that was named at the start needs no empty window beside its own.
    if (!invocation.files.isEmpty() && !invocation.isDemo) {
        const auto hiding = QObject::connect(
            &d->recordings, &Recordings::opened, &d->context,
            [p] { p->window->setVisible(p->watches.count() > 0 || QApplication::activeModalWidget()); },
            Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection));
        const auto keep = [p, hiding] {
            QObject::disconnect(hiding);
            p->window->show();
        };
        QObject::connect(&d->recordings, &Recordings::refused, &d->context, keep);
        QObject::connect(&d->clusters, &OpenClusters::opened, &d->context, keep, Qt::SingleShotConnection);
    }
    d->window->show(); // first, or a message about what is opened would lie behind it
    d->open(invocation);
    d->window->shell().reset();
    QObject::connect(&d->watches, &Watches::closed, &d->context, [p] {
        if (!p->hasDemo()) {
            p->leaveRehearsal();
            p->demo.reset();
        }
    });
    DesktopSession::reportCrash(*d->window);
    if (invocation.files.isEmpty() && !invocation.isDemo)
        DesktopSession::restore(*d->window);
    d->desktop = std::make_unique<DesktopSession>(*d->window);
    d->theme.followSystem();
    d->notifications.start();
}

Application::~Application()
{
    d->leaveRehearsal();
}

int Application::run(int argc, char **argv, const Invocation &invocation)
{
    if (!hasDisplay()) {
        sayNoDisplay("the window needs a display");
        return ExitUnknown;
    }
    QCoreApplication::setApplicationName(u"rollcall"_s);
    QCoreApplication::setOrganizationName(u"rollcall"_s);
    QCoreApplication::setApplicationVersion(QString::fromLatin1(programVersion()));
    QGuiApplication::setApplicationDisplayName(u"Rollcall"_s);
    QGuiApplication::setDesktopFileName(u"rollcall"_s);
    const QtMessageHandler before = qInstallMessageHandler(onMessageWhileStarting);
    QApplication application(argc, argv);
    qInstallMessageHandler(before);
    QLoggingCategory::setFilterRules(logRules(invocation.logLevel));
    StoredSettings::restrictToOwner();
    thread_local ExitGuard guard;
    guard.isArmed = true;

    // Closes the window properly, so that the built-in cluster takes its token file with it.
    Interrupt interrupt;
    QObject::connect(&interrupt, &Interrupt::raised, &application, [] {
        QCoreApplication::quit();
        QCoreApplication::exit(); // an editor with unsaved changes refuses to close
    });
    std::unique_ptr<Application> window;
    SingleInstance instance(QFileInfo(QSettings().fileName()).path(),
                            {.openWindow = [&] { window = std::make_unique<Application>(application, invocation); },
                             .handedOver = &QCoreApplication::quit,
                             .startedAgain = [&](const Invocation &second) { window->d->onSecondStart(second); }});
    instance.start(invocation);
    runInBackground(&application, removeTrialLeftovers, [] {});
    const int status = QApplication::exec();
    beginExit(status);
    window.reset(); // before the next start may take over its files
    guard.isArmed = false;
    return status;
}

} // namespace rollcall
