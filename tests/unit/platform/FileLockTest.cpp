// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/FileLock.h"

#include <QFile>
#include <QTemporaryDir>
#include <array>
#include <atomic>
#include <csignal>
#include <gtest/gtest.h>
#include <thread>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class FileLockTest : public testing::Test
{
protected:
    const QTemporaryDir m_folder;
    const QString m_path = m_folder.filePath(u"a.lock"_s);
};

TEST_F(FileLockTest, ExcludesOthersAndLeavesNoFile)
{
    {
        const auto first = FileLock::take(m_path);
        ASSERT_TRUE(first.ok());
        EXPECT_FALSE(QFile::permissions(m_path).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
        for (const auto patience : {0ms, 10ms}) {
            const auto second = FileLock::take(m_path, patience);
            ASSERT_FALSE(second.ok());
            EXPECT_EQ(second.error().code, FileLock::Held);
        }
    }
    EXPECT_FALSE(QFile::exists(m_path));
    EXPECT_TRUE(FileLock::take(m_path).ok());
}

TEST_F(FileLockTest, IsFreeOnceItsHolderIsKilled)
{
    const auto dieHolding = [this] {
        if (const auto lock = FileLock::take(m_path))
            std::raise(SIGKILL);
    };
    EXPECT_EXIT(dieHolding(), testing::KilledBySignal(SIGKILL), "");
    EXPECT_TRUE(QFile::exists(m_path));
    EXPECT_TRUE(FileLock::take(m_path).ok());
}

TEST_F(FileLockTest, HasOneHolderWhileItChangesHands)
{
    std::atomic<int> holders = 0;
    std::atomic<int> overlaps = 0;
    std::atomic<int> turns = 0;
    std::array<std::thread, 4> threads;
    for (std::thread &thread : threads) {
        thread = std::thread([&] {
            for (int i = 0; i < 5000; ++i) {
                const auto lock = FileLock::take(m_path);
                if (!lock)
                    continue;
                overlaps += holders++;
                ++turns;
                std::this_thread::yield();
                --holders;
            }
        });
    }
    for (std::thread &thread : threads)
        thread.join();
    EXPECT_GT(turns, 0);
    EXPECT_EQ(overlaps, 0);
}

TEST_F(FileLockTest, LeavesTheFileOfALaterHolderAlone)
{
    auto first = FileLock::take(m_path);
    ASSERT_TRUE(first.ok());
    ASSERT_TRUE(QFile::remove(m_path));
    const auto second = FileLock::take(m_path);
    ASSERT_TRUE(second.ok());
    first.value().reset();
    EXPECT_FALSE(FileLock::take(m_path).ok());
}

TEST_F(FileLockTest, FollowsNoLinkAndSaysWhyItCannotLock)
{
    const QString target = m_folder.filePath(u"target"_s);
    ASSERT_TRUE(QFile::link(target, m_path));
    for (const QString &path : {m_path, m_folder.filePath(u"missing/a.lock"_s)}) {
        const auto lock = FileLock::take(path);
        ASSERT_FALSE(lock.ok());
        EXPECT_EQ(lock.error().code, u"lock.unavailable"_s);
    }
    EXPECT_FALSE(QFile::exists(target));
}

} // namespace
} // namespace rollcall
