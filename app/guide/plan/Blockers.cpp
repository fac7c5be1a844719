// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/Blockers.h"

#include "guide/plan/PlanWording.h"

#include <QJsonArray>
#include <algorithm>

namespace rollcall {

std::vector<Blocker> blockersOf(const Preparation &prepared, const Wording &wording)
{
    std::vector<Blocker> blockers;
    if (prepared.decision != Plan::Decision::Refuse)
        return blockers;
    for (const PlanReason &reason : prepared.plan.reasons) {
        if (reason.weight == PlanReason::Weight::Refusal)
            blockers.push_back({.text = PlanWording(wording).reason(reason),
                                .source = reason.source,
                                .isUnknownMajor = reason.kind == PlanReason::Kind::MajorUnknown,
                                .firstStage = reason.values.value(QStringLiteral("firstStage"))});
    }
    for (const Check &check : distinctChecks(prepared.checks)) {
        if (check.isBlocking && check.result == Check::Result::Fail)
            blockers.push_back({check.message, check.remedy, check.source});
    }
    if (blockers.empty() && !prepared.steps->ok())
        blockers.push_back({prepared.steps->error().message});
    return blockers;
}

std::vector<Check> distinctChecks(std::vector<Check> checks)
{
    const auto quotes = [](const Check &check, const Check &other) {
        return other.result != Check::Result::Pass &&
               check.message.contains(other.message.left(other.message.size() - 1), Qt::CaseInsensitive);
    };
    std::ranges::stable_sort(checks, std::greater(),
                             [](const Check &each) { return std::pair(each.result, each.isBlocking); });
    std::vector<Check> kept;
    for (const Check &check : checks) {
        const bool isOneFinding = check.evidence[u"codes"].toArray().size() == 1;
        const auto twin = std::ranges::find_if(
            kept, [&](const Check &each) { return quotes(each, check) || (isOneFinding && quotes(check, each)); });
        if (twin == kept.end())
            kept.push_back(check);
        else if (!twin->remedy.contains(check.remedy))
            twin->remedy = QString(twin->remedy + u' ' + check.remedy).trimmed();
    }
    return kept;
}

} // namespace rollcall
