// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Evidence.h"

#include <QDateTime>
#include <QJsonObject>
#include <QString>
#include <optional>
#include <vector>

namespace rollcall {

/// Planned work on a cluster, so that the rules can tell it from a fault. Set by a guided procedure. Each entry expires
/// by itself, so that an abandoned procedure does not hide problems for long. Nodes are identified by name, because the
/// procedure may run in another process.
struct PlannedWork
{
    /// Two versions may coexist while the nodes are being upgraded.
    struct Upgrade
    {
        QString from;
        QString to;
        QDateTime since; ///< expires after `rules.upgradeLimit` of the cluster file
        bool operator==(const Upgrade &) const = default;
    };
    /// A node that is being stopped, changed and restarted: findings about this node alone raise no alarm.
    struct Work
    {
        QString node;
        QDateTime until;
        /// From then on it is overdue: still being down is a warning. Invalid: the step does not start it.
        QDateTime dueAt = {};
        bool operator==(const Work &) const = default;
    };
    /// A node that should get no traffic from the proxy.
    using Drain = Work;

    std::optional<Upgrade> upgrade = {};
    std::vector<Work> works = {};
    std::vector<Drain> drains = {};
    bool isUpgrade = false; ///< what the work is for; set before `upgrade` is, which waits for the first new version
    bool isRollback = false;
    bool isRolling = false; ///< users are to be served throughout, so nothing excuses a failing proxy
    /// Until then the configurations may differ, because they change one node at a time. Invalid: they may not.
    QDateTime reconfiguringUntil = {};
    /// The evidence of `upgrade.held`; see Regression. Null: the procedure is not on hold.
    EvidencePtr hold = {};
    /// The evidence of `upgrade.stopped`; see StoppedRun. Null: no run waits for a person.
    EvidencePtr stop = {};

    bool isEmpty() const
    {
        return !upgrade && works.empty() && drains.empty() && !reconfiguringUntil.isValid() && !hold && !stop;
    }
    bool operator==(const PlannedWork &) const = default;
};

} // namespace rollcall
