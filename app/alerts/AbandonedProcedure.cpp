// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AbandonedProcedure.h"

#include "cluster/RuleSettings.h"
#include "guide/procedure/GuideText.h"
#include "guide/rollout/OngoingWork.h"
#include "guide/rollout/SharedWork.h"

#include <algorithm>

namespace rollcall {

std::vector<AbandonedProcedure> AbandonedProcedure::allOn(const ClusterFile &file, const QDateTime &now)
{
    std::vector<AbandonedProcedure> all;
    for (const SharedWork &each : SharedWork::abandoned(file, OngoingWork::usualFolder(), now)) {
        const QJsonValue about = each.procedures.at(0);
        AbandonedProcedure found{GuideText::fromJson(about[u"title"].toObject()).english(),
                                 GuideText::fromJson(about[u"step"].toObject()).english(),
                                 about[u"by"].toString(),
                                 now,
                                 {},
                                 {}};
        for (const std::vector<PlannedWork::Work> *list : {&each.work.works, &each.work.drains}) {
            for (const PlannedWork::Work &work : *list) {
                found.from = std::min(found.from, work.until.addMSecs(-file.rules->upgradeLimit.count()));
                found.until = std::max(found.until, std::min(work.until, each.lapsedAt));
                found.nodes << work.node;
            }
        }
        if (!found.title.isEmpty() && !found.nodes.isEmpty())
            all.push_back(std::move(found));
    }
    return all;
}

bool AbandonedProcedure::hasLeft(const ClusterFile &file, const Problem &problem) const
{
    const Finding &cause = problem.cause();
    return from <= cause.since && cause.since < until && std::ranges::any_of(cause.targets, [&](TargetId id) {
               return file.isProxy(id) || nodes.contains(file.targetName(id));
           });
}

} // namespace rollcall
