// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/Diagnosis.h"
#include "diagnosis/UserImpact.h"
#include "diagnosis/outcomes/FailureRuns.h"
#include "diagnosis/outcomes/Witnesses.h"
#include "incidents/Incident.h"

namespace rollcall {

/// Gives each run of failures to one incident, and so dates and counts what users felt of it.
class HarmLedger
{
public:
    /// Forgets the outcomes so far, and those from before that moment.
    void interrupt(TimePoint since);
    void take(const ClusterState &state);
    /// The incident has this problem now. What failed before `notBefore` was announced.
    void claim(Incident &incident, const Problem &problem, const UserImpact &impact, qint64 notBefore);
    /// Brings its harms up to date. Call it after all claims of a snapshot.
    void settle(Incident &incident, bool isPresent);
    void rekey(const QString &from, const QString &to);

    const FailureRuns &runs() const { return m_runs; }
    bool isClaimed(const FailureRun &run) const { return m_claims.contains(run.id); }
    /// Of the attempts that the problem may spoil.
    qint64 lastFailureOf(const Problem &problem) const;
    /// The start of an outage of all nodes that lasts or has just ended; 0: there is none.
    qint64 allAwaySince() const;
    UptimeSpan spanOf(const FailureRun &run, UptimeSpan::Level level) const;

private:
    struct Claim
    {
        QString key;
        qint64 notBefore = 0;
        qint64 namedAt = 0; ///< by a finding of that incident; 0: it only fits
        bool isOutage = false;
        qint64 claimedAt = 0;
        std::optional<Harm> written = {};
    };

    /// The failed requests of one outcome. At most one incident counts them.
    struct Loss
    {
        UserOutcome outcome;
        qint64 run = 0;
        QString key = {};
        bool isFinal = false; ///< another incident can no longer claim them
    };

    void countLosses(Incident &incident);
    void claimRun(const FailureRun &run, Claim wanted, qint64 since);
    void dateByFindings(Incident &incident, const Problem &problem, const UserImpact &impact) const;
    void write(Incident &incident, const FailureRun &run, Claim &claim) const;

    Witnesses m_witnesses;
    FailureRuns m_runs;
    std::map<qint64, Claim> m_claims; ///< by run
    std::vector<Claim> m_revoked;     ///< to be taken out of their incidents
    QString m_product;
    std::vector<Loss> m_losses; ///< of the last quarter of an hour
    qint64 m_erredAt = 0;       ///< when a server error was last counted
    qint64 m_now = 0;
    qint64 m_interval = 0;
};

} // namespace rollcall
