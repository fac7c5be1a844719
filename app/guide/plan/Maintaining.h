// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Plan.h"
#include "guide/procedure/Procedure.h"

namespace rollcall {

/// Adds `NODE.runs`, its present version, and `NODE.carries`, the names of what else goes down with its host.
void rememberHosts(ProcedureRequest &stage, const ClusterState &state);

/// Judges a new version that the user's own command is to install. `data` is null if the product has none.
void judgeOwnUpgrade(Plan &plan, const QString &to, PlanInput input, const UpgradeData *data);

} // namespace rollcall
