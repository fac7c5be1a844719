// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/summary/Doubts.h"

#include "health/model/ClusterState.h"
#include "health/wording/Phrases.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace rollcall {

std::vector<ActivityDoubt> doubtsIn(const std::vector<WayReading> &ways, TimePoint now)
{
    std::vector<ActivityDoubt> doubts;
    for (const WayReading &each : ways) {
        const Streak::Doubt doubt = each.streak.doubtAt(now, *each.way);
        const bool worksOtherwise =
            each.streak.broken == 0 && std::ranges::any_of(ways, [&](const WayReading &other) {
                return &other != &each && other.way->activity == each.way->activity &&
                       other.workedAt >= (each.streak.count() > 0 ? each.streak.last : now - 30s);
            });
        if (each.failing.isProven || worksOtherwise)
            continue;
        const bool hasStopped = each.hasFallenSilent && each.way->activity->isOutage && each.workedAt > now - 5min;
        // Some clients are always refused, while the successes of the others end each streak.
        const bool turnsSomeAway = each.crowd >= 2 && !each.way->isPublic && each.perMinute > 0 &&
                                   each.recent.refused >= std::max(4.0, each.recent.count() / 5);
        if (doubt != Streak::Doubt::None || hasStopped || turnsSomeAway)
            doubts.push_back({&each, doubt == Streak::Doubt::Clear || hasStopped});
    }
    std::ranges::stable_sort(doubts, std::greater(), [](const ActivityDoubt &each) {
        return std::tuple(each.isClear, each.reading->streak.count() > 0, each.reading->way->activity->isOutage);
    });
    return doubts;
}

std::vector<ActivityDoubt> doubtsOfCheck(const std::vector<WayReading> &ways, TimePoint now)
{
    std::vector<ActivityDoubt> doubts = doubtsIn(ways, now);
    // Counters only cover the seconds of the round itself, in which one failure weighs more.
    std::erase_if(doubts, [now](const ActivityDoubt &each) {
        const WayReading &reading = *each.reading;
        return reading.isLogged ? !each.isClear || reading.streak.count() == 0
                                : reading.streak.doubtAt(now, *reading.way) == Streak::Doubt::None;
    });
    return doubts;
}

std::vector<ActivityDoubt> doubtsOf(const ClusterState &state)
{
    if (!state.activities || state.isOffline || state.isPaused)
        return {};
    std::vector<ActivityDoubt> doubts = doubtsIn(state.activities->ways, state.at);
    // A site that was silent from the start is only idle.
    const TimePoint watched = state.at - Milliseconds(state.startedAt.msecsTo(state.utc)) + 30s;
    std::erase_if(doubts, [watched](const ActivityDoubt &each) {
        return each.reading->streak.count() == 0 && each.reading->workedAt < watched;
    });
    return doubts;
}

std::optional<TimePoint> slowTestPostOf(const ClusterState &state)
{
    std::optional<TimePoint> last;
    bool isSlow = false;
    for (std::size_t i = 0; state.file->canary && i < state.targets.size(); ++i) {
        const TargetFacts &facts = state.targets[i]->facts;
        if (const auto post = facts.outcomes.find(CanaryPost); post != facts.outcomes.end() && post->second.at > last)
            std::tie(last, isSlow) = std::tuple(post->second.at, facts.lateRuns.contains(CanaryPost));
    }
    return isSlow ? last : std::nullopt;
}

bool isInDoubt(const ClusterState &state)
{
    return state.plannedWork.isEmpty() && std::ranges::any_of(doubtsOf(state), &ActivityDoubt::isClear);
}

QString doubtClause(const ClusterState &state, const Phrases &phrases)
{
    if (!isInDoubt(state))
        return {};
    const WayReading &reading = *doubtsOf(state).front().reading;
    return phrases.say(
        {reading.streak.count() > 0
             ? QT_TRANSLATE_NOOP("Wording", "“{activity}” may not work: the last attempt failed")
             : QT_TRANSLATE_NOOP("Wording", "“{activity}” may not work: its usual requests have stopped")},
        {{"activity", phrases.text({reading.way->activity->title.constData()})}});
}

bool showsChange(const Fact &fact, const TargetFacts &before)
{
    if (const auto *identity = std::get_if<IdentityFact>(&fact); identity && before.identity) {
        const QString &was = before.identity->value.clientConfigHash;
        return !was.isEmpty() && !identity->clientConfigHash.isEmpty() && was != identity->clientConfigHash;
    }
    if (const auto *config = std::get_if<ConfigFact>(&fact); config && before.config)
        return config->digests != before.config->value.digests;
    const auto running = [](const PluginsFact &all) {
        constexpr int Running = 2;
        QSet<QString> names;
        for (const PluginState &each : all.plugins) {
            if (each.state == Running)
                names << each.id + each.version;
        }
        return names;
    };
    const auto *plugins = std::get_if<PluginsFact>(&fact);
    return plugins && before.plugins && *plugins != before.plugins->value &&
           running(*plugins) != running(before.plugins->value);
}

} // namespace rollcall
