// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/HistoryHandover.h"

#include "history/ClusterHistory.h"
#include "history/StoredHistory.h"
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
    if (!m_timer->isActive() && !m_looking.isRunning() && m_clock.now() - m_lookedAt >= std::chrono::seconds(1))
        look();
    schedule();
}

/// A window that writes looks only when a snapshot wakes it anyway, to let the computer rest.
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
    constexpr int PatientAttempts = 6;
    m_lookedAt = m_clock.now();
    const auto probe = [isWindow, insists = m_attempts == PatientAttempts, folder = m_history.folder(),
                        own = m_presence] {
        const auto isHeld = [](const QString &path) {
            if (!QFile::exists(path))
                return false;
            const auto lock = FileLock::take(path);
            return !lock && lock.error().code == FileLock::Held;
        };
        const QString service = folder + u"/service.lock"_s;
        const QString window = folder + u"/follower.lock"_s;
        // The window of 0.4.0 has a lock of its own, and never yields.
        Seen seen{own, isHeld(isWindow ? service : QString(folder + u"/window.lock"_s))};
        if (!own) {
            if (auto taken = FileLock::take(isWindow ? window : service, isWindow ? Milliseconds(0) : AtOnce))
                seen.first = std::move(taken).value();
        }
        // A window that has not let go by now is suspended.
        if (!isWindow && insists && own && !seen.second && isHeld(window)) {
            for (const auto fileIn : {storedhistory::incidentsIn, storedhistory::samplesIn, storedhistory::recordingIn})
                Database::revokeLock(fileIn(folder));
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
