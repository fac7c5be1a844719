// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/Incident.h"

#include <QJsonObject>
#include <optional>

namespace rollcall {

/// The format for storage and export: English keys, codes and severities as in the contract, times as ISO 8601 in UTC.
QJsonObject toJson(const Incident &incident);
/// Absent if the JSON is not an incident known to this version.
std::optional<Incident> incidentFrom(const QJsonObject &json);
/// Adds what the tracker needs to go on with an incident that an earlier release has left open.
Incident resumable(Incident stored);
/// Also as an alert queue of 0.4.0 has them.
std::vector<TargetFault> faultsFrom(const QJsonArray &json);

/// Comma-separated values with a header, one line for each incident. Texts that a spreadsheet would treat
/// as a formula are escaped.
QByteArray toCsv(const std::vector<Incident> &incidents);

} // namespace rollcall
