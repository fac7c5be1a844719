// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ProblemFaults.h"
#include "incidents/HarmLedger.h"
#include "incidents/Recovery.h"

namespace rollcall {

/// The life of one incident: what it stands for, and when it is unseen, comes and goes, or is over. Problems are
/// regrouped and renamed, so only proof about its faults can end it. Times are in milliseconds since 1970.
class IncidentTrack
{
public:
    /// A fault comes and goes from its third time, if it was never away for longer than this.
    static constexpr qint64 RelapseWindow = 900'000;

    Incident incident;              ///< without an id until it has lasted
    std::vector<Incident> absorbed; ///< those that it turned out to explain
    QStringList formerKeys;
    QString problemId;       ///< of the problem that it has in this snapshot; empty: none
    bool hasRemains = false; ///< this snapshot has what its cause left behind
    bool isBorrowed = false; ///< only an alert knows of it; another watch may have stored its end

    /// `predecessor`: the last incident of the same fault, if that was lately.
    IncidentTrack(const ClusterState &state, const Problem &problem, const IncidentTrack *predecessor);
    /// Goes on with a stored one that was watched until then.
    IncidentTrack(Incident stored, qint64 watchedUntil);

    bool isForgotten(const QDateTime &now) const
    {
        return !incident.isOpen() && now.toMSecsSinceEpoch() - m_proofSince > RelapseWindow;
    }
    const QSet<QString> &kin() const { return m_kin; }
    /// Whether the problem is the deeper cause of this incident.
    bool isExplainedBy(const ClusterFile &file, const Problem &problem) const;
    /// Whether a problem with these faults was once its cause, and has been there ever since.
    bool leadsBackTo(const QSet<QString> &kin) const;
    /// Whether the problem is another sign of it, by its part or because all nodes were away since then (0: they were
    /// not).
    bool isShownBy(const Problem &problem, qint64 allAwaySince) const;
    /// Whether such a problem only lingers after its cause. `lastSign` is its newest evidence.
    bool hasLeftBehind(const ClusterFile &file, const Finding &root, const QSet<QString> &kin, bool isOfRequests,
                       qint64 lastSign) const;

    void see(const ClusterState &state, const Problem &problem, const std::vector<TargetFault> &causes);
    /// What seemed to be its cause is an effect. The next see() brings the new faults.
    void dropCause();
    /// Call once for each snapshot, after see() and HarmLedger::settle().
    void follow(const ClusterState &state, const Recovery &recovery, const FailureRuns &runs);
    /// Nothing was watched until now, and snapshots until `staleUntil` may be from before.
    void interrupt(qint64 now, qint64 staleUntil);
    /// Follows its targets to their present names.
    void locate(const Recovery &recovery);
    /// The clock has jumped by so much. An open incident moves with it, so that it keeps its length.
    void shift(qint64 by);

private:
    void takeLead(const ClusterState &state, const Finding &lead);
    void noteEffect(const ClusterState &state, const Finding &finding);
    void noteReturn(const ClusterState &state);
    Recovery::Proof prove(const ClusterState &state, const Recovery &recovery, const FailureRuns &runs,
                          QString &obstacle);
    void date(const ClusterFile &file);
    void close(qint64 now);
    qint64 calmOf(const ClusterFile &file) const;

    QSet<QString> m_kin;
    QSet<QString> m_formerKin;
    QHash<QString, qint64> m_effectsAt; ///< when each was last seen, by kin
    Recovery::Proof m_proof = Recovery::Proof::Faulty;
    qint64 m_proofSince = 0;
    qint64 m_foundAt = 0, m_cameAt = 0, m_seenAt = 0, m_ledAt = 0, m_staleUntil = 0;
    qint64 m_longestStay = 0, m_longestBreak = 0;
    int m_relapses = 0;
    int m_timesUnseen = 0;
    bool m_isConfirmed = true; ///< by this watch
};

} // namespace rollcall
