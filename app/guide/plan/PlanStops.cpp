// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PackageFacts.h"
#include "guide/plan/PlanBuilder.h"
#include "guide/plan/UpgradeRules.h"

#include <algorithm>

// The way of a product that has to stop at certain releases (GitLab).

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto RollingSource = "doc/update/zero_downtime.md"_L1;
constexpr auto StopSource = "doc/update/upgrade_paths.md"_L1;

Version lineOf(const Version &version)
{
    return {version.major, version.minor, 0};
}

Version releaseAfter(const std::vector<Version> &lastMinors, const Version &minor)
{
    const bool hasNext = std::any_of(lastMinors.begin(), lastMinors.end(), [&minor](const Version &last) {
        return last.major == minor.major && minor.minor < last.minor;
    });
    return hasNext ? Version{minor.major, minor.minor + 1, 0} : Version{minor.major + 1, 0, 0};
}

} // namespace

PlanStage PlanBuilder::stageAt(const Version &minor) const
{
    const Release *line = m_data.release(minor);
    return {line ? line->latest : minor, line != nullptr, m_data.mayLackPatches(minor, m_input.today)};
}

void PlanBuilder::planByStops()
{
    const Version from = m_running.back();
    if (!m_running.front().isSameRelease(from))
        m_plan.path.push_back({from}); // first all nodes to the newest version that runs
    if (m_isMixed)
        planEveryMinor(lineOf(from));
    else
        planRequiredStops(lineOf(from));
    if (m_plan.path.empty() || m_plan.path.back().version != m_input.to)
        m_plan.path.push_back({m_input.to});
    Version before = m_running.front();
    for (const PlanStage &stage : m_plan.path) {
        const UpgradeStep step{std::exchange(before, stage.version), stage.version, m_isMixed};
        for (const Obstacle &obstacle : obstaclesOf(m_data, step, m_input.facts)) {
            if (!obstacle.rule)
                continue;
            PlanReason reason = reasonOf(m_data, step, obstacle);
            if (const QStringList keys = keysBehind(obstacle.rule->condition, m_input.facts); !keys.isEmpty())
                reason.values.insert(u"found"_s, keys.join(u"; "_s));
            add(std::move(reason));
        }
    }
}

bool PlanBuilder::isBroughtByPackage(const QString &software, const Version &release) const
{
    if (software == "Redis"_L1)
        return m_input.facts.value(u"redis"_s) == u"local";
    // A rolling upgrade keeps the package from converting the data.
    return !m_isMixed && std::ranges::any_of(m_plan.notes, [&release](const PlanNote &row) {
        return row.note.sets == "upgradesPostgres"_L1 && !row.isAsked && row.part != PlanNote::Part::NotConcerned &&
               row.stage.version.major + 1 == release.major;
    });
}

void PlanBuilder::planEveryMinor(const Version &from)
{
    // A version can be any number that a server makes up: this bounds the way from there.
    constexpr std::size_t MostStages = 500;
    const Version to = lineOf(m_input.to);
    const std::size_t first = m_plan.path.size();
    Version next = releaseAfter(m_data.lastMinors, from);
    for (; next < to && m_plan.path.size() < MostStages; next = releaseAfter(m_data.lastMinors, next))
        m_plan.path.push_back(stageAt(next));
    if (m_plan.path.size() > first)
        add(Kind::RollingDistance, Weight::Refusal,
            {{u"from"_s, m_running.front().toString()}, {u"to"_s, m_input.to.toString()}}, RollingSource);
}

void PlanBuilder::planRequiredStops(const Version &from)
{
    QStringList required;
    for (const RequiredStop &stop : m_data.stops) {
        const Relevance relevance = relevanceOf(stop.condition, m_input.facts);
        if (stop.minor <= from || lineOf(m_input.to) <= stop.minor || relevance == Relevance::None)
            continue;
        const PlanStage stage = stageAt(stop.minor);
        m_plan.path.push_back(stage);
        if (relevance == Relevance::Applies)
            required.append(stage.advised());
        else
            add(Kind::PossibleStop, Weight::Warning,
                {{u"stop"_s, stage.advised()}, {u"condition"_s, stop.condition.text}}, stop.source);
    }
    if (!required.isEmpty())
        add(Kind::RequiredStop, Weight::Refusal,
            {{u"stops"_s, required.join(u", "_s)}, {u"to"_s, m_input.to.toString()}}, StopSource);
}

} // namespace rollcall
