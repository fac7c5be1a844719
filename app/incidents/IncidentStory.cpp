// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/IncidentStory.h"
#include "diagnosis/ProblemFaults.h"
#include "diagnosis/Report.h"
#include "diagnosis/UserImpact.h"
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// How many checks found something, how many activities suffer, and how many checks ruled something out.
std::array<qsizetype, 3> yieldOf(const ProblemSummary &problem)
{
    const std::vector<ProblemCheck> &checks = problem.checks;
    return {std::ranges::count(checks, ProblemCheck::Result::Found, &ProblemCheck::result), problem.activities->size(),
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
    for (const QJsonValue old : before) {
        const auto same =
            std::find_if(now.begin(), now.end(), [&old](const QJsonValue &each) { return each[u"id"] == old[u"id"]; });
        if (same == now.end())
            now.append(old);
        else if (harm(old) >= harm(*same))
            *same = old;
    }
    return now;
}

qint64 quotedIn(const ProblemSummary &problem)
{
    return problem.quotes.empty() ? 0 : problem.quotes.front().count;
}

/// Whether a stored problem blames more nodes than before.
bool hasSpread(const ProblemSummary &from, const ProblemSummary &to)
{
    // A part that fails for all names no node.
    const bool wasOfAll = from.nodes.isEmpty() && !from.part.isEmpty() && from.part == to.part;
    return !from.isEmpty() && !wasOfAll && to.nodes.size() > from.nodes.size();
}

} // namespace

bool updateStory(Incident &incident, const ClusterState &state, const Problem &problem, UserImpact impact)
{
    const ProblemSummary before = incident.problem;
    const ProblemSummary now = ProblemSummary::of(*state.file, problem, storyOf(state, problem));
    const bool namesOtherPart = before.part != now.part && problem.part;
    const bool isOfOtherCause =
        before.code != now.code || bool(before.likelyChange) != bool(now.likelyChange) || namesOtherPart;
    const bool isNarrowed = problem.part && before.nodes.isEmpty() && !now.nodes.isEmpty();
    const bool isAsFull = yieldOf(now) >= yieldOf(before) && !hasSpread(now, before) && !isNarrowed;
    const bool tellsAsMuch = (isAsFull && before.part == now.part) || hasSpread(before, now);
    if (problem.cause().code == incident.code && (isOfOtherCause || tellsAsMuch)) {
        constexpr std::ptrdiff_t MostChanges = 60;
        incident.problem = now;
        incident.changes.assign(problem.changes.end() - std::min(MostChanges, std::ssize(problem.changes)),
                                problem.changes.end());
    }
    // The logs move on, so the fullest quotes stay.
    const bool isOfOtherPart = !incident.problem.part.isEmpty() && incident.problem.part != now.part;
    const bool keepsQuotes =
        isOfOtherPart || (quotedIn(before) > quotedIn(now) && before.code == incident.problem.code);
    if (!incident.problem.isEmpty())
        incident.problem.quotes = (keepsQuotes ? before : now).quotes;
    UserImpact worst = before.impact.value_or(UserImpact());
    const UserImpact::Level level = worst.level;
    if (impact.isFelt()) {
        worst.activities = impact.activities = worstActivities(worst.activities, impact.activities);
        if (std::tie(impact.level, impact.failedShare) > std::tie(worst.level, worst.failedShare))
            worst = std::move(impact);
    }
    if (worst.isFelt())
        incident.problem.setImpact(worst);
    const bool hasMoreEvidence =
        yieldOf(incident.problem) > yieldOf(before) || (quotedIn(before) == 0 && quotedIn(incident.problem) > 0);
    return hasMoreEvidence || worst.level > level || hasSpread(before, now);
}

UserImpact::Level worstLevelOf(const Incident &incident)
{
    return incident.problem.impact ? incident.problem.impact->level : UserImpact::Level::Unknown;
}

const Problem *problemOf(const Incident &incident, const ClusterFile &file, const Diagnosis &diagnosis)
{
    const QSet<QString> own = kinOf(incident.causes());
    const auto found = std::ranges::find_if(
        diagnosis.problems, [&](const Problem &each) { return own.intersects(kinOf(causesOf(file, each))); });
    return incident.isOpen() && found != diagnosis.problems.end() ? &*found : nullptr;
}

} // namespace rollcall
