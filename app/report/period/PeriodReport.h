// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/IncidentReport.h"
#include "report/period/PeriodInput.h"

namespace rollcall {

/// In English, with times in UTC. Text that looks like a secret is hidden.
QByteArray periodReport(const PeriodInput &period, ReportFormat format);
QJsonObject periodJson(const PeriodInput &period);

} // namespace rollcall
