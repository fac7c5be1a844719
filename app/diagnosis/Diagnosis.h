// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/HistoryEvent.h"
#include "health/model/ClusterState.h"

namespace rollcall {

struct Evaluation;
struct PartKind;
struct PartState;

/// One cause, with all that follows from it.
struct Problem
{
    QString id;                            ///< the same while it lasts; see ProblemTracker
    Severity severity = Severity::Warning; ///< of its worst finding
    /// Those that nothing else explains: one, or the same fault on several targets. The most telling one is the first.
    std::vector<Finding> roots;
    std::vector<Finding> effects;
    std::vector<TargetId> blamed; ///< in file order
    QDateTime since;
    std::vector<HistoryEvent> changes; ///< of the half hour before it began, oldest first
    const PartKind *part = nullptr;    ///< that fails, or whose link to the blamed nodes does
    std::vector<TargetId> witnesses;   ///< if that part is to blame instead of a target: the nodes that fail with it

    const Finding &cause() const { return roots.front(); }
    const std::vector<TargetId> &affected() const { return blamed.empty() ? witnesses : blamed; }
    /// Its first finding with this code; null if there is none.
    const Finding *find(Code code) const;
    /// The names of its findings' codes, each once, that of the cause first.
    QStringList codes() const;
    /// The ids of those that suffer from it.
    QStringList activities() const;
};

/// What is wrong with a cluster. Notes and planned work are no problems.
struct Diagnosis
{
    std::vector<Problem> problems; ///< worst first
    /// For each of the findings that it is of, the index of its problem; -1: none.
    std::vector<int> problemOf;

    /// Whether the finding at `index` names the target only because it sees the fault of another.
    bool isWitness(const Finding &finding, std::size_t index, TargetId target) const;
};
using DiagnosisPtr = std::shared_ptr<const Diagnosis>;

/// Sorts findings into problems. Pure. Among problems that weigh the same, the order of the findings decides.
Diagnosis diagnose(const ClusterFile &file, const std::vector<Finding> &findings);
/// That of the confirmed findings. Made on the spot for a state that no running watch has made.
DiagnosisPtr diagnosisOf(const ClusterState &state);

/// The findings of a target in reading order: the worst first, and causes before what the diagnosis explains.
std::vector<const Finding *> findingsOf(const ClusterState &state, const TargetState &target);
/// A part that only passes on the fault of another is unknown.
std::vector<PartState> diagnosedParts(const ClusterState &state);

/// Makes the next part of the Judgement of a state that nobody else has yet. False once it is complete.
bool judgeNext(const ClusterState &state);

/// Takes what targets only witness out of their states.
void spareWitnesses(const ClusterFile &file, Evaluation &evaluation);

} // namespace rollcall
