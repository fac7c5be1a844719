// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/gates/Gate.h"

namespace rollcall::gates {

/// Whether a gate of this kind about these nodes may be left to a person, as far as this state lets one foresee it.
bool mayBeUnseen(GateKind kind, const QStringList &nodes, const ClusterState &state);

} // namespace rollcall::gates
