// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <chrono>

// The one way out of the program: beginExit(), then the destructors cancel all jobs and flush the stores, then
// finishExit().

namespace rollcall {

/// Call when the event loop has ended. Whatever hangs from now on, exitNow() follows after `deadline`.
void beginExit(int status, std::chrono::milliseconds deadline = std::chrono::seconds(10));

/// For the end of main(). Returns `status`, or calls exitNow() if work is still running, because that work may use
/// static objects, which a normal exit destroys.
int finishExit(int status);

/// Removes the private folders and ends the process without destructors. From any thread.
[[noreturn]] void exitNow(int status);

} // namespace rollcall
