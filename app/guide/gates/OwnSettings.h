// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "health/model/ConfigDifference.h"

namespace rollcall {

NodeConfig nodeConfigOf(const TargetState &node);

/// The paths cut down to section and name, each once. Lists and the settings of plugins are only copied whole.
QStringList wholeSettings(QStringList paths);

/// What two nodes are meant to differ in, and what else they do. Absent unless both configurations were read.
std::optional<ConfigDifference> differenceBetween(const TargetState &one, const TargetState &other);

/// Whether both were read, and differ at most in their own settings.
bool haveEqualSettings(const TargetState &one, const TargetState &other);

/// Whether findings with this code are what a repair mends.
bool isSettingsMismatch(Code code);

} // namespace rollcall
