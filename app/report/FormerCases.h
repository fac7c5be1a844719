// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/IncidentCase.h"

namespace rollcall {

/// Converts the cases of incidents that 0.4.0 and earlier stored, and leaves all others as they are. Those releases
/// made an incident of each finding, and closed it only when they looked again. `cases` are in the order of their ids.
void convertFormerCases(std::vector<IncidentCase> &cases);

} // namespace rollcall
