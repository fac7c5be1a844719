// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/incidents/IncidentChart.h"

using namespace Qt::StringLiterals;

namespace rollcall {

IncidentChart::IncidentChart(const PageContext &context, QWidget *parent)
    : PeriodChart(context, u"incidentChart"_s, parent)
{
    const auto fit = [this, &theme = context.theme] { setFixedHeight(theme.unit(26)); };
    connect(&context.theme, &Theme::changed, this, fit);
    fit();
}

std::pair<Code, ChartedActivities> IncidentChart::subjectOf(const IncidentCase &of)
{
    ChartedActivities activities;
    for (const Incident *each : of.all())
        activities.add({each->code, each->severity, {}, each->evidence, {}});
    return {std::ranges::count(of.all(), Code::ErrorsHigh, &Incident::code) > 0 ? Code::ErrorsHigh : of.incident.code,
            activities};
}

void IncidentChart::showIncident(ClusterKey cluster, const IncidentCase &of)
{
    const IncidentBand band{of.begin().toMSecsSinceEpoch(),
                            of.isOngoing() ? std::numeric_limits<qint64>::max() : of.end().toMSecsSinceEpoch(),
                            of.severity()};
    const qint64 present = of.knownUntil.toMSecsSinceEpoch();
    const qint64 end = std::min(band.to, present);
    const qint64 margin = std::max<qint64>(120'000, end - band.from);
    const auto [charted, activities] = subjectOf(of);
    model().setCluster(cluster);
    model().setSubject(charted, activities);
    showPeriod(cluster, {band.from - margin, std::min(present, end + margin)}, {band}, of.incident.targets);
}

} // namespace rollcall
