// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/Maintenance.h"

#include "redaction/TypedSecrets.h"

#include <QJsonArray>
#include <QTimeZone>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

const QStringList &repeatNames()
{
    static const QStringList names{u"once"_s, u"daily"_s, u"weekly"_s};
    return names;
}

} // namespace

std::optional<std::pair<QDateTime, QDateTime>> MaintenanceWindow::next(const QDateTime &now) const
{
    if (!from.isValid() || !to.isValid() || to <= from)
        return std::nullopt;
    if (repeat == Repeat::Once)
        return now < to ? std::optional(std::pair(from, to)) : std::nullopt;
    const auto local = [place = zone.isEmpty() ? QTimeZone() : QTimeZone(zone)](const QDateTime &time) {
        return place.isValid() ? time.toTimeZone(place) : time.toLocalTime();
    };
    const QDateTime begin = local(from);
    const QDateTime end = local(to);
    const int step = repeat == Repeat::Daily ? 1 : 7;
    // Starts one repetition earlier, because a window may last longer than the time between two repetitions.
    qint64 n = std::max<qint64>(0, begin.daysTo(local(now)) / step - begin.daysTo(end) / step - 1);
    for (;; ++n) {
        const QDateTime last = end.addDays(n * step);
        if (now < last)
            return std::pair(begin.addDays(n * step), last);
    }
}

bool MaintenanceWindow::holds(const QDateTime &now, const QString &target) const
{
    if (!targets.isEmpty() && !targets.contains(target))
        return false;
    const auto window = next(now);
    return window && window->first <= now;
}

bool isMaintained(const std::vector<MaintenanceWindow> &windows, const QStringList &targets, const QDateTime &now)
{
    return std::ranges::all_of(targets.isEmpty() ? QStringList{QString()} : targets, [&](const QString &target) {
        return std::ranges::any_of(windows, [&](const MaintenanceWindow &each) { return each.holds(now, target); });
    });
}

bool isMaintained(const std::vector<MaintenanceWindow> &windows, const QStringList &targets, const QDateTime &now,
                  const QDateTime &since, std::chrono::milliseconds interval)
{
    return isMaintained(windows, targets, now) || std::ranges::any_of(windows, [&](const MaintenanceWindow &each) {
               const auto last = each.next(now.addMSecs(-2 * interval.count()));
               return last && last->second <= now && since < last->second &&
                      isMaintained(windows, targets, last->second.addMSecs(-1));
           });
}

QJsonObject toJson(const MaintenanceWindow &window)
{
    return {{u"id"_s, window.id},
            {u"reason"_s, window.reason},
            {u"notice"_s, window.notice},
            {u"by"_s, window.by},
            {u"zone"_s, QString::fromLatin1(window.zone)},
            {u"targets"_s, QJsonArray::fromStringList(window.targets)},
            {u"from"_s, window.from.toUTC().toString(Qt::ISODateWithMs)},
            {u"to"_s, window.to.toUTC().toString(Qt::ISODateWithMs)},
            {u"repeat"_s, repeatNames().at(static_cast<int>(window.repeat))}};
}

QJsonObject toStoredJson(const MaintenanceWindow &window)
{
    QJsonObject json = toJson(window);
    json.insert(u"servers", QJsonArray::fromStringList(window.servers));
    return json;
}

std::optional<MaintenanceWindow> maintenanceFrom(const QJsonObject &json)
{
    MaintenanceWindow window;
    window.id = json.value(u"id"_s).toString();
    // 0.5.0 stored them as they were typed.
    window.reason = withoutTypedSecrets(json.value(u"reason"_s).toString());
    window.notice = noticeWithoutSecrets(json.value(u"notice"_s).toString());
    window.by = json.value(u"by"_s).toString();
    window.zone = json.value(u"zone"_s).toString().toLatin1();
    for (const auto target : json.value(u"targets"_s).toArray())
        window.targets.append(target.toString());
    window.servers = json.value(u"servers"_s).toVariant().toStringList();
    window.from = QDateTime::fromString(json.value(u"from"_s).toString(), Qt::ISODateWithMs);
    window.to = QDateTime::fromString(json.value(u"to"_s).toString(), Qt::ISODateWithMs);
    const auto repeat = repeatNames().indexOf(json.value(u"repeat"_s).toString());
    if (repeat < 0 || window.id.isEmpty() || !window.from.isValid() || !window.to.isValid() || window.to <= window.from)
        return std::nullopt;
    window.repeat = static_cast<MaintenanceWindow::Repeat>(repeat);
    return window;
}

} // namespace rollcall
