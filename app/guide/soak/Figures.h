// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/soak/Weighing.h"
#include "health/model/ClusterState.h"

namespace rollcall::soak {

/// What is compared of one node, or of several together.
struct Figures
{
    AttemptsByWay attempts = {};             ///< since they started
    double goroutines = 0;                   ///< the most on one node, without those of WebSockets; 0: unknown
    std::optional<QStringList> plugins = {}; ///< those that run on all of them

    static Figures of(const TargetState &node);
    /// Of all nodes together, since the watch began. Empty if the access log is not read.
    static Figures ofAccessLog(const ClusterState &state);
    static Figures fromJson(const QJsonValue &json);
    QJsonObject toJson() const;
    void add(const Figures &other);
    Tally tally(int way) const;
};

/// A name that stays the same between releases, unlike the index.
QString nameOfWay(int way);

/// For the journal: the figures of all `nodes` by name, the cluster's `recent` attempts, and the `logged` ones.
QJsonObject figuresBefore(const ClusterState &state);

} // namespace rollcall::soak
