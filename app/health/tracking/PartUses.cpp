// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/PartUses.h"

#include "health/tracking/UserTraffic.h"

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {

namespace {

/// A success after failures moves `failingSince` too, so that it tells when the node recovered.
bool addUses(PartUse &use, double worked, double failed, TimePoint at)
{
    const double before = use.failures;
    use.failures = worked > 0 ? 0 : before + failed;
    if (worked > 0)
        use.workedAt = at;
    if (failed > 0)
        use.failedAt = at;
    if ((before > 0) != (use.failures > 0))
        use.failingSince = at;
    return use.failures != before;
}

/// Then the failures that the node counts may be those of something that the part needs.
bool failsAtLarge(const PartKind &part, const TargetFacts &facts)
{
    const HealthFact *health = current(facts.deepHealth);
    const auto isLacking = [&part](const Component &each) { return !each.ok && part.needs.contains(each.name); };
    return (health && std::ranges::any_of(health->components, isLacking)) ||
           (!part.needs.isEmpty() && facts.traffic && facts.traffic->isHigh() && facts.traffic->failing().size() > 2);
}

bool hasJobSince(const PartKind &part, const TargetFacts &node, QStringView status, const Outcome *test)
{
    return std::ranges::any_of(node.jobs, [&](const auto &each) {
        const JobFact &job = each.second.value;
        return part.jobs.contains(job.type) && job.status == status &&
               (!test || job.active > test->utc.toMSecsSinceEpoch());
    });
}

bool hintsAtFault(const PartKind &part, const TargetFacts &node, LiveNodes all, const Outcome *test)
{
    const auto isNew = [test](TimePoint at) { return !test || at > test->at; };
    if (hasJobSince(part, node, u"error", test))
        return true;
    if (failuresOf(part, node, all) == 0 || !isNew(node.parts[part.id].failingSince))
        return !test && std::ranges::any_of(node.expectations, [&part](const auto &each) {
            return each.second.value.level != ExpectationFact::Level::Holds &&
                   part.probes.contains(each.second.value.name);
        });
    double failures = 0;
    for (const TargetFacts *each : all)
        failures += failuresOf(part, *each, all);
    return failures >= FailuresInARow;
}

} // namespace

bool notePartUses(TargetFacts &facts, const Observation &observation)
{
    const TimePoint at = observation.outcome.at;
    bool isNews = false;
    for (const Fact &fact : observation.facts) {
        if (const auto *test = std::get_if<ComponentsFact>(&fact); test && observation.spec->id.startsWith(u"test."))
            addUses(facts.parts[observation.spec->id],
                    double(std::ranges::count(test->components, true, &Component::ok)), 1, at);
        const auto *metrics = std::get_if<MetricsFact>(&fact);
        if (!metrics)
            continue;
        for (const auto &[id, now] : metrics->parts.asKeyValueRange()) {
            const bool isFirst = !facts.parts.contains(id);
            PartUse &use = facts.parts[id];
            UserRequests before = std::exchange(use.counters, now);
            if (now.count < before.count || now.failed < before.failed) // a restart
                before = {};
            const double failed = now.failed - before.failed;
            const double worked = now.count - before.count - failed;
            // Totals with both do not tell which came last.
            if (partNamed(id) && (!isFirst || worked == 0 || failed == 0))
                isNews = addUses(use, worked, failsAtLarge(*partNamed(id), facts) ? 0 : failed, at) || isNews;
        }
    }
    return isNews;
}

double failuresOf(const PartKind &part, const TargetFacts &node, LiveNodes all)
{
    const PartUse own = node.parts[part.id];
    const auto hasRecovered = [&](const TargetFacts *other) {
        const PartUse use = other->parts[part.id];
        return use.failures == 0 && use.failingSince > own.failedAt;
    };
    return own.failures == 0 || std::ranges::any_of(all, hasRecovered) ? 0 : own.failures;
}

const ConfigFact *newestSettings(LiveNodes nodes)
{
    const Known<ConfigFact> *newest = nullptr;
    for (const TargetFacts *node : nodes) {
        if (node->config && (!newest || node->config->at > newest->at))
            newest = &*node->config;
    }
    return newest ? &newest->value : nullptr;
}

const Component *failedTestOf(const PartKind &part, const TargetFacts &node)
{
    const auto test =
        part.test.isEmpty() || node.components.empty() ? node.components.end() : node.components.find(part.testProbe());
    if (test == node.components.end() || test->second.value.components.empty())
        return nullptr;
    const Component &result = test->second.value.components.front();
    return result.ok ? nullptr : &result;
}

bool isTestDue(const PartKind &part, const TargetFacts &node, const std::vector<const TargetFacts *> &targets,
               TimePoint now)
{
    if (!node.reachability.isLive() || (node.parts[part.id].failures == 0 && node.jobs.empty() &&
                                        node.expectations.empty() && !failedTestOf(part, node)))
        return false;
    std::vector<const TargetFacts *> all;
    std::ranges::copy_if(targets, std::back_inserter(all),
                         [](const TargetFacts *each) { return each && each->reachability.isLive(); });
    const QString probe = part.testProbe();
    const Outcome *last = nullptr;
    for (const TargetFacts *each : all) {
        if (each != &node && failedTestOf(part, *each))
            return false;
        if (const auto run = each->outcomes.find(probe);
            run != each->outcomes.end() && (!last || run->second.at > last->at))
            last = &run->second;
    }
    if (part.settingsIn(newestSettings(all)).isEmpty() || failsAtLarge(part, node))
        return false;
    if (last && failedTestOf(part, node)) {
        // Users who do not need the part succeed all along, so each test in vain makes the pause longer.
        const int tests = int(std::min(node.parts[probe].failures, 4.0));
        return now - last->at >= 8s * (1 << (2 * tests)) && std::ranges::any_of(all, [&](const TargetFacts *each) {
                   const PartUse use = each->parts[part.id];
                   return (use.workedAt > last->at && failuresOf(part, node, all) == 0) ||
                          hasJobSince(part, *each, u"success", last);
               });
    }
    const auto first =
        std::ranges::find_if(all, [&](const TargetFacts *each) { return hintsAtFault(part, *each, all, last); });
    return first != all.end() && *first == &node && (!last || now - last->at >= 5min);
}

} // namespace rollcall
