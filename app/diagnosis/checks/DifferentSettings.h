// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "health/model/DifferentSetting.h"

namespace rollcall {

/// The settings behind a `config.mismatch` with each node's value, in the order of the evidence. A text is shown only
/// if its setting is known to be plain. Empty for other findings, and while the configurations are unknown.
std::vector<DifferentSetting> differentSettings(const ClusterState &state, const Finding &finding);

} // namespace rollcall
