// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/Incident.h"

#include <optional>

namespace rollcall {

/// The incident's last finding, mapped to a cluster file so that it can be worded. Nothing if one of its nodes
/// is no longer in the file.
std::optional<Finding> findingOf(const ClusterFile &file, const Incident &incident);

} // namespace rollcall
