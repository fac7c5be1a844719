// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/period/StatusPage.h"

#include "base/Utc.h"
#include "diagnosis/UserImpact.h"
#include "document/HtmlWriter.h"
#include "health/model/Activity.h"
#include "health/wording/summary/ActivityStates.h"
#include "history/CborMap.h"
#include "redaction/TypedSecrets.h"
#include "report/period/Availability.h"

#include <QRegularExpression>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

ReportWriter::Cell harmWord(const UptimeSpan &span)
{
    if (span.isPlanned)
        return {u"Planned maintenance"_s, u"info"_s};
    if (span.level == UptimeSpan::Level::Outage)
        return {u"Outage"_s, u"critical"_s};
    return {u"Degraded service"_s, u"warning"_s};
}

QString harmedActivities(const UptimeSpan &span, bool isOver)
{
    QStringList failing;
    QStringList slow;
    for (const Activity &each : allActivities()) {
        if (span.failing.contains(each.id))
            failing += activityTitle(each);
        else if (span.slow.contains(each.id))
            slow += activityTitle(each);
    }
    if (const Activity *one = activityNamed(span.failing.value(0));
        one && span.level == UptimeSpan::Level::Outage &&
        std::ranges::all_of(allActivities(), [&](const Activity &each) {
            // Older histories know neither the web app nor the other requests.
            return each.product != one->product || span.failing.contains(each.id) || each.row.contains(u"check") ||
                   each.row.contains(u"onlyRuns");
        }))
        return isOver ? u"The service was not available."_s : u"The service is not available."_s;
    QString text;
    if (!failing.isEmpty())
        text = (isOver ? u"Failed: %1. "_s : u"Failing: %1. "_s).arg(failing.join(u", "_s));
    if (!slow.isEmpty())
        text += u"Slow: %1."_s.arg(slow.join(u", "_s));
    return text.trimmed();
}

ReportWriter::Cell presentWord(const StatusPage &page)
{
    if (!page.present)
        return {u"The state is unknown: the service cannot be checked right now"_s, u"unknown"_s};
    if (page.present->level >= UptimeSpan::Level::Degraded ||
        (page.present->isPlanned && page.present->level > UptimeSpan::Level::Served))
        return harmWord(*page.present);
    if (page.present->level == UptimeSpan::Level::Unclear)
        return page.state->confirmedState() < State::Warning
                   ? ReportWriter::Cell{u"The state is unknown: a request failed, and none like it has worked since"_s,
                                        u"unknown"_s}
                   : ReportWriter::Cell{u"There is a problem that may affect you"_s, u"warning"_s};
    return {userImpactOf(*page.state).level == UserImpact::Level::None
                ? u"The service is working"_s
                : u"The service answers, and no disruption has been seen"_s,
            u"ok"_s};
}

ReportWriter::Cell activityWord(const StatusPage &page, const std::vector<ActivityState> &states,
                                const Activity *activity)
{
    if (page.present && page.present->failing.contains(activity->id))
        return page.present->isPlanned ? ReportWriter::Cell{u"in maintenance"_s, u"info"_s}
                                       : ReportWriter::Cell{u"failing"_s, u"critical"_s};
    if (page.present && page.present->slow.contains(activity->id))
        return {u"slow"_s, u"warning"_s};
    const auto state = std::ranges::find(states, activity, &ActivityState::type);
    // Without its database, a server may still answer a search: with no results.
    if (page.present && state != states.end() && state->level == ActivityState::Level::Ok &&
        userImpactOf(*page.state).lacking.isEmpty())
        return {u"working"_s, u"ok"_s};
    return {u"not known right now"_s, u"unknown"_s};
}

/// An incident that users felt, or harm without one: planned, too short, or stored by 0.4.0.
struct FeltIncident
{
    UptimeSpan span;
    qint64 length = 0, outage = 0;
    bool isOver = true;

    void add(const UptimeSpan &piece)
    {
        span.add(piece);
        span.to = piece.to;
        const qint64 whole = (piece.to / 1000 - piece.from / 1000) * 1000;
        length += whole;
        outage += piece.level == UptimeSpan::Level::Outage ? whole : 0;
    }
};

