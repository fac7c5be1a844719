// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/HistoryEvent.h"
#include "diagnosis/LastReadings.h"
#include "health/model/ClusterState.h"
#include <map>
#include <set>
#include <vector>

namespace rollcall {

/// Detects events between two snapshots: restarts, failovers, guided steps, and changes of versions, settings and
/// plugins. Pure.
class EventDetector
{
public:
    EventDetector() = default;
    /// Goes on from an earlier watch.
    explicit EventDetector(const LastReadings &readings);

    std::vector<HistoryEvent> take(const ClusterState &state);
    /// Finds the targets that have a new name in this file, and goes on with them under it. Returns the new names by
    /// the old ones. Call it before the file's first state.
    QMap<QString, QString> followRenames(const ClusterFile &file);
    /// Leaves out the nodes that were not watched since then: UTC, milliseconds since 1970.
    LastReadings readings(qint64 since) const;

private:
    struct Last
    {
        LastReading read;
        std::optional<TimePoint> restart; ///< the newest one reported
        std::optional<QString> configHash;
        std::optional<bool> wasReplica;
        QString pod;
        TimePoint settingsAt;
        QMap<QString, bool> running;  ///< by plugin, according to its status
        QMap<QString, bool> switched; ///< by plugin, as last reported
        qint64 hashChangedAt = 0;     ///< if that was after the settings were read
        TimePoint pluginsAt;
    };

    void takeTarget(const TargetState &target, qint64 at);
    void takeSettings(const TargetState &target, Last &last, qint64 at);
    void takeFile(const TargetState &target, Last &last, qint64 at);
    void takePlugins(const TargetState &target, Last &last, qint64 at);
    void takeSwitch(const QString &plugin, bool isEnabled, Last &last, HistoryEvent event);
    void takeWork(const ClusterState &state, qint64 at);

    std::map<QString, Last> m_last; ///< by series name
    std::vector<TargetStatePtr> m_seen;
    std::set<std::pair<QString, QString>> m_steps; ///< node and step
    std::vector<HistoryEvent> m_events;
    TimePoint m_now;
};

} // namespace rollcall
