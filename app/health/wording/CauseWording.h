// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/FindingText.h"

namespace rollcall {

/// A finding's own clause with what the log says, and then the clause of its cause if it has one.
QStringList clausesWithCause(const FindingText &subject);
/// The finding from a log that explains the one with this evidence.
std::optional<Finding> loggedCause(const ClusterFile &file, const Evidence &evidence);

} // namespace rollcall
