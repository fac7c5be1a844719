// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/Statements.h"

#include <algorithm>

namespace rollcall {

namespace {

/// The proxy may have been changed by hand since a safety condition failed.
bool isOutdated(const RolloutState &state, const Statement &statement)
{
    return state.unsafeAt.isValid() && statement.utc < state.unsafeAt;
}

bool wasDrainedSince(const RolloutState &state, const QString &node, const QDateTime &utc)
{
    for (std::size_t i = 0; i < state.times.size(); ++i) {
        if (state.times[i].begunAt > utc && state.plan->steps[i].drained.contains(node))
            return true;
    }
    return false;
}

/// The best statement that the proxy sends users to one of the gate's nodes.
const Statement *statementOfReach(const RolloutState &state, const Gate &gate)
{
    const Statement *best = nullptr;
    for (const auto &entry : state.statements) {
        const Gate *other = state.plan->gate(entry.first);
        const Statement &statement = entry.second;
        if (!other || (other->kind != GateKind::UsersServed && other->kind != GateKind::InProxy) ||
            isOutdated(state, statement) || statement.isWaiver || (statement.proof && !statement.proof->isGood))
            continue;
        const bool fits = std::ranges::any_of(gate.nodes, [&](const QString &node) {
            return other->nodes.contains(node) && !wasDrainedSince(state, node, statement.utc);
        });
        if (fits && (!best || statement.isDespiteDoubt))
            best = &statement;
    }
    return best;
}

} // namespace

GuideText provenBy(const RolloutState &state, ProofKind proof)
{
    GuideText evidence;
    for (const auto &[id, statement] : state.statements) {
        const Gate *gate = state.plan->gate(id);
        if (gate && gate->kind == GateKind::Proved && gate->proof == proof && statement.proof &&
            statement.proof->isGood)
            evidence = statement.proof->evidence;
    }
    return evidence;
}

GuideText lossToAccept(const RolloutState &state)
{
    const ProcedureStep *step = state.current();
    if (!step || !step->traits.has(PlanTrait::AsksAgain))
        return {};
    GuideText loss = provenBy(state, ProofKind::Losses);
    GuideText versions = provenBy(state, ProofKind::BackupVersion);
    if (!versions.values.contains(u"isNotice"))
        return loss;
    return loss.isEmpty()
               ? versions
               : guideText("{first} {second}", {{u"first"_s, versions.toJson()}, {u"second"_s, loss.toJson()}});
}

const Statement *statementFor(const RolloutState &state, const Gate &gate)
{
    if (gate.kind == GateKind::UsersServed)
        return statementOfReach(state, gate);
    auto found = state.statements.find(gate.id);
    if (found == state.statements.end() && !gate.sinceStep.isEmpty())
        found = state.statements.find(gate.sinceStep + u'.' + gateKindName(gate.kind));
    if (found == state.statements.end() || (gate.kind == GateKind::OutOfProxy && isOutdated(state, found->second)))
        return nullptr;
    return &found->second;
}

} // namespace rollcall
