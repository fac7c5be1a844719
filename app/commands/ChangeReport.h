// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ChangeHistory.h"
#include "health/model/ClusterState.h"

namespace rollcall {

// What `rollcall compare --history` prints.

QJsonObject changesJson(const std::vector<ChangeEntry> &entries);
/// `file`: the cluster's, for the commands that undo a change.
QString changesText(const std::vector<ChangeEntry> &entries, const QString &file, const ClusterState &state);

} // namespace rollcall
