// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/TrendForecast.h"

#include "ui/models/Words.h"

namespace rollcall {

TrendForecast TrendForecast::of(int target, double goroutines, const QJsonObject &evidence)
{
    const double pace = evidence[u"perMinute"].toDouble();
    const auto paceFor = [&](double seconds) { return seconds > 0 ? pace * secondsIn(evidence) / seconds : pace; };
    return {target, goroutines, pace, paceFor(evidence[u"latestSeconds"].toDouble()),
            paceFor(evidence[u"earliestSeconds"].toDouble())};
}

double TrendForecast::secondsIn(const QJsonObject &evidence)
{
    return evidence[u"timeToThreshold"].toDouble(
        evidence[u"memorySeconds"].toDouble(evidence[u"doublingSeconds"].toDouble()));
}

QString TrendForecast::outlookIn(const QJsonObject &evidence)
{
    const auto text = [](double seconds) { return words::wording().duration(Milliseconds(qRound64(seconds * 1000))); };
    if (secondsIn(evidence) <= 0)
        return {};
    const QString earliest = text(evidence[u"earliestSeconds"].toDouble());
    const QString latest = text(evidence[u"latestSeconds"].toDouble());
    const QString time = evidence[u"latestSeconds"].isDouble() && earliest != latest
                             ? tr("%1 to %2").arg(earliest, latest)
                             : tr("about %1").arg(text(secondsIn(evidence)));
    return (evidence.contains(u"timeToThreshold") ? tr("threshold reached in %1")
            : evidence.contains(u"memorySeconds") ? tr("memory lasts %1")
                                                  : tr("twice as many in %1"))
        .arg(time);
}

} // namespace rollcall
