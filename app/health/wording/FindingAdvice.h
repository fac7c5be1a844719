// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Steps.h"
#include "health/wording/Phrases.h"

namespace rollcall {

/// The steps for a finding or the cause in its log, without those that ask for what has been looked at.
std::vector<Step> adviceAfter(const Looks &done, const Phrases &phrases, const Finding &finding);

} // namespace rollcall
