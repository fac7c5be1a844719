// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "probe/ProbeResult.h"

#include <QByteArray>
#include <vector>

namespace rollcall {

class Staging;

/// The cluster as this program sees it: its file, the report of `check --json`, the belief matrix, and how the proxy
/// distributes connections.
void addStateFiles(Staging &staging, const ClusterState &state);

/// What the probes of one target last answered, each in a file of its own, with its certificate.
void addAnswers(Staging &staging, const ClusterState &state, const TargetState &target,
                const std::vector<ShownAnswer> &answers);

/// The belief matrices as plain text.
QByteArray beliefTable(const ClusterState &state);

} // namespace rollcall
