// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "logs/LogSelection.h"

namespace rollcall {

struct LogCircumstances;
struct LogFinding;

/// The nodes with trouble that a log may explain, and since when; or the upgrade that is under way.
LogFocus logFocusOf(const ClusterState &state);
/// What the ends of the logs say about each node now, by name. Leaves the status to the caller.
std::map<QString, LogFact> tailFacts(const LogIndex &index, const ClusterState &state);

LogCircumstances liveCircumstances(const ClusterState &state);
/// With the activity whose attempts keep failing.
LoggedFinding liveFinding(const LogIndex &index, const LogFinding &finding, const ClusterState &state);
/// By node; see LogQuotes::counted().
QHash<QString, QJsonObject> countedErrors(const LogIndex &index, qint64 now);

} // namespace rollcall
