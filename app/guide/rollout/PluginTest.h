// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/gates/PluginCalls.h"
#include "guide/rollout/RolloutState.h"

namespace rollcall {

/// What disabling a plugin has shown. Its rollback carries that on.
struct PluginTest
{
    QString plugin;
    PluginCalls::Outcome outcome = PluginCalls::Outcome::Unknown;
    GuideText evidence = {};
    QString next = {}; ///< the candidate to test after it; empty: none, or the search is over

    /// Absent for other procedures, and until there is an outcome.
    static std::optional<PluginTest> of(const RolloutState &state);
    /// Call for the request of its rollback.
    void keepIn(ProcedureRequest &request) const;

    bool hasCleared() const { return outcome == PluginCalls::Outcome::Held; }
    GuideText headline() const;
    /// What is left to do while the plugin is disabled.
    GuideText advice() const;
};

} // namespace rollcall
