// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/DoubtLooks.h"

#include "cluster/RuleSettings.h"
#include "health/model/ClusterState.h"
#include "health/wording/summary/Doubts.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace rollcall {

bool DoubtLooks::takeTurn(const ClusterState &state)
{
    constexpr std::chrono::minutes Restock(10);
    if (state.isFirstSweep || state.isPaused || state.isOffline || !state.plannedWork.isEmpty() ||
        !state.file->rules->investigate)
        return m_hasChange = false;
    std::vector<ActivityDoubt> doubts = doubtsOf(state);
    const std::optional<TimePoint> slowPost = slowTestPostOf(state);
    m_inARow = doubts.empty() && !slowPost ? 0 : m_inARow;
    std::erase_if(doubts, [this](const ActivityDoubt &each) {
        const WayReading &reading = *each.reading;
        return m_lookedAt >= (reading.streak.count() > 0 ? reading.streak.last : reading.workedAt);
    });
    const bool isClear = m_hasChange || slowPost > m_lookedAt || std::ranges::any_of(doubts, &ActivityDoubt::isClear);
    if ((doubts.empty() && !isClear) || m_lookedAt > state.at - 15s * (1 << std::min(m_inARow, 5)) ||
        m_restockedAt > state.at + (isClear ? 5 : 2) * Restock)
        return false;
    m_restockedAt = std::max(m_restockedAt, state.at) + Restock;
    m_lookedAt = state.at;
    m_hasChange = false;
    ++m_inARow;
    return true;
}

} // namespace rollcall
