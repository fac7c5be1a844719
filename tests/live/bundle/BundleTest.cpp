// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The command `bundle` against the built-in cluster, both as programs of their own.
#include "bundle/archive/OpenedFiles.h"
#include "bundle/archive/SuspiciousText.h"
#include "live/commands/Program.h"

#include <QDir>
#include <csignal>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using testing::HasSubstr;

namespace {

using Status = BundleFile::Status;

class BundleTest : public testing::Test
{
protected:
    /// Returns the exit status.
    int bundle(const QStringList &arguments, std::chrono::milliseconds limit = ProgramTimeout)
    {
        Program program(QStringList{u"bundle"_s, u"-o"_s, output, u"--json"_s, u"--no-retry"_s} + arguments,
                        {u"XDG_DATA_HOME="_s + folder.filePath(u"data"_s), u"ROLLCALL_UNSENT=zq9secretzq9secret"_s});
        const int status = program.status(limit);
        json = program.json();
        errors = program.errors;
        archive.reset();
        if (QFile::exists(output)) {
            Result<std::unique_ptr<BundleContent>> opened = openFiles({output});
            EXPECT_TRUE(opened.ok()) << qPrintable(opened.ok() ? QString() : opened.error().message);
            if (opened)
                archive = std::move(opened).value();
        }
        return status;
    }

    BundleFile file(const QString &path) const
    {
        for (const BundleFile &each : archive->files()) {
            if (each.path == path)
                return each;
        }
        ADD_FAILURE() << "no " << qPrintable(path);
        return {};
    }
    QByteArray content(const QString &path) const
    {
        const Result<QByteArray> content = archive->read(path);
        EXPECT_TRUE(content.ok()) << qPrintable(path);
        return content ? content.value() : QByteArray();
    }
    void expectNowhere(const QByteArray &secret) const
    {
        ASSERT_GT(secret.size(), 8);
        for (const BundleFile &each : archive->files()) {
            if (each.hasContent())
                EXPECT_FALSE(content(each.path).contains(secret)) << qPrintable(each.path);
        }
    }
    QStringList leftovers() const
    {
        return QDir(folder.path()).entryList({u".rollcall*"_s}, QDir::AllEntries | QDir::Hidden);
    }

    QTemporaryDir folder;
    QString output = folder.filePath(u"x.zip"_s);
    QJsonObject json;
    QByteArray errors;
    std::unique_ptr<BundleContent> archive;
};

} // namespace

TEST_F(BundleTest, OfAHealthyClusterIsComplete)
{
    DemoProgram demo;
    const QString cluster = demo.file();
    ASSERT_EQ(bundle({cluster, u"--trust"_s}), 0) << errors.toStdString() << QJsonDocument(json).toJson().toStdString();
    EXPECT_EQ(json["complete"_L1], true);
    EXPECT_EQ(json["output"_L1], output);
    EXPECT_TRUE(json["missing"_L1].toArray().isEmpty());
    EXPECT_GT(json["hidden"_L1].toInt(), 0) << "the log holds the token";
    ASSERT_TRUE(archive);
    for (const QString &name : {u"cluster.json"_s, u"report.json"_s, u"beliefs.txt"_s, u"proxy.json"_s,
                                u"config-differences.json"_s, u"rollcall.log"_s, u"support-packet/metadata.yaml"_s})
        EXPECT_EQ(file(name).status, Status::Ok) << qPrintable(name);
    for (const QString &node : {u"node1"_s, u"node2"_s, u"node3"_s}) {
        for (const QString &name :
             {u"ping.json"_s, u"cluster-status.json"_s, u"gossip.json"_s, u"config.json"_s, u"environment.json"_s,
              u"metrics.txt"_s, u"goroutines.txt"_s, u"goroutines_later.txt"_s, u"cpu.pprof"_s, u"mattermost.log"_s}) {
            const BundleFile each = file(u"nodes/"_s + node + u'/' + name);
            EXPECT_EQ(each.status, Status::Ok) << qPrintable(each.path) << " " << qPrintable(each.reason);
            EXPECT_EQ(each.node, node);
        }
    }
    EXPECT_THAT(content(u"nodes/node2/mattermost.log"_s).toStdString(), HasSubstr("Server is listening on"));
    EXPECT_EQ(QJsonDocument::fromJson(content(u"report.json"_s)).object()["state"_L1], u"ok"_s);
    expectNowhere(demo.token());
    EXPECT_EQ(leftovers(), QStringList());

    Program verified({u"bundle"_s, u"--verify"_s, output});
    EXPECT_EQ(verified.status(), 0) << verified.errors.toStdString();
    QFile changed(output);
    ASSERT_TRUE(changed.open(QFile::ReadWrite));
    changed.seek(changed.size() / 2);
    const char byte = changed.peek(1).at(0);
    changed.write(QByteArray(1, static_cast<char>(byte ^ 1)));
    changed.close();
    EXPECT_EQ(Program({u"bundle"_s, u"--verify"_s, output}).status(), 2);
}

