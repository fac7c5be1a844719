// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/Exit.h"

#include "platform/BackgroundTask.h"
#include "platform/PrivateFolder.h"

#include <QDeadlineTimer>
#include <cstdio>
#include <cstdlib>
#include <poll.h>
#include <thread>

namespace rollcall {

void beginExit(int status, std::chrono::milliseconds deadline)
{
    std::thread([status, end = QDeadlineTimer(deadline)] {
        while (!end.hasExpired())
            ::poll(nullptr, 0, static_cast<int>(end.remainingTime()));
        exitNow(status);
    }).detach();
}

int finishExit(int status)
{
    if (!isWorkRunning())
        return status;
    std::fflush(nullptr);
    exitNow(status);
}

void exitNow(int status)
{
    PrivateFolder::removeAll();
    std::_Exit(status);
}

} // namespace rollcall
