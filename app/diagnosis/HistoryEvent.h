// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>
#include <QString>

namespace rollcall {

/// An event at one moment, shown as a flag on the time axis.
struct HistoryEvent
{
    enum class Kind {
        Restart,        ///< the target's process restarted
        VersionChange,  ///< `from`, `to`
        ConfigChange,   ///< the target's configuration hash changed, or the settings that SettingChanges names
        GuidedStep,     ///< a step of a guided procedure: `step`
        IncidentOpened, ///< `code`, `severity`, `evidence`
        IncidentClosed, ///< the same
        WatchStarted,   ///< this program started watching; nothing is known from before
        ClockSetBack,   ///< this computer's clock was set back by `seconds`, so that period has two sets of figures
        Failover,       ///< the target, a replica of the database, became its primary
        PodReplaced,    ///< the pod `to` has taken the slot of `from`
        PluginChange, ///< `plugin` went `from` one version `to` another (empty: not installed), or is now `enabled` or
                      ///< not
    };
    qint64 at = 0; ///< UTC, milliseconds since 1970
    Kind kind = Kind::Restart;
    QString target;       ///< a node's name, `proxy`, or empty for the cluster
    QJsonObject facts;    ///< English keys; values are safe to display
    qint64 notBefore = 0; ///< if it may have happened well before `at`: the last reading without it

    /// Too long after that reading for `at` to stand for the time of the change.
    bool isSeenLate() const { return notBefore > 0 && at - notBefore > qint64{3} * 60'000; }
    bool isOnlyOfHash() const { return kind == Kind::ConfigChange && !facts.contains(u"keys"); }
    /// Whether it is a reason for that node's configuration hash to change.
    bool explainsHashOf(const QString &node) const
    {
        return target == node && (kind == Kind::VersionChange || facts.contains(u"keys") || facts.contains(u"enabled"));
    }
    bool operator==(const HistoryEvent &) const = default;
};

} // namespace rollcall
