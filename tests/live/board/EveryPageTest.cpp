// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Every page and node of every built-in product: live, in a bundle and in a recording, under Qt's model tester.
#include "support/BundleFixture.h"
#include "support/VirtualCommand.h"
#include "trust/Agreements.h"
#include "trust/TrustPlan.h"
#include "ui/models/WatchedClusters.h"
#include "ui/models/guide/GuideSessions.h"
#include "watch/Watches.h"

#include <QAbstractItemModelTester>

namespace rollcall::test {
namespace {

using namespace std::chrono_literals;

class EveryPage : public BundlePageTest, public testing::WithParamInterface<std::string>
{
protected:
    EveryPage() { demo.clock.sleep(Milliseconds(demo.clock.utc().msecsTo(QDateTime::currentDateTimeUtc()))); }

    /// A tester ends the test at the first fault.
    static void attachTesters(const MainWindow &shown)
    {
        for (const auto *view : shown.findChildren<QAbstractItemView *>()) {
            QAbstractItemModel *model = view->model();
            // Qt's own tree gives each column children, which its tester rejects.
            if (model && model->inherits("QTreeModel"))
                continue;
            if (model && model->parent() && !model->findChild<QAbstractItemModelTester *>())
                new QAbstractItemModelTester(model, QAbstractItemModelTester::FailureReportingMode::Fatal, model);
        }
    }

    /// `passTime` brings new data to the page that is open.
    static void visitAll(MainWindow &shown, const std::function<void()> &passTime)
    {
        const ClusterKey cluster = shown.currentCluster();
        const ClusterStatePtr state = shown.timeline().state(cluster);
        ASSERT_TRUE(state && !state->targets.empty());
        std::vector<Link> places;
        for (const Page *page : shown.shell().pages()) {
            if (page->id() != u"node")
                places.push_back({.page = page->id(), .cluster = cluster});
        }
        for (const TargetStatePtr &target : state->targets)
            places.push_back({.page = u"node"_s, .cluster = cluster, .target = target->id});
        for (const Link &place : places) {
            attachTesters(shown);
            shown.shell().go(place);
            settle();
            attachTesters(shown);
            passTime();
            EXPECT_FALSE(shown.grab().isNull());
            if (place.page == u"node")
                EXPECT_EQ(shown.currentPage()->id(), u"node"_s);
        }
        // Qt's own item widgets reset their models when they are half destroyed.
        for (const auto *view : shown.findChildren<QAbstractItemView *>()) {
            if (view->model())
                delete view->model()->findChild<QAbstractItemModelTester *>();
        }
    }

    VirtualDemo demo{{}, {.product = QString::fromStdString(GetParam())}};
};

TEST_P(EveryPage, OpensLive)
{
    const std::unique_ptr<SecretStore> secrets = makeFileStore();
    Agreements agreements{scratch.filePath(u"agreements"_s)};
    agreements.agreeForThisRun(agreementsFor(ClusterFile::load(demo.file()).value()));
    Watches watches{
        demo.clock, demo.http, {nullptr, nullptr, secrets.get()}, scratch.filePath(u"history"_s), &agreements};
    WatchedClusters live{watches};
    GuideSessions guide{live, demo.clock, {scratch.filePath(u"journals"_s), scratch.filePath(u"work"_s)}};
    MainWindow shown{MainWindow::Parts{.clusters = live,
                                       .theme = theme,
                                       .prompts = prompts,
                                       .settings = settings,
                                       .extraMenus = {},
                                       .tryBuiltIn = {},
                                       .guide = &guide,
                                       .clock = &demo.clock}};
    shown.show();
    const ClusterKey cluster = live.open(demo.file()).value();
    ASSERT_TRUE(demo.runUntil(1min, [&] { return !live.state(cluster)->isFirstSweep; }));
    visitAll(shown, [this] {
        demo.runUntil(
            2s, [] { return false; }, 500ms);
    });
}

TEST_P(EveryPage, OpensInABundleAndARecording)
{
    const QString bundle = scratch.filePath(u"bundle.zip"_s);
    ASSERT_THAT(VirtualCommand(demo, {u"bundle"_s, u"-o"_s, bundle}).status(), testing::AnyOf(0, 1));
    openFile(bundle);
    visitAll(window(), [] {});

    const QString recording = scratch.filePath(u"night.recording"_s);
    {
        VirtualCommand watch(demo, {u"watch"_s, u"--no-keep"_s, u"--record"_s, recording});
        ASSERT_TRUE(watch.runUntil([&watch] { return watch.waited() > 3s; }));
    }
    recordings.open(recording, &window());
    ASSERT_TRUE(waitFor([this] { return recordings.windows().size() == 2 && !window().timeline().isPending(); }));
    visitAll(window(), [] {});
    EXPECT_TRUE(prompts.errors.empty());
}

std::vector<std::string> builtInProducts()
{
    std::vector<std::string> names;
    for (const QString &product : DemoCluster::products())
        names.push_back(product.toStdString());
    return names;
}

INSTANTIATE_TEST_SUITE_P(Product, EveryPage, testing::ValuesIn(builtInProducts()));

} // namespace
} // namespace rollcall::test
