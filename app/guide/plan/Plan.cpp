// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/Plan.h"

#include "guide/plan/PlanBuilder.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

Plan makePlan(const PlanInput &input, const UpgradeData &data)
{
    if (data.lastMinors.empty() || input.to.major <= data.lastMinors.back().major)
        return PlanBuilder(input, data).build();
    // Releases and stops recur at the same minor numbers in each major.
    UpgradeData extended = data;
    const Version last = data.lastMinors.back();
    extended.newest = data.newest.value_or(last);
    for (int major = last.major + 1; major <= std::min(input.to.major, last.major + 10); ++major) {
        extended.lastMinors.push_back({major, last.minor, 0});
        for (const RequiredStop &stop : data.stops) {
            if (stop.minor.major == last.major)
                extended.stops.push_back({.minor = {major, stop.minor.minor, 0}});
        }
    }
    return PlanBuilder(input, extended).build();
}

Plan::Decision decisionWith(const Plan &plan, const std::vector<Check> &preflight)
{
    Plan::Decision decision = plan.decision;
    for (const Check &check : preflight) {
        if (check.result == Check::Result::Fail && check.isBlocking)
            return Plan::Decision::Refuse;
        if (check.result != Check::Result::Pass)
            decision = std::max(decision, Plan::Decision::Warn);
    }
    return decision;
}

std::vector<PlanNote> allNotes(const Plan &plan)
{
    std::vector<PlanNote> all = plan.notes;
    all.insert(all.end(), plan.changelog.begin(), plan.changelog.end());
    return all;
}

bool hasDowntime(const Plan &plan)
{
    return plan.way != PlanInput::Way::Rolling ||
           std::ranges::count(plan.remarks, PlanReason::Kind::Downtime, &PlanReason::kind) > 0;
}

const PlanReason *findReason(const Plan &plan, PlanReason::Kind kind)
{
    for (const std::vector<PlanReason> *list : {&plan.reasons, &plan.remarks}) {
        if (const auto found = std::ranges::find(*list, kind, &PlanReason::kind); found != list->end())
            return &*found;
    }
    return nullptr;
}

void addReason(Plan &plan, PlanReason reason)
{
    using enum PlanReason::Weight;
    if (reason.weight != Remark)
        plan.decision =
            std::max(plan.decision, reason.weight == Refusal ? Plan::Decision::Refuse : Plan::Decision::Warn);
    std::vector<PlanReason> &list = reason.weight == Remark ? plan.remarks : plan.reasons;
    const auto place = std::ranges::lower_bound(list, reason.weight, std::greater(), &PlanReason::weight);
    list.insert(place, std::move(reason));
}

QString decisionName(Plan::Decision decision)
{
    switch (decision) {
    case Plan::Decision::Go:
        return u"go"_s;
    case Plan::Decision::Warn:
        return u"warn"_s;
    case Plan::Decision::Refuse:
        return u"refuse"_s;
    }
    Q_UNREACHABLE();
}

} // namespace rollcall
