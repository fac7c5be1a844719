// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

#include <set>

namespace rollcall {

/// What the facts of one snapshot leave open, so that FindingTracker knows what to wait for.
class OpenQuestions
{
public:
    /// `areListsOpen`: member lists differ, and are being read again. The state must outlive this object.
    OpenQuestions(const ClusterState &state, bool areListsOpen);

    const ClusterState &state() const { return m_state; }
    bool isAnyAskedAgain() const { return !m_asked.empty(); }
    /// Whether one of its targets did not answer, and is being asked again.
    bool concernTargetOf(const Finding &finding) const;
    /// Whether an answer is pending that may explain a finding from that time, or add other nodes to it.
    bool concern(const Finding &finding, TimePoint since) const;
    /// Whether a change has waited for longer than its `hold`, and then for longer than any question takes.
    bool areOverdue(TimePoint since, Milliseconds hold = {}) const;

private:
    bool isAnyPeerAwaited(const Finding &finding, TimePoint since) const;

    const ClusterState &m_state;
    bool m_areListsOpen;
    std::set<TargetId> m_asked;
};

/// Whether the node answers, but its last member list did not arrive.
bool isListLate(const TargetStatePtr &target);
/// Whether the target did not answer, and is being asked again.
bool isAskedAgain(const TargetState &target);
/// Whether the node answers again, but has not yet said that it is healthy.
bool isStillUnwell(const TargetState &node);
/// The last run of a probe with this mark.
TimePoint lastRun(const TargetState &target, bool ProbeInfo::*mark);
/// When the node last reported on its components.
TimePoint reportedAt(const TargetState &target);
/// Whether the live nodes that a `config.mismatch` compared still have different hashes.
bool doHashesDiffer(const ClusterState &state, const Finding &mismatch);
/// Whether nodes run different versions, so that their settings cannot be compared.
bool doVersionsDiffer(const ClusterState &state);
/// Users' failed attempts since the watch began.
double countedFailures(const ClusterState &state);

} // namespace rollcall
