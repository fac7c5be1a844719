// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/StoreThread.h"
#include "watch/replay/RecordingReader.h"

namespace rollcall {

/// Replays the quarter of an hour before a moment, from a recording that is still being written, on a separate thread.
/// Destroying it frees the thread, the file and the replay.
class MomentReader final : public QObject
{
    Q_OBJECT
public:
    explicit MomentReader(const QString &path, QObject *parent = nullptr);

    /// `target`: whose answers are wanted; may be invalid. The moment's state is null if nothing was recorded then.
    Job read(const QDateTime &utc, TargetId target, std::function<void(Result<RecordedMoment> &&)> done);

private:
    class Worker;
    StoreThread m_thread;
    Worker *m_worker;
};

} // namespace rollcall
