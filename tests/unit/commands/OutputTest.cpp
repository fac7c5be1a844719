// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/Output.h"

#include "commands/OutputQueue.h"
#include "platform/Interrupt.h"
#include "platform/Streams.h"
#include "support/PrintTo.h"
#include "support/WaitingTime.h"

#include <QCoreApplication>
#include <array>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <gtest/gtest.h>
#include <thread>
#include <unistd.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

namespace {

struct OutputTest : testing::Test
{
    Interrupt interrupt; // ignores SIGPIPE
    std::array<int, 2> pipe{-1, -1};

    void SetUp() override { ASSERT_EQ(::pipe(pipe.data()), 0); }
    void TearDown() override
    {
        for (int &end : pipe)
            closeEnd(end);
    }
    static void closeEnd(int &end)
    {
        if (end >= 0)
            close(end);
        end = -1;
    }
};

} // namespace

TEST_F(OutputTest, WritesMoreThanAPipeHolds)
{
    const QByteArray bytes(1024 * 1024, 'x');
    std::string read;
    std::thread reader([&] {
        std::array<char, 65536> buffer;
        for (ssize_t count = 1; count > 0;) {
            count = ::read(pipe[0], buffer.data(), buffer.size());
            if (count > 0)
                read.append(buffer.data(), static_cast<std::size_t>(count));
        }
    });
    Output output(pipe[1], &interrupt);
    EXPECT_TRUE(output.write(bytes));
    closeEnd(pipe[1]);
    reader.join();
    EXPECT_EQ(read.size(), 1024U * 1024U);
}

TEST_F(OutputTest, AQueueKeepsTheNewestLinesForAReaderThatDoesNotRead)
{
    constexpr int Lines = 3 * OutputQueue::MostBytes / 1000;
    OutputQueue queue(pipe[1], pipe[1]);
    for (int i = 1; i <= Lines; ++i)
        queue.add(QByteArray::number(i).leftJustified(999) + '\n');
    QByteArray read;
    std::thread reader([&] {
        while (const auto bytes = streams::readSome(pipe[0], 65536)) {
            if (bytes->isEmpty())
                return;
            read += *bytes;
        }
    });
    queue.flush(nullptr);
    closeEnd(pipe[1]);
    reader.join();
    EXPECT_EQ(queue.failure(), 0);
    EXPECT_LT(read.size(), OutputQueue::MostBytes + 2'000'000);
    int last = 0;
    for (const QByteArray &line : read.chopped(1).split('\n')) {
        if (line.startsWith("rollcall: lines left out"))
            last += line.split(' ').last().toInt();
        else
            ASSERT_EQ(line.trimmed().toInt(), ++last);
    }
    EXPECT_EQ(last, Lines);
}

TEST_F(OutputTest, AnInterruptEndsTheWaitForAQueue)
{
    Output output(pipe[1], &interrupt);
    output.startQueue();
    EXPECT_TRUE(output.write(QByteArray(1 << 20, 'x')));
    kill(getpid(), SIGTERM);
    output.flush();
    EXPECT_EQ(output.failure(), EPIPE);
}

TEST_F(OutputTest, NoticesAReaderThatHasGone)
{
    Output output(pipe[1], &interrupt);
    EXPECT_FALSE(output.hasLostReader());
    closeEnd(pipe[0]);
    EXPECT_TRUE(output.hasLostReader());
    EXPECT_FALSE(output.write(QByteArray("x")));
}

TEST_F(OutputTest, SaysWhyNothingWasWritten)
{
    const int full = open("/dev/full", O_WRONLY | O_CLOEXEC);
    ASSERT_GE(full, 0);
    Output onFullDisk(full);
    EXPECT_EQ(onFullDisk.failure(), 0) << "nothing was to be written yet";
    EXPECT_FALSE(onFullDisk.write(QByteArray("x")));
    EXPECT_EQ(onFullDisk.failure(), ENOSPC);
    close(full);

    const int readOnly = open("/dev/null", O_RDONLY | O_CLOEXEC);
    Output onNothing(readOnly);
    EXPECT_FALSE(onNothing.write(QByteArray("x")));
    EXPECT_EQ(onNothing.failure(), EBADF);
    close(readOnly);
}

TEST_F(OutputTest, AReaderThatHasSeenSomethingMayGo)
{
    Output seen(pipe[1]);
    EXPECT_TRUE(seen.write(QByteArray("x")));
    Output unseen(pipe[1]);
    closeEnd(pipe[0]);
    EXPECT_FALSE(seen.write(QByteArray("y")));
    EXPECT_EQ(seen.failure(), 0);
    EXPECT_FALSE(unseen.write(QByteArray("y")));
    EXPECT_EQ(unseen.failure(), EPIPE);
}

TEST_F(OutputTest, AnInterruptEndsTheWaitForAReaderThatDoesNotRead)
{
    Output output(pipe[1], &interrupt);
    rollcall::test::WaitingTime waiting;
    std::thread later([] { kill(getpid(), SIGTERM); });
    EXPECT_FALSE(output.write(QByteArray(1 << 20, 'x')));
    later.join();
    EXPECT_LT(waiting.waited(), std::chrono::seconds(2));
    EXPECT_TRUE(interrupt.isRaised());
}

TEST_F(OutputTest, ColoursOnlyATerminal)
{
    const Output output(pipe[1]);
    EXPECT_FALSE(output.hasColour());
    EXPECT_EQ(output.coloured(State::Critical, u"x"_s), u"x"_s);
}

TEST_F(OutputTest, ColoursATerminalUnlessToldNotTo)
{
    const int master = posix_openpt(O_RDWR | O_NOCTTY);
    ASSERT_GE(master, 0);
    ASSERT_EQ(grantpt(master), 0);
    ASSERT_EQ(unlockpt(master), 0);
    const int terminal = open(ptsname(master), O_RDWR | O_NOCTTY);
    ASSERT_GE(terminal, 0);
    qputenv("TERM", "xterm");
    qunsetenv("NO_COLOR");
    EXPECT_EQ(Output(terminal).coloured(State::Critical, u"x"_s), u"\x1b[1;31mx\x1b[0m"_s);
    qputenv("NO_COLOR", "1");
    EXPECT_EQ(Output(terminal).coloured(State::Critical, u"x"_s), u"x"_s);
    qunsetenv("NO_COLOR");
    qputenv("TERM", "dumb");
    EXPECT_EQ(Output(terminal).coloured(State::Critical, u"x"_s), u"x"_s);
    close(terminal);
    close(master);
}
