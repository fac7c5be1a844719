// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

// The names and addresses that stay readable where people are hidden.

namespace rollcall {

/// Those of the cluster file, and all that its servers report of each other.
QStringList knownServers(const ClusterState &state);
/// The addresses in a finding's evidence that are a server's.
QStringList knownServers(Code code, const Evidence &evidence);

} // namespace rollcall
