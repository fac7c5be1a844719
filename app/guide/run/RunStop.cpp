// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/RunStop.h"

#include "cluster/RuleSettings.h"
#include "guide/rollout/Expectations.h"
#include "guide/rollout/MigrationProgress.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/RunProofs.h"
#include "guide/rollout/Standing.h"
#include "guide/soak/Aside.h"
#include "guide/soak/Hold.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using StopKind = RunStop::Kind;
using Verdict = GateResult::Verdict;

namespace {

QString kindWordOf(const ProcedurePlan &plan)
{
    return plan.kind().isUpgrade() ? u"upgrade"_s : plan.procedure;
}

QString endOf(const QString &output)
{
    constexpr int Lines = 20;
    const QStringList lines = output.split(u'\n', Qt::SkipEmptyParts);
    return lines.mid(std::max<qsizetype>(0, lines.size() - Lines)).join(u'\n');
}

/// The nodes that the step has started, and that do not answer.
QStringList silentNodes(const Rollout &rollout)
{
    const RolloutState &state = rollout.state();
    QStringList silent;
    for (const GateStatus &each : rollout.gates()) {
        if (each.isEntry || each.gate.kind != GateKind::Healthy || !rollout.awaits(each))
            continue;
        for (const TargetStatePtr &target : rollout.cluster()->targets) {
            const QString &name = target->settings.name;
            if (each.gate.nodes.contains(name) && state.current()->worked.contains(name) &&
                !target->facts.reachability.isLive())
                silent << name;
        }
    }
    return silent;
}

/// A cause is named once the log shows one. The host's word alone may only mean that the server is still starting.
std::optional<RunStop> failedStart(const Rollout &rollout, bool isOverdue, const Wording &wording)
{
    const RolloutState &state = rollout.state();
    const QStringList silent = silentNodes(rollout);
    if (silent.isEmpty())
        return std::nullopt;
    const std::optional<StepAdvice> failure = failureOf(silent, state, *rollout.cluster(), wording);
    if (failure && failure->headline.text != u"{cause}")
        return RunStop{StopKind::NoStart, *failure, silent};
    if (!isOverdue)
        return std::nullopt;
    const bool mayMigrate =
        !state.plan->isRollback() && migrationOf(rollout) && migrationLockOf(*rollout.cluster()).isHeld.value_or(true);
    StepAdvice advice = stallOf(rollout, rollout.cluster()->utc, wording).value_or(StepAdvice());
    advice.headline = guideText(QT_TRANSLATE_NOOP("Wording", "There is still no answer from {nodes}."),
                                {{u"nodes"_s, namesValue(silent)}});
    return RunStop{mayMigrate ? StopKind::Slow : StopKind::NoStart, advice, silent};
}

std::optional<RunStop> slowCommand(const Rollout &rollout, bool isOverdue, const QString &trouble)
{
    const ProcedureStep &step = *rollout.state().current();
    const CommandRun &open = *rollout.state().openRun();
    const ClusterState &cluster = *rollout.cluster();
    const Milliseconds longest = cluster.file->rules->upgradeLimit;
    const bool isLong = Milliseconds(open.startedAt.msecsTo(cluster.utc)) > longest;
    // Until then, a dump or a download takes as long as it takes.
    if (!isLong && (!isOverdue || (step.worked.isEmpty() && step.drained.isEmpty() && trouble.isEmpty())))
        return std::nullopt;
    StepAdvice advice{
        isLong ? guideText(QT_TRANSLATE_NOOP("Wording", "A command on {host} has been running for more than {time}."),
                           {{u"host"_s, open.login}, {u"time"_s, durationValue(longest)}})
               : outcomeText(open)};
    if (!trouble.isEmpty())
        advice.details.push_back(guideText("{cause}", {{u"cause"_s, trouble}}));
    return RunStop{StopKind::Slow, advice, {}, endOf(open.output)};
}

/// Waiting does not help if a node answers after the step has stopped it.
std::optional<RunStop> undoneStop(const Rollout &rollout)
{
    for (const GateStatus &each : rollout.gates()) {
        if (!each.isEntry && each.gate.kind == GateKind::Stopped && rollout.awaits(each) &&
            each.result.evidence.values.contains(u"afterStop"))
            return RunStop{StopKind::Stalled,
                           {each.result.evidence,
                            {guideText(QT_TRANSLATE_NOOP("Wording", "Something started it again, or install.service in "
                                                                    "the cluster file names another service."))}},
                           each.gate.nodes};
    }
    return std::nullopt;
}

} // namespace

std::optional<RunStop> failureOfRuns(const Rollout &rollout, std::size_t accepted)
{
    const RolloutState &state = rollout.state();
    if (state.runs.size() <= accepted || state.openRun())
        return std::nullopt;
    const CommandRun &last = state.runs.back();
    const ProcedureStep *step = state.plan->step(last.step);
    const bool isKnown = step && last.command < step->commands.size();
    RunStop stop{.hosts = {isKnown ? step->commands[last.command].host : last.login},
                 .output = endOf(last.output),
                 .step = last.step};
    if (!last.hasSucceeded()) {
        stop.advice = {.headline = outcomeText(last)};
        if (isKnown)
            stop.advice.commands = {step->commands[last.command]};
        return stop;
    }
    const GateStatus *question = rollout.question();
    if (!question || step != state.current() || !rollout.isRejected(question->gate.id) ||
        successesOf(state).size() < step->commands.size())
        return std::nullopt;
    stop.advice = {.headline = question->result.evidence};
    return stop;
}

