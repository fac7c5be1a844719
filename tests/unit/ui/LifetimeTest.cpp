// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "RandomUser.h"
#include "bundle/collect/CollectJob.h"
#include "demo/DemoCluster.h"
#include "secrets/SecretVault.h"
#include "support/Patience.h"
#include "support/Places.h"
#include "support/WholeWindow.h"
#include "trust/TrustPlan.h"
#include "ui/FileOpener.h"
#include "ui/models/WatchedClusters.h"

#include <QApplication>
#include <QDialog>
#include <QMenu>
#include <gtest/gtest.h>
#include <mutex>
#include <sys/stat.h>
#include <sys/syscall.h>

static std::mutex g_slowDrive;

/// Replaces that of the C library, and hangs for one name while a test holds the drive.
extern "C" int statx(int folder, const char *path, int flags, unsigned mask, struct statx *status) noexcept
{
    if (std::string_view(path).ends_with("/on-a-slow-drive.log"))
        const std::lock_guard lock(g_slowDrive);
    return static_cast<int>(::syscall(SYS_statx, folder, path, flags, mask, status));
}

namespace rollcall::test {

namespace {

using namespace Qt::StringLiterals;

/// The whole window over the real Watches, with real stores and requests. Replies need the event loop, so they are held
/// for as long as the test does not run it.
class LifetimeTest : public testing::Test
{
protected:
    void SetUp() override
    {
        ASSERT_TRUE(demo.start());
        file = ClusterFile::parse(withPatience(demo.clusterFile()), path).value();
        ASSERT_TRUE(file.save(path));
        agreements.agreeForThisRun(agreementsFor(ClusterFile::load(path).value()));
        window.show();
    }

    ClusterKey open()
    {
        EXPECT_TRUE(file.save(path));
        const ClusterKey key = clusters.open(path).value();
        clusters.probeNow(key, {});
        EXPECT_TRUE(waitFor([&] { return !clusters.state(key)->isFirstSweep; }));
        settle();
        return key;
    }

    static void letWorkFinish()
    {
        while (isAnotherThreadBusy())
            ::poll(nullptr, 0, 1);
    }

    /// Enters each page, and calls `change` while its replies are held: the first, then up to `depth` that follow them.
    void onEveryPage(int depth, const std::function<void(ClusterKey)> &change)
    {
        std::vector<Link> places;
        for (const Page *page : window.findChildren<Page *>())
            places.push_back({.page = page->id(), .target = TargetId{page->id() == u"node" ? 2 : -1}});
        ASSERT_GE(places.size(), 11U);
        const ClusterKey first = open();
        places.push_back({.page = u"board"_s, .moment = clock.utc()});
        clusters.close(first);
        settle();
        for (Link place : places) {
            for (int rounds = 0; rounds <= depth; ++rounds) {
                SCOPED_TRACE(place.page.toStdString() + " after " + std::to_string(rounds));
                window.showPage(u"settings"_s);
                place.cluster = open();
                window.shell().go(place);
                ASSERT_EQ(window.currentPage()->id(), place.page);
                for (int i = 0; i < rounds; ++i) {
                    letWorkFinish();
                    QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
                }
                letWorkFinish();
                if (place.page == u"node" || place.page == u"trends") {
                    EXPECT_FALSE(clusters.series(place.cluster)->children().empty()) << "no reply is held";
                }
                change(place.cluster);
            }
        }
        EXPECT_TRUE(prompts.errors.empty());
    }

    void release()
    {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall); // before what is deleted later
        settle();
        window.shell().tick();
    }

    void close(ClusterKey key)
    {
        const QPointer<QObject> series = clusters.series(key);
        const QPointer<QObject> history = clusters.history(key);
        const QObject owner;
        const ClusterHandle handle(clusters, key);
        bool wasToldInTime = false;
        handle.onClosed(&owner, [&] { wasToldInTime = !handle.isOpen() && series && history; });
        clusters.close(key);
        release();
        EXPECT_TRUE(wasToldInTime);
        EXPECT_FALSE(series || history);
        EXPECT_NE(window.currentPage()->id(), u"node"_s);
    }

