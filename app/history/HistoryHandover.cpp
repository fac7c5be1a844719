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
constexpr QLatin1StringView StandbyLock("/standby.lock");
constexpr int PatientLooks = 6;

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

void revokeLocks(const QString &folder)
{
    for (const auto fileIn : {storedhistory::incidentsIn, storedhistory::samplesIn, storedhistory::recordingIn})
        Database::revokeLock(fileIn(folder));
}

} // namespace

bool HistoryHandover::Pulse::feel(const QString &path)
{
    const bool isHeld = isLockHeld(path);
    const qint64 now = isHeld ? QFileInfo(path).size() : 0;
    stillLooks = std::exchange(size, now) == now && isHeld ? stillLooks + 1 : 0;
    return isHeld;
}

void HistoryHandover::Seen::beat(const QString &path)
{
    QFile::resize(path, pulse = pulse % 100 + 1);
}

void HistoryHandover::Seen::byWindow(const QString &folder, bool leads, bool isWriter)
{
    holdLock(presence, folder + FollowerLock);
    hasService = ofService.feel(folder + ServiceLock);
    yields = hasService && !leads && ofService.stillLooks < PatientLooks;
    // A second service is quicker, and only one of several windows may do this.
    hasRevoked = ofService.stillLooks == PatientLooks && !isWriter && presence;
    if (hasRevoked)
        revokeLocks(folder);
    if (!leads)
        return lead.reset();
    holdLock(lead, folder + LeadLock);
    if (lead)
        beat(folder + LeadLock);
}

void HistoryHandover::Seen::byService(const QString &folder, int attempts, bool isWriter)
{
    const QString own = folder + ServiceLock;
    if (presence && !presence->isHeld())
        presence.reset();
    const bool wasPresent = presence != nullptr;
    const bool isOtherSuspended = !presence && ofService.feel(own) && ofService.stillLooks >= PatientLooks - 1;
    if (isOtherSuspended && standby)
        QFile::remove(own);
    holdLock(presence, own, AtOnce);
    if (presence) {
        standby.reset();
        ofService = {};
    } else {
        holdLock(standby, folder + StandbyLock);
    }
    const bool hasWindow = isLockHeld(folder + FollowerLock);
    if (presence && (!wasPresent || hasWindow || isLockHeld(folder + StandbyLock))) // alone, it lets the disk rest
        beat(own);
    const bool isLed = ofLead.feel(folder + LeadLock);
    yields = isLed && ofLead.stillLooks < PatientLooks;
    const bool isWindowSuspended = isLed ? ofLead.stillLooks == PatientLooks : attempts == PatientLooks && hasWindow;
    hasRevoked = presence && (isWindowSuspended || (isOtherSuspended && !yields && !isWriter));
    if (hasRevoked)
        revokeLocks(folder);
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
                        isWriter = m_history.isWriter(), folder = m_history.folder(), seen = m_seen]() mutable {
        role == Role::Window ? seen.byWindow(folder, leads, isWriter) : seen.byService(folder, attempts, isWriter);
        return seen;
    };
    m_looking = runInBackground<Seen>(probe, [this](Seen &&seen) {
        using Turn = ClusterHistory::Turn;
        constexpr int MostAttempts = 15;
        const bool yields = seen.yields;
        m_seen = std::move(seen);
        m_attempts = yields || m_seen.hasRevoked || m_history.isWriter() ? 0 : m_attempts + 1;
        m_history.setTurn(yields ? Turn::Other : m_attempts > MostAttempts ? Turn::Own : Turn::Awaited);
        schedule();
    });
}

} // namespace rollcall
