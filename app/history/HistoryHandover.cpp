// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/HistoryHandover.h"

#include "history/ClusterHistory.h"
#include "platform/BackgroundTask.h"
#include "platform/FileLock.h"

#include <QFile>

using namespace Qt::StringLiterals;

namespace rollcall {

HistoryHandover::HistoryHandover(ClusterHistory &history, Clock &clock, Role role)
    : m_history(history), m_clock(clock), m_role(role), m_timer(clock.makeTimer([this] { look(); }))
{
    history.setTurn(ClusterHistory::Turn::Awaited);
    connect(&history, &ClusterHistory::troublesChanged, this, &HistoryHandover::schedule);
    look();
}

HistoryHandover::~HistoryHandover()
{
    // Unlocking touches the disk, which may hang.
    runWithTimeout([lock = std::make_shared<decltype(m_presence)>(std::move(m_presence))] { lock->reset(); }, AtOnce);
}

void HistoryHandover::setPaused(bool isPaused)
{
    m_isPaused = isPaused;
    schedule();
}

/// A window that writes has nothing to look out for, and lets the computer rest.
void HistoryHandover::schedule()
{
    if (!m_timer->isActive() && !m_looking.isRunning() &&
        (m_role == Role::Service || m_isPaused || !m_history.isWriter()))
        m_timer->startAt(m_clock.now() + std::chrono::seconds(1));
}

void HistoryHandover::look()
{
    using Seen = std::pair<std::shared_ptr<FileLock>, bool>;
    const bool isWindow = m_role == Role::Window;
    const bool isActive = !m_isPaused || m_history.hasUnsaved();
    const auto probe = [isWindow, isActive, folder = m_history.folder(), own = m_presence] {
        const auto path = [&folder](bool ofWindow) -> QString {
            return folder + (ofWindow ? u"/window.lock"_s : u"/service.lock"_s);
        };
        Seen seen{isActive ? own : nullptr, false};
        if (isActive && !own) {
            if (auto taken = FileLock::take(path(isWindow), AtOnce))
                seen.first = std::move(taken).value();
        }
        if (!(isWindow && isActive) && QFile::exists(path(!isWindow))) {
            const auto other = FileLock::take(path(!isWindow));
            seen.second = !other && other.error().code == FileLock::Held;
        }
        return seen;
    };
    m_looking = runInBackground<Seen>(probe, [this](Seen &&seen) {
        using Turn = ClusterHistory::Turn;
        constexpr int MostAttempts = 15;
        const bool yields = seen.second;
        m_presence = std::move(seen.first);
        m_attempts = yields || m_history.isWriter() ? 0 : m_attempts + 1;
        m_history.setTurn(yields ? Turn::Other : m_attempts > MostAttempts ? Turn::Own : Turn::Awaited);
        schedule();
    });
}

} // namespace rollcall
