// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "redaction/Pseudonyms.h"

namespace rollcall {

/// Has the names of a cluster's machines and users replaced wherever they stand. The nodes' own names stay readable,
/// unless they have the form of a host name.
void teachNames(Pseudonyms &pseudonyms, const ClusterState &state);

} // namespace rollcall
