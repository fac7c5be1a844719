// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/PlanOutline.h"

#include <QJsonObject>

namespace rollcall {

/// The planner's part of `guide --json`: `from`, `to`, `decision`, `reasons`, `path`, and besides the contract's fields
/// `way`, `strategy`, `remarks`, `notes`, `changelog`, `asOf`. English.
QJsonObject toJson(const Plan &plan);
/// The same with the decision of the checks, `minutes`, `answers`, `tasks` and `versions`.
QJsonObject toJson(const Preparation &prepared, const PlanOutline &outline);

} // namespace rollcall