std::vector<FeltIncident> feltIncidents(const StatusPage &page, const std::vector<UptimeSpan> &spans)
{
    std::vector<FeltIncident> all;
    std::vector<UptimeSpan> planned;
    for (const UptimeSpan &span : spans) {
        if (span.isPlanned)
            planned.push_back({.from = span.from, .to = span.to, .isPlanned = true});
    }
    // A script may stop the nodes before this watch has heard of its window.
    for (const MaintenanceWindow &window : page.maintenance) {
        if (window.targets.isEmpty())
            planned.push_back(
                {.from = window.from.toMSecsSinceEpoch(), .to = window.to.toMSecsSinceEpoch(), .isPlanned = true});
    }
    for (const Incident &incident : page.incidents) {
        // What came before a window, or overran it, is listed by itself.
        const std::size_t first = all.size();
        const std::vector<UptimeSpan> felt = incident.felt();
        const std::vector<UptimeSpan> pieces = spansWithin(felt, 0, LatestUtc, planned);
        for (const UptimeSpan &piece : pieces.empty() ? felt : pieces) {
            if (all.size() == first || piece.isPlanned != all.back().span.isPlanned)
                all.push_back({piece});
            all.back().add(piece);
        }
        if (all.size() > first)
            all.back().isOver = !incident.isOngoing() || std::ranges::none_of(incident.harms, &Harm::isOpen);
    }
    const std::size_t known = all.size();
    for (const UptimeSpan &span : spans) {
        const auto covers = [&span](const FeltIncident &each) {
            return each.span.from <= span.to && span.from <= each.span.to;
        };
        if (span.level < UptimeSpan::Level::Degraded || std::ranges::any_of(std::span(all).first(known), covers))
            continue;
        if (all.size() == known || span.from - all.back().span.to > 60'000 ||
            span.isPlanned != all.back().span.isPlanned)
            all.push_back({span});
        all.back().add(span);
        all.back().isOver =
            !page.present || page.present->level < UptimeSpan::Level::Degraded || span.to < page.present->from;
    }
    std::ranges::sort(all, std::greater(), [](const FeltIncident &each) { return each.span.from; });
    all.resize(std::min<std::size_t>(all.size(), 10));
    return all;
}

void writeFeltIncidents(const std::vector<FeltIncident> &incidents, const PeriodStyle &style, HtmlWriter &out)
{
    out.heading(u"Recent incidents"_s);
    if (incidents.empty())
        out.paragraph({u"None was seen in the time watched."_s});
    for (const FeltIncident &each : incidents) {
        QString length = style.length(std::max<qint64>(1, each.length)) + (each.isOver ? u""_s : u" so far"_s);
        if (each.outage > 0 && each.outage < each.length - 60'000)
            length += u", with an outage of "_s + style.length(each.outage);
        out.beginCard(harmWord(each.span), {{style.time(each.span.from)}, {length}});
        out.paragraph({harmedActivities(each.span, each.isOver)});
        out.endCard();
    }
}

/// Those of the windows that are running, or begin within a day.
void writeNotices(const StatusPage &page, const PeriodStyle &style, HtmlWriter &out)
{
    const QDateTime now = QDateTime::fromMSecsSinceEpoch(page.now, page.zone);
    std::multimap<std::pair<QDateTime, QDateTime>, QString> notices;
    for (const MaintenanceWindow &window : page.maintenance) {
        if (const auto next = window.next(now); next && next->first <= now.addDays(1) && !window.notice.isEmpty())
            notices.emplace(*next, noticeWithoutSecrets(window.notice));
    }
    for (const auto &[times, notice] : notices) {
        out.beginCard({times.first <= now ? u"Maintenance in progress"_s : u"Upcoming maintenance"_s, u"info"_s},
                      {{u"%1 to %2 %3"_s.arg(style.time(times.first.toMSecsSinceEpoch()),
                                             style.time(times.second.toMSecsSinceEpoch()),
                                             page.zone.abbreviation(times.second))}});
        out.paragraph({Wording::plain(notice, 1000)});
        out.endCard();
    }
}

} // namespace

QByteArray StatusPage::html() const
{
    const PeriodStyle style{.zone = zone};
    const QString updated = QDateTime::fromMSecsSinceEpoch(now, zone).toString(u"d MMM yyyy HH:mm:ss t");
    // A cluster may be named after its address.
    static const QRegularExpression address(uR"(\w[.:]+\w|[/@])"_s);
    const QString name = state->file->name.contains(address) ? u"Service"_s : state->file->name;
    HtmlWriter out(u"en"_s);
    out.expire(
        now + StaleAfter.count(),
        u"This page is out of date. It was last updated on %1, and the present state is unknown."_s.arg(updated));
    out.title(u"Status"_s, name);
    writeNotices(*this, style, out);
    out.beginCard(presentWord(*this), {{u"Updated "_s + updated}});
    if (present)
        out.paragraph({harmedActivities(*present, false)});
    out.endCard();

    const std::vector<UptimeSpan> spans = spansWithin(withHarms(uptime, incidents), now - Past.count(), now);
    const Availability availability(spans, now - Past.count(), now, zone);
    std::vector<BarStrip> strips = availability.strips(style);
    const std::vector<ActivityState> states = activitiesOf(*state);
    for (std::size_t i = 1; i < strips.size(); ++i) {
        const ReportWriter::Cell word = activityWord(*this, states, availability.rows[i].activity);
        strips[i].state = word.text;
        strips[i].style = word.style;
    }
    if (const auto felt = feltIncidents(*this, spans);
        !felt.empty() || !present || present->level < UptimeSpan::Level::Degraded)
        writeFeltIncidents(felt, style, out);
    out.heading(u"Last 30 days"_s);
    out.paragraph(
        {u"Each bar is a day, with today on the right. The percentages cover the %1 that the service was watched."_s
             .arg(style.length(availability.total().watched)),
         u"label"_s});
    out.paragraph({availability.caveats(style).join(u' '), u"label"_s});
    out.strips(strips);
    out.paragraph(
        {u"This page reloads itself. If the time at the top is more than two minutes ago, do not rely on it."_s,
         u"label"_s});
    return out.finished().toUtf8();
}

} // namespace rollcall
