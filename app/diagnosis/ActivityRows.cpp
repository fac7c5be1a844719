// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ActivityRows.h"

#include "health/wording/Phrases.h"
#include "health/wording/Wording.h"
#include "health/wording/summary/ActivityStates.h"

using namespace Qt::StringLiterals;

namespace rollcall {

std::vector<ActivityRow> activityRows(const QJsonArray &activities)
{
    const auto figure = [](const QJsonValue &value, double scale, const QString &unit) {
        const double number = std::clamp(value.toDouble() * scale, 0.0, 1e12);
        return value.isDouble() ? QString(QString::number(number, 'f', number > 0 && number < 10 ? 1 : 0) + unit)
                                : QString();
    };
    const Wording english;
    const Phrases phrases(english.language(), nullptr);
    std::vector<ActivityRow> rows;
    for (const QJsonValue each : activities) {
        const QJsonValue share = each[u"failedShare"];
        const QJsonValue ms = each[u"meanMs"];
        ActivityRow row{activityTitles({each[u"id"]}), each[u"state"].toString(),
                        figure(each[u"perMinute"], 1, u"/min"_s),
                        share.isDouble() ? phrases.percent(std::clamp(share.toDouble(), 0.0, 1.0)) : QString(),
                        ms.toDouble() < 1000 ? figure(ms, 1, u" ms"_s) : figure(ms, 0.001, u" s"_s)};
        if (!row.title.isEmpty() &&
            (row.suffers() || row.state == u"ok" || (row.state == u"unknown" && !row.rate.isEmpty())))
            rows.push_back(std::move(row));
    }
    return rows;
}

QStringList activityLines(const QJsonArray &activities)
{
    QStringList lines, working, others;
    for (const ActivityRow &row : activityRows(activities)) {
        const QString brief = u"%1 %2"_s.arg(row.title, row.rate).trimmed();
        if (row.state == u"failing")
            lines << u"Failing: "_s + (row.failed.isEmpty() ? brief : u"%1, %2 failed"_s.arg(brief, row.failed));
        else if (row.state == u"slow")
            lines << u"Slow: "_s + (row.time.isEmpty() ? brief : u"%1, %2 on average"_s.arg(brief, row.time));
        else if (row.state != u"ok" && !row.failed.isEmpty() && !row.failed.startsWith(u'0'))
            others << u"%1 (%2 failed)"_s.arg(brief, row.failed);
        else
            (row.state == u"ok" ? working : others) << brief;
    }
    if (!working.isEmpty())
        lines << u"Working: "_s + working.join(u", "_s);
    if (!others.isEmpty())
        lines << u"Not known to work: "_s + others.join(u", "_s);
    return lines;
}

QString activityTitles(const QJsonArray &ids)
{
    QStringList titles;
    for (const Activity &activity : allActivities()) {
        if (ids.contains(activity.id))
            titles << activityTitle(activity);
    }
    return titles.join(u", "_s);
}

} // namespace rollcall
