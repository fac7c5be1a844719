// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/HistoryEvent.h"
#include "diagnosis/ProblemSummary.h"
#include "health/model/TargetFault.h"
#include "incidents/UptimeSpan.h"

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
    EvidencePtr evidence;
    QString message; ///< English
    bool operator==(const IncidentSighting &) const = default;
};

/// A stretch in which users felt an incident.
struct Harm
{
    UptimeSpan span;
    QString subject = {};      ///< see UserOutcome; empty if it is dated by a finding, for lack of outcomes
    qint64 unknownUntil = 0;   ///< from its end until then, nothing succeeded
    bool isOpen = true;        ///< nothing has yet
    bool isOnlyLogged = false; ///< so it may have been an outage

    bool operator==(const Harm &) const = default;
};

/// One problem over time: open, unseen or over. A plain value, made by IncidentTracker and read by every output. Code,
/// targets, evidence and message are those of its cause.
struct Incident
{
    /// Unique in the cluster, increasing over time.
    qint64 id = 0;
    Code code = Code::NodeUnreachable;
    Severity severity = Severity::Critical; ///< the worst so far
    QStringList targets;                    ///< names, in file order
    EvidencePtr evidence;                   ///< as last seen
    QString message;                        ///< English, as last worded
    QDateTime openedAt;                     ///< the first failure, or else the start of the finding
    QDateTime closedAt;                     ///< invalid: still open
    /// The incident that turned out to explain this one; 0: none. Up to 0.4.0, each effect was stored in this way.
    qint64 cause = 0;
    /// Of an incident without a cause: its problem as last reported, in English, with the worst impact. May be empty.
    ProblemSummary problem;
    std::vector<HistoryEvent> changes;     ///< behind those of `problem`, to word them in any language
    std::optional<IncidentSighting> first; ///< absent in those that 0.3.0 and earlier stored
    qint64 failedRequests = 0;             ///< of users; each is counted by one incident
    /// When the watch was interrupted, in milliseconds since 1970. After a restart, the start is only a lower bound.
    std::vector<std::pair<qint64, qint64>> interruptions;

    bool isFlapping = false;      ///< comes and goes, so it is announced only once
    int times = 1;                ///< how often it occurred, flapping included
    bool isInMaintenance = false; ///< all its targets are in a maintenance window, so nobody is notified
    std::optional<Acknowledgement> acknowledgement;
    /// How it came and went, oldest first, limited to the newest MostTurns. Periods without data add no turn.
    std::vector<IncidentTurn> course;

    // 0.4.0 and earlier stored none of these.
    QString key;                     ///< unlike the id, the same in every copy of it
    std::vector<TargetFault> faults; ///< which have to be proven well
    std::vector<Incident> effects;   ///< its other findings, the first few
    std::vector<Harm> harms;
    QString obstacle;     ///< why it cannot be checked, or ended without proof; an English clause
    QDateTime lastSeenAt; ///< only if it may have ended unseen since
    std::vector<std::pair<qint64, qint64>> unseen;       ///< when it could not be checked
    QJsonObject usual;                                   ///< while an activity fails: see ActivityReadings::memory
    bool wasAllSilent = false;                           ///< a stalled VPN looks the same
    std::vector<Acknowledgement> formerAcknowledgements; ///< those that it has outgrown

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
    /// Whether it was still there when it could last be checked.
    bool isOngoing() const { return isOpen() && (course.empty() || course.back().severity); }
    /// The time in which users felt it, oldest first and without overlaps.
    std::vector<UptimeSpan> felt() const;
    qint64 feltSeconds() const;
    /// `faults`, or else those of its finding.
    std::vector<TargetFault> causes() const;
    /// Keeps the harms of one that comes and goes for weeks within bounds. Those that ended before that time are summed
    /// up hour by hour, or more coarsely, which keeps their total length but not their exact times.
    void condenseHarms(qint64 before);
    /// Moves it in time, with its effects. Acknowledgements keep the times that people gave them.
    void shift(qint64 milliseconds);
    /// Itself, and then its effects, as exports list them.
    std::vector<Incident> rows() const;
    /// It is no longer what was acknowledged, but the note stays on record.
    void outgrowAcknowledgement();
    /// The former ones and the present one, oldest first.
    std::vector<Acknowledgement> acknowledgements() const;

    bool isOpen() const { return !closedAt.isValid(); }
    bool isRoot() const { return cause == 0; }
    bool isAcknowledged(const QDateTime &now) const
    {
        return acknowledgement && (!acknowledgement->until.isValid() || now < acknowledgement->until);
    }
    bool operator==(const Incident &) const = default;
};

/// The watched time, with what these incidents did to users.
std::vector<UptimeSpan> withHarms(std::vector<UptimeSpan> watched, const std::vector<Incident> &incidents);

struct ClusterState;
/// Those that were open at this snapshot of a running watch.
const std::vector<Incident> &incidentsOf(const ClusterState &state);

/// A change to an incident, for the incidents page and the store.
struct IncidentChange
{
    enum class Kind { Opened, Worsened, Changed, Folded, FlappingBegan, FlappingEnded, Acknowledged, Closed };
    Kind kind = Kind::Opened;
    Incident incident; ///< after the change
};

} // namespace rollcall
