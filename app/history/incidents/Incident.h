// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/HistoryEvent.h"
#include "health/state/Finding.h"

#include <QDateTime>
#include <QString>
#include <QStringList>
#include <optional>
#include <vector>

namespace rollcall {

/// Somebody has taken note of the incident: no reminders until `until`. Ends with the incident at the latest.
struct Acknowledgement
{
    QString by;
    QString reason;
    QDateTime at;
    QDateTime until; ///< invalid: until the incident ends
    bool operator==(const Acknowledgement &) const = default;
};

/// A change in an incident's course.
struct IncidentTurn
{
    QDateTime at;
    std::optional<Severity> severity; ///< absent: the finding was not there
    bool operator==(const IncidentTurn &) const = default;
};

/// A finding as it was reported at one moment.
struct IncidentSighting
{
    QDateTime at;
    QStringList targets;
    QJsonObject evidence;
    QString message; ///< English
    bool operator==(const IncidentSighting &) const = default;
};

/// A finding that lasted, with a start and an end. A plain value, created and changed by IncidentTracker.
struct Incident
{
    /// Unique in the cluster, increasing over time.
    qint64 id = 0;
    Code code = Code::NodeUnreachable;
    Severity severity = Severity::Critical; ///< the worst so far
    QStringList targets;                    ///< names, in file order
    QJsonObject evidence;                   ///< as last seen
    QString message;                        ///< English, as last worded
    QDateTime openedAt; ///< start of the finding; it became an incident after it had held for a while
    QDateTime closedAt; ///< invalid: still open
    /// The incident that explains this one (a node that is down explains that its peers do not see it); 0: none. Only
    /// incidents without a cause are announced.
    qint64 cause = 0;
    /// Of an incident without a cause: its problem as last reported, in English, with `impact` added. Empty in those
    /// that 0.2.0 stored.
    QJsonObject problem;
    std::vector<HistoryEvent> changes;     ///< behind those of `problem`, to word them in any language
    std::optional<IncidentSighting> first; ///< absent in those that 0.3.0 and earlier stored
    qint64 failedRequests = 0;             ///< of users while it lasted, as all nodes together counted them
    /// When the watch was interrupted, in milliseconds since 1970. After a restart, the start is only a lower bound.
    std::vector<std::pair<qint64, qint64>> interruptions;

    bool isFlapping = false;      ///< comes and goes, so it is announced only once
    int times = 1;                ///< how often it occurred, flapping included
    bool isInMaintenance = false; ///< all its targets are in a maintenance window, so nobody is notified
    std::optional<Acknowledgement> acknowledgement;
    /// How it came and went, oldest first, limited to the newest MostTurns. Periods without data add no turn.
    std::vector<IncidentTurn> course;

    static constexpr std::size_t MostTurns = 100;

    /// Adds a turn if the state differs from the last one. Its time is never before the last turn, because the
    /// clock may have been set back.
    void turn(const QDateTime &now, std::optional<Severity> to)
    {
        if (!course.empty() && course.back().severity == to)
            return;
        const QDateTime at = course.empty() ? now : std::max(now, course.back().at);
        if (course.size() == MostTurns)
            course.erase(course.begin());
        course.push_back({at, to});
    }
    bool isOpen() const { return !closedAt.isValid(); }
    bool isRoot() const { return cause == 0; }
    bool isAcknowledged(const QDateTime &now) const
    {
        return acknowledgement && (!acknowledgement->until.isValid() || now < acknowledgement->until);
    }
    bool operator==(const Incident &) const = default;
};

/// A change to an incident, for notifications, the incidents page and the store.
struct IncidentChange
{
    enum class Kind { Opened, Worsened, Changed, Folded, FlappingBegan, FlappingEnded, Acknowledged, Closed };
    Kind kind = Kind::Opened;
    Incident incident;         ///< after the change
    bool isUnverified = false; ///< closed only because its finding can no longer be seen
};

} // namespace rollcall
