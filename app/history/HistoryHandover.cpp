// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/HistoryHandover.h"

#include "history/ClusterHistory.h"
#include "history/StoredHistory.h"
#include "platform/BackgroundTask.h"
#include "platform/FileLock.h"

#include <QFile>
#include <QFileInfo>

namespace rollcall {

namespace {

constexpr QLatin1StringView ServiceLock("/service.lock");
constexpr QLatin1StringView FollowerLock("/follower.lock");
constexpr QLatin1StringView LeadLock("/window.lock");

bool isLockHeld(const QString &path)
{
    if (!QFile::exists(path))
        return false;
    const auto lock = FileLock::take(path);
    return !lock && lock.error().code == FileLock::Held;
}

void holdLock(std::shared_ptr<FileLock> &lock, const QString &path, Milliseconds patience = {})
{
    if (lock)
        return;
    if (auto taken = FileLock::take(path, patience))
        lock = std::move(taken).value();
}

} // namespace

void HistoryHandover::Seen::byWindow(const QString &folder, bool leads)
{
    holdLock(presence, folder + FollowerLock);
    hasService = isLockHeld(folder + ServiceLock);
    yields = hasService && !leads;
    if (!leads)
        return lead.reset();
    holdLock(lead, folder + LeadLock);
    if (lead)
        QFile::resize(folder + LeadLock, pulse = pulse % 100 + 1);
}

void HistoryHandover::Seen::byService(const QString &folder, int attempts)
{
    constexpr int PatientLooks = 6;
    holdLock(presence, folder + ServiceLock, AtOnce);
    const bool isLed = isLockHeld(folder + LeadLock);
    const qint64 size = QFileInfo(folder + LeadLock).size();
    // The window of 0.4.0 leaves the file empty, and would not notice losing the history.
    stillLooks = std::exchange(pulse, size) == size && size > 0 ? stillLooks + 1 : 0;
    yields = isLed && stillLooks < PatientLooks;
    const bool isSuspended =
        isLed ? stillLooks == PatientLooks : attempts == PatientLooks && isLockHeld(folder + FollowerLock);
    if (presence && isSuspended) {
        for (const auto fileIn : {storedhistory::incidentsIn, storedhistory::samplesIn, storedhistory::recordingIn})
            Database::revokeLock(fileIn(folder));
    }
}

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
    runWithTimeout([seen = std::make_shared<Seen>(std::move(m_seen))] { *seen = {}; }, AtOnce);
}

void HistoryHandover::setPaused(bool isPaused)
{
    m_isPaused = isPaused;
    if (!m_timer->isActive() && !m_looking.isRunning() && m_clock.now() - m_lookedAt >= std::chrono::seconds(1))
        look();
    schedule();
}

/// A window that is alone looks only when a snapshot wakes it anyway, to let the computer rest.
void HistoryHandover::schedule()
{
    if (!m_timer->isActive() && !m_looking.isRunning() &&
        (m_role == Role::Service || m_isPaused || m_seen.hasService || !m_history.isWriter()))
        m_timer->startAt(m_clock.now() + std::chrono::seconds(1));
}

void HistoryHandover::look()
{
    m_lookedAt = m_clock.now();
    const auto probe = [role = m_role, leads = m_leads && !m_isPaused, attempts = m_attempts,
                        folder = m_history.folder(), seen = m_seen]() mutable {
        role == Role::Window ? seen.byWindow(folder, leads) : seen.byService(folder, attempts);
        return seen;
    };
    m_looking = runInBackground<Seen>(probe, [this](Seen &&seen) {
        using Turn = ClusterHistory::Turn;
        constexpr int MostAttempts = 15;
        const bool yields = seen.yields;
        m_seen = std::move(seen);
        m_attempts = yields || m_history.isWriter() ? 0 : m_attempts + 1;
        m_history.setTurn(yields ? Turn::Other : m_attempts > MostAttempts ? Turn::Own : Turn::Awaited);
        schedule();
    });
}

} // namespace rollcall
