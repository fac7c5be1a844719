// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/samples/Series.h"
#include "report/period/Outlook.h"
#include <map>

namespace rollcall {

/// How fast a counter grew on all nodes together, per second, by the start of each step. Steps of which less than a
/// third was recorded are left out.
std::map<qint64, double> clusterRates(const SeriesAnswer &load, const QString &metric, qint64 step);

/// Whether the other nodes have the CPU for the busiest recorded hour if one fails, and the proxy spreads the load
/// evenly. `nodes`: how many there are; absent: as many as reported their CPU time last.
OutlookLine spareCapacity(const SeriesAnswer &load, std::optional<std::size_t> nodes, const PeriodStyle &style);

} // namespace rollcall