TEST_F(BundleTest, IsMadeWithADeadASlowALyingAndAForbiddenNode)
{
    DemoProgram demo({u"--nodes"_s, u"5"_s, u"--fault"_s, u"node-crash:node2"_s, u"--fault"_s, u"slow:node3"_s,
                      u"--fault"_s, u"web-pages:node4"_s, u"--fault"_s, u"token-forbidden:node5"_s});
    ASSERT_EQ(bundle({demo.file(), u"--trust"_s, u"--max-size=5M"_s}), 1) << errors.toStdString();
    ASSERT_TRUE(archive);
    EXPECT_EQ(json["complete"_L1], false);
    QStringList missing;
    for (const QJsonValue &each : json["missing"_L1].toArray())
        missing.append(each["node"_L1].toString());
    EXPECT_FALSE(missing.contains(u"node1"_s)) << QJsonDocument(json).toJson().toStdString();
    for (const QString &node : {u"node2"_s, u"node4"_s, u"node5"_s})
        EXPECT_TRUE(missing.contains(node)) << qPrintable(node);
    EXPECT_EQ(file(u"nodes/node1/mattermost.log"_s).status, Status::Ok);
    EXPECT_THAT(content(u"nodes/node1/mattermost.log"_s).toStdString(), HasSubstr("Suspect mm-node-2 has failed"));
    EXPECT_EQ(file(u"nodes/node2/mattermost.log"_s).reason, u"connection refused"_s);
    EXPECT_EQ(file(u"nodes/node2/last-known.json"_s).status, Status::Missing) << "nobody watched it before";
    EXPECT_EQ(file(u"nodes/node3/mattermost.log"_s).status, Status::Ok);
    EXPECT_EQ(file(u"nodes/node4/config.json"_s).status, Status::Partial);
    EXPECT_EQ(file(u"nodes/node5/config.json"_s).status, Status::Refused);
    expectNowhere(demo.token());
}

// Alone: with sanitizers, reading that much takes this program so long that other answers come too late.
TEST_F(BundleTest, OfALogWithoutEndTheNewestPartIsKept)
{
    DemoProgram demo({u"--fault"_s, u"endless-log:node3"_s});
    // The program reads up to 2 GiB or for two minutes, and only then writes the archive.
    constexpr std::chrono::minutes Limit{5};
    ASSERT_EQ(bundle({demo.file(), u"--trust"_s, u"--max-size=5M"_s}, Limit), 1) << errors.toStdString();
    ASSERT_TRUE(archive);
    EXPECT_EQ(file(u"nodes/node3/mattermost.log"_s).status, Status::Partial);
    EXPECT_LT(file(u"nodes/node3/mattermost.log"_s).size, 5'000'000);
}

TEST_F(BundleTest, IsMadeWhenEveryNodeIsDown)
{
    DemoProgram demo({u"--fault"_s, u"node-crash:node1"_s, u"--fault"_s, u"node-crash:node2"_s, u"--fault"_s,
                      u"node-crash:node3"_s});
    ASSERT_EQ(bundle({demo.file(), u"--trust"_s}), 1) << errors.toStdString();
    ASSERT_TRUE(archive);
    EXPECT_EQ(QJsonDocument::fromJson(content(u"report.json"_s)).object()["state"_L1], u"critical"_s);
    EXPECT_THAT(file(u"nodes/node1/last-known.json"_s).reason.toStdString(), HasSubstr("no earlier answer"));
}

TEST_F(BundleTest, WritesNothingWhereItMayNot)
{
    output = folder.filePath(u"nowhere/x.zip"_s);
    EXPECT_EQ(bundle({u"--demo"_s}), 2);
    EXPECT_THAT(errors.toStdString(), HasSubstr("cannot write"));
    EXPECT_EQ(errors.count('\n'), 1);
}

TEST_F(BundleTest, AnInterruptLeavesNothing)
{
    DemoProgram demo({u"--fault"_s, u"node-hang:node3"_s}); // so that the bundle is not finished first
    Program program({u"bundle"_s, demo.file(), u"-o"_s, output, u"--timeout=8s"_s});
    ASSERT_TRUE(waitUntil([&] { return !leftovers().isEmpty(); })) << program.errors.toStdString();
    ::kill(static_cast<pid_t>(program.process.processId()), SIGINT);
    EXPECT_EQ(program.status(), 2);
    EXPECT_FALSE(QFile::exists(output));
    EXPECT_EQ(leftovers(), QStringList());
    EXPECT_THAT(program.errors.toStdString(), HasSubstr("interrupted"));
}

TEST_F(BundleTest, HidesATokenThatNoRequestNeeds)
{
    QFile cluster(folder.filePath(u"cluster.json"_s));
    ASSERT_TRUE(cluster.open(QFile::WriteOnly));
    cluster.write(R"({"schema":1,"name":"x","product":"generic","token":{"env":"ROLLCALL_UNSENT"},)"
                  R"("nodes":[{"name":"a","url":"http://127.0.0.1:9/zq9secretzq9secret"}]})");
    cluster.close();
    ASSERT_EQ(bundle({cluster.fileName()}), 1) << errors.toStdString();
    expectNowhere("zq9secretzq9secret");
}

TEST_F(BundleTest, RaisesNoFalseAlarmOnAHealthyCluster)
{
    DemoProgram demo({u"--log-size"_s, u"100k"_s});
    ASSERT_EQ(bundle({demo.file(), u"--trust"_s}), 0) << errors.toStdString();
    EXPECT_FALSE(content(u"README.txt"_s).contains("goroutines on"));
    EXPECT_FALSE(content(u"README.txt"_s).contains("or was killed"));
    EXPECT_EQ(suspiciousFiles(*archive, false), QStringList());
}
