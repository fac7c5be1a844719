// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/incidents/IncidentStory.h"
#include "diagnosis/Report.h"
#include "diagnosis/UserImpact.h"
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// How many checks found something, how many activities suffer, and how many checks ruled something out.
std::array<qsizetype, 3> yieldOf(const QJsonObject &problem)
{
    const std::vector<ProblemCheck> checks = storyFrom(problem).evidence;
    return {std::ranges::count(checks, ProblemCheck::Result::Found, &ProblemCheck::result),
            problem["activities"_L1].toArray().size(),
            std::ranges::count(checks, ProblemCheck::Result::RuledOut, &ProblemCheck::result)};
}

/// Activities begin to suffer at different moments, so each keeps its own worst row.
QJsonArray worstActivities(const QJsonArray &before, QJsonArray now)
{
    const auto harm = [](const QJsonValue &row) {
        return row[u"state"] == "failing"_L1 ? std::pair(2, row[u"failedShare"].toDouble())
               : row[u"state"] == "slow"_L1  ? std::pair(1, row[u"meanMs"].toDouble())
                                             : std::pair(0, row[u"failedShare"].toDouble(-1));
    };
    for (qsizetype i = 0; i < std::min(before.size(), now.size()); ++i) {
        if (before.at(i)[u"id"] == now.at(i)[u"id"] && harm(before.at(i)) >= harm(now.at(i)))
            now[i] = before.at(i);
    }
    return now;
}

} // namespace

bool hasSpread(const QJsonObject &from, const QJsonObject &to)
{
    return !from.isEmpty() && to.value("nodes"_L1).toArray().size() > from.value("nodes"_L1).toArray().size();
}

bool updateStory(Incident &incident, const ClusterState &state, const Problem &problem)
{
    const QJsonObject before = incident.problem;
    const QJsonObject now = toJson(*state.file, problem, storyOf(state, problem));
    if ((yieldOf(now) >= yieldOf(before) && !hasSpread(now, before)) || hasSpread(before, now)) {
        constexpr std::ptrdiff_t MostChanges = 60;
        incident.problem = now;
        incident.changes.assign(problem.changes.end() - std::min(MostChanges, std::ssize(problem.changes)),
                                problem.changes.end());
    }
    UserImpact worst = userImpactFrom(before.value("impact"_L1).toObject());
    const UserImpact::Level level = worst.level;
    // With several problems, what users feel is put down to the worst.
    if (UserImpact impact = diagnosisOf(state)->problems.front().id == problem.id ? userImpactOf(state) : UserImpact();
        impact.isFelt()) {
        worst.activities = impact.activities = worstActivities(worst.activities, impact.activities);
        if (std::tie(impact.level, impact.failedShare) > std::tie(worst.level, worst.failedShare))
            worst = std::move(impact);
    }
    if (worst.isFelt())
        incident.problem.insert("impact"_L1, toJson(worst));
    return yieldOf(incident.problem) > yieldOf(before) || worst.level > level || hasSpread(before, now);
}

const Problem *problemOf(const Incident &incident, const ClusterFile &file, const Diagnosis &diagnosis)
{
    const auto isNamed = [&](TargetId id) { return incident.targets.contains(file.targetName(id)); };
    const auto isIts = [&](const Finding &root) {
        return root.code == incident.code && (root.targets.empty() || std::ranges::any_of(root.targets, isNamed)) &&
               subjectOf(root) == subjectOf(incident.evidence);
    };
    const auto found = std::ranges::find_if(
        diagnosis.problems, [&](const Problem &problem) { return std::ranges::any_of(problem.roots, isIts); });
    return incident.isOpen() && found != diagnosis.problems.end() ? &*found : nullptr;
}

} // namespace rollcall
