// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall::soak {

/// What the canary's post, upload and download have shown of the changed nodes.
struct CanaryTest
{
    enum class Result { NoCanary, Passed, Pending, Failed };
    Result result = Result::NoCanary;
    QString node = {};  ///< on which it failed
    QString cause = {}; ///< English

    /// Only what was tried after `since` counts.
    static CanaryTest of(const ClusterState &state, const QStringList &nodes, TimePoint since);
};

} // namespace rollcall::soak
