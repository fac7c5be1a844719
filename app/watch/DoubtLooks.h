// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"

#include <optional>

namespace rollcall {

struct ClusterState;

/// Decides when a watch looks closer: at the first sign of trouble, and ever less often while the signs go on. It has
/// six looks in stock and gains one every ten minutes. The last three are kept for clear doubts.
class DoubtLooks
{
public:
    /// A setting or a plugin has changed.
    void noteChange() { m_hasChange = true; }
    /// Whether to look now, which then counts as done.
    bool takeTurn(const ClusterState &state);

private:
    std::optional<TimePoint> m_lookedAt;
    TimePoint m_restockedAt = TimePoint::min(); ///< when the stock will be full again
    int m_inARow = 0;                           ///< looks since there was no doubt
    bool m_hasChange = false;
};

} // namespace rollcall
