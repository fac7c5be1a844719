// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/Incident.h"

#include <vector>

namespace rollcall {

struct HistoryExcerpt;

struct MergedIncidents
{
    std::vector<Incident> changed; ///< or new
    std::vector<qint64> removed;   ///< they were parts of another
    std::vector<Incident> open;
    qint64 nextId = 0;
};

/// Joins a recorder's incidents with those known here, so that each stands once, from its true begin to its true end.
/// Known ones keep their ids and acknowledgements. Repeating it changes nothing.
MergedIncidents mergeIncidents(const std::vector<Incident> &own, qint64 nextId, const HistoryExcerpt &excerpt);

} // namespace rollcall
