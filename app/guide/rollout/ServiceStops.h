// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/RolloutState.h"

namespace rollcall {

/// The step that last stopped a node, up to the current one. Null if there is none, or if a later one has started it.
const ProcedureStep *stopStepOf(const RolloutState &state, const QString &node);
/// By node: when systemd or Docker confirmed that stop, because all of the step's commands succeeded in Rollcall's
/// hands.
std::map<QString, QDateTime> confirmedStopsOf(const RolloutState &state);

} // namespace rollcall
