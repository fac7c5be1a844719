// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/trends/TrendForecast.h"

#include "ui/models/Words.h"

namespace rollcall {

TrendForecast TrendForecast::of(int target, double goroutines, const Evidence::Figures &figures)
{
    const double pace = *figures.perMinute;
    const auto paceFor = [&](double seconds) { return seconds > 0 ? pace * secondsIn(figures) / seconds : pace; };
    return {target, goroutines, pace, paceFor(figures.latestSeconds->value_or(0)), paceFor(*figures.earliestSeconds)};
}

double TrendForecast::secondsIn(const Evidence::Figures &figures)
{
    return figures.timeToThreshold.valueOr(figures.memorySeconds.valueOr(*figures.doublingSeconds));
}

QString TrendForecast::outlookIn(const Evidence::Figures &figures)
{
    const auto text = [](double seconds) { return words::wording().duration(Milliseconds(qRound64(seconds * 1000))); };
    if (secondsIn(figures) <= 0)
        return {};
    const QString earliest = text(*figures.earliestSeconds);
    const QString latest = text(figures.latestSeconds->value_or(0));
    const QString time = figures.latestSeconds->has_value() && earliest != latest
                             ? tr("%1 to %2").arg(earliest, latest)
                             : tr("about %1").arg(text(secondsIn(figures)));
    return (figures.timeToThreshold ? tr("threshold reached in %1")
            : figures.memorySeconds ? tr("memory lasts %1")
                                    : tr("twice as many in %1"))
        .arg(time);
}

} // namespace rollcall
