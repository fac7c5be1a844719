// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Activity.h"

#include "cluster/BuiltInData.h"

#include <QJsonArray>

#include <map>

using namespace Qt::StringLiterals;

namespace rollcall {
namespace {

Activity readActivity(const QString &product, const QJsonObject &row)
{
    const auto text = [&row](QStringView key) { return row[key].toString().toUtf8(); };
    const auto words = [&row](QStringView key) { return row[key].toVariant().toStringList(); };
    return {.id = row[u"id"].toString(),
            .product = product,
            .title = text(u"title"),
            .failing = text(u"whenFailing"),
            .partly = text(row.contains(u"whenPartly") ? u"whenPartly" : u"whenFailing"),
            .slow = text(u"whenSlow"),
            .isEssential = row[u"essential"].toBool(),
            .isOutage = row[u"outage"].toBool(),
            .isTransfer = row[u"transfer"].toBool(),
            .hasConnections = row[u"connections"].toBool(),
            .codes = words(u"codes"),
            .parts = words(u"parts"),
            .waits = words(u"waits"),
            .timers = words(u"timers"),
            .row = row};
}

ActivityWay readWay(const Activity &activity, const QJsonValue &row)
{
    const auto words = [&row](QStringView key) { return row[key].toVariant().toStringList(); };
    return {.activity = &activity,
            .handlers = words(u"handlers"),
            .starts = words(u"starts"),
            .needs = words(u"needs"),
            .counted = row[u"counted"].toString(),
            .redirects = row[u"redirects"].toBool(),
            .isPublic = row[u"public"].toBool(),
            .isUnproven = row[u"unproven"].toBool(),
            .ignoresRefusals = row[u"ignoresRefusals"].toBool()};
}

/// -1 if it has none.
int wayOfHandler(QLatin1StringView handler)
{
    static const auto table = [] {
        std::map<QString, int, std::less<>> indexes;
        int index = 0;
        for (const ActivityWay &way : activityWays()) {
            for (const QString &name : way.handlers + way.starts)
                indexes[name] = index;
            ++index;
        }
        return indexes;
    }();
    const auto found = table.find(handler);
    return found == table.end() ? -1 : found->second;
}

} // namespace

const std::vector<Activity> &allActivities()
{
    static const std::vector<Activity> activities = [] {
        std::vector<Activity> all;
        for (const auto &[product, profile] : builtInData(u"products"_s)) {
            for (const QJsonValue row : profile.value(u"activities").toArray())
                all.push_back(readActivity(product, row.toObject()));
        }
        return all;
    }();
    return activities;
}

const std::vector<ActivityWay> &activityWays()
{
    static const std::vector<ActivityWay> ways = [] {
        std::vector<ActivityWay> all;
        for (const Activity &activity : allActivities()) {
            for (const QJsonValue row : activity.row[u"ways"].toArray())
                all.push_back(readWay(activity, row));
        }
        return all;
    }();
    return ways;
}

const Activity *activityNamed(const QString &id)
{
    const auto found = std::ranges::find(allActivities(), id, &Activity::id);
    return found == allActivities().end() ? nullptr : &*found;
}

void countAttempts(AttemptsByWay &counters, QByteArrayView handler, QByteArrayView status, RequestFigure figure,
                   double value)
{
    const int index = wayOfHandler(QLatin1StringView(handler));
    if (index < 0 || status.isEmpty())
        return;
    const ActivityWay &way = activityWays()[std::size_t(index)];
    const bool hasWorked = status.startsWith('2') || status.startsWith(QByteArrayView(way.redirects ? "3" : "304"));
    const bool isRefused = !hasWorked && (status.startsWith('3') || status.startsWith('4'));
    // A feature that is off counts like a user who does not come back: only if it used to work.
    const bool isOff = status == QByteArrayView("501");
    if ((isRefused || isOff) && way.ignoresRefusals)
        return;
    Attempts &attempts = counters[index];
    if (isOff || (hasWorked && way.starts.contains(QLatin1StringView(handler))))
        attempts.begun += figure == RequestFigure::Count ? value : 0;
    else if (figure == RequestFigure::Count)
        (hasWorked ? attempts.worked : isRefused ? attempts.refused : attempts.broken) += value;
    else if (figure == RequestFigure::Seconds)
        (hasWorked ? attempts.seconds : attempts.failedSeconds) += value;
    else if (hasWorked)
        attempts.quick += value;
}

void countAttempts(AttemptsByWay &counters, const QString &counted, double count, double failed)
{
    if (const auto way = std::ranges::find(activityWays(), counted, &ActivityWay::counted); way != activityWays().end())
        counters[int(way - activityWays().begin())] += {.worked = std::max(0.0, count - failed), .broken = failed};
}

} // namespace rollcall
