// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/EventDetector.h"
#include "cluster/LastingAddress.h"
#include "diagnosis/SettingChanges.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QJsonObject fromTo(const QString &from, const QString &to)
{
    return {{u"from"_s, from}, {u"to"_s, to}};
}

/// Whether a name that led to a primary now leads to its successor. Only a newer timeline tells that from a new host.
bool hasMovedOn(const TargetState &before, const TargetState &after)
{
    const DatabaseTrail &was = before.facts.databaseTrail;
    const DatabaseTrail &is = after.facts.databaseTrail;
    return was.wasReplica == false && is.promotedAt > was.promotedAt && is.timeline > was.timeline &&
           before.settings.name == after.settings.name;
}

} // namespace

EventDetector::EventDetector(const LastReadings &readings)
{
    for (const auto &[name, read] : readings)
        m_last[name].read = read;
}

QMap<QString, QString> EventDetector::followRenames(const ClusterFile &file)
{
    std::map<QString, QString> addresses; // by name
    for (int i = 0; i < file.targetCount(); ++i) {
        const TargetSettings target = file.settings(TargetId{i});
        addresses.emplace(target.seriesName(), lastingAddressOf(target));
    }
    QHash<QString, QString> gone; // names by address
    for (const auto &[name, last] : m_last) {
        if (!addresses.contains(name) && !last.read.address.value.isEmpty())
            gone.insert(last.read.address.value, name);
    }
    QMap<QString, QString> renames;
    for (const auto &[name, address] : addresses) {
        if (m_last.contains(name) || !gone.contains(address))
            continue;
        auto moved = m_last.extract(gone.take(address));
        renames.insert(std::exchange(moved.key(), name), name);
        moved.mapped().pod.clear();
        m_last.insert(std::move(moved));
    }
    return renames;
}

LastReadings EventDetector::readings(qint64 since) const
{
    LastReadings readings;
    for (const auto &[name, last] : m_last) {
        if (last.read.address.at > since)
            readings.emplace(name, last.read);
    }
    return readings;
}

void EventDetector::takeTarget(const TargetState &target, qint64 at)
{
    const QString name = target.settings.seriesName();
    Last &last = m_last[name];
    last.read.address = {lastingAddressOf(target.settings), at};
    if (const QString former = std::exchange(last.pod, target.settings.name); !former.isEmpty() && former != last.pod)
        m_events.push_back({at, HistoryEvent::Kind::PodReplaced, name, fromTo(former, last.pod)});
    for (const Restart &restart : target.facts.restarts) {
        if (last.restart && restart.at > *last.restart)
            m_events.push_back({restart.utc.toMSecsSinceEpoch(), HistoryEvent::Kind::Restart, name, {}});
    }
    last.restart = target.facts.restarts.empty() ? TimePoint::min() : target.facts.restarts.back().at;
    if (std::exchange(last.wasReplica, target.facts.databaseTrail.wasReplica) == true && last.wasReplica == false)
        m_events.push_back({at, HistoryEvent::Kind::Failover, name, {}});
    // A value that is temporarily unknown is no change.
    if (target.version && !target.settings.isProxy) {
        const auto was = std::exchange(last.read.version, {*target.version, at});
        if (was.at > 0 && was.value != *target.version)
            m_events.push_back(
                {at, HistoryEvent::Kind::VersionChange, name, fromTo(was.value, *target.version), was.gapBegan()});
    }
    takeSettings(target, last, at);
    takeFile(target, last, at);
    takePlugins(target, last, at);
}

/// A hash that moves tells at once that something changed; the next reading of the settings tells what.
void EventDetector::takeSettings(const TargetState &target, Last &last, qint64 at)
{
    constexpr qint64 LongestDelay = 120'000;
    if (target.configHash) {
        if (last.configHash && *last.configHash != *target.configHash) {
            m_events.push_back({at, HistoryEvent::Kind::ConfigChange, target.settings.seriesName(),
                                fromTo(*last.configHash, *target.configHash)});
            last.hashChangedAt = at;
        }
        last.configHash = target.configHash;
    }
    const ConfigFact *config = current(target.facts.config);
    if (!config || target.facts.config->at == last.settingsAt)
        return;
    last.settingsAt = target.facts.config->at;
    const auto was = std::exchange(last.read.settings, {*config, at - (m_now - last.settingsAt) / Milliseconds(1)});
    const qint64 hashedAt = std::exchange(last.hashChangedAt, 0);
    const SettingChanges changes = SettingChanges::between(was.value, *config);
    const bool isDated = hashedAt > 0 && at - hashedAt < LongestDelay && !was.isOfEarlierWatch;
    const HistoryEvent event{isDated ? hashedAt : at, HistoryEvent::Kind::ConfigChange, target.settings.seriesName(),
                             changes.facts, isDated ? 0 : std::min(was.at, at)};
    if (!changes.facts.isEmpty())
        m_events.push_back(event);
    for (const auto &[plugin, isEnabled] : changes.plugins.asKeyValueRange())
        takeSwitch(plugin, isEnabled, last, event);
}

