// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QString>
#include <atomic>

namespace rollcall {

/// The progress of an export, and a way to cancel it. Shared between two threads.
struct ExportProgress
{
    std::atomic<int> percent{0};
    std::atomic<bool> isCancelled{false};
};

/// Copies a time range of a recording to a separate file; times are UTC in milliseconds since 1970. Only reads the
/// recording, over a separate connection, so it may run on any thread, even while the recording is being written.
/// Includes everything committed before the call. See FlightRecorder::exportTo().
Result<void> exportRecording(const QString &recording, const QString &path, qint64 from, qint64 to,
                             ExportProgress &progress);
/// The same without people, for others to open.
Result<void> exportSharedRecording(const QString &recording, const QString &path, qint64 from, qint64 to,
                                   ExportProgress &progress);

} // namespace rollcall
