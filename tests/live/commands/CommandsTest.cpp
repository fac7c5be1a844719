// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The commands as a script sees them: streams, exit status, signals.
#include "Program.h"
#include "base/ProgramVersion.h"
#include "support/VirtualCommand.h"

#include <QFileInfo>
#include <QTcpServer>
#include <array>
#include <csignal>
#include <fcntl.h>
#include <gmock/gmock.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Sends the signal and gives what the program waits for before its end.
std::chrono::milliseconds endWith(Program &program, int signal)
{
    program.measure();
    kill(static_cast<pid_t>(program.process.processId()), signal);
    EXPECT_TRUE(waitUntil([&] { return program.isFinished(); }));
    return program.waited();
}

QString writeFile(const QTemporaryDir &folder, const QByteArray &content)
{
    const QString path = folder.filePath(u"cluster.json"_s);
    QFile file(path);
    EXPECT_TRUE(file.open(QFile::WriteOnly | QFile::Truncate));
    file.write(content);
    return path;
}

void expectRefused(const QStringList &arguments, const std::string &part)
{
    SCOPED_TRACE(arguments.join(u' ').toStdString());
    Program program(arguments);
    EXPECT_EQ(program.status(), 3);
    EXPECT_EQ(program.out, "");
    EXPECT_EQ(program.errors.count('\n'), 1) << program.errors.toStdString();
    EXPECT_THAT(program.errors.toStdString(), testing::HasSubstr(part));
}

} // namespace

TEST(Commands, VersionAndHelpNeedNoDisplay)
{
    Program version({u"--version"_s});
    EXPECT_EQ(version.status(), 0);
    EXPECT_EQ(version.out, QByteArray("rollcall ").append(rollcall::programVersion()).append('\n'));
    for (const QStringList &arguments : {QStringList{u"--help"_s}, QStringList{u"check"_s, u"--help"_s}}) {
        Program help(arguments);
        EXPECT_EQ(help.status(), 0);
        EXPECT_THAT(help.out.toStdString(), testing::StartsWith("Usage:"));
        EXPECT_EQ(help.errors, "");
    }
}

TEST(Commands, WithoutADisplayTheWindowSaysWhatToDoInstead)
{
    expectRefused({}, "rollcall check FILE");
    expectRefused({u"--demo"_s}, "set DISPLAY");
    Program unusable({}, {u"DISPLAY=:9417"_s});
    EXPECT_EQ(unusable.status(), 3);
    EXPECT_EQ(unusable.errors.count('\n'), 1) << unusable.errors.toStdString();
    EXPECT_THAT(unusable.errors.toStdString(), testing::HasSubstr("rollcall check FILE"));
}

TEST(Commands, RefusedUsageIsOneLineAndStatusThree)
{
    expectRefused({u"check"_s}, "one cluster file");
    expectRefused({u"check"_s, u"a"_s, u"--nope"_s}, "unknown option");
    expectRefused({u"nope"_s}, "unknown command");
    expectRefused({u"check"_s, u"--demo"_s, u"--fault=node-crsh"_s}, "did you mean node-crash?");
    expectRefused({u"guide"_s, u"--demo"_s, u"restart"_s, u"ndoe2"_s}, "did you mean node2?");
    expectRefused({u"help"_s, u"alrets"_s}, "did you mean alerts?");
    expectRefused({u"gossip"_s}, "HOST:PORT");
    expectRefused({u"gossip"_s, u"127.0.0.1"_s, u"--key-env"_s, u"ROLLCALL_NO_SUCH_VARIABLE"_s}, "--key-env");
    expectRefused({u"bundle"_s, u"a"_s}, "takes -o");
    expectRefused({u"demo"_s, u"--product"_s, u"gitlib"_s}, "mattermost");
    expectRefused({u"demo"_s, u"--fault"_s, u"nope"_s}, "node-crash");
    expectRefused({u"demo"_s, u"--fault"_s, u"slow:node9"_s}, "node1, node2, node3");
}