void EventDetector::takeFile(const TargetState &target, Last &last, qint64 at)
{
    const Boxed<FileSettings> &file = target.facts.settingsFile;
    if (!file || !file->isRead)
        return;
    const auto was = std::exchange(last.read.file, {*file, at});
    if (was.value.values == file->values)
        return;
    if (const QJsonObject facts = SettingChanges::between(was.value, *file).facts; !facts.isEmpty())
        m_events.push_back({at, HistoryEvent::Kind::ConfigChange, target.settings.seriesName(), facts, was.gapBegan()});
}

/// Both the settings and the plugin's status show it, each at its own time.
void EventDetector::takeSwitch(const QString &plugin, bool isEnabled, Last &last, HistoryEvent event)
{
    if (last.switched.value(plugin, !isEnabled) == isEnabled)
        return;
    last.switched[plugin] = isEnabled;
    event.kind = HistoryEvent::Kind::PluginChange;
    event.facts = {{u"plugin"_s, plugin}, {u"enabled"_s, isEnabled}};
    m_events.push_back(std::move(event));
}

void EventDetector::takePlugins(const TargetState &target, Last &last, qint64 at)
{
    constexpr int NotRunning = 0, Running = 2;
    const PluginsFact *fact = current(target.facts.plugins);
    if (!fact || last.pluginsAt == target.facts.plugins->at)
        return;
    last.pluginsAt = target.facts.plugins->at;
    QMap<QString, QString> own;
    QMap<QString, bool> running;
    for (const PluginState &plugin : fact->plugins) {
        if (!plugin.clusterId.isEmpty() && plugin.clusterId != target.clusterId)
            continue;
        own.insert(plugin.id, plugin.version);
        if (plugin.state == NotRunning || plugin.state == Running)
            running.insert(plugin.id, plugin.state == Running);
    }
    // After a start, the node has a new id and may not have loaded them all.
    const Reachability &reachability = target.facts.reachability;
    if ((own.isEmpty() && !fact->plugins.empty()) ||
        (reachability.beganWhileWatched && last.pluginsAt < reachability.answersSince + target.settings.startupGrace))
        return;
    const auto was = std::exchange(last.read.plugins, {own, at - (m_now - last.pluginsAt) / Milliseconds(1)});
    const QMap<QString, QString> before = was.at > 0 ? was.value : own;
    const qint64 readBefore = std::min(was.at, at);
    QStringList plugins = before.keys() + own.keys();
    plugins.removeDuplicates();
    for (const QString &plugin : std::as_const(plugins)) {
        if (before.value(plugin) == own.value(plugin))
            continue;
        QJsonObject facts = fromTo(before.value(plugin), own.value(plugin));
        facts.insert(u"plugin"_s, plugin);
        m_events.push_back({at, HistoryEvent::Kind::PluginChange, target.settings.seriesName(), facts, readBefore});
    }
    for (const auto &[plugin, runs] : running.asKeyValueRange()) {
        if (runs != last.running.value(plugin, runs && before.contains(plugin)))
            takeSwitch(plugin, runs, last,
                       {.at = at, .target = target.settings.seriesName(), .facts = {}, .notBefore = readBefore});
    }
    last.running = running;
}

void EventDetector::takeWork(const ClusterState &state, qint64 at)
{
    std::set<std::pair<QString, QString>> steps;
    for (const PlannedWork::Drain &drain : state.plannedWork.drains)
        steps.emplace(drain.node, u"drain"_s);
    for (const PlannedWork::Work &work : state.plannedWork.works)
        steps.emplace(work.node, u"work"_s);
    for (const auto &step : steps) {
        if (!m_steps.contains(step))
            m_events.push_back({at, HistoryEvent::Kind::GuidedStep, step.first, {{u"step"_s, step.second}}});
    }
    m_steps = std::move(steps);
}

std::vector<HistoryEvent> EventDetector::take(const ClusterState &state)
{
    const qint64 at = state.utc.toMSecsSinceEpoch();
    m_now = state.at;
    m_seen.resize(state.targets.size());
    for (std::size_t i = 0; i < m_seen.size(); ++i) {
        if (m_seen[i] == state.targets[i])
            continue;
        if (m_seen[i] && hasMovedOn(*m_seen[i], *state.targets[i]))
            m_events.push_back(
                {at, HistoryEvent::Kind::Failover, m_seen[i]->settings.seriesName(), {{u"moved"_s, true}}});
        m_seen[i] = state.targets[i];
        takeTarget(*m_seen[i], at);
    }
    if (!state.file->kubernetes) // pods come and go without a guide
        takeWork(state, at);
    return std::exchange(m_events, {});
}

} // namespace rollcall
