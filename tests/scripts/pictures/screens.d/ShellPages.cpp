// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/RuleSettings.h"
#include "screens.d/Stage.h"
#include "support/ScriptedBundle.h"
#include "support/WholeWindow.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

void shellPages(const MakeStage &make)
{
    struct Look
    {
        QSize size;
        Theme::Choice theme;
        double text;
        int nodes;
        bool isWall = false;
    };
    using enum Theme::Choice;
    for (const Look &look : {Look{{800, 600}, HighContrast, 1, 1}, Look{{1280, 800}, Light, 1, 3},
                             Look{{1920, 1080}, Light, 2, 12}, Look{{1920, 1080}, Dark, 1, 40, true}}) {
        const auto stage = make();
        stage->theme().setChoice(look.theme);
        stage->theme().setTextScale(look.text);
        WholeWindow whole(stage->theme(), stage->settings(), look.nodes);
        whole.makeBundle = [](const BundleOptions &options) { return std::make_unique<ScriptedBundle>(options); };
        whole.run(look.nodes <= 3 ? 40min : 5min);
        const QDateTime before = whole.maker.utc();
        whole.maker.breakDown(0);
        whole.run(3min);
        // The recorded nodes keep no member lists.
        ClusterFixture fixture(u"production"_s, look.nodes, whole.maker.clock(), look.nodes > 1);
        fixture.agreed().breakDown(0);
        if (look.nodes > 1)
            fixture.goroutineLeak(2).file.rules->goroutineThreshold = 2000;
        whole.clusters.publish(whole.key, fixture.state());
        MainWindow &window = whole.open(look.size);
        window.shell().setWall(look.isWall);
        const auto take = [&](const QString &name) {
            whole.settle();
            stage->take(window, u"shell-%1-%2"_s.arg(look.nodes).arg(name));
        };
        for (const Page *page : window.shell().pages()) {
            window.shell().go({page->id(), whole.key, {0}});
            take(page->id());
        }
        window.shell().go({.page = u"board"_s, .moment = before});
        take(u"past"_s);
        whole.clusters.add(largeCluster(u"campus"_s, 40, whole.maker.clock()));
        whole.clusters.add(ClusterFixture(u"lab"_s, 2, whole.maker.clock()));
        window.shell().reset();
        take(u"all"_s);
        stage->theme().setTextScale(1);
    }
}

} // namespace rollcall::test
