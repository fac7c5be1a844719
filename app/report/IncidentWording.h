// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "report/IncidentCase.h"

namespace rollcall {

/// Its finding as a sentence, as last seen or at `sighting`. Needs no cluster file, so its nodes may be gone.
QString incidentSentence(const Incident &incident, const Wording &wording,
                         const std::optional<IncidentSighting> &sighting = {});
/// Its headline while it lasts. Afterwards what users felt and why: `Users could not post: a lock on db1`.
QString incidentTitle(const IncidentCase &of, const Wording &wording);
/// What users felt, as clauses, the gravest first. Empty if nothing was seen.
QStringList incidentLosses(const IncidentCase &of, const Wording &wording);

} // namespace rollcall
