// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/VersionOffers.h"

#include "guide/plan/Preparation.h"
#include "health/wording/Phrases.h"

#include <algorithm>

namespace rollcall {

std::vector<VersionOffer> versionOffers(const UpgradeData &data, const Version &running, const QDate &today,
                                        const Wording &wording, const std::vector<PastRollback> &rollbacks)
{
    const auto hasEnded = [&today](const Release &each) {
        return each.supportEnds.isValid() && each.supportEnds < today;
    };
    const Release *best = nullptr;
    for (const Release &each : data.releases) {
        if (!hasEnded(each) && (running < each.latest || running.isSameRelease(each.minor)) &&
            (!best || each.isExtended || !best->isExtended))
            best = &each;
    }
    const Phrases phrases(wording.language(), nullptr);
    std::vector<VersionOffer> offers;
    for (auto each = data.releases.rbegin(); each != data.releases.rend() && running < each->latest; ++each) {
        const char *form = !each->supportEnds.isValid()
                               ? QT_TRANSLATE_NOOP("Wording", "{version}, end of support unknown")
                           : hasEnded(*each)  ? QT_TRANSLATE_NOOP("Wording", "{version}, support ended {date}")
                           : each->isExtended ? QT_TRANSLATE_NOOP("Wording", "{version}, extended support until {date}")
                                              : QT_TRANSLATE_NOOP("Wording", "{version}, supported until {date}");
        QString text = phrases.say(
            {form}, {{"version", each->latest.toString()}, {"date", each->supportEnds.toString(Qt::ISODate)}});
        const auto rollback = std::ranges::find(rollbacks, each->latest.toString(), &PastRollback::version);
        const QDateTime rolledBackAt = rollback == rollbacks.end() ? QDateTime() : rollback->at;
        if (rolledBackAt.isValid())
            text = phrases.say({QT_TRANSLATE_NOOP("Wording", "{version} (rolled back)")}, {{"version", text}});
        else if (&*each == best && data.mayLackPatches(each->latest, today))
            text = phrases.say({QT_TRANSLATE_NOOP("Wording", "{version} (recommended, unless it has a later patch)")},
                               {{"version", text}});
        else if (&*each == best)
            text = phrases.say({QT_TRANSLATE_NOOP("Wording", "{version} (recommended)")}, {{"version", text}});
        offers.push_back({*each, &*each == best, text, rolledBackAt});
    }
    return offers;
}

std::vector<PlanStage> recommendedWay(const UpgradeData &data, PlanInput input)
{
    const std::vector<VersionOffer> offers =
        versionOffers(data, runningVersion(input).value_or(Version()), input.today);
    const auto best = std::ranges::find_if(offers, &VersionOffer::isRecommended);
    if (best == offers.end())
        return {};
    input.to = best->release.latest;
    const std::vector<PlanStage> path = makePlan(input, data).path;
    return path.empty() ? std::vector<PlanStage>{{input.to}} : path;
}

bool needsInterruption(const UpgradeData &data, PlanInput input)
{
    const std::vector<PlanStage> way = recommendedWay(data, input);
    if (way.empty() || input.way != PlanInput::Way::Rolling)
        return false;
    input.to = way.front().version;
    const bool hasRollingWay = !findReason(makePlan(input, data), PlanReason::Kind::NoPath);
    input.way = PlanInput::Way::Interruption;
    return !hasRollingWay && !makePlan(input, data).path.empty();
}

std::optional<Version> nextRelease(const UpgradeData &data, const Version &running)
{
    const auto next =
        std::ranges::find_if(data.patches, [&running](const Release &each) { return running < each.minor; });
    return !data.releases.empty() || next == data.patches.end() ? std::nullopt : std::optional(next->latest);
}

} // namespace rollcall
