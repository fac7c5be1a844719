// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/UnplannedVersion.h"

#include "guide/gates/Judging.h"

namespace rollcall {

using namespace Qt::StringLiterals;
using Verdict = GateResult::Verdict;

namespace {

bool isUnplanned(const GateStatus &status, const ProcedurePlan &plan)
{
    return plan.kind().isMaintenance() && plan.to.isEmpty() && status.gate.kind == GateKind::Version &&
           status.result.verdict == Verdict::NotYet;
}

/// Who has agreed to this version, on any node; null if nobody has.
const Statement *agreementTo(const QJsonValue &version, const RolloutState &state)
{
    for (const auto &[id, statement] : state.statements) {
        const Gate *gate = state.plan->gate(id);
        if (gate && gate->kind == GateKind::Version && statement.isDespiteDoubt && state.gates.contains(id) &&
            state.gates.at(id).evidence.values[u"version"] == version)
            return &statement;
    }
    return nullptr;
}

} // namespace

void askAboutVersion(GateStatus &status, const Rollout &rollout)
{
    const RolloutState &state = rollout.state();
    if (!isUnplanned(status, *state.plan))
        return;
    // The rules compare what a product names as its release, and would hold the soak until all nodes have it.
    const GateContext anyTime;
    const gates::Judging judging(status.gate, *rollout.cluster(), anyTime);
    const IdentityFact *identity = judging.nodes.front() ? current(judging.nodes.front()->facts.identity) : nullptr;
    if (identity && !status.gate.expected.startsWith(identity->version + u'.'))
        return;
    const QJsonObject values = status.result.evidence.values;
    if (const Statement *agreed = agreementTo(values[u"version"], state)) {
        status.result.verdict = Verdict::Holds;
        status.result.evidence = {
            .text = QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "{nodes} runs {version}, which {person} accepted.")),
            .values = values};
        status.result.evidence.values.insert(u"person"_s, agreed->by);
    } else if (state.stepWith(status.gate.id) == state.current() && !state.statements.contains(status.gate.id)) {
        status.result.verdict = Verdict::Unknown;
        status.result.isForPerson = status.result.isDoubtful = true;
        status.gate.question = {
            .text = QString::fromUtf8(QT_TRANSLATE_NOOP(
                "Wording", "Did you mean to install {version}? A yes counts for all nodes. If not, roll back.")),
            .values = values};
    }
}

std::optional<StepAdvice> adviceOnVersion(const Rollout &rollout)
{
    for (const GateStatus &each : rollout.gates()) {
        if (!each.passes() && isUnplanned(each, *rollout.state().plan))
            return StepAdvice{
                each.result.evidence,
                {{.text = QString::fromUtf8(QT_TRANSLATE_NOOP(
                      "Wording", "This maintenance did not plan a new version. Roll back. If you want {version}, plan "
                                 "it as an upgrade, or name it when you start the maintenance (--to).")),
                  .values = each.result.evidence.values}}};
    }
    return std::nullopt;
}

} // namespace rollcall
