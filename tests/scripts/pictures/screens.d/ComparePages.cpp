// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "screens.d/Stage.h"

#include "support/NodeConfigs.h"
#include "support/WaitFor.h"
#include "ui/compare/ComparePage.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;

void comparePages(const MakeStage &make)
{
    for (const int nodes : {3, 1000}) {
        const auto stage = make();
        stage->clusters.add(withOddMailServer({u"production"_s, nodes, stage->clock}).breakDown(2));
        stage->window().showPage(u"compare"_s);
        const auto &page = *stage->window().findChild<ComparePage *>();
        waitFor([&page] { return !page.isReading(); });
        stage->take(u"compare-%1"_s.arg(nodes));
    }
    const auto stage = make();
    stage->window().showPage(u"compare"_s);
    stage->window().findChild<QAbstractButton *>(u"compareBundles"_s)->click();
    stage->take(u"compare-bundles"_s);
}

} // namespace rollcall::test
