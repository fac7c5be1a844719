// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/UserImpact.h"
#include "history/incidents/Recovery.h"

namespace rollcall {

/// One problem that a channel was told of: every fault that it has stood for, and whether those are well again.
/// Problems are regrouped and renamed, so only the faults can end it.
class AlertCase
{
public:
    /// A resolved case is remembered for a while, to notice a fault that keeps coming back.
    enum class Status { Open, Unverified, Resolved };
    /// The last message.
    struct Told
    {
        Incident current;  ///< as the tracker had it
        Incident incident; ///< with the id and the start of the first message in its problem
        UserImpact::Level impact = UserImpact::Level::Unknown;
        bool hasCause = false;
        QStringList causes = {}; ///< digests of those that any message has named
    };
    struct Ending
    {
        Recovery::Proof proof;
        QDateTime at;
        bool isExact;     ///< the fault was seen until just before
        QString obstacle; ///< empty if it is well
    };

    Status status = Status::Resolved;
    Told told;
    bool isNewToReceiver = false;
    int updates = 0;
    std::optional<TimePoint> updatedAt;

    static std::optional<AlertCase> from(const QJsonObject &json);
    QJsonObject stored() const;
    /// Whether its faults have changed since the last call.
    bool takeChange() { return std::exchange(m_hasChanged, false); }

    /// Causes need proof that they are over. Effects only have to be gone.
    void add(const std::vector<TargetFault> &faults, bool areCauses);
    /// Notes addresses and sources at once, in case the program ends before the next follow().
    void locate(const Recovery &recovery);
    /// Prepares for a new opening message.
    void reopen(const QSet<QString> &kin);
    bool hasKin(const QSet<QString> &kin, bool withEffects) const;
    bool hasCauses(const std::vector<TargetFault> &faults) const;
    QStringList faultyTargets(Code code) const;
    bool isFlapping() const;
    bool isForgotten(const QDateTime &utc) const;

    /// Nothing was seen for a while, and states until `staleUntil` may be from before that.
    void interrupt(TimePoint now, TimePoint staleUntil);
    /// Call every second or so. Sets the status, and returns the ending when it is due to be told.
    std::optional<Ending> follow(const ClusterState &state, const Recovery &recovery, TimePoint now);

private:
    struct Tracked
    {
        TargetFault fault;
        bool isCause = true;
        int times = 1; ///< how often it came lately
        bool isShown = true;
        QDateTime turnedAt = {}; ///< when it last came or went
        bool wasSeen = false;    ///< by this process
    };

    Recovery::Proof check(Tracked &tracked, const ClusterState &state, const Recovery &recovery);
    Milliseconds calmOf(const ClusterFile &file) const;

    std::vector<Tracked> m_faults;
    Recovery::Proof m_proof = Recovery::Proof::Faulty;
    TimePoint m_proofSince;
    std::optional<TimePoint> m_faultyAt;
    TimePoint m_staleUntil;
    QDateTime m_endedAt;
    Milliseconds m_longestBreak{0};
    int m_timesUnverified = 0;
    bool m_isExact = false;
    bool m_hasChanged = false;
};

} // namespace rollcall
