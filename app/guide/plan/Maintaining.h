// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Plan.h"
#include "guide/procedure/Procedure.h"
#include "health/wording/Wording.h"

namespace rollcall {

/// A host has one package, so a service beside a node that serves users gets no steps of its own. Returns whether the
/// product has several hosts, in the cluster file or not.
bool skipGuests(ProcedureRequest &stage, const ClusterState &state);

/// Adds `NODE.runs`, its present version, and `NODE.carries`, the names of what else goes down with its host.
void rememberHosts(ProcedureRequest &stage, const ClusterState &state);

/// Judges a new version that the user's own command installs, or might. `data` is null if the product has none.
void judgeOwnUpgrade(Plan &plan, const ProcedureRequest &stage, const ClusterState &state, const UpgradeData *data,
                     const Wording &wording);

} // namespace rollcall
