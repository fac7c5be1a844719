// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/checks/Examination.h"
#include "health/model/EvidenceJson.h"
#include "health/wording/AdviceContext.h"

namespace rollcall {

void Examination::add(ProblemCheck::Result result, const char *clause, Arguments arguments)
{
    checks.push_back({result, phrases.sentence({Wording::plain(phrases.say({clause}, arguments), 400)})});
}

void Examination::fix(const TargetState &node, const StepText &step, const QJsonObject &values)
{
    const Finding subject{problem.cause().code, problem.severity, {node.id}, evidenceFrom(values), {}};
    sawMechanism = true;
    fixes.push_back(AdviceContext(phrases, subject).step(step));
}

} // namespace rollcall
