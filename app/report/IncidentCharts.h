// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "document/LineChart.h"
#include "report/IncidentCase.h"

namespace rollcall {

bool isChartedInReports(const QString &metric);
/// The median time between the points; 0 if there are not two.
qint64 usualStepOf(const std::vector<SeriesPoint> &points);
/// The targets that have figures, those of the incident first. The charts show the first LineChart::MostLines.
QStringList chartedTargets(const IncidentCase &of);
/// Failed requests, latency and load, and what else its findings are about. Each has data.
std::vector<LineChart> incidentCharts(const IncidentCase &of);

/// The highest point during the incident in the chart of failed requests, as a share, with its node. 0 if there is
/// none.
std::pair<double, QString> worstFailureRateOf(const IncidentCase &of);

} // namespace rollcall
