// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Plan.h"

#include <QJsonObject>

namespace rollcall {

/// The planner's part of `guide --json`: `from`, `to`, `decision`, `reasons`, `path`, and besides the contract's fields
/// `way`, `strategy`, `remarks`, `notes`, `changelog`, `asOf`. English.
QJsonObject toJson(const Plan &plan);

} // namespace rollcall
