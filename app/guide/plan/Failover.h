// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall {

/// The values for the steps that promote the server `name`: who its primary is or was, and as whom replicas log in.
/// `procedure.node` if it cannot be promoted.
Result<QMap<QString, QString>> failoverValues(const ClusterState &state, const QString &name);

/// What restores this `synchronous_standby_names` so that the replica `name` counts: `standbyNames` is the new setting,
/// which needs `standbyCount` replicas whose names are in `standbyList`. Empty if the setting is. Accepts any input.
QMap<QString, QString> standbyValues(const QString &setting, const QString &name);

} // namespace rollcall