    QTemporaryDir folder;
    QString path = folder.filePath(u"cluster.json"_s);
    ClusterFile file;
    SystemClock clock;
    DemoCluster demo{DemoCluster::Options{.nodes = 3}};
    std::unique_ptr<HttpClient> http = HttpClient::make(clock);
    std::unique_ptr<SecretStore> secrets = makeFileStore();
    Agreements agreements{folder.filePath(u"agreements"_s)};
    Watches watches{clock, *http, {nullptr, nullptr, secrets.get()}, folder.filePath(u"history"_s), &agreements};
    WatchedClusters clusters{watches};
    GuideSessions guide{clusters, clock, {folder.filePath(u"journals"_s), folder.filePath(u"ongoing"_s)}};
    QStringList openedAsBundle;
    BundleSessions bundles{clusters, [this](ClusterKey key, const BundleOptions &options) {
                               BundleMeans means{.clock = clock, .history = clusters.history(key)->folder()};
                               means.folder = folder.path();
                               return std::make_unique<CollectJob>(clusters.bundleSource(key), options, means);
                           }};
    QSettings settings{folder.filePath(u"settings.ini"_s), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    ConfinedPrompts prompts;
    SecretVault vault;
    MainWindow window{
        MainWindow::Parts{.clusters = clusters,
                          .theme = theme,
                          .prompts = prompts,
                          .settings = settings,
                          .extraMenus = {},
                          .tryBuiltIn = {},
                          .openBundle = [this](const QStringList &paths, MainWindow *) { openedAsBundle = paths; },
                          .guide = &guide,
                          .bundles = &bundles,
                          .secrets = &vault}};
};

TEST_F(LifetimeTest, EveryPageOutlivesTheLastCluster)
{
    onEveryPage(1, [this](ClusterKey key) {
        close(key);
        for (const Page *page : window.findChildren<Page *>())
            EXPECT_FALSE(page->cluster().isValid()) << page->id().toStdString();
    });
}

TEST_F(LifetimeTest, EveryPageOutlivesAReloadWithoutItsNodeAndThenTurnsToAnotherCluster)
{
    ASSERT_TRUE(file.save(folder.filePath(u"other.json"_s)));
    const ClusterKey other = clusters.open(folder.filePath(u"other.json"_s)).value();
    ClusterFile smaller = file;
    smaller.nodes.resize(1);
    onEveryPage(0, [&](ClusterKey key) {
        ASSERT_TRUE(smaller.save(path));
        ASSERT_TRUE(clusters.reload(key));
        release();
        EXPECT_TRUE(waitFor([&] { return clusters.state(key)->file->nodes.size() == 1; }));
        close(key);
        EXPECT_EQ(window.currentCluster(), other);
    });
}

TEST_F(LifetimeTest, TheGossipMatrixTakesNoKeysOnceItsClusterIsClosed)
{
    RandomUser user(window, 0);
    open();
    user.press(Qt::CTRL | Qt::Key_G);
    ASSERT_TRUE(waitFor([this] { return window.findChild<QWidget *>(u"beliefs"_s) != nullptr; }));
    user.press(Qt::CTRL | Qt::Key_W);
    EXPECT_EQ(user.focused().objectName(), u"emptyAction"_s);
    user.press(Qt::Key_Return);
    EXPECT_EQ(window.currentPage()->id(), u"gossip"_s);
}

class RandomUse : public LifetimeTest, public testing::WithParamInterface<int>
{};

// The seed decides the choices. What there is to choose from also depends on when the nodes answer.
TEST_P(RandomUse, CrashesNoPageWhileClustersOpenAndClose)
{
    const ExpectWarning offscreen(u"does not support grabbing"_s);
    RandomUser user(window, unsigned(GetParam()));
    const bool isShort = GetParam() == 0; // the seed of every run
    if (isShort)
        window.resize(800, 500);
    const auto act = [&](int times) {
        for (int i = 0; i < times; ++i) {
            user.act();
            if (user.below(3) > (isShort ? 1 : 0)) // otherwise replies are still on their way
                release();
        }
    };
    ASSERT_TRUE(demo.inject(u"node-crash"_s));
    ClusterFile other = file;
    other.name = u"other"_s;
    other.environment = ClusterFile::Environment::Production;
    other.nodes.resize(1);
    const QString otherPath = folder.filePath(u"other.json"_s);
    ASSERT_TRUE(other.save(otherPath));
    prompts.folder = folder.path();
    for (const Page *page : window.shell().pages()) {
        RandomUser::note(u"--- " + page->id());
        prompts.toOpen = user.below(2) == 0 ? otherPath : dataPath(u"bundle/logs/app2.log"_s);
        if (user.below(isShort ? 6 : 3) == 0)
            window.files().openFile(prompts.toOpen);
        const Link place{.page = page->id(), .cluster = open(), .target = TargetId{page->id() == u"node" ? 2 : -1}};
        window.shell().go(place);
        release();
        act(isShort ? 3 : 8);
        if (!isShort && user.below(4) == 0 && clusters.contains(place.cluster)) {
            RandomUser::note(u"reload with one node"_s);
            ASSERT_TRUE(other.save(path));
            ASSERT_TRUE(clusters.reload(place.cluster));
            act(3);
        }
        window.shell().go(place);
        if (!QApplication::activeModalWidget() && !QApplication::activePopupWidget())
            user.press(Qt::CTRL | Qt::Key_W);
        for (const ClusterKey key : clusters.keys()) {
            RandomUser::note(u"close a cluster"_s);
            clusters.close(key);
        }
        if (user.focused().window() != &window) {
            user.act();
            user.closeDialogs();
        }
        const QWidget &focus = user.focused();
        EXPECT_TRUE(focus.isVisible()) << "keys still reach a hidden " << focus.metaObject()->className();
        user.press(Qt::Key_Return);
        act(isShort ? 1 : 4);
        user.closeDialogs();
        for (const ClusterKey key : clusters.keys())
            clusters.close(key);
        release();
    }
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomUse, testing::Range(0, qEnvironmentVariableIsSet("ROLLCALL_LONG") ? 40 : 1));

TEST_F(LifetimeTest, ABundleAndTheQuestionsOfAPageEndWithTheirCluster)
{
    const auto staged = [this] { return QDir(folder.path()).entryList({u".rollcall-*"_s}, QDir::Dirs | QDir::Hidden); };
    const ClusterKey key = open();
    window.showPage(u"bundle"_s);
    bundles.of(key)->collect();
    ASSERT_TRUE(waitFor([&] { return !staged().isEmpty(); }));
    QDialog question(window.currentPage());
    question.open();
    const ExpectWarning offscreen(u"does not support grabbing"_s);
    QMenu menu(window.currentPage());
    menu.addAction(u"Act on it"_s);
    menu.popup({});
    close(key);
    EXPECT_FALSE(menu.isVisible());
    window.showNode({}, TargetId{0});
    window.files().editCluster(key);
    EXPECT_EQ(window.currentPage()->id(), u"bundle"_s);
    EXPECT_FALSE(question.isVisible());
    EXPECT_TRUE(waitFor([&] { return staged().isEmpty(); }));
}

TEST_F(LifetimeTest, ALogOnASlowDriveIsNotTakenForAClusterFile)
{
    QFile log(folder.filePath(u"on-a-slow-drive.log"_s));
    ASSERT_TRUE(log.open(QFile::WriteOnly));
    log.write("2026-01-01T10:00:00Z ERROR the disk is full\n");
    log.close();
    {
        const std::lock_guard hanging(g_slowDrive);
        window.files().openFile(log.fileName());
        EXPECT_TRUE(openedAsBundle.isEmpty());
    }
    EXPECT_TRUE(waitFor([this] { return !openedAsBundle.isEmpty(); }));
    EXPECT_TRUE(prompts.errors.empty());
}

} // namespace

} // namespace rollcall::test
