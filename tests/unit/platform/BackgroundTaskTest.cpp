// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/BackgroundTask.h"
#include "platform/Exit.h"
#include "platform/Interrupt.h"
#include "platform/PrivateFolder.h"
#include "support/WaitFor.h"

#include <QSemaphore>
#include <QTemporaryDir>
#include <csignal>
#include <cstdlib>
#include <gtest/gtest.h>
#include <unistd.h>

namespace rollcall {

TEST(BackgroundTask, NothingIsCleanedUpUnderWorkThatStillRuns)
{
    constexpr int Status = 2;
    constexpr int CleanedUp = 99;
    const auto end = [](bool hasWork) {
        std::atexit([] { std::_Exit(CleanedUp); });
        QObject context;
        if (hasWork)
            runInBackground(
                &context, [] { ::pause(); }, [] {});
        std::exit(finishExit(Status));
    };
    EXPECT_EXIT(end(true), testing::ExitedWithCode(Status), "");
    EXPECT_EXIT(end(false), testing::ExitedWithCode(CleanedUp), "");
}

TEST(BackgroundTask, TheFolderOfWorkThatStillRunsIsRemoved)
{
    const QTemporaryDir parent;
    const auto end = [&parent] {
        const std::shared_ptr<PrivateFolder> folder = PrivateFolder::make(parent.path(), QStringLiteral("own")).value();
        const bool isWritten = QFile(folder->filePath(QStringLiteral("log"))).open(QFile::WriteOnly);
        QObject context;
        runInBackground(
            &context, [folder] { ::pause(); }, [] {});
        std::exit(finishExit(isWritten ? 0 : 1));
    };
    EXPECT_EXIT(end(), testing::ExitedWithCode(0), "");
    EXPECT_TRUE(QDir(parent.path()).isEmpty());
}

TEST(BackgroundTask, AnExitThatHangsEndsWithItsStatusAndWithoutItsFolders)
{
    const QTemporaryDir parent;
    const auto end = [&parent] {
        const auto folder = PrivateFolder::make(parent.path(), QStringLiteral("own"));
        beginExit(folder ? 2 : 1, std::chrono::milliseconds(10));
        ::pause();
    };
    EXPECT_EXIT(end(), testing::ExitedWithCode(2), "");
    EXPECT_TRUE(QDir(parent.path()).isEmpty());
}

TEST(BackgroundTask, ASecondInterruptDoesNotCutTheExitShort)
{
    const auto end = [] {
        {
            const Interrupt interrupt;
            std::raise(SIGINT);
        }
        std::raise(SIGINT);
        exitNow(2);
    };
    EXPECT_EXIT(end(), testing::ExitedWithCode(2), "");
}

TEST(BackgroundTask, AReplacedJobIsStoppedWithoutWaitingAndNeverAnswers)
{
    QSemaphore begun;
    QSemaphore disk;
    std::string told;
    Job job = runInBackground(
        [&] {
            begun.release();
            disk.acquire();
        },
        [&] { told += "first "; });
    job.onCancel([&] { told += "stopped "; });
    begun.acquire();
    job = runInBackground([] {}, [&] { told += job.isRunning() ? "running" : "second"; });
    job.onCancel([&] { told += "stopped again "; });
    disk.release();
    EXPECT_TRUE(test::waitFor([&] { return !job.isRunning() && !isWorkRunning(); }));
    QCoreApplication::sendPostedEvents();
    EXPECT_EQ(told, "stopped second");
}

TEST(BackgroundTask, AnAnswerOnItsWayEndsWithSourceOwnerOrWhole)
{
    for (const std::string gone : {"nothing", "source", "owner", "whole"}) {
        std::map<std::string, QObject> objects;
        Job whole = Job::start(&objects["whole"]);
        Job part = Job::start(&objects["source"]);
        int answer = 0;
        part.replyTo<int>([&answer](int given) { answer = given; }).send(7);
        whole.link().await(std::move(part));
        std::move(whole).keepIn(&objects["owner"]);
        objects.erase(gone);
        QCoreApplication::sendPostedEvents();
        EXPECT_EQ(answer, gone == "nothing" ? 7 : 0) << gone;
    }
}

} // namespace rollcall
