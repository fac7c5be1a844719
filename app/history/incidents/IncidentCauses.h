// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/incidents/Incident.h"

namespace rollcall {

/// Whether `cause` explains `other`. A node that is down explains that its peers do not see it, a proxy that is down
/// explains failing WebSockets, and an offline workstation explains everything. Two incidents never explain each other.
bool explains(const Incident &cause, const Incident &other);

} // namespace rollcall
