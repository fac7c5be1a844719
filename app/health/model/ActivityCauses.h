// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Activity.h"
#include "health/model/Finding.h"

namespace rollcall {

struct PartKind;

constexpr bool isOfActivity(Code code)
{
    return code == Code::ActivityFailing || code == Code::ActivitySlow;
}

/// The activity that suffers by this finding alone; null if there is none.
const Activity *activityOf(const Finding &finding);

/// Whether the finding of an activity lists the part among its suspects.
bool isSuspectOf(const Finding &symptom, const PartKind &part);

/// Whether one explains the other, if either is the finding of an activity. Absent: the catalogue decides.
std::optional<bool> activityExplains(const Finding &cause, const Finding &effect);

} // namespace rollcall
