// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ProblemWording.h"
#include "health/model/ClusterState.h"

#include <QJsonObject>

namespace rollcall {

/// The report of `check --json` (contract, section 3). Apart from times, equal states give equal bytes.
QJsonObject toReport(const ClusterState &state);
/// A finding as it appears in reports and in the output of `watch --json`. `cause`: what it follows from.
QJsonObject toJson(const ClusterFile &file, const Finding &finding, std::optional<Code> cause = {});
/// Adds `headline`, `impact` and `problems`, which rest on the confirmed findings.
void addDiagnosis(QJsonObject &report, const ClusterState &state);
/// Exit status as for monitoring plugins: 0 ok, 1 warning, 2 critical, 3 unknown.
int exitStatus(State state);

} // namespace rollcall
