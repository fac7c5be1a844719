// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ChangeSuspects.h"
#include "diagnosis/Diagnosis.h"
#include "diagnosis/EventDetector.h"

namespace rollcall {

/// Follows problems from state to state, so that each keeps its id and its start while its findings change, and knows
/// what changed before it. Pure.
class ProblemTracker
{
public:
    /// Completes the state's diagnosis.
    void follow(ClusterState &state);

private:
    /// For each problem, the one that it continues; null for a new one.
    std::vector<const Problem *> predecessors(const ClusterFile &file, const std::vector<Problem> &problems) const;
    void noteChanges(const ClusterState &state);
    std::vector<HistoryEvent> changesBefore(const Problem &problem, const ClusterFile &file) const;

    DiagnosisPtr m_last;
    std::shared_ptr<const ClusterFile> m_file; ///< of m_last
    EventDetector m_detector;
    ChangeSuspects m_suspects;
    std::vector<HistoryEvent> m_changes;
};

} // namespace rollcall
