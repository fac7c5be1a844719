// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/BackgroundTask.h"
#include "platform/PrivateFolder.h"
#include <QTemporaryDir>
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
        std::exit(exitIfWorkRuns(Status));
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
        std::exit(exitIfWorkRuns(isWritten ? 0 : 1));
    };
    EXPECT_EXIT(end(), testing::ExitedWithCode(0), "");
    EXPECT_TRUE(QDir(parent.path()).isEmpty());
}

} // namespace rollcall
