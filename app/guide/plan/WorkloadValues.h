// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "health/model/ClusterState.h"

namespace rollcall {

/// What the steps on Kubernetes need to know of the workload, or why it cannot be guided.
Result<QMap<QString, QString>> workloadValues(const ClusterState &state);

} // namespace rollcall
