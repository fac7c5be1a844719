// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/Diagnosis.h"
#include "health/model/ServerQuote.h"

namespace rollcall {

/// What the servers say of a problem: the errors that came with it, largest group first, and what the canary was told.
std::vector<ServerQuote> quotesOf(const ClusterState &state, const Problem &problem);

} // namespace rollcall
