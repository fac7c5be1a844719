// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/replay/RecordingReader.h"

#include <atomic>

namespace rollcall {

/// Replays the quarter of an hour before a moment, from a recording that is still being written, on a separate thread.
/// Destroying it frees the thread, the file and the replay.
class MomentReader final : public QObject
{
    Q_OBJECT
public:
    explicit MomentReader(const QString &path, QObject *parent = nullptr);
    ~MomentReader() override;

    /// `done` runs on this thread, unless cancel() or another request comes first. `target`: whose answers are wanted;
    /// may be invalid. The moment's state is null if nothing was recorded then.
    void read(const QDateTime &utc, TargetId target, std::function<void(Result<RecordedMoment> &&)> done);
    void cancel() { ++m_latest; }

private:
    class Worker;
    std::atomic<unsigned> m_latest = 0; ///< number of the request that is still wanted
    QThread m_thread;
    Worker *m_worker;
};

} // namespace rollcall
