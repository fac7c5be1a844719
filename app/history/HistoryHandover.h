// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "platform/Job.h"

#include <QObject>
#include <memory>

namespace rollcall {

class ClusterHistory;
class FileLock;

/// Decides who writes a history that both the window and `watch --keep` have open. The service does, because a
/// window may be suspended at any time. Each side shows that it is there by locking a file.
class HistoryHandover final : public QObject
{
public:
    enum class Role { Window, Service };
    HistoryHandover(ClusterHistory &history, Clock &clock, Role role);
    ~HistoryHandover() override;

    /// Call with each snapshot.
    void setPaused(bool isPaused);

private:
    void look();
    void schedule();

    ClusterHistory &m_history;
    Clock &m_clock;
    Role m_role;
    std::shared_ptr<FileLock> m_presence;
    TimePoint m_lookedAt;
    bool m_isPaused = false;
    int m_attempts = 0; ///< to take over, in a row
    Job m_looking;
    std::unique_ptr<Timer> m_timer;
};

} // namespace rollcall
