// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/PlannedWork.h"

#include <QJsonObject>

namespace rollcall {

/// As stored in work files and recordings.
QJsonObject toJson(const PlannedWork &work);
/// Accepts any input; entries that cannot be read are left out.
PlannedWork plannedWorkFrom(const QJsonObject &json);

} // namespace rollcall
