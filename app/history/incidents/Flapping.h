// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <bitset>

namespace rollcall {

/// Detects whether something keeps changing. Modelled on Icinga 2: of the last 20 states, newer changes weigh more (0.8
/// to 1.2). Flapping begins at 30 % and ends below 25 %.
class Flapping
{
public:
    static constexpr int States = 20;

    /// Adds a state. Call at regular intervals.
    void add(bool isThere);
    /// 0 to 1.
    double share() const;
    bool isFlapping() const { return m_isFlapping; }
    /// Whether it was absent throughout the window.
    bool isForgotten() const { return m_states.none(); }

private:
    std::bitset<States> m_states; ///< newest first
    bool m_isFlapping = false;
};

} // namespace rollcall
