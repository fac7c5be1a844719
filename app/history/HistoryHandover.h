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

/// Decides who writes a history that both the window and `watch --keep` have open. The service does, unless
/// the window leads and is not suspended. Each side shows that it is there by locking a file.
class HistoryHandover final : public QObject
{
public:
    enum class Role { Window, Service };
    HistoryHandover(ClusterHistory &history, Clock &clock, Role role);
    ~HistoryHandover() override;

    /// Call with each snapshot.
    void setPaused(bool isPaused);
    /// For a window that may see more than the service, or fills the history from a recorder.
    void setLeading(bool leads) { m_leads = leads; }

private:
    /// Its functions block.
    struct Seen
    {
        std::shared_ptr<FileLock> presence;
        std::shared_ptr<FileLock> lead;
        qint64 pulse = 0; ///< the size of the lead's file
        int stillLooks = 0;
        bool hasService = false;
        bool yields = false;

        void byWindow(const QString &folder, bool leads);
        void byService(const QString &folder, int attempts);
    };

    void look();
    void schedule();

    ClusterHistory &m_history;
    Clock &m_clock;
    Role m_role;
    Seen m_seen;
    bool m_leads = false;
    TimePoint m_lookedAt;
    bool m_isPaused = false;
    int m_attempts = 0; ///< to take over, in a row
    Job m_looking;
    std::unique_ptr<Timer> m_timer;
};

} // namespace rollcall
