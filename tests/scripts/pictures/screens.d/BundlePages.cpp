// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "screens.d/Stage.h"

#include "support/Places.h"
#include "support/ScriptedBundle.h"
#include "support/WaitFor.h"
#include "ui/Recordings.h"
#include "ui/bundle/BundlePage.h"
#include "ui/models/bundle/OpenedBundle.h"
#include "ui/shell/Shell.h"
#include "ui/widgets/SegmentedSwitch.h"

#include <QPushButton>
#include <QTableView>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

/// A window with the bundles of one cluster.
struct BundleStage
{
    BundleStage(const MakeStage &make, bool hasCluster, QSize size = QSize(1280, 800)) : stage(make())
    {
        addTwoWeeks(series, stage->clock.utc());
        stage->clusters.seriesOfAll = &series;
        if (hasCluster)
            key = stage->clusters.add(ClusterFixture(u"production"_s, 3, stage->clock).breakDown(2));
        window = std::make_unique<MainWindow>(MainWindow::Parts{.clusters = stage->clusters,
                                                                .theme = stage->theme(),
                                                                .prompts = stage->prompts,
                                                                .settings = stage->settings(),
                                                                .extraMenus = {},
                                                                .tryBuiltIn = {},
                                                                .bundles = &bundles});
        window->resize(size);
        window->show();
        window->showPage(u"bundle"_s);
        settle();
    }
    ScriptedBundle &job() { return static_cast<ScriptedBundle &>(*bundles.of(key)); }
    void take(const QString &name) { stage->take(*window, name); }

    std::unique_ptr<Stage> stage;
    SyntheticSeries series;
    ClusterKey key;
    BundleSessions bundles{stage->clusters, [](ClusterKey, const BundleOptions &options) {
                               return std::make_unique<ScriptedBundle>(options);
                           }};
    std::unique_ptr<MainWindow> window;
};

void course(BundleStage &bundle, const QString &suffix)
{
    bundle.take(u"bundle"_s + suffix);
    bundle.window->findChild<QPushButton *>(u"bundleOptions"_s)->click();
    bundle.take(u"bundle-options"_s + suffix);
    bundle.job().collect();
    bundle.job().advance(4);
    bundle.take(u"bundle-collecting"_s + suffix);
    bundle.job().suspicious = {u"nodes/app1/mattermost.log:812: a long value after \"ticket\""_s};
    bundle.job().finishCollecting();
    bundle.take(u"bundle-collected"_s + suffix);
    bundle.job().write(u"/home/ops/production-20261217-0812.zip"_s);
    bundle.job().finishWriting();
    bundle.take(u"bundle-saved"_s + suffix);

    Stage &stage = *bundle.stage;
    Recordings recordings(stage.theme(), stage.prompts, stage.settings(), stage.clock);
    MainWindow *shown = nullptr;
    const auto open = [&](const QString &name) {
        recordings.openBundle({dataPath(name)}, nullptr);
        shown = &recordings.windows().back()->window();
        const OpenedBundle &opened = *shown->parts().opened;
        waitFor([&] {
            return !opened.isReading() && opened.hasRecording() == shown->timeline().end().isValid() &&
                   !shown->timeline().isPending();
        });
        shown->resize(bundle.window->size());
    };
    open(u"released/0.4.0/stored/bundle.zip"_s);
    stage.take(*shown, u"bundle-board"_s + suffix);
    open(u"logs/replica-stopped.zip"_s);
    shown->showPage(u"bundle"_s);
    stage.take(*shown, u"bundle-opened"_s + suffix);
    shown->findChild<SegmentedSwitch *>(u"bundleTabs"_s)->setCurrentIndex(1);
    stage.take(*shown, u"bundle-files"_s + suffix);
    shown->showPage(u"logs"_s);
    waitFor([shown] { return shown->findChild<QTableView *>(u"logPatterns"_s)->currentIndex().isValid(); });
    stage.take(*shown, u"logs"_s + suffix);
    const auto *lines = shown->findChild<QTableView *>(u"logLines"_s);
    const int last = lines->currentIndex().row();
    shown->findChild<QWidget *>(u"bundleDetails"_s)->findChild<QPushButton *>(u"to.logs"_s)->click();
    waitFor([&] { return lines->currentIndex().row() != last; });
    stage.take(*shown, u"logs-lines"_s + suffix);
    open(u"logs/postgres-refused-login"_s);
    shown->showPage(u"bundle"_s);
    stage.take(*shown, u"bundle-errors"_s + suffix);
}

} // namespace

void bundlePages(const MakeStage &make)
{
    BundleStage(make, false).take(u"bundle-no-cluster"_s);
    BundleStage usual(make, true);
    course(usual, {});
    BundleStage small(make, true, QSize(720, 560));
    course(small, u"-small"_s);
}

} // namespace rollcall::test
