// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"

namespace rollcall {

/// The cluster's state in one sentence that can be read out on the phone: the problems, then the other nodes. Speaks of
/// what is confirmed.
QString verdictOf(const ClusterState &state, const Wording &wording = {});

} // namespace rollcall