TEST(Commands, RefusedFilesAreOneLineAndStatusThree)
{
    const QTemporaryDir folder;
    expectRefused({u"check"_s, u"/nowhere/at/all.json"_s, u"--json"_s}, "/nowhere/at/all.json");
    for (const QString &command : {u"check"_s, u"watch"_s}) {
        const QString path = writeFile(folder, R"({ "schema": 9 })");
        expectRefused({command, path, u"--json"_s}, "cluster.json");
        writeFile(folder, "{\n  \"schema\": 1,\n  \"nmae\": \"x\",\n  \"nodes\": [ { \"name\": 5 } ]\n}\n");
        expectRefused({command, path}, "cluster.json:");
        // A secret where a reference belongs is refused, and not said.
        writeFile(
            folder,
            R"({"schema":1,"name":"x","token":"hunter2hunter2","nodes":[{"name":"a","url":"http://127.0.0.1:1"}]})");
        Program program({command, path});
        EXPECT_EQ(program.status(), 3);
        EXPECT_FALSE(program.errors.contains("hunter2"));
        EXPECT_EQ(program.errors.count('\n'), 1);
    }
}

TEST(Commands, CheckPrintsTheVerdictAndALineForEachNodeAndFinding)
{
    VirtualCommand program({u"check"_s, u"--demo"_s});
    EXPECT_EQ(program.status(), 0);
    EXPECT_EQ(program.errors, "");
    const QList<QByteArray> lines = program.lines();
    ASSERT_GE(lines.size(), 14) << program.out.toStdString(); // verdict, impact, empty, six targets, activities, gaps
    EXPECT_THAT(lines[0].toStdString(), testing::StartsWith("OK: "));
    EXPECT_THAT(lines[3].toStdString(), testing::StartsWith("  ok        node1  11.7.8, "));
    EXPECT_THAT(lines[6].toStdString(), testing::StartsWith("  ok        proxy"));
    EXPECT_THAT(lines[7].toStdString(),
                testing::StartsWith("  ok        db1    primary, 16.4")); // may take no virtual time
    EXPECT_THAT(lines[8].toStdString(), testing::StartsWith("  ok        db2    replica, "));
    EXPECT_EQ(lines[10], "What users do:");
    EXPECT_THAT(lines[11].toStdString(), testing::HasSubstr("Working: "));
    EXPECT_THAT(program.out.toStdString(), testing::Not(testing::HasSubstr("Not checked")));
    VirtualCommand brief({u"check"_s, u"--demo"_s, u"--no-logs"_s});
    EXPECT_EQ(brief.status(), 0);
    EXPECT_THAT(brief.lines().last().toStdString(), testing::HasSubstr("Not checked: logs ("));
    EXPECT_FALSE(program.out.contains('\x1b'));
}

TEST(Commands, QuietCheckSaysNothing)
{
    VirtualCommand program({u"check"_s, u"--demo"_s, u"--quiet"_s});
    EXPECT_EQ(program.status(), 0);
    EXPECT_EQ(program.out + program.errors, "");
}

TEST(Commands, WithoutRetryOneAttemptSuffices)
{
    DemoProgram demo({u"--fault"_s, u"node-crash:node1"_s});
    Program program({u"check"_s, demo.file(), u"--json"_s, u"--no-retry"_s});
    EXPECT_EQ(program.status(), 2);
    const QJsonObject report = program.json();
    EXPECT_EQ(codes(report), QStringList{u"node.unreachable"_s});
    EXPECT_EQ(report["findings"_L1].toArray().first()["evidence"_L1]["attempts"_L1].toInt(), 1);
}

TEST(Commands, ASplitSaysWhatUsersNotice)
{
    Program program({u"check"_s, u"--demo"_s, u"--fault=gossip-split"_s, u"--json"_s});
    EXPECT_EQ(program.status(), 2);
    const QJsonObject impact = program.json()["impact"_L1].toObject();
    EXPECT_EQ(impact["level"_L1].toString(), u"degraded"_s);
    EXPECT_EQ(impact["text"_L1].toString(), u"New messages show up live on only one side of the split."_s);
}

TEST(Commands, WithoutRetryNoSplitIsSaid)
{
    DemoProgram demo({u"--fault"_s, u"gossip-split:node1"_s});
    Program program({u"check"_s, demo.file(), u"--json"_s, u"--no-retry"_s});
    EXPECT_EQ(program.status(), 2);
    EXPECT_FALSE(codes(program.json()).contains(u"cluster.split"_s));
    EXPECT_TRUE(codes(program.json()).contains(u"cluster.alone"_s));
}

TEST(Commands, TheTimeoutOfTheCommandLineWins)
{
    VirtualDemo demo(u"node-hang:node3"_s);
    VirtualCommand program(demo, {u"check"_s, u"--json"_s, u"--no-retry"_s, u"--timeout"_s, u"900ms"_s});
    EXPECT_EQ(program.status(), 2);
    EXPECT_LT(program.waited(), 2900ms); // the file says 3 s
    EXPECT_THAT(program.json()["verdict"_L1].toString().toStdString(), testing::HasSubstr("node3"));
}

TEST(Commands, AnInterruptedCheckEndsAtOnceWithNothingPrinted)
{
    QTcpServer silent; // accepts, and never answers
    ASSERT_TRUE(silent.listen(QHostAddress(QHostAddress::LocalHost)));
    const QTemporaryDir folder;
    const QByteArray url = "http://127.0.0.1:" + QByteArray::number(silent.serverPort());
    Program program({u"check"_s, u"--json"_s,
                     writeFile(folder, R"({"schema":1,"name":"x","metrics":false,"nodes":[{"name":"a","url":")" + url +
                                           R"("}]})")});
    ASSERT_TRUE(waitUntil([&] { return silent.hasPendingConnections(); }));
    EXPECT_LT(endWith(program, SIGTERM), 1s);
    EXPECT_EQ(program.status(), 3);
    EXPECT_EQ(program.out, "");
}

