// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Plans as a script gets them.
#include "PingCluster.h"
#include "Program.h"

#include "support/VirtualCommand.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::StartsWith;

TEST(GuideCommand, ARefusedUpgradeComesWithItsReasonAndTheLegalPath)
{
    const PingCluster cluster("10.11.17", 2);
    Program program({u"guide"_s, cluster.path(), u"upgrade"_s, u"--to"_s, u"10.12.4"_s, u"--json"_s});
    EXPECT_EQ(program.status(), 2) << program.errors.toStdString();
    const QJsonObject plan = program.json();
    EXPECT_EQ(plan.value(u"procedure"_s), u"upgrade"_s);
    EXPECT_EQ(plan.value(u"from"_s), u"10.11.17"_s);
    EXPECT_EQ(plan.value(u"decision"_s), u"refuse"_s);
    EXPECT_EQ(plan.value(u"path"_s), QJsonArray{u"11.7.13"_s});
    EXPECT_EQ(plan.value(u"reasons"_s)[0][u"code"_s], u"plan.migration_number_clash"_s);

    Program text({u"guide"_s, cluster.path(), u"upgrade"_s, u"--to"_s, u"10.12.4"_s});
    EXPECT_EQ(text.status(), 2);
    EXPECT_THAT(text.out.toStdString(), StartsWith("Upgrade of production from 10.11.17 to 10.12.4\nRefused."));
    EXPECT_THAT(text.out.toStdString(), HasSubstr("\nPath: 10.11.17 → 11.7"));
    EXPECT_THAT(text.out.toStdString(), HasSubstr("\n\nWhat blocks it\n"));
}

TEST(GuideCommand, TheVersionThatRunsIsNothingToDo)
{
    Program program({u"guide"_s, u"--demo"_s, u"upgrade"_s, u"--to"_s, u"11.7.8"_s, u"--json"_s});
    EXPECT_EQ(program.status(), 2) << program.errors.toStdString();
    EXPECT_EQ(program.json().value(u"reasons"_s)[0][u"code"_s], u"plan.nothing_to_do"_s);
    EXPECT_EQ(program.json().value(u"path"_s), QJsonArray());
}

TEST(GuideCommand, SaysNotNowDuringACriticalProblemButDoesNotRefuse)
{
    VirtualDemo demo(u"ldap-down"_s, {.load = 30});
    VirtualCommand program(demo, demo.http, {u"guide"_s, demo.file(), u"upgrade"_s, u"--to=11.7.13"_s, u"--trust"_s});
    EXPECT_EQ(program.status(), 1) << program.errors.toStdString();
    EXPECT_THAT(program.out.toStdString(), testing::ContainsRegex("\nNot now[^\n]*\n[^\n]*LDAP"));
}

TEST(GuideCommand, RefusesToDrainTheLastNodeThatServes)
{
    VirtualCommand last(u"guide --demo --fault node-crash:node2 --fault node-crash:node3 drain node1"_s.split(u' '));
    EXPECT_EQ(last.status(), 2);
    EXPECT_THAT(QByteArray(last.out + last.errors).toStdString(),
                testing::HasSubstr("no other node can take the users of node1"));
}

TEST(GuideCommand, AnnouncesDowntimeForARestartOfTheLastNodeThatServes)
{
    VirtualCommand last(u"guide --demo --fault node-crash:node2 --fault node-crash:node3 restart node1"_s.split(u' '));
    last.status();
    EXPECT_THAT(last.out.toStdString(), testing::HasSubstr("Expect downtime: no other node stands in for node1."));
}

TEST(GuideCommand, WarnsThatALeakingServerStopsSlowly)
{
    VirtualDemo demo(u"goroutine-leak:node1"_s, {.load = 30});
    demo.runUntil(std::chrono::minutes(5), [] { return false; });
    VirtualCommand plan(
        demo, demo.http,
        {u"guide"_s, demo.file(), u"disable-plugin"_s, u"zoom"_s, u"--strategy=file-and-restart"_s, u"--trust"_s});
    EXPECT_LT(plan.status(), 3) << plan.errors.toStdString();
    EXPECT_THAT(plan.out.toStdString(), testing::HasSubstr("may not stop until it is killed"));
}

TEST(GuideCommand, ThePlanOfAPatchSaysEachStepOnceAndFitsSixtyLines)
{
    VirtualCommand plan(u"guide --demo upgrade --to 11.7.13"_s.split(u' '));
    EXPECT_EQ(plan.status(), 1);
    EXPECT_LE(plan.out.count('\n'), 60);
    EXPECT_EQ(plan.out.count("Stop Mattermost on"), 1);
    EXPECT_THAT(plan.out.toStdString(), testing::HasSubstr("in turn for node2, node3"));
}

TEST(GuideCommand, AsksForTheDatabasesVersionOnlyIfItIsNotKnown)
{
    const PingCluster cluster("10.11.15", 2);
    DemoProgram older({u"--release"_s, u"10.11.15"_s});
    for (const auto &[file, commands] : {std::pair(older.file(), 0), {cluster.path(), 1}}) {
        Program program({u"guide"_s, file, u"upgrade-with-downtime"_s, u"--to"_s, u"11.7.13"_s, u"--json"_s});
        EXPECT_EQ(program.status(), 1) << program.errors.toStdString();
        EXPECT_EQ(program.json().value(u"steps"_s)[0][u"commands"_s].toArray().size(), commands);
        EXPECT_GT(program.json().value(u"minutes"_s).toInt(), 0);
    }
}

TEST(GuideCommand, ProductsWithoutRulesAreRefused)
{
    Program program(
        {u"guide"_s, u"--demo"_s, u"--product"_s, u"portus"_s, u"upgrade"_s, u"--to"_s, u"2.5.0"_s, u"--json"_s});
    EXPECT_EQ(program.status(), 3);
    EXPECT_EQ(program.out, "");
    EXPECT_THAT(program.errors.toStdString(), HasSubstr("no upgrade rules"));
}

} // namespace
} // namespace rollcall::test
