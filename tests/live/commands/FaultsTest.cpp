// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Details of what `check` says of a fault. live/board judges every fault.
#include "Program.h"
#include "support/VirtualCommand.h"

#include <gmock/gmock.h>

using namespace rollcall::test;
using namespace Qt::StringLiterals;

TEST(Faults, TheHelpListsThemAll)
{
    const QString help = rollcall::helpText(u"demo"_s).section(u"Faults:\n"_s, 1);
    const auto faults = rollcall::DemoCluster::faultsOf(u"mattermost"_s);
    EXPECT_EQ(help.split(u'\n', Qt::SkipEmptyParts).size(), faults.size());
    for (const auto &fault : faults)
        EXPECT_TRUE(help.contains(u"  %1 "_s.arg(fault.name))) << qPrintable(fault.name);
}

TEST(Faults, ANodesLineStatesItsGoroutinesOnce)
{
    DemoProgram demo({u"--fault"_s, u"goroutines-over-threshold:node2"_s});
    Program check({u"check"_s, demo.file()});
    ASSERT_EQ(check.status(), 2);
    const QStringList lines = QString::fromUtf8(check.out).split(u'\n').filter(u"node2 "_s).filter(u" ms, "_s);
    ASSERT_EQ(lines.size(), 1);
    EXPECT_EQ(lines.front().count(u"goroutines"_s), 1);
}

TEST(Faults, TheLogsShowADeadMailServer)
{
    DemoProgram demo({u"--fault"_s, u"mail-down"_s});
    EXPECT_EQ(Program({u"check"_s, demo.file(), u"--no-logs"_s}).status(), 0);
    Program check({u"check"_s, demo.file(), u"--json"_s});
    ASSERT_EQ(check.status(), 1);
    const QJsonArray problems = check.json().value(u"problems").toArray();
    ASSERT_EQ(problems.size(), 1);
    EXPECT_EQ(problems[0][u"parts"].toArray(), QJsonArray{u"mail"_s});
    EXPECT_EQ(problems[0][u"nodes"].toArray(), QJsonArray());
}

TEST(Faults, OneServerNamesItsDeadFileStoreAsAClusterDoes)
{
    VirtualDemo demo(u"s3-down"_s, {.product = u"mattermost-free"_s});
    VirtualCommand check(demo, {u"check"_s, u"--json"_s});
    ASSERT_EQ(check.status(), 2);
    EXPECT_THAT(check.json().value(u"headline").toString().toStdString(),
                testing::HasSubstr("the S3 file store at s3.example.com refuses connections"));
}

TEST(Faults, OneNodeAndItsBundleNameASlowActivity)
{
    VirtualDemo demo(u"plugin-slow"_s, {.nodes = 1, .load = 30});
    VirtualCommand check(demo, {u"check"_s});
    ASSERT_EQ(check.status(), 1);
    const auto namesIt = testing::ContainsRegex("Slow: Post [0-9]+/min, 3.0 s on average");
    EXPECT_THAT(check.out.toStdString(), namesIt);
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"bundle.zip"_s);
    ASSERT_EQ(VirtualCommand(demo, {u"bundle"_s, u"-o"_s, path}).status(), 0);
    Program text({u"bundle"_s, u"--open"_s, path});
    Program json({u"bundle"_s, u"--open"_s, path, u"--json"_s});
    ASSERT_EQ(text.status(), json.status());
    EXPECT_THAT(text.out.toStdString(), namesIt);
    EXPECT_TRUE(json.json().value(u"headline").toString().startsWith(u"Posting is slow: plugin github"));
    EXPECT_EQ(json.json().value(u"problems")[0][u"activities"][0], u"post"_s);
}
