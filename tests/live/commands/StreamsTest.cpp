// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a shell connects the program to: pipes as cluster files, and outputs that take nothing.
#include "Program.h"

#include <gmock/gmock.h>
#include <unistd.h>

using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

const std::vector<QStringList> &answering()
{
    static const std::vector<QStringList> commands{
        {u"--version"_s},
        {u"--help"_s},
        {u"check"_s, u"--demo"_s},
        {u"check"_s, u"--demo"_s, u"--json"_s},
        {u"watch"_s, u"--demo"_s},
        {u"audit"_s, u"--demo"_s},
        {u"guide"_s, u"--demo"_s, u"upgrade"_s, u"--to"_s, u"11.7.8"_s},
        {u"guide"_s, u"--demo"_s, u"upgrade"_s, u"--to"_s, u"11.7.8"_s, u"--json"_s},
        {u"demo"_s},
    };
    return commands;
}

void expectUnwritten(Program &program, const QStringList &arguments)
{
    SCOPED_TRACE(arguments.join(u' ').toStdString());
    program.start(arguments);
    EXPECT_EQ(program.status(), 3);
    EXPECT_THAT(program.errors.toStdString(), testing::HasSubstr("standard output"));
}

} // namespace

TEST(Streams, AnAnswerOnAFullDiskIsNoSuccess)
{
    for (const QStringList &arguments : answering()) {
        Program program;
        program.process.setStandardOutputFile(u"/dev/full"_s);
        expectUnwritten(program, arguments);
    }
    DemoProgram demo;
    Program quiet;
    quiet.process.setStandardOutputFile(u"/dev/full"_s);
    quiet.start({u"check"_s, demo.file(), u"--quiet"_s});
    EXPECT_EQ(quiet.status(), 0) << "there was nothing to write";
}

TEST(Streams, AnAnswerToAClosedOutputIsNoSuccess)
{
    for (const QStringList &arguments : {answering()[0], answering()[2]}) {
        Program program;
        program.process.setChildProcessModifier([] { ::close(STDOUT_FILENO); });
        expectUnwritten(program, arguments);
    }
}

TEST(Streams, TheClusterFileMayComeThroughAPipe)
{
    DemoProgram demo;
    const QString path = demo.file();
    QFile file(path);
    ASSERT_TRUE(file.open(QFile::ReadOnly));
    Program piped({u"check"_s, u"--json"_s, u"--trust"_s, u"/dev/stdin"_s});
    piped.process.write(file.readAll());
    piped.process.closeWriteChannel();
    EXPECT_EQ(piped.status(), 0) << piped.errors.toStdString();
    EXPECT_EQ(piped.json()["nodes"_L1].toArray().size(), 3);

    Program redirected;
    redirected.process.setStandardInputFile(path);
    redirected.start({u"check"_s, u"--quiet"_s, u"--trust"_s, u"/dev/stdin"_s});
    EXPECT_EQ(redirected.status(), 0) << redirected.errors.toStdString();

    QProcess shell;
    shell.start(u"bash"_s, {u"-c"_s, u"\"$0\" check --trust <(cat \"$1\")"_s, Program::path(), path});
    ASSERT_TRUE(waitUntil([&] { return shell.state() == QProcess::NotRunning; }));
    EXPECT_EQ(shell.exitCode(), 0) << shell.readAllStandardError().toStdString();
}