TEST(Commands, ASecretThatCannotBeReadIsSaidAndTheCheckGoesOn)
{
    DemoProgram demo;
    QByteArray content;
    {
        QFile file(demo.file());
        ASSERT_TRUE(file.open(QFile::ReadOnly));
        content = file.readAll();
    }
    const QByteArray reference = content.mid(content.indexOf("\"token\": ") + 9);
    content.replace(reference.left(reference.indexOf('}') + 1), R"({ "env": "ROLLCALL_TEST_NOT_SET" })");
    const QTemporaryDir folder;
    Program program({u"check"_s, writeFile(folder, content), u"--json"_s, u"--trust"_s});
    EXPECT_EQ(program.status(), 3);
    EXPECT_THAT(program.errors.toStdString(), testing::HasSubstr("ROLLCALL_TEST_NOT_SET"));
    EXPECT_EQ(codes(program.json()), QStringList{u"secret.unreadable"_s});
}

TEST(Watch, SaysEverythingFirstThenEachChangeWithinAnInterval)
{
    DemoProgram demo;
    Program watch({u"watch"_s, demo.file(), u"--json"_s});
    ASSERT_TRUE(waitUntil([&] { return watch.lines().size() == 1; }));
    const QJsonObject first = QJsonDocument::fromJson(watch.lines().first()).object();
    EXPECT_EQ(first["state"_L1].toString(), u"ok"_s);
    EXPECT_EQ(first["cluster"_L1].toString(), u"demonstration"_s);
    EXPECT_EQ(first["resolved"_L1].toArray(), QJsonArray());

    // Not one that has to be asked twice: within the interval of 5 s, and a second for the answer.
    const auto last = [&] { return QJsonDocument::fromJson(watch.lines().last()).object(); };
    EXPECT_EQ(demo.say("fault rate-limited:node2"), "faults: rate-limited:node2");
    watch.measure({&demo});
    ASSERT_TRUE(waitUntil([&] { return last()["state"_L1] == u"warning"_s; }));
    EXPECT_LE(watch.waited(), 6s);
    EXPECT_EQ(last()["changed"_L1].toArray().first()["code"_L1].toString(), u"answer.rate_limited"_s);
    EXPECT_EQ(last()["changed"_L1].toArray().first()["nodes"_L1].toArray(), QJsonArray{u"node2"_s});
    EXPECT_THAT(last()["verdict"_L1].toString().toStdString(), testing::HasSubstr("node2"));

    EXPECT_EQ(demo.say("fault version-mismatch:node3"), "faults: rate-limited:node2, version-mismatch:node3");
    watch.measure({&demo});
    ASSERT_TRUE(waitUntil([&] { return last()["state"_L1] == u"critical"_s; }));
    EXPECT_LE(watch.waited(), 6s);
    // node2's version counts only while its last answer is recent, and without it node1 is named first.
    EXPECT_THAT(last()["verdict"_L1].toString().toStdString(), testing::ContainsRegex("node3 (runs )?11\\.6\\.1"));

    EXPECT_LT(endWith(watch, SIGTERM), 1s);
    EXPECT_EQ(watch.status(), 2); // the last state's
    EXPECT_FALSE(watch.out.contains(demo.token()));
    for (const QByteArray &line : watch.lines())
        EXPECT_TRUE(QJsonDocument::fromJson(line).isObject()) << line.toStdString();
}

TEST(Watch, WhatIsHalfKnownIsComparedWithNothing)
{
    DemoProgram demo;
    Program watch({u"watch"_s, demo.file(), u"--json"_s});
    ASSERT_TRUE(waitUntil([&] { return watch.lines().size() == 1; }));
    // The whole configurations come one after the other.
    EXPECT_EQ(demo.say("fault config-mismatch:node1"), "faults: config-mismatch:node1");
    ASSERT_TRUE(waitUntil([&] { return watch.lines().last().contains("SqlSettings.MaxIdleConns"); }));
    for (const QByteArray &line : watch.lines())
        EXPECT_FALSE(line.contains("setting.mismatch")) << line.toStdString();
}

