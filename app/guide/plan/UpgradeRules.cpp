// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/UpgradeRules.h"

#include <algorithm>
#include <set>
#include <span>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto MixSource = "high-availability-cluster-based-deployment.rst, Upgrade guide"_L1;
constexpr auto MixSources =
    "high-availability-cluster-based-deployment.rst, Upgrade guide; important-upgrade-notes.rst, v11.7"_L1;
constexpr auto ExtendedSource = "prepare-to-upgrade-mattermost.rst, Upgrade best practices"_L1;

Version lineOf(const Version &version)
{
    return {version.major, version.minor, 0};
}

/// The releases strictly between the two.
std::span<const Release> releasesBetween(const UpgradeData &data, const Version &from, const Version &to)
{
    const auto isBelow = [](const Release &release, const Version &minor) { return release.minor < minor; };
    const auto isAbove = [](const Version &minor, const Release &release) { return minor < release.minor; };
    const auto first = std::upper_bound(data.releases.begin(), data.releases.end(), lineOf(from), isAbove);
    return {first, std::lower_bound(first, data.releases.end(), lineOf(to), isBelow)};
}

/// The extended ones among them, ascending.
std::vector<Version> extendedBetween(const UpgradeData &data, const Version &from, const Version &to)
{
    std::vector<Version> extended;
    for (const Release &release : releasesBetween(data, from, to)) {
        if (release.isExtended)
            extended.push_back(release.minor);
    }
    return extended;
}

/// Whether a release lies between the two. Beyond the table the numbers tell.
bool hasBetween(const UpgradeData &data, const Version &from, const Version &to)
{
    const auto isBetween = [&](const Version &minor) { return lineOf(from) < minor && minor < lineOf(to); };
    if (!releasesBetween(data, from, to).empty() || std::any_of(data.upcoming.begin(), data.upcoming.end(), isBetween))
        return true;
    if (from.major != to.major)
        return to.major - from.major > 1 || to.minor > 0;
    const auto cancelled = std::count_if(data.cancelled.begin(), data.cancelled.end(), isBetween);
    return to.minor - from.minor - 1 > cancelled;
}

bool isExtended(const UpgradeData &data, const Version &version)
{
    const Release *release = data.release(version);
    return release && release->isExtended;
}

/// Says of many steps whether they are refused; what does not depend on the step is found out once.
class StepFilter
{
public:
    StepFilter(const UpgradeData &data, bool isMixed, const ClusterFacts &facts) : m_data(data), m_isMixed(isMixed)
    {
        for (const UpgradeRule &rule : data.rules) {
            if (rule.isRefusal && (isMixed || !rule.isRollingOnly) &&
                relevanceOf(rule.condition, facts) == Relevance::Applies)
                m_refusing.push_back(&rule);
        }
    }
    bool isRefused(const Version &from, const Version &to) const
    {
        return (m_isMixed && mixOf(m_data, from, to) == Mix::TooFar) ||
               std::any_of(m_refusing.begin(), m_refusing.end(), [&](const UpgradeRule *rule) {
                   return contains(rule->from, from) && contains(rule->to, to);
               });
    }
    /// How many extended releases a stage passes, seen from all that runs before it. Absent: it is refused.
    std::optional<std::size_t> passedBy(const std::vector<Version> &running, const Version &to) const
    {
        std::size_t passed = 0;
        for (const Version &from : running) {
            if (from == to)
                continue;
            if (to < from || isRefused(from, to))
                return {};
            passed = std::max(passed, extendedBetween(m_data, from, to).size());
        }
        return passed;
    }

private:
    const UpgradeData &m_data;
    bool m_isMixed;
    std::vector<const UpgradeRule *> m_refusing;
};

} // namespace

Mix mixOf(const UpgradeData &data, const Version &a, const Version &b)
{
    const auto &[from, to] = std::minmax(a, b);
    if (from.isSameRelease(to))
        return Mix::SameRelease;
    if (!hasBetween(data, from, to))
        return from.major == to.major ? Mix::Neighbours : Mix::AcrossMajors;
    if (isExtended(data, from) && isExtended(data, to) && extendedBetween(data, from, to).empty())
        return Mix::ExtendedReleases;
    return Mix::TooFar;
}

