// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/FileSettings.h"
#include "health/wording/Phrases.h"
#include "health/wording/Wording.h"
#include "health/wording/summary/Coverage.h"

#include <QJsonArray>

namespace rollcall {

class Phrases;

/// One line that says what was not checked, why, and what would change that. Empty if there is no gap, and until every
/// target has been asked.
QString coverageLine(const Wording &wording, const ClusterState &state);
/// The same for the window, whose Setup page has the remedies. `covered` is coverageOf(state).
QString gapsLine(const Wording &wording, const ClusterState &state, const std::vector<Coverage> &covered);
/// What the product's own checks miss; empty if nothing, or if the access log shows it.
QString blindSpotOf(const ClusterState &state, const QString &product, const Phrases &phrases);
/// Only the names of what was not checked, as a list.
QString uncheckedNames(const Wording &wording, const ClusterState &state, const std::vector<Coverage> &covered);
/// Why this was not checked, as a clause.
QString gapReason(const Wording &wording, const ClusterState &state, const Coverage &coverage);
/// Why the access log was not read in full, and the remedy. Empty if it was.
QString accessLogNote(const AccessFact &reading, const Wording &wording);

/// `coverage` of the report.
QJsonArray coverageJson(const ClusterState &state);

/// What was not read of a node's settings file, and what to do about it. Empty if all was read.
QString settingsGap(const FileSettings &settings, const Phrases &phrases);

} // namespace rollcall
