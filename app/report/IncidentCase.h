// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/UserImpact.h"
#include "health/model/ClusterState.h"
#include "history/samples/Series.h"
#include "incidents/Incident.h"
#include "incidents/UptimeSpan.h"

namespace rollcall {

/// Everything that the report of one incident tells.
struct IncidentCase
{
    QString cluster;
    Incident incident;
    std::vector<Incident> effects = {}; ///< those that are stored as incidents of their own
    QDateTime knownUntil = {};          ///< the end of the data
    bool isReplayed = false;            ///< from a recording, which has no acknowledgements
    SeriesAnswer series = {};           ///< may cover more than the incident
    ClusterStatePtr during = {};        ///< the cluster at one moment of it; null if those answers are not kept

    std::vector<std::pair<qint64, qint64>> unwatched = {}; ///< the parts of its interruptions that no watch covered
    QDateTime firstSignAt = {};                            ///< only if an effect was there before its incident

    /// Its incident, then its effects.
    std::vector<const Incident *> all() const;
    /// As it was announced, in English.
    QString headline() const;
    /// The worst, including that of its effects.
    Severity severity() const;
    /// Likewise: an effect keeps what users felt before its cause was found.
    UserImpact worstImpact() const;
    QStringList blamed() const;
    /// Whether its finding was still there at the end of the data.
    bool isOngoing() const;
    /// When its first finding appeared, which may be an effect.
    QDateTime begin() const;
    /// If it ended unwatched: when it was last seen.
    QDateTime end() const;
    /// When its finding was first missed for good; invalid while it is ongoing.
    QDateTime goneAt() const;
    /// The period of its charts, in milliseconds since 1970.
    qint64 shownFrom() const;
    qint64 shownTo() const;
};

/// One case for each cause, newest first, with what the incidents and the watched time tell.
std::vector<IncidentCase> casesOf(const std::vector<Incident> &incidents, const std::vector<UptimeSpan> &uptime = {},
                                  const QDateTime &knownUntil = {});

} // namespace rollcall