std::optional<RunStop> stopByHold(const Rollout &rollout)
{
    const RolloutState &state = rollout.state();
    const EvidencePtr hold = soak::holdOf(state);
    if (!hold || hold->work.isChecking)
        return std::nullopt;
    const auto isFixed = [&state](const Gate &gate) {
        return gate.kind == GateKind::Confirmed && state.isPassed(gate);
    };
    if (soak::isAside(*state.current()) && std::ranges::any_of(state.current()->entry, isFixed))
        return std::nullopt;
    return RunStop{StopKind::Held, {soak::reasonOf(hold)}, *hold->work.on};
}

std::optional<RunStop> dangerOf(const Rollout &rollout, bool countsOutage)
{
    const RolloutState &state = rollout.state();
    if (const std::optional<StepAdvice> outage = countsOutage ? outageOf(rollout) : std::nullopt)
        return RunStop{StopKind::Unsafe, *outage};
    const bool isSeen = std::ranges::any_of(rollout.unsafeGates(), [](const GateStatus &each) {
        return each.result.verdict == Verdict::NotYet && each.gate.kind != GateKind::Confirmed;
    });
    if (const std::optional<StepAdvice> hazard = isSeen ? hazardOf(rollout) : std::nullopt)
        return RunStop{StopKind::Unsafe, *hazard};
    if (const GuideText &trouble = rollout.disturbance();
        state.phase == RolloutPhase::Soaking && !trouble.isEmpty() && !soak::holdOf(state))
        return RunStop{StopKind::Unsafe, {trouble}};
    return std::nullopt;
}

std::optional<RunStop> overdueOf(const Rollout &rollout, const RunScope &scope, Milliseconds quiet,
                                 const QString &trouble, const Wording &wording)
{
    const RolloutState &state = rollout.state();
    const ProcedureStep *step = state.current();
    const Milliseconds limit =
        std::max<Milliseconds>(1min, step ? stallLimitOf(state, *rollout.cluster()->file) : 2min);
    if (!rollout.trouble().isEmpty())
        return RunStop{StopKind::Slow, {guideText("{cause}", {{u"cause"_s, rollout.trouble()}})}};
    if (state.openRun())
        return slowCommand(rollout, quiet > limit, trouble);
    if (std::optional<RunStop> undone = undoneStop(rollout))
        return undone;
    if (auto failed = step && quiet >= 10s ? failedStart(rollout, quiet > limit, wording) : std::nullopt)
        return failed;
    if ((rollout.trial() && rollout.trial()->needsTime()) || soak::holdOf(state))
        return std::nullopt;
    for (const GateStatus &each : rollout.gates()) {
        // What cannot be seen falls to the go-ahead only after a wait of up to three minutes.
        const bool mayBeUnseen =
            each.result.verdict == Verdict::Unknown && (scope.waives(each.gate) || scope.answers(each.gate));
        if ((step ? rollout.awaits(each) : !each.passes()) && each.gate.kind != GateKind::BackgroundMigrations &&
            quiet > limit + (mayBeUnseen ? 4min : 0min))
            return RunStop{StopKind::Stalled,
                           stallOf(rollout, rollout.cluster()->utc, wording)
                               .value_or(StepAdvice{guideText(QT_TRANSLATE_NOOP("Wording", "This step has stalled.")),
                                                    {each.result.evidence}}),
                           each.gate.nodes};
    }
    return std::nullopt;
}

EvidencePtr evidenceOf(const RunStop &stop, const Rollout &rollout)
{
    static const std::map<StopKind, QLatin1StringView> Words{
        {StopKind::Login, "login"_L1},      {StopKind::Failed, "failed"_L1},     {StopKind::NoStart, "no-start"_L1},
        {StopKind::Stalled, "stalled"_L1},  {StopKind::Unsafe, "unsafe"_L1},     {StopKind::Cleared, "cleared"_L1},
        {StopKind::Slow, "slow"_L1},        {StopKind::Question, "question"_L1}, {StopKind::AsksAgain, "question"_L1},
        {StopKind::YourTurn, "question"_L1}};
    const RolloutState &state = rollout.state();
    const auto word = Words.find(stop.kind);
    // A question may be gone with the next answers, and a step by hand takes its time.
    const qint64 patience = stop.kind == StopKind::YourTurn ? 600 : 30;
    const bool isAsking = stop.isPersonsTurn() || !stop.needPassword.isEmpty();
    if (word == Words.end() || (isAsking && stop.since.secsTo(rollout.cluster()->utc) < patience))
        return {};
    const ProcedurePlan &plan = *state.plan;
    QString detail = (stop.kind == StopKind::Login ? stop.advice.details.front() : stop.advice.headline).english();
    if (const ProcedureStep *step = plan.step(stop.step); step && stop.kind != StopKind::Login)
        detail = u"at the step “%1”: %2"_s.arg(step->title.english(), detail);
    Evidence evidence{
        .said = {.detail = rollout.withoutKnownSecrets(detail.endsWith(u'.') ? detail.chopped(1) : detail)},
        .work = {.on = stop.hosts},
        .step = stop.step,
        .details = {{"why", word->second}, {"procedure", kindWordOf(plan)}}};
    if (!plan.to.isEmpty())
        evidence.version = plan.to;
    if (areUsersCutOff(rollout))
        evidence.work.cutsOff = true;
    return evidence;
}

EvidencePtr evidenceOfEnd(const ProcedurePlan &plan)
{
    return Evidence{.details = {{"why", u"ended"_s}, {"procedure", kindWordOf(plan)}}};
}

} // namespace rollcall
