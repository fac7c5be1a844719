// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/AccessRound.h"

#include <QJsonArray>
#include <algorithm>
#include <array>
#include <cmath>

using namespace Qt::StringLiterals;

namespace rollcall {

/// Recordings keep them in this order.
static auto storedFiguresOf(LoggedAttempts &each)
{
    Attempts &all = each.attempts;
    return std::array{&all.worked,       &all.seconds,       &all.quick,        &all.refused,
                      &all.broken,       &all.failedSeconds, &each.givenUp,     &each.lastBroken,
                      &each.lastRefused, &each.lastGivenUp,  &each.status,      &each.clients,
                      &each.crowd,       &each.weight,       &each.lastExpired, &each.workedAfter};
}

bool isMadeOfRequests(const Activity &activity)
{
    return !activity.parts.contains(activity.id);
}

QStringList routesOf(const ActivityWay &way)
{
    const ActivityWay &first = *std::ranges::find(activityWays(), way.activity, &ActivityWay::activity);
    return way.activity->row[u"ways"][&way - &first][u"routes"].toVariant().toStringList();
}

QString storedNameOf(const ActivityWay &way)
{
    const QString name = way.handlers.value(0, way.counted);
    return way.activity->id + u'/' + (name.isEmpty() ? routesOf(way).value(0) : name);
}

QJsonObject AccessRound::toJson() const
{
    QJsonArray rows;
    for (auto [index, each] : ways) {
        QJsonArray row{storedNameOf(activityWays()[std::size_t(index)])};
        for (const double *figure : storedFiguresOf(each))
            row.append(std::round(*figure * 1000) / 1000);
        while (row.last() == 0)
            row.removeLast();
        rows.append(row);
    }
    QJsonObject json{{u"from"_s, from}, {u"to"_s, to}, {u"ways"_s, rows}};
    if (other.failed() > 0)
        json[u"other"] = QJsonArray{other.refused, other.broken};
    if (failedFrom > 0)
        json[u"failed"] = failedFrom - from;
    if (servedFrom > 0)
        json[u"served"] = servedFrom - from;
    return json;
}

std::vector<AccessRound> AccessRound::allIn(const QJsonObject &counts)
{
    constexpr qint64 Latest = 8'000'000'000'000;
    static const QStringList names = [] {
        QStringList all;
        std::ranges::transform(activityWays(), std::back_inserter(all), storedNameOf);
        return all;
    }();
    std::vector<AccessRound> rounds;
    for (const QJsonValue json : counts[u"rounds"].toArray()) {
        AccessRound &round = rounds.emplace_back();
        round.from = std::clamp<qint64>(json[u"from"].toInteger(), 0, Latest);
        round.to = std::clamp(json[u"to"].toInteger(), round.from, Latest);
        round.other = {.refused = std::clamp(json[u"other"][0].toDouble(), 0.0, 1e9),
                       .broken = std::clamp(json[u"other"][1].toDouble(), 0.0, 1e9)};
        const auto timeOf = [&round](const QJsonValue &offset, qint64 least) {
            return offset.isDouble() ? round.from + std::clamp<qint64>(offset.toInteger(), least, round.to - round.from)
                                     : 0;
        };
        round.failedFrom = timeOf(json[u"failed"], -3'600'000);
        round.servedFrom = timeOf(json[u"served"], 0);
        for (const QJsonValue row : json[u"ways"].toArray()) {
            const qsizetype index = names.indexOf(row[0].toString());
            if (index < 0)
                continue;
            for (int place = 0; double *figure : storedFiguresOf(round.ways[int(index)]))
                *figure = std::clamp(row[++place].toDouble(), 0.0, 1e9);
        }
    }
    std::ranges::stable_sort(rounds, {}, &AccessRound::to);
    return rounds;
}

} // namespace rollcall
