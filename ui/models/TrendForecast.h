// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>
#include <QJsonObject>

namespace rollcall {

/// Where a node's goroutines are heading, by the evidence of `goroutines.rising`.
struct TrendForecast
{
    int target = 0;   ///< index into TrendsModel::targets()
    double value = 0; ///< now
    double perMinute = 0;
    double slowest = 0; ///< per minute; both equal `perMinute` if the rule gives no range
    double fastest = 0;

    static TrendForecast of(int target, double goroutines, const QJsonObject &evidence);
    /// Until the threshold, the end of the memory or twice the count, whichever the evidence has; 0 for none.
    static double secondsIn(const QJsonObject &evidence);
    /// The same as a clause: `threshold reached in 15 min to 25 min`. Empty for none.
    static QString outlookIn(const QJsonObject &evidence);

    Q_DECLARE_TR_FUNCTIONS(TrendForecast)
};

} // namespace rollcall
