// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GuidePrinter.h"

#include "unit/guide/RolloutBench.h"

#include <QTemporaryFile>
#include <gmock/gmock.h>

namespace rollcall::test {

TEST(GuidePrinter, EndsWithTheComparisonsThatCouldNotTell)
{
    RolloutBench bench;
    bench.start(bench.plan(QStringLiteral("upgrade")));
    ASSERT_TRUE(bench.run());
    QTemporaryFile printed;
    ASSERT_TRUE(printed.open());
    Output out(printed.handle());
    GuidePrinter printer({out, out}, GuidePrinter::Form::Text, *bench.rollout, bench.cluster.clock, [] {});
    printer.happened({.kind = RolloutEvent::Kind::Completed, .utc = bench.cluster.clock.utc()});
    printed.seek(0);
    EXPECT_THAT(printed.readAll().toStdString(), testing::HasSubstr("inconclusive: app1: Too few requests"));
}

} // namespace rollcall::test
