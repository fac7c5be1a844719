// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/period/PeriodReport.h"

#include "diagnosis/ChangeWording.h"
#include "document/HtmlWriter.h"
#include "document/MarkdownWriter.h"
#include "health/model/Activity.h"
#include "redaction/ServerNames.h"
#include "report/ReportPrivacy.h"
#include "report/period/PeakLoad.h"
#include "report/period/PeriodSummary.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

ReportWriter::Row periodRow(const AccountRow &row)
{
    const PeriodStyle style;
    QStringList when{style.time(row.begin.toMSecsSinceEpoch()), row.length};
    if (row.isOngoing)
        when += u"not over"_s;
    if (row.incident != 0)
        when += row.isPlanned ? u"in maintenance"_s : severityName(row.severity);
    else
        when += u"guided procedure"_s;
    QStringList what{row.title + u'.'};
    // A title may begin with the first clause of the impact.
    if (!row.title.startsWith(row.impact.section(u';', 0, 0).remove(u'.')))
        what += row.impact;
    else if (const QString others = row.impact.section(u"; "_s, 1); !others.isEmpty())
        what += u"Also, "_s + others;
    if (row.failedRequests > 0)
        what +=
            u"Failed requests counted: %1."_s.arg(QLocale(QLocale::English).toString(row.failedRequests.value_or(0)));
    what += row.notes;
    return {{when.join(u" · "_s), u"label"_s}, {what.join(u' ').simplified()}};
}

QByteArray writePeriod(const PeriodInput &period, ReportWriter &&out)
{
    QStringList servers = serversIn(period.rows);
    for (const HistoryEvent &event : period.load.events) {
        if (event.kind == HistoryEvent::Kind::ConfigChange)
            servers << addressesOfServers(event.facts);
    }
    hideSecretsAndPeople(out, servers);
    const PeriodStyle style;
    const PeriodSummary summary(period, style);
    const auto time = [](qint64 at) { return reportTime(QDateTime::fromMSecsSinceEpoch(at)); };
    out.title(u"Summary of %1 from %2 to %3 UTC"_s.arg(period.cluster, time(period.from), time(period.to)),
              period.cluster + u", "_s + summary.title);
    out.figures(summary.figures);
    std::vector<ReportWriter::Row> incidents;
    std::vector<ReportWriter::Row> planned;
    for (const AccountRow &row : period.rows)
        (row.incident != 0 && !row.isPlanned ? incidents : planned).push_back(periodRow(row));
    out.heading(u"What users could do"_s);
    out.strips(summary.availability.strips(style));
    out.heading(u"Incidents"_s);
    out.table({u"When"_s, u"What happened"_s}, incidents);
    if (incidents.empty())
        out.paragraph({planned.empty() ? u"None was seen in the time watched."_s
                                       : u"None was seen in the time watched, apart from planned work."_s});
    if (!planned.empty() || !summary.maintenance.isEmpty())
        out.heading(u"Planned work"_s);
    out.list(summary.maintenance);
    out.table({u"When"_s, u"What happened"_s}, planned);
    QStringList changes;
    for (const ChangeLine &change : latestChanges(period, style.wording))
        changes.prepend(style.time(change.at.toMSecsSinceEpoch()) + u" · "_s + change.text);
    if (!changes.isEmpty())
        out.heading(u"Latest changes"_s);
    out.list(changes);
    out.heading(u"Load"_s);
    if (summary.load.lines.front().points.size() > 1)
        out.chart(summary.load);
    const OutlookLine spare = spareCapacity(period.load, {}, style);
    out.paragraph({u"If a node fails: %1. %2"_s.arg(spare.text, spare.note)});
    out.heading(u"How this was counted"_s);
    out.paragraph(
        {u"Availability is the share of the watched time without an outage; for an activity, the share in which it was not failing. Planned downtime, unknown time and time that nobody watched count neither way. Times are in UTC."_s});
    out.list(summary.caveats);
    return out.finished().toUtf8();
}

QJsonObject tallyJson(const UptimeTally &tally)
{
    const std::optional<double> share = tally.share();
    return {{u"watchedSeconds"_s, double(tally.watched) / 1000},
            {u"outageSeconds"_s, double(tally.outage) / 1000},
            {u"degradedSeconds"_s, double(tally.degraded) / 1000},
            {u"unknownSeconds"_s, double(tally.unclear) / 1000},
            {u"plannedSeconds"_s, double(tally.planned) / 1000},
            {u"availability"_s, share ? QJsonValue(*share) : QJsonValue()}};
}

/// Scripts also look for an activity that nobody tried. Only those that were tried tell the product.
bool couldBeCounted(const Activity &activity, const Availability &availability)
{
    const auto isOfItsProduct = [&activity](const Availability::Row &each) {
        return each.activity && each.activity->product == activity.product;
    };
    return !activity.row.contains(u"check") && !activity.row.contains(u"onlyRuns") &&
           availability.good.contains(UptimeSpan::Basis::Users) && !activity.row[u"ways"][0][u"unproven"].toBool() &&
           (availability.rows.size() == 1 || std::ranges::any_of(availability.rows, isOfItsProduct));
}

} // namespace

QByteArray periodReport(const PeriodInput &period, ReportFormat format)
{
    return format == ReportFormat::Html ? writePeriod(period, HtmlWriter(u"en"_s))
                                        : writePeriod(period, MarkdownWriter());
}

QJsonObject periodJson(const PeriodInput &period)
{
    const Availability availability(period.uptime, period.from, period.to);
    QJsonArray activities;
    for (const Activity &activity : allActivities()) {
        const auto row = std::ranges::find(availability.rows, &activity, &Availability::Row::activity);
        if (row == availability.rows.end() && !couldBeCounted(activity, availability))
            continue;
        QJsonObject each = tallyJson(row == availability.rows.end() ? UptimeTally() : row->total);
        each[u"id"] = activity.id;
        activities += each;
    }
    QJsonArray incidents;
    QJsonArray procedures;
    for (const AccountRow &row : period.rows)
        (row.incident != 0 ? incidents : procedures) += row.json;
    QJsonArray maintenance;
    for (const MaintenanceWindow &window : period.maintenance)
        maintenance += toJson(window);
    QJsonObject json = tallyJson(availability.total());
    json[u"schema"] = 1;
    json[u"from"] = QDateTime::fromMSecsSinceEpoch(period.from).toUTC().toString(Qt::ISODateWithMs);
    json[u"to"] = QDateTime::fromMSecsSinceEpoch(period.to).toUTC().toString(Qt::ISODateWithMs);
    json[u"unwatchedSeconds"] = double(availability.unwatched()) / 1000;
    json[u"basis"] = availability.isOfUsers() ? u"users"_s : u"reachability"_s;
    json[u"activities"] = activities;
    json[u"incidents"] = incidents;
    json[u"procedures"] = procedures;
    json[u"maintenance"] = maintenance;
    return json;
}

} // namespace rollcall
