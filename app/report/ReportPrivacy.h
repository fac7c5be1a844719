// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/IncidentCase.h"

// Reports are made to be passed on, so they show neither secrets nor people.

namespace rollcall {

class ReportWriter;

/// The names and addresses in it that are those of servers.
QStringList knownServers(const IncidentCase &of);
/// Applies to all that is written afterwards. `servers` stay readable.
void hideSecretsAndPeople(ReportWriter &out, const QStringList &servers);
/// The incident and its effects, for an export.
Incident withoutPeople(Incident incident);

} // namespace rollcall
