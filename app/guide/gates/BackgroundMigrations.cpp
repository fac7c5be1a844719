// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/BackgroundMigrations.h"

#include "guide/gates/Judging.h"

namespace rollcall {

using namespace Qt::StringLiterals;

/// A migration stays unfinished until a later answer says otherwise.
static BackgroundMigrationsFact backgroundMigrationsOf(const ClusterState &state)
{
    BackgroundMigrationsFact all;
    std::vector<const Known<BackgroundMigrationsFact> *> lists;
    for (const TargetStatePtr &target : state.targets) {
        for (const auto &[probe, list] : target->facts.backgroundMigrations) {
            lists.push_back(&list);
            all.isComplete = all.isComplete || (list.isCurrent && list.value.isComplete);
        }
    }
    for (const auto *list : lists) {
        if (!list->isCurrent && all.isComplete)
            continue;
        all.running += list->value.running;
        all.stuck += list->value.stuck;
    }
    all.running.removeDuplicates();
    all.stuck.removeDuplicates();
    return all;
}

bool gates::awaitsBackgroundMigrations(const Judging &judging, const TargetState &target)
{
    // Right after a start of Rollcall, it is not known yet who lists them.
    if (target.settings.isNode() &&
        judging.state.at - target.facts.reachability.answersSince < target.settings.timeout &&
        target.facts.backgroundMigrations.empty())
        return target.facts.reachability.isLive();
    return std::ranges::any_of(target.facts.backgroundMigrations, [&](const auto &list) {
        const auto last = target.facts.outcomes.find(list.first);
        return last != target.facts.outcomes.end() && last->second.at <= judging.context.since;
    });
}

GateResult gates::backgroundMigrations(const Judging &judging)
{
    const auto isAwaited = [&judging](const TargetStatePtr &target) {
        return awaitsBackgroundMigrations(judging, *target);
    };
    if (std::ranges::any_of(judging.state.targets, isAwaited))
        return result(GateResult::Verdict::Unknown,
                      QT_TRANSLATE_NOOP("Wording", "The background migrations are being read."));
    return judgeBackgroundMigrations(judging.state);
}

GateResult judgeBackgroundMigrations(const ClusterState &state)
{
    using gates::result;
    using enum GateResult::Verdict;
    const BackgroundMigrationsFact seen = backgroundMigrationsOf(state);
    if (!seen.stuck.isEmpty())
        return result(NotYet,
                      QT_TRANSLATE_NOOP("Wording",
                                        "The background migration {name} has failed or is paused, so waiting does not "
                                        "help. Retry or resume it under Admin > Monitoring > Background migrations."),
                      {{u"name"_s, seen.stuck.front()}});
    if (!seen.running.isEmpty())
        return result(
            NotYet,
            QT_TRANSLATE_NOOP(
                "Wording",
                "Background migrations still running: {count}, such as {name}. They need Sidekiq, and can take days."),
            {{u"count"_s, seen.running.size()}, {u"name"_s, seen.running.front()}});

    if (seen.isComplete)
        return result(Holds, QT_TRANSLATE_NOOP("Wording", "The database lists no unfinished background migration."));
    return result(Unknown,
                  QT_TRANSLATE_NOOP("Wording",
                                    "Rollcall cannot see whether all background migrations are finished. That needs "
                                    "SELECT on batched_background_migrations, and no separate database for CI."),
                  {}, {}, true);
}

} // namespace rollcall
