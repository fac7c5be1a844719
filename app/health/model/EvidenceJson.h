// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Evidence.h"

// Evidence as it is stored, reported, and put into sentences. Only wording and codecs may include this file;
// `tests/run structure` lists them.

namespace rollcall {

QJsonObject evidenceJson(const Evidence &evidence);
/// Loses nothing: a key that is unknown, or has another type than its field, becomes a detail. Null if it is empty.
EvidencePtr evidenceFrom(const QJsonObject &json);
/// Adds values by their keys, which a data file names.
void addEvidence(Evidence &evidence, const QJsonObject &json);

/// Its evidence, with `code`, `severity`, `node` and `role`.
QJsonObject toJson(const LoggedFinding &finding);
QJsonArray toJson(const std::vector<LoggedFinding> &findings);
/// Leaves out those whose code or severity is unknown.
std::vector<LoggedFinding> loggedFindingsFrom(const QJsonArray &list);

QJsonObject toJson(const SuspectedChange &change);
/// Null unless it is an object.
CopyOnWrite<SuspectedChange> suspectedChangeFrom(const QJsonValue &json);

} // namespace rollcall
