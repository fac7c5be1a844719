// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/summary/ActivityStates.h"
#include "health/wording/summary/Coverage.h"
#include "health/wording/summary/PartStates.h"

namespace rollcall {

struct Incident;

/// What takes a look at every target, made once for a snapshot; see judgeNext(). Whatever is absent is worked out by
/// whoever asks for it.
struct Judgement
{
    std::optional<std::vector<Coverage>> coverage;
    std::optional<std::vector<ActivityState>> activities;
    std::optional<std::vector<PartState>> parts;
    std::shared_ptr<const std::vector<Incident>> incidents = {}; ///< see incidentsOf()
};

} // namespace rollcall