TEST(Watch, PlainLinesHaveTimeStateAndVerdict)
{
    DemoProgram demo;
    Program watch({u"watch"_s, demo.file()});
    ASSERT_TRUE(waitUntil([&] { return watch.lines().size() == 1; }));
    EXPECT_THAT(watch.lines().first().toStdString(),
                testing::MatchesRegex("20..-..-..T..:..:..Z  ok        .*healthy.*"));
    EXPECT_LT(endWith(watch, SIGINT), 1s);
    EXPECT_EQ(watch.status(), 0);
}

TEST(Watch, EndsWhenItsReaderHasGone)
{
    DemoProgram demo;
    std::array<int, 2> pipe{};
    ASSERT_EQ(::pipe2(pipe.data(), O_CLOEXEC), 0);
    QProcess watch;
    // QProcess reads to the end of its life: this one needs a reader that goes away.
    watch.setChildProcessModifier([&pipe] { ::dup2(pipe[1], STDOUT_FILENO); });
    watch.start(Program::path(), {u"watch"_s, demo.file(), u"--no-keep"_s});
    ASSERT_TRUE(waitUntil([&] { return watch.state() == QProcess::Running; }));
    ::close(pipe[1]);
    ASSERT_EQ(fcntl(pipe[0], F_SETFL, O_NONBLOCK), 0);
    QByteArray line;
    ASSERT_TRUE(waitUntil([&] {
        std::array<char, 1024> buffer;
        const ssize_t count = ::read(pipe[0], buffer.data(), buffer.size());
        if (count > 0)
            line.append(buffer.data(), count);
        return line.endsWith('\n');
    }));
    ::close(pipe[0]);
    demo.say("fault clock-skew");
    ASSERT_TRUE(waitUntil([&] { return watch.state() == QProcess::NotRunning; }));
    EXPECT_EQ(watch.exitStatus(), QProcess::NormalExit);
    EXPECT_EQ(watch.exitCode(), 3);
    EXPECT_THAT(watch.readAllStandardError().toStdString(), testing::HasSubstr("standard output was closed"));
}

TEST(Demo, PrintsItsFileServesAndLeavesNothingBehind)
{
    DemoProgram demo({u"--nodes"_s, u"5"_s});
    demo.file();
    EXPECT_EQ(demo.json()["nodes"_L1].toArray().size(), 5);
    const QString secret = demo.json()["token"_L1]["file"_L1].toString();
    EXPECT_TRUE(QFileInfo::exists(secret));
    EXPECT_FALSE(demo.out.contains(demo.token()));
    EXPECT_EQ(demo.say("status"), "no faults");
    EXPECT_THAT(demo.say("fault nope").toStdString(), testing::StartsWith("error: "));
    const QByteArray printed = demo.out;
    demo.process.closeWriteChannel(); // the end of its input does not end it
    Program program({u"check"_s, demo.file(), u"--quiet"_s});
    EXPECT_EQ(program.status(), 0);
    EXPECT_LT(endWith(demo, SIGTERM), 1s);
    EXPECT_EQ(demo.status(), 0);
    EXPECT_EQ(demo.out, printed); // only its file
    EXPECT_FALSE(QFileInfo::exists(QFileInfo(secret).path()));
}

TEST(Demo, QuitEndsIt)
{
    DemoProgram demo;
    demo.file();
    demo.process.write("quit\n");
    EXPECT_EQ(demo.status(), 0);
}

TEST(HelpTopics, AnyOtherWordIsLookedUpInTheHeadings)
{
    Program found({u"help"_s, u"Certificate"_s});
    EXPECT_EQ(found.status(), 0);
    EXPECT_TRUE(found.out.contains("Fix certificate problems\n---") && found.out.contains("Certificates\n---"));
    Program apart({u"help"_s, u"rollback"_s});
    EXPECT_EQ(apart.status(), 0);
    EXPECT_TRUE(apart.out.startsWith("Roll back"));
    EXPECT_EQ(Program({u"help"_s, u"acl"_s}).status(), 3) << "not in \"a cluster\"";
    EXPECT_EQ(Program({u"help"_s, u"(.*"_s}).status(), 3);
}

TEST(HelpTopics, EachIsPrintedWithoutMarkup)
{
    Program list({u"help"_s});
    ASSERT_EQ(list.status(), 0);
    const QStringList topics = QString::fromUtf8(list.out).section(u"Help topics:"_s, 1).simplified().split(u", "_s);
    EXPECT_TRUE(topics.contains(u"alerts"_s));
    for (const QString &topic : topics) {
        Program page({u"help"_s, topic});
        EXPECT_EQ(page.status(), 0);
        EXPECT_TRUE(page.out.contains("\n===")) << topic.toStdString();
        for (const char *markup : {"](", "```", "|---"})
            EXPECT_FALSE(page.out.contains(markup)) << topic.toStdString() << markup;
    }
}
