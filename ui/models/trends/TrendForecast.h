// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Evidence.h"

#include <QCoreApplication>

namespace rollcall {

/// Where a node's goroutines are heading, by the evidence of `goroutines.rising`.
struct TrendForecast
{
    int target = 0;   ///< index into TrendsModel::targets()
    double value = 0; ///< now
    double perMinute = 0;
    double slowest = 0; ///< per minute; both equal `perMinute` if the rule gives no range
    double fastest = 0;

    static TrendForecast of(int target, double goroutines, const Evidence::Figures &figures);
    /// Until the threshold, the end of the memory or twice the count, whichever is stated; 0 for none.
    static double secondsIn(const Evidence::Figures &figures);
    /// The same as a clause: `threshold reached in 15 min to 25 min`. Empty for none.
    static QString outlookIn(const Evidence::Figures &figures);

    Q_DECLARE_TR_FUNCTIONS(TrendForecast)
};

} // namespace rollcall
