// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/outcomes/FailureRuns.h"
#include "diagnosis/outcomes/Witnesses.h"
#include "guide/procedure/GuideText.h"
#include "health/model/ClusterState.h"

namespace rollcall {

/// What users experienced during a procedure, as far as this program's own requests through the proxy show it.
struct Impact
{
    static constexpr qsizetype MostIncidents = 20;

    qint64 requests = 0;
    qint64 failed = 0;
    Milliseconds longestGap{0}; ///< from a failed request to the first success
    QStringList incidents = {}; ///< unplanned problems in English; of warnings, only those that began meanwhile
    QStringList causes = {};    ///< for each incident, the key of its finding; journals of 0.3.0 and earlier have none
    /// Users' own requests, as the nodes or the access log counted them; absent if neither did.
    std::optional<qint64> failedOfUsers = {};
    qint64 failingSince = 0; ///< milliseconds since 1970; 0: no gap is open. It may go on in a rollback

    /// `0 of 412 requests through the proxy failed.`
    GuideText requestsText() const;
    /// `findings`: the keys of a problem's findings, its cause first. The message replaces the incidents of these
    /// findings if it tells more. If there are none, it is appended.
    void noteIncident(const QStringList &findings, const QString &message);
    void addFailedOfUsers(qint64 more) { failedOfUsers = failedOfUsers.value_or(0) + more; }
    QJsonObject toJson() const;
    static Impact fromJson(const QJsonObject &object);

    bool operator==(const Impact &) const = default;
};

/// Requests through the proxy fail.
struct Outage
{
    QDateTime lastGood; ///< when they were last seen not to; `since` if never
    QDateTime since;

    /// Whether it was there already when this process began to follow the procedure.
    bool isOlder() const { return lastGood == since; }
};

/// Adds up the impact from one state of the watch to the next.
class ImpactMeter
{
public:
    explicit ImpactMeter(Impact earlier = {}) : m_impact(std::move(earlier)), m_earlierGap(m_impact.longestGap) {}

    /// The warnings of this state are older than the procedure, and so is the absence of a node that it adds.
    void skipWarningsOf(const ClusterState &state, const QString &addedNode = {});
    /// `knowsWork` is false if the watch has yet to learn what is planned, and so takes that for faults.
    void observe(const ClusterState &state, bool knowsWork = true);
    /// Adds the refusals for which the procedure is held; others may be the users' own mistakes.
    void noteHold(const EvidencePtr &hold);
    const std::optional<Outage> &outage() const { return m_outage; }
    /// Whether harm was seen that `recorded` lacks. A long outage is news each time that its failures have doubled.
    bool hasNewsSince(const Impact &recorded) const;
    const Impact &impact() const { return m_impact; }

private:
    void noteIncidents(const ClusterState &state);
    void noteOutage(const ClusterState &state);
    void noteOutcomes(const ClusterState &state);

    Impact m_impact;
    Milliseconds m_earlierGap; ///< the longest that `m_runs` does not have
    std::optional<Witnesses> m_witnesses;
    FailureRuns m_runs;
    QDateTime m_lastGood;
    std::optional<Outage> m_outage;
    std::optional<std::pair<qint64, qint64>> m_counted; ///< the proxy's requests and failures in the last state
    QHash<QString, Severity> m_older;                   ///< faults from before the procedure, while they last; by kin
};

} // namespace rollcall
