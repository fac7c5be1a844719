// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Output.h"
#include "health/model/ClusterState.h"

#include <QString>

namespace rollcall {

/// The output of `check` for people: the verdict, then a line for each node and each finding. Contains escape sequences
/// only if `output` has colour; text from nodes is sanitized.
QString plainReport(const ClusterState &state, const Output &output);

} // namespace rollcall