std::vector<Obstacle> obstaclesOf(const UpgradeData &data, const UpgradeStep &step, const ClusterFacts &facts)
{
    using Kind = PlanReason::Kind;
    using Weight = PlanReason::Weight;
    std::vector<Obstacle> obstacles;
    for (const UpgradeRule &rule : data.rules) {
        if ((rule.isRollingOnly && !step.isMixed) || !contains(rule.from, step.from) || !contains(rule.to, step.to))
            continue;
        const Relevance relevance = relevanceOf(rule.condition, facts);
        if (relevance == Relevance::None)
            continue;
        const bool isAsked = relevance == Relevance::Asked;
        obstacles.push_back(
            {Kind::Rule, rule.isRefusal && !isAsked ? Weight::Refusal : Weight::Warning, &rule, isAsked});
    }
    if (step.isMixed) {
        switch (mixOf(data, step.from, step.to)) {
        case Mix::SameRelease:
        case Mix::Neighbours:
            break;
        case Mix::AcrossMajors:
            obstacles.push_back({Kind::AcrossMajors, Weight::Warning});
            break;
        case Mix::ExtendedReleases:
            obstacles.push_back({Kind::ExtendedTogether, Weight::Warning});
            break;
        case Mix::TooFar:
            obstacles.push_back({Kind::RollingDistance, Weight::Refusal});
            break;
        }
    }
    if (!extendedBetween(data, step.from, step.to).empty())
        obstacles.push_back({Kind::PassesExtended, Weight::Warning});
    return obstacles;
}

PlanReason reasonOf(const UpgradeData &data, const UpgradeStep &step, const Obstacle &obstacle)
{
    PlanReason reason{obstacle.kind, obstacle.weight};
    reason.values = {{u"from"_s, step.from.toString()}, {u"to"_s, step.to.toString()}};
    if (obstacle.rule) {
        reason.id = obstacle.rule->id;
        reason.source = obstacle.rule->source;
        reason.values.insert(u"title"_s, obstacle.rule->title);
        reason.values.insert(u"why"_s, obstacle.rule->why);
        reason.values.insert(u"remedy"_s, obstacle.rule->remedy);
        if (obstacle.isAsked)
            reason.values.insert(u"condition"_s, obstacle.rule->condition.text);
    } else if (obstacle.kind == PlanReason::Kind::PassesExtended) {
        QStringList passed;
        for (const Version &minor : extendedBetween(data, step.from, step.to))
            passed.append(minor.release());
        reason.values.insert(u"extended"_s, passed.join(u", "_s));
        reason.source = ExtendedSource;
    } else {
        reason.source = obstacle.kind == PlanReason::Kind::ExtendedTogether ? MixSources : MixSource;
    }
    return reason;
}

std::vector<Version> pathTo(const UpgradeData &data, const std::vector<Version> &running, const Version &to,
                            bool isMixed, const ClusterFacts &facts)
{
    struct Stage
    {
        std::vector<Version> versions;                 ///< what runs there: at the start there may be several
        std::pair<std::size_t, std::size_t> cost = {}; ///< extended releases passed, stages
        std::size_t before = 0;
    };
    const StepFilter filter(data, isMixed, facts);
    if (filter.passedBy(running, to) == std::size_t(0))
        return {to};
    std::vector<Stage> stages{{running}};
    std::vector<Version> candidates;
    for (const Release &release : data.releases) {
        if (running.front() < release.latest && release.latest < to)
            candidates.push_back(release.latest);
    }
    // Beyond the table, the announced releases and plain numbering give the stages.
    std::set<Version> later(data.upcoming.begin(), data.upcoming.end());
    for (int minor = 0; minor < std::min(to.minor, 30); ++minor)
        later.insert({to.major, minor, 0});
    for (const Version &minor : later) {
        if (!data.releases.empty() && data.releases.back().minor < minor && running.front() < minor &&
            minor < lineOf(to) && std::ranges::count(data.cancelled, minor) == 0)
            candidates.push_back(minor);
    }
    candidates.push_back(to);
    // Every step goes up, so that the best way to a version is known before it is left.
    for (const Version &candidate : candidates) {
        std::optional<Stage> best;
        for (std::size_t i = 0; i < stages.size(); ++i) {
            const auto passed = filter.passedBy(stages[i].versions, candidate);
            if (!passed)
                continue;
            const std::pair cost{stages[i].cost.first + *passed, stages[i].cost.second + 1};
            if (!best || cost <= best->cost) // of equal ways the one over later releases
                best = Stage{{candidate}, cost, i};
        }
        if (best)
            stages.push_back(*best);
    }
    if (stages.size() == 1 || stages.back().versions.front() != to)
        return {};
    std::vector<Version> path;
    for (std::size_t i = stages.size() - 1; i > 0; i = stages[i].before)
        path.push_back(stages[i].versions.front());
    std::reverse(path.begin(), path.end());
    return path;
}

} // namespace rollcall
