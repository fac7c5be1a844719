// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/RolloutState.h"

#include <QJsonObject>
#include <QString>

namespace rollcall {

/// How long a node did not serve because of the work on it.
struct NodeAbsence
{
    QString node;
    Milliseconds outOfProxy{0}; ///< the proxy sent nothing to it
    Milliseconds down{0};       ///< it was stopped, or not healthy yet
    bool isOver = true;         ///< false: it is still away
    bool operator==(const NodeAbsence &) const = default;
};
/// In the order in which they were worked on. `utc`: now, for those that are still away.
std::vector<NodeAbsence> absencesOf(const RolloutState &state, const QDateTime &utc);

/// Since when the step has seen the node healthy; invalid: it has not. Its other conditions may take far longer.
QDateTime healthySince(const RolloutState &state, const ProcedureStep &step, const QString &node);
/// Whether a step has taken the node out, and none has put it back yet.
bool isOutOfProxy(const RolloutState &state, const QString &node);

/// The conditions that a run went on without, because nobody could see them.
std::vector<const Gate *> uncheckedOf(const RolloutState &state);

/// What a rollback keeps of the procedure that it undoes, so that its report covers both: the JSON text for
/// `priorAccount` in its request's values.
QString accountForRollback(const RolloutState &state, const ClusterState &cluster);
/// Empty unless the plan is a rollback.
QJsonObject priorAccountOf(const ProcedurePlan &plan);

/// A rollback's, together with that of what it undoes.
Impact totalImpactOf(const RolloutState &state);
/// What users experienced, with which every report opens. A rollback includes what it undoes.
std::vector<GuideText> experienceOf(const RolloutState &state);

/// Who did what and when: each step's times, the evidence of every gate, what was only said by a person, what was
/// overridden and why, how long each node was away. `schema` 1.
QJsonObject reportJson(const RolloutState &state, const QDateTime &utc);
/// The same as one self-contained page for people, without scripts or anything to load.
QString reportHtml(const RolloutState &state, const QDateTime &utc,
                   const Wording::Language &language = Wording().language());

/// What became of a command, in a sentence or two.
GuideText outcomeText(const CommandRun &run);

} // namespace rollcall
