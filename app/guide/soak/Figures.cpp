// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/soak/Figures.h"

#include "health/tracking/activities/ActivityLedger.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall::soak {

QString nameOfWay(int way)
{
    const ActivityWay &named = activityWays()[std::size_t(way)];
    return storedNameOf(named).section(u'/', 1);
}

Figures Figures::of(const TargetState &node)
{
    constexpr int PerWebSocket = 3;
    constexpr int Running = 2;
    Figures figures;
    if (const auto &metrics = node.facts.metrics) {
        figures.attempts = node.facts.counted.attempts;
        if (const std::optional<double> all = metrics->value.goroutines)
            figures.goroutines = std::max(1.0, *all - PerWebSocket * metrics->value.websockets.value_or(0));
    }
    for (auto each = figures.attempts.begin(); each != figures.attempts.end(); ++each) {
        if (activityWays()[std::size_t(each.key())].starts.isEmpty()) // then these found the feature switched off
            each->refused += each->begun;
    }
    // A node lists its peers' plugins too.
    if (const PluginsFact *listed = current(node.facts.plugins)) {
        const auto isOwn = [&node](const PluginState &each) {
            return each.clusterId.isEmpty() || each.clusterId == node.clusterId;
        };
        QStringList running;
        for (const PluginState &each : listed->plugins) {
            if (isOwn(each) && each.state == Running)
                running << each.id;
        }
        if (listed->plugins.empty() || std::ranges::any_of(listed->plugins, isOwn))
            figures.plugins = running;
    }
    return figures;
}

Figures Figures::ofAccessLog(const ClusterState &state)
{
    Figures figures;
    if (state.activities && state.activities->log) {
        for (const WayReading &each : state.activities->log->ways)
            figures.attempts[int(each.way - activityWays().data())] = each.total;
    }
    return figures;
}

Figures Figures::fromJson(const QJsonValue &json)
{
    const auto count = [](const QJsonValue &value) { return std::clamp(value.toDouble(), 0.0, 1e15); };
    Figures figures{.goroutines = count(json[u"goroutines"])};
    for (int way = 0; way < std::ssize(activityWays()); ++way) {
        if (const QJsonValue row = json[u"attempts"][nameOfWay(way)]; row.isArray())
            figures.attempts[way] = {
                .worked = count(row[0]), .refused = count(row[1]), .broken = count(row[2]), .seconds = count(row[3])};
    }
    if (json[u"plugins"].isArray())
        figures.plugins = json[u"plugins"].toVariant().toStringList();
    return figures;
}

QJsonObject Figures::toJson() const
{
    QJsonObject ways;
    for (const auto &[way, each] : attempts.asKeyValueRange())
        ways.insert(nameOfWay(way), QJsonArray{each.worked, each.refused, each.broken, each.seconds});
    return {{u"attempts"_s, ways},
            {u"goroutines"_s, goroutines},
            {u"plugins"_s, plugins ? QJsonArray::fromStringList(*plugins) : QJsonValue()}};
}

void Figures::add(const Figures &other)
{
    for (const auto &[way, each] : other.attempts.asKeyValueRange())
        attempts[way] += each;
    goroutines = std::max(goroutines, other.goroutines);
    if (!plugins)
        plugins = other.plugins;
    else if (other.plugins)
        plugins->removeIf([theirs = *other.plugins](const QString &id) { return !theirs.contains(id); });
}

Tally Figures::tally(int way) const
{
    Tally tally{attempts.value(way)};
    for (const Attempts &each : attempts)
        tally.allWorked += each.worked;
    return tally;
}

QJsonObject figuresBefore(const ClusterState &state)
{
    QJsonObject nodes;
    for (const TargetStatePtr &target : state.targets) {
        if (target->settings.isNode())
            nodes.insert(target->settings.name, Figures::of(*target).toJson());
    }
    Figures recent;
    for (const WayReading &each :
         state.activities &&state.activities->counters ? state.activities->counters->ways : std::vector<WayReading>())
        recent.attempts[int(each.way - activityWays().data())] = each.recent;
    return {{u"nodes"_s, nodes}, {u"recent"_s, recent.toJson()}, {u"logged"_s, Figures::ofAccessLog(state).toJson()}};
}

} // namespace rollcall::soak
