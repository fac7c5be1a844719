// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "health/tracking/Climb.h"

#include <QDateTime>

namespace rollcall {

/// The goroutine history of a target that a watch had at one moment, as stored in a recording. It covers days
/// before the recorded answers.
struct RecordedBaseline
{
    QString target; ///< name of the node, or `proxy`
    QDateTime utc;
    GoroutineTracker::Memory memory;
};

/// As CBOR. Monotonic times are nanoseconds since `epoch`. The bytes are mostly the same as ten minutes earlier.
QByteArray toBytes(const GoroutineTracker::Memory &memory, TimePoint epoch);
/// Accepts any bytes: returns a sound memory or an error.
Result<GoroutineTracker::Memory> pastFromBytes(const QByteArray &bytes, TimePoint epoch);

} // namespace rollcall
