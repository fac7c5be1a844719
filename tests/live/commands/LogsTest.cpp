// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "Program.h"
#include "cluster/ClusterFile.h"
#include "support/SshServer.h"

#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

TEST(LogsCommand, MergesAllNodesAndSaysWhichItCouldNotRead)
{
    DemoProgram demo({u"--fault"_s, u"node-crash:node3"_s});
    Program logs({u"logs"_s, demo.file(), u"--trust"_s, u"--no-retry"_s, u"--json"_s, u"--level"_s, u"error"_s,
                  u"--patterns"_s, u"--grep"_s, u"exp.red"_s});
    EXPECT_EQ(logs.status(), 1);
    EXPECT_EQ(logs.json().value(u"nodes"), (QJsonArray{u"node1"_s, u"node2"_s})) << logs.out.toStdString();
    EXPECT_FALSE(logs.out.contains(demo.token()));
    EXPECT_TRUE(logs.errors.contains("not read: node3"));
    EXPECT_EQ(Program({u"logs"_s, u"/nowhere.log"_s}).status(), 3);
}

TEST(LogsCommand, AsksTheApiWhereSshFailsAndSaysWhyADeadNodeIsUnread)
{
    DemoProgram demo({u"--fault"_s, u"node-crash:node3"_s});
    SshServer sshd;
    sshd.wrapper();
    ClusterFile file = ClusterFile::load(demo.file()).value();
    for (Node &node : file.nodes)
        node.ssh = u"nobody@bastion"_s;
    ASSERT_TRUE(file.save(sshd.path(u"cluster.json"_s)));
    Program logs({u"logs"_s, sshd.path(u"cluster.json"_s), u"--trust"_s, u"--no-retry"_s},
                 {u"PATH="_s + sshd.path({}) + u':' + qEnvironmentVariable("PATH")});
    EXPECT_EQ(logs.status(), 1);
    EXPECT_TRUE(logs.out.contains("node1") && logs.out.contains("node2"));
    EXPECT_THAT(logs.errors.toStdString(), testing::ContainsRegex("node3, over ssh: .*denied"));
    EXPECT_FALSE(logs.errors.contains("not read: node1"));
}

TEST(LogsCommand, FollowsAFile)
{
    const QTemporaryDir folder;
    QFile file(folder.filePath(u"app1.log"_s));
    ASSERT_TRUE(file.open(QFile::WriteOnly | QFile::Unbuffered));
    file.write("one\n");
    Program logs({u"logs"_s, file.fileName(), u"--follow"_s});
    ASSERT_TRUE(waitUntil([&] { return logs.out.contains("one"); }));
    file.write("two\n");
    ASSERT_TRUE(waitUntil([&] { return logs.out.contains("two"); }));
    EXPECT_EQ(logs.lines().size(), 2);
}

TEST(LogCause, StandsBesideTheVerdictOfCheckAndWatch)
{
    DemoProgram demo({u"--fault"_s, u"filestore-unhealthy:node2"_s});
    Program check({u"check"_s, demo.file(), u"--trust"_s, u"--logs"_s, u"--json"_s});
    EXPECT_EQ(check.status(), 2);
    EXPECT_EQ(check.json().value(u"verdict").toString().count(u"stale NFS"), 1) << check.out.toStdString();
    EXPECT_EQ(check.json().value(u"findings")[0][u"cause"][u"node"], u"node2"_s);
    Program watch({u"watch"_s, demo.file(), u"--trust"_s});
    EXPECT_TRUE(waitUntil([&] { return watch.out.contains("stale NFS"); })) << watch.out.toStdString();
}

} // namespace

} // namespace rollcall::test
