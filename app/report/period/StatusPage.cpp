// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/period/StatusPage.h"

#include "diagnosis/UserImpact.h"
#include "document/HtmlWriter.h"
#include "health/activities/Activity.h"
#include "health/activities/ActivityStates.h"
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
        failing.size() >= std::ranges::count(allActivities(), one->product, &Activity::product))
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
    if (page.present->level >= UptimeSpan::Level::Degraded || page.present->isPlanned)
        return harmWord(*page.present);
    if (page.present->level == UptimeSpan::Level::Unclear)
        return {u"There is a problem that may affect you"_s, u"warning"_s};
    return {userImpactOf(*page.state).level == UserImpact::Level::None
                ? u"The service is working"_s
                : u"The service answers, and no disruption has been seen"_s,
            u"ok"_s};
}

ReportWriter::Cell activityWord(const StatusPage &page, const std::vector<ActivityState> &states,
                                const Activity *activity)
{
    if (page.present && page.present->failing.contains(activity->id))
        return {u"failing"_s, u"critical"_s};
    if (page.present && page.present->slow.contains(activity->id))
        return {u"slow"_s, u"warning"_s};
    const auto state = std::ranges::find(states, activity, &ActivityState::type);
    if (page.present && state != states.end() && state->level == ActivityState::Level::Ok)
        return {u"working"_s, u"ok"_s};
    return {u"not known right now"_s, u"unknown"_s};
}

/// What users felt, newest first. Harm that returns within a minute is the same incident.
std::vector<UptimeSpan> feltIncidents(const std::vector<UptimeSpan> &spans)
{
    std::vector<UptimeSpan> all;
    for (const UptimeSpan &span : spans) {
        if (span.level < UptimeSpan::Level::Degraded)
            continue;
        if (all.empty() || span.from - all.back().to > 60'000 || span.isPlanned != all.back().isPlanned)
            all.push_back(span);
        all.back().to = span.to;
        all.back().level = std::max(all.back().level, span.level);
        all.back().failing += span.failing;
        all.back().slow += span.slow;
    }
    std::ranges::reverse(all);
    all.resize(std::min<std::size_t>(all.size(), 10));
    return all;
}

void writeFeltIncidents(const StatusPage &page, const PeriodStyle &style, HtmlWriter &out)
{
    const std::vector<UptimeSpan> incidents =
        feltIncidents(spansWithin(page.uptime, page.now - StatusPage::Past.count(), page.now));
    const bool isFelt = page.present && page.present->level >= UptimeSpan::Level::Degraded;
    if (!incidents.empty() || !isFelt)
        out.heading(u"Recent incidents"_s);
    if (incidents.empty() && !isFelt)
        out.paragraph({u"None was seen in the time watched."_s});
    for (const UptimeSpan &each : incidents) {
        const bool isOver = !isFelt || each.to < page.present.value_or(each).from;
        QString length = style.length(each.to - each.from) + (isOver ? u""_s : u" so far"_s);
        const qint64 outage = Availability(page.uptime, each.from, each.to).total().outage;
        if (outage > 0 && outage < each.to - each.from - 60'000)
            length += u", with an outage of "_s + style.length(outage);
        out.beginCard(harmWord(each), {{style.time(each.from)}, {length}});
        out.paragraph({harmedActivities(each, isOver)});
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
    out.beginCard(presentWord(*this), {{u"Updated "_s + updated}});
    if (present)
        out.paragraph({harmedActivities(*present, false)});
    out.endCard();

    const Availability availability(uptime, now - Past.count(), now, zone);
    std::vector<BarStrip> strips = availability.strips(style);
    const std::vector<ActivityState> states = activitiesOf(*state);
    for (std::size_t i = 1; i < strips.size(); ++i) {
        const ReportWriter::Cell word = activityWord(*this, states, availability.rows[i].activity);
        strips[i].state = word.text;
        strips[i].style = word.style;
    }
    out.heading(u"Last 30 days"_s);
    out.paragraph(
        {u"Each bar is a day, with today on the right. The percentages cover the %1 that the service was watched."_s
             .arg(style.length(availability.total().watched)),
         u"label"_s});
    out.strips(strips);
    writeFeltIncidents(*this, style, out);
    out.paragraph(
        {u"This page reloads itself. If the time at the top is more than two minutes ago, do not rely on it."_s,
         u"label"_s});
    return out.finished().toUtf8();
}

} // namespace rollcall
