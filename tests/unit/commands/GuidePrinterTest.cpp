// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GuidePrinter.h"
#include "guide/rollout/Rollback.h"

#include "guide/rollout/RunProofs.h"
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
    GuidePrinter printer({out, out}, GuidePrinter::Form::Text, *bench.rollout, bench.cluster.clock, {}, [] {});
    printer.happened({.kind = RolloutEvent::Kind::Completed, .utc = bench.cluster.clock.utc()});
    printed.seek(0);
    EXPECT_THAT(printed.readAll().toStdString(), testing::HasSubstr("inconclusive: app1: ann@desk confirmed it"));
}

TEST(GuidePrinter, AnInterruptionSaysWhatIsLeftBehindAndHowToGoOn)
{
    RolloutBench bench;
    bench.start(bench.plan(u"restart"_s));
    ASSERT_TRUE(bench.reach(u"app1.start-again"_s));
    QTemporaryFile printed;
    ASSERT_TRUE(printed.open());
    Output out(printed.handle());
    GuidePrinter({out, out}, GuidePrinter::Form::Text, *bench.rollout, bench.cluster.clock, u"rollcall guide a.json"_s,
                 [] {})
        .interrupted();
    printed.seek(0);
    using testing::HasSubstr;
    EXPECT_THAT(printed.readAll().toStdString(),
                testing::AllOf(HasSubstr("app1 is drained"), HasSubstr("app1 is stopped"),
                               HasSubstr("to go on: rollcall guide a.json --resume " + bench.path.toStdString()),
                               HasSubstr("to roll back: rollcall guide a.json rollback " + bench.path.toStdString())));
}

TEST(GuidePrinter, AnInterruptedRollbackGoesOnAsARollback)
{
    RolloutBench bench;
    bench.start(bench.plan(u"restart"_s));
    ASSERT_TRUE(bench.reach(u"app1.start-again"_s));
    bench.path += u".back"_s;
    bench.start(planRollback(bench.rollout->state(), *bench.cluster.last).value());
    QTemporaryFile printed;
    ASSERT_TRUE(printed.open());
    Output out(printed.handle());
    GuidePrinter({out, out}, GuidePrinter::Form::Text, *bench.rollout, bench.cluster.clock, u"guide"_s, [] {
    }).interrupted();
    printed.seek(0);
    EXPECT_THAT(printed.readAll().toStdString(),
                testing::EndsWith("to go on: guide rollback " + bench.path.toStdString() + '\n'));
}

TEST(GuidePrinter, AnAbortedRollbackSaysWhatItHasNotDone)
{
    RolloutBench bench;
    bench.start(bench.plan(u"restart"_s));
    ASSERT_TRUE(bench.reach(u"app1.start-again"_s));
    bench.path += u".back"_s;
    bench.start(planRollback(bench.rollout->state(), *bench.cluster.last).value());
    ASSERT_TRUE(bench.rollout->abort({}));
    QTemporaryFile printed;
    ASSERT_TRUE(printed.open());
    Output out(printed.handle());
    GuidePrinter({out, out}, GuidePrinter::Form::Text, *bench.rollout, bench.cluster.clock, u"guide"_s, [] {
    }).happened({.kind = RolloutEvent::Kind::Aborted, .utc = bench.cluster.clock.utc()});
    printed.seek(0);
    EXPECT_THAT(printed.readAll().toStdString(),
                testing::ContainsRegex("to undo: Put app1 back into the proxy.*To be guided back: guide rollback"));
}

TEST(GuidePrinter, OneServerIsNotDrainedAndAFailedCommandComesBeforeAnyQuestion)
{
    RolloutBench bench(1);
    bench.start(bench.plan(u"upgrade-with-downtime"_s));
    ASSERT_TRUE(bench.reach(u"app1.prepare"_s));
    CommandRun run{.id = QString(32, u'a'), .step = u"app1.prepare"_s, .login = u"app1"_s};
    ASSERT_TRUE(bench.rollout->recordRun(run));
    run.status = RunStatus::Exited;
    run.exitStatus = 1;
    ASSERT_TRUE(bench.rollout->recordRun(run));
    QTemporaryFile printed;
    ASSERT_TRUE(printed.open());
    Output out(printed.handle());
    GuidePrinter printer({out, out}, GuidePrinter::Form::Text, *bench.rollout, bench.cluster.clock, {}, [] {});
    printer.update({}, true);
    ASSERT_TRUE(bench.reach(u"app1.replace"_s));
    printer.interrupted();
    printed.seek(0);
    using testing::HasSubstr;
    EXPECT_THAT(printed.readAll().toStdString(),
                testing::AllOf(HasSubstr("A command of this step failed"), testing::Not(HasSubstr("Does gpgv")),
                               HasSubstr("app1 is stopped"), testing::Not(HasSubstr("drained"))));
}

TEST(GuidePrinter, SaysWhyTheOutputOfARunWasRejected)
{
    RolloutBench bench(1);
    ProcedureRequest request = bench.plan(u"upgrade-with-downtime"_s).request;
    request.values.insert(u"postgres"_s, u"14"_s);
    bench.start(ProcedureBook::builtIn(u"mattermost"_s).value().plan(bench.cluster.bench.file, request).value());
    bench.look();
    CommandRun run{.id = QString(32, u'a'), .step = u"notes"_s, .login = u"database"_s};
    ASSERT_TRUE(bench.rollout->recordRun(run));
    run.status = RunStatus::Exited;
    run.output = u"13.21\n"_s;
    ASSERT_TRUE(bench.rollout->recordRun(run));
    judgeRuns(*bench.rollout, bench.cluster.clock.utc());
    QTemporaryFile printed;
    ASSERT_TRUE(printed.open());
    Output out(printed.handle());
    GuidePrinter({out, out}, GuidePrinter::Form::Text, *bench.rollout, bench.cluster.clock, {}, [] {}).update({}, true);
    printed.seek(0);
    EXPECT_THAT(printed.readAll().toStdString(),
                testing::HasSubstr("This is PostgreSQL 13.21, but the upgrade needs 14"));
}

} // namespace rollcall::test
