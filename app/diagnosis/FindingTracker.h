// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

#include <map>
#include <set>

namespace rollcall {

class OpenQuestions;

/// Decides which findings are confirmed, so that a sentence stands until the facts change. A finding counts once it is
/// certain, and until its absence is certain. While a question is open whose answer may explain a change, the change
/// waits, though not for long. Findings that follow from others come and go with them. Each code's entry says how long
/// it waits, and for what. Pure: times come with the states.
class FindingTracker
{
public:
    /// Takes in the newest findings, and returns those that are confirmed, with what follows from them.
    /// `areListsOpen`: member lists differ, and are being read again.
    std::vector<Finding> take(const ClusterState &state, bool areListsOpen);
    /// Whether a finding is pending that would change what people are told of this target.
    bool isPendingFor(TargetId target) const { return m_areVersionsOpen || m_ailing.contains(target); }
    /// Goes on from what people were told before the list of targets changed; see Evaluator::adopt().
    void adopt(const FindingTracker &old, const std::vector<TargetId> &origins);

private:
    enum class Phase {
        Pending,
        Active,
        Changing, ///< active, but by now it differs
        Clearing  ///< active, but by now it is gone
    };
    struct Record
    {
        Finding finding; ///< as it was confirmed; while it is pending, the newest
        TimePoint since; ///< start of the current period without a cause that explains it
        Phase phase = Phase::Pending;
        TimePoint phaseSince = {}; ///< only while it is changing or clearing
        Finding next = {};         ///< what it is changing into
        bool isThere = false;      ///< in the newest state
        bool isEffect = false;     ///< there, another finding explains it
        bool wasEffect = false;
        bool hasReturned = false;   ///< it was gone for a moment while it was active
        double failedWithCause = 0; ///< users' failures that were counted until just after its cause had gone
        Milliseconds endsAfter{0};  ///< how long it has to be gone

        bool isConfirmed() const { return phase != Phase::Pending; }
        bool standsAlone() const { return isThere && !isEffect; }
    };

    void follow(const OpenQuestions &open);
    Record &recordOf(const Finding &finding, TimePoint now);
    bool isEchoOfNode(const OpenQuestions &open, const Finding &finding) const;
    void update(const OpenQuestions &open, Record &record, const Finding &finding);
    bool mayBegin(const OpenQuestions &open, const Record &record) const;
    static bool awaitsFreshSign(const ClusterState &state, const Record &record);
    static bool mayChange(const OpenQuestions &open, const Record &record);
    void beginTogether(const OpenQuestions &open, const std::set<Code> &begun);
    void findAiling(const ClusterState &state);
    static void noteAbsence(const ClusterState &state, Record &record);
    bool mayEnd(const OpenQuestions &open, const Record &record, TimePoint outagesAskedAt) const;
    void endRecords(const OpenQuestions &open);
    void absorb(const ClusterState &state);
    void keepLosses(const std::vector<Finding> &formerEffects);
    std::vector<Finding> confirmedCauses() const;

    std::map<FindingId, Record> m_records;
    std::vector<Finding> m_effects; ///< of the newest state: explained by others
    std::set<TargetId> m_ailing;    ///< targets that are down or unhealthy, which is not confirmed yet
    bool m_areVersionsOpen = false; ///< a change of the versions is waiting
    std::optional<TimePoint> m_begunAt;
};

/// Whether people would see the same fault in both, though it may show on other endpoints or in other requests by now.
bool isUnchanged(const Finding &before, const Finding &now);

} // namespace rollcall
