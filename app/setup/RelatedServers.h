// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/DatabaseFact.h"

namespace rollcall {

/// The source and the replicas that a server names and that are not `listed`, as `host:port`. A server does not know
/// its replicas' ports, so they get its own.
QStringList relatedServers(const DatabaseFact &server, const std::vector<DatabaseServer> &listed);

} // namespace rollcall
