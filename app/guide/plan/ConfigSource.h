// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Procedure.h"

namespace rollcall {

/// Completes the request for `config-repair`: the peer to copy from (`keep`), the settings that are seen to differ
/// (`keys`), and those that the node keeps. `procedure.value` if most peers do not agree, or if the node agrees with
/// them. An unknown node is left for the plan to refuse.
Result<void> chooseConfigSource(ProcedureRequest &request, const ClusterState &state);

/// Completes the request for `config-change` with the settings that each node keeps when the file is copied.
void keepOwnSettings(ProcedureRequest &request, const ClusterState &state);

/// The first node that is reported for settings which most nodes do not have. Invalid: none.
TargetId oddNodeOf(const ClusterState &state);

/// Whether the configuration of its peers would mend the finding's node. It brings no licence, for example.
bool isRepairable(const ClusterState &state, const Finding &finding);

} // namespace rollcall
