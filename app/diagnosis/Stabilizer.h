// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/ClusterState.h"
#include "health/tracking/WorkInProgress.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

namespace rollcall {

/// Decides what people are told of a cluster, so that a sentence stands until the facts change. A finding counts once
/// it is certain, and until its absence is certain. While a question is open whose answer may explain a change (a node
/// that did not answer is asked again, nodes that share a database have not reported yet), the change waits, though not
/// for long. Findings that follow from others come and go with them. Pure: times come with the states.
class Stabilizer
{
public:
    /// Takes in the newest state. `areListsOpen`: member lists differ and are being read again.
    void observe(const ClusterState &state, bool areListsOpen);
    /// Sets `stable` of the state that was observed last. Returns false if it stopped early because `isEnough` said so;
    /// call it again then.
    bool apply(ClusterState &state, const std::function<bool()> &isEnough);
    /// Sets its `changedAt`, after apply().
    void date(ClusterState &state);
    /// Goes on from what people were told before the list of targets changed; see Evaluator::adopt().
    void adopt(const Stabilizer &old, const std::vector<TargetId> &origins);

private:
    struct Track
    {
        Finding finding; ///< as people are told of it; otherwise the newest
        bool isTold = false;
        bool isThere = false;              ///< in the newest state
        TimePoint since;                   ///< start of the current period without a cause that explains it
        bool isOther = false;              ///< told of, but by now it is gone or differs
        std::optional<Finding> other = {}; ///< how it differs; absent: it is gone
        TimePoint otherSince = {};
        bool isEffect = false; ///< in the newest state, another finding explains it
        bool wasEffect = false;
        double failedWithCause = 0; ///< users' failures that were counted until just after its cause had gone
        bool hasReturned = false;   ///< it was gone for a moment while it was told of
        Milliseconds endsAfter{0};  ///< how long it has to be gone
    };
    /// A target that people see in another state than it is in.
    struct Correction
    {
        std::size_t target;
        State state;
        std::vector<Code> codes; ///< of the findings that it keeps
    };

    Track &trackOf(const Finding &finding, TimePoint now);
    void follow(const ClusterState &state);
    void beginTogether(const ClusterState &state, const std::set<Code> &begun);
    void noteAbsence(const ClusterState &state, Track &track) const;
    void endTracks(const ClusterState &state);
    void settle(const ClusterState &state);
    bool isEchoOfNode(const ClusterState &state, const Finding &finding) const;
    void absorb(const ClusterState &state);
    void takeFinding(const ClusterState &state, Track &track, const Finding &finding);
    bool mayBegin(const ClusterState &state, const Track &track, const Finding &finding) const;
    bool mayChange(const ClusterState &state, const Track &track, const Finding &finding) const;
    bool mayEnd(const ClusterState &state, const Track &track) const;
    bool isInQuestion(const ClusterState &state, const Finding &finding, TimePoint since) const;
    bool isOfAskedNode(const Finding &finding) const;
    bool isTooLong(const ClusterState &state, TimePoint since, Milliseconds hold) const;
    std::vector<Finding> toldFindings() const;
    std::vector<Finding> stableFindings(const ClusterState &state) const;
    std::shared_ptr<ClusterState> stableState(const ClusterState &state);
    void noticeChange(const ClusterState &state, const ClusterState &stable);

    std::map<FindingId, Track> m_tracks;
    std::vector<Finding> m_effects; ///< of the newest state: explained by others
    std::set<TargetId> m_asked;     ///< targets that did not answer and are being asked again
    std::set<TargetId> m_ailing;    ///< targets that are down or unhealthy, which people have not been told yet
    TimePoint m_outagesAskedAt;     ///< every target that is still down has been asked since then
    bool m_areListsOpen = false;
    bool m_areVersionsOpen = false;         ///< a change of the versions is waiting
    std::vector<TargetStatePtr> m_settled;  ///< from before the open questions: the sentence also keeps the versions
    std::shared_ptr<ClusterState> m_stable; ///< while apply() is unfinished
    std::vector<Correction> m_corrections;  ///< still to be made in it
    std::optional<TimePoint> m_begunAt;
    QDateTime m_changedAt;
    // What the last sentence was made from.
    State m_state = State::Unknown;
    std::vector<Finding> m_findings;
    std::vector<std::pair<State, std::optional<QString>>> m_targets;
    WorkInProgress m_work;
    QString m_sentence;
};

} // namespace rollcall
