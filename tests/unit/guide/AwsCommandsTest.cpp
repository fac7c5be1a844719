// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The commands for AWS, run against a stand-in. The real client is not on their PATH.
#include "guide/procedure/Procedure.h"

#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <gtest/gtest.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

/// What is sent to AWS to take a node out and put it back, up to the first failure. In `afterwards`, %1 takes it out.
std::string sentToAws(const QByteArray &proxyName, const QString &targets, const QString &afterwards = {})
{
    const ClusterFile file =
        ClusterFile::parse(R"({"schema":1,"name":"my chat","proxy":{"kind":"aws","targetGroup":"g"},
        "nodes":[{"name":"a","url":"http://a","proxyName":")" +
                               proxyName + R"("},{"name":"b","url":"http://b","proxyName":"i-9"}]})",
                           {})
            .value();
    const ProcedurePlan plan =
        ProcedureBook::builtIn(file.product).value().plan(file, {.procedure = u"restart"_s}).value();
    QString script = u"set -e\n"_s;
    for (const QString &step : {u"a.drain"_s, u"a.undrain"_s})
        script += plan.step(step)->commands.at(0).run + u'\n';
    if (!afterwards.isEmpty())
        script += afterwards.arg(plan.step(u"a.drain"_s)->commands.front().run);
    const QTemporaryDir home;
    for (const QString &tool : {u"sh"_s, u"awk"_s, u"cat"_s, u"mv"_s, u"wc"_s})
        QFile::link(QStandardPaths::findExecutable(tool), home.filePath(tool));
    QFile aws(home.filePath(u"aws"_s));
    EXPECT_TRUE(aws.open(QFile::WriteOnly, QFile::ReadOwner | QFile::ExeOwner));
    aws.write("#!/bin/sh\ncase $2 in describe*) printf \"$TARGETS\" ;; wait) ;; *) echo \"$2 $4\" >&2 ;; esac\n");
    aws.close();
    QProcess shell;
    shell.setEnvironment({u"HOME="_s + home.path(), u"PATH="_s + home.path(), u"TARGETS="_s + targets});
    shell.start(u"/bin/sh"_s, {u"-c"_s, script});
    EXPECT_TRUE(shell.waitForFinished());
    return shell.readAllStandardError().toStdString() + (shell.exitCode() == 0 ? "" : "failed");
}

TEST(AwsCommands, ATargetLeavesAndReturnsWithItsOwnPort)
{
    const auto both = [](const std::string &target) {
        return "deregister-targets " + target + "\nregister-targets " + target + '\n';
    };
    const QString group = u"i-1\t8065\tNone\ni-12\t80\tNone\ni-2\t8065\tNone\ni-2\t8066\tNone\n10.9.0.1\t80\tall\n"_s;
    EXPECT_EQ(sentToAws("i-1", group), both("Id=i-1,Port=8065"));
    EXPECT_EQ(sentToAws("i-2,Port=8066", group), both("Id=i-2,Port=8066"));
    EXPECT_EQ(sentToAws("10.9.0.1", group), both("Id=10.9.0.1,Port=80,AvailabilityZone=all"));
    EXPECT_EQ(sentToAws("i-2", group), "failed") << "on two ports";
    EXPECT_EQ(sentToAws("i-3", group), "failed") << "not in the group";
    EXPECT_EQ(sentToAws("i-1", group, u"(trap '' XFSZ; ulimit -f 0; %1\n) 2>&1 || cat ~/*.target >&2"_s),
              both("Id=i-1,Port=8065") + "Id=i-1,Port=8065\n")
        << "a failed write keeps the saved target";
}

} // namespace

} // namespace rollcall::test
