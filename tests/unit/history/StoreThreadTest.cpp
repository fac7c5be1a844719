// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/StoreThread.h"

#include "support/WaitFor.h"

#include <QSemaphore>
#include <gtest/gtest.h>

namespace rollcall::test {

TEST(StoreThread, IsLeftBehindOnAHangingDiskAndThenWritesButDoesNotRead)
{
    QSemaphore disk;
    std::string done;
    Job reading;
    {
        StoreThread thread;
        thread.post([&disk] { disk.acquire(); });
        reading = thread.ask<std::string>([&done] { return done += "read "; }, [](std::string &&) { ADD_FAILURE(); });
        thread.post([&done, owner = thread.owner()] {
            done += "written";
            owner.post([] { ADD_FAILURE(); });
        });
    }
    EXPECT_FALSE(reading.isRunning());
    EXPECT_TRUE(isWorkRunning());
    disk.release();
    EXPECT_TRUE(waitFor([] { return !isWorkRunning(); }));
    QCoreApplication::sendPostedEvents();
    EXPECT_EQ(done, "written");
}

} // namespace rollcall::test
