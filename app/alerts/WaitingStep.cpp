// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/WaitingStep.h"
#include "diagnosis/ProblemSummary.h"
#include "diagnosis/Report.h"
#include "guide/rollout/Expectations.h"
#include "guide/rollout/Journal.h"
#include "guide/rollout/OngoingWork.h"
#include "guide/soak/Hold.h"
#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

QJsonObject waitingStepOf(const RolloutState &rollout, const ClusterFile &file, const QDateTime &now)
{
    const ProcedureStep *step = rollout.current();
    if (!step || rollout.isOver() || rollout.isPaused || soak::holdOf(rollout))
        return {};
    const QDateTime since = rollout.times[rollout.step].enteredAt;
    const Milliseconds limit =
        std::max<Milliseconds>(stallLimitOf(rollout, file), std::chrono::minutes(2)) +
        (step->isSoak ? std::max<Milliseconds>(rollout.soak, std::chrono::minutes(2)) : Milliseconds(0));
    if (since.msecsTo(now) < limit.count())
        return {};
    ProblemStory story;
    story.headline = asHeadline(u"The guide is waiting at “%1”"_s.arg(step->title.english()));
    for (const Gate &gate : rollout.phase == RolloutPhase::Entering ? step->entry : step->exit) {
        const auto last = rollout.gates.find(gate.id);
        if (last != rollout.gates.end() && !rollout.isPassed(gate) && !last->second.evidence.isEmpty())
            story.evidence.push_back({ProblemCheck::Result::Found, last->second.evidence.english()});
    }
    story.advice.emplace_back().text =
        u"Open the guide to see what “%1” needs to continue."_s.arg(rollout.plan->title.english());
    Problem problem;
    problem.id = u"guide-%1-%2"_s.arg(rollout.startedAt.toSecsSinceEpoch()).arg(step->id);
    problem.since = since;
    problem.roots.emplace_back();
    QJsonObject json = toJson(ProblemSummary::of(file, problem, story));
    json.insert(u"code"_s, u"guide.waiting"_s);
    json.insert(u"findings"_s, QJsonArray());
    json.insert(u"nodes"_s, QJsonArray::fromStringList(step->nodes));
    return json;
}

QJsonObject waitingStepOf(const ClusterFile &file, const QDateTime &now)
{
    for (const OngoingWork::Author &author : OngoingWork::authors(file)) {
        const Result<std::vector<QJsonObject>> entries = Journal::read(author.journal);
        const Result<RolloutState> rollout = entries ? rolloutFrom(entries.value()) : entries.error();
        if (!rollout)
            continue;
        // A run that has stopped has an alert of its own, and a dump or a download takes as long as it takes.
        const RolloutState &state = rollout.value();
        const bool isBusy = author.isRunning && state.current() && state.openRun() && state.current()->worked.isEmpty();
        return isBusy || author.work.stop ? QJsonObject() : waitingStepOf(state, file, now);
    }
    return {};
}

} // namespace rollcall
