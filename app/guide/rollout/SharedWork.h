// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "health/model/PlannedWork.h"

#include <QJsonArray>

namespace rollcall {

/// The guided procedures on a cluster, as one computer tells another of them. What it was told counts only while it is
/// told again and again, so a computer that vanishes hides nothing for long.
struct SharedWork
{
    static constexpr std::chrono::seconds Lease{120};

    /// Never with a hold, whose alert would be resolved by the end of the lease.
    PlannedWork work = {};
    QJsonArray procedures = {}; ///< each with `by`, and with `title` and `step` as GuideText
    QDateTime lapsedAt = {};    ///< only from abandoned(): from then on, the work was no longer expected

    /// Of this user on this computer. `folder`: see OngoingWork.
    static SharedWork own(const ClusterFile &file, const QString &folder, const QDateTime &now);
    /// What the other computers, but for `except`, have told.
    static SharedWork told(const ClusterFile &file, const QString &folder, const QDateTime &now,
                           const QString &except = {});
    /// What guides on this computer have left unfinished, and what other computers have ceased to tell.
    static std::vector<SharedWork> abandoned(const ClusterFile &file, const QString &folder, const QDateTime &now);
    /// Replaces what `origin` told before. What has ended stays until a watch on this computer has had time to see so.
    Result<void> store(const ClusterFile &file, const QString &folder, const QString &origin,
                       const QDateTime &now) const;

    void add(const SharedWork &other);
    QJsonObject toJson() const;
    static SharedWork from(const QJsonObject &json);
    bool operator==(const SharedWork &) const = default;
};

/// Such as `ops@laptop`.
QString thisUser();

} // namespace rollcall
