// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/samples/Series.h"
#include "incidents/Maintenance.h"
#include "incidents/UptimeSpan.h"
#include "report/AccountRow.h"

namespace rollcall {

/// What a history or a recording holds of one period. Times are UTC in milliseconds since 1970.
struct PeriodInput
{
    QString cluster = {};
    qint64 from = 0;
    qint64 to = 0;
    std::vector<UptimeSpan> uptime = {}; ///< may overlap, and reach beyond the period
    std::vector<AccountRow> rows = {};   ///< those that overlap it, newest first
    SeriesAnswer load = {};              ///< the series that isLoad() names, at least hour by hour, and the events
    QString damage = {};                 ///< why a part could not be read, in English
    std::vector<MaintenanceWindow> maintenance = {}; ///< those that overlap it, each as it last occurred

    static bool isLoad(const QString &metric)
    {
        return metric == u"user_requests_total" || metric == u"cpu_seconds_total" || metric == u"cpu_cores";
    }
};

} // namespace rollcall
