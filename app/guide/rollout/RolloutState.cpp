// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/RolloutState.h"

#include "guide/rollout/FormerJournals.h"
#include "guide/rollout/OwnPlan.h"
#include "health/model/EvidenceJson.h"

#include <algorithm>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;
using Kind = RolloutEvent::Kind;
using Phase = RolloutPhase;

namespace {

// What is not in here does not happen. Started has no row: it makes the state. From Done leads to the next step's
// Entering; of the last one, to where nothing but Completed is left. After the end nothing happens any more.
constexpr std::array<RolloutTransition, 31> table{{
    {Phase::Entering, Kind::Begun, Phase::Working, false},
    {Phase::Entering, Kind::Gate, Phase::Entering, true},
    {Phase::Entering, Kind::Stated, Phase::Entering, true},
    {Phase::Entering, Kind::Overridden, Phase::Entering, true},
    {Phase::Entering, Kind::Noticed, Phase::Entering, true},
    {Phase::Entering, Kind::Paused, Phase::Entering, false},
    {Phase::Entering, Kind::Resumed, Phase::Entering, true},
    {Phase::Entering, Kind::TakenOver, Phase::Entering, true},
    {Phase::Entering, Kind::Aborted, Phase::Aborted, true},
    {Phase::Entering, Kind::Completed, Phase::Completed, false},
    {Phase::Working, Kind::Gate, Phase::Working, true},
    {Phase::Working, Kind::Stated, Phase::Working, true},
    {Phase::Working, Kind::Overridden, Phase::Working, true},
    {Phase::Working, Kind::Run, Phase::Working, true},
    {Phase::Working, Kind::Soaking, Phase::Soaking, false},
    {Phase::Working, Kind::Done, Phase::Entering, false},
    {Phase::Working, Kind::Noticed, Phase::Working, true},
    {Phase::Working, Kind::Paused, Phase::Working, false},
    {Phase::Working, Kind::Resumed, Phase::Working, true},
    {Phase::Working, Kind::TakenOver, Phase::Working, true},
    {Phase::Working, Kind::Aborted, Phase::Aborted, true},
    {Phase::Soaking, Kind::Gate, Phase::Soaking, true},
    {Phase::Soaking, Kind::Stated, Phase::Soaking, true},
    {Phase::Soaking, Kind::Overridden, Phase::Soaking, true},
    {Phase::Soaking, Kind::Disturbed, Phase::Soaking, true},
    {Phase::Soaking, Kind::Done, Phase::Entering, false},
    {Phase::Soaking, Kind::Noticed, Phase::Soaking, true},
    {Phase::Soaking, Kind::Paused, Phase::Soaking, false},
    {Phase::Soaking, Kind::Resumed, Phase::Soaking, true},
    {Phase::Soaking, Kind::TakenOver, Phase::Soaking, true},
    {Phase::Soaking, Kind::Aborted, Phase::Aborted, true},
}};

constexpr qsizetype ShortestReason = 10;

Error notAllowed(const QString &why)
{
    return {u"rollout.not_allowed"_s, why};
}

const RolloutTransition *transitionFor(Phase phase, Kind kind)
{
    const auto row = std::find_if(table.begin(), table.end(),
                                  [&](const auto &each) { return each.from == phase && each.event == kind; });
    return row == table.end() ? nullptr : &*row;
}

/// Whether an event is about the step in hand.
bool isOfStep(Kind kind)
{
    switch (kind) {
    case Kind::Begun:
    case Kind::Gate:
    case Kind::Stated:
    case Kind::Overridden:
    case Kind::Soaking:
    case Kind::Disturbed:
    case Kind::Run:
    case Kind::Done:
        return true;
    case Kind::Started:
    case Kind::Noticed:
    case Kind::Paused:
    case Kind::Resumed:
    case Kind::TakenOver:
    case Kind::Aborted:
    case Kind::Completed:
        return false;
    }
    return false;
}

std::optional<Error> objectionToRun(const RolloutState &state, const CommandRun &run)
{
    if (const CommandRun *open = state.openRun())
        return run.id == open->id ? std::nullopt : std::optional(notAllowed(u"another command is still running"_s));
    if (state.isPaused)
        return notAllowed(u"the rollout is paused"_s);
    if (run.step != state.current()->id || run.command >= state.current()->commands.size() ||
        run.status != RunStatus::Running)
        return notAllowed(u"the step in hand has no such command"_s);
    if (!std::ranges::all_of(state.current()->entry, [&state](const Gate &gate) { return state.isPassed(gate); }))
        return notAllowed(u"a safety condition of this step does not hold"_s);
    return {};
}

bool hasGate(const ProcedureStep &step, const QString &id)
{
    const auto isIt = [&id](const Gate &gate) { return gate.id == id; };
    return std::any_of(step.entry.begin(), step.entry.end(), isIt) ||
           std::any_of(step.exit.begin(), step.exit.end(), isIt);
}

} // namespace

QString phaseName(Phase phase)
{
    switch (phase) {
    case Phase::Entering:
        return u"entering"_s;
    case Phase::Working:
        return u"working"_s;
    case Phase::Soaking:
        return u"soaking"_s;
    case Phase::Completed:
        return u"completed"_s;
    case Phase::Aborted:
        return u"aborted"_s;
    }
    return {};
}

std::span<const RolloutTransition> rolloutTransitions()
{
    return table;
}

const ProcedureStep *RolloutState::current() const
{
    return plan && step < plan->steps.size() && !isOver() ? &plan->steps[step] : nullptr;
}

const CommandRun *RolloutState::openRun() const
{
    return !runs.empty() && runs.back().status == RunStatus::Running ? &runs.back() : nullptr;
}

bool RolloutState::isPassed(const Gate &gate) const
{
    const auto memory = gates.find(gate.id);
    if (memory != gates.end() && memory->second.verdict == GateResult::Verdict::Holds)
        return true;
    return std::any_of(overrides.begin(), overrides.end(),
                       [&gate](const GateOverride &each) { return each.gate == gate.id; });
}

bool RolloutState::allowsSoak(const Gate &gate) const
{
    const auto memory = gates.find(gate.id);
    return isPassed(gate) || (gate.kind == GateKind::NoWorse && memory != gates.end() &&
                              memory->second.verdict == GateResult::Verdict::Unknown);
}

std::optional<Error> RolloutState::objection(const RolloutEvent &event) const
{
    const RolloutTransition *row = transitionFor(phase, event.kind);
    if (!row)
        return notAllowed(u"%1 cannot follow while the rollout is %2"_s.arg(eventName(event.kind), phaseName(phase)));
    if (isPaused && !row->isAllowedPaused)
        return notAllowed(u"the rollout is paused"_s);
    const bool isOfGate = event.kind == Kind::Gate || event.kind == Kind::Overridden;
    const ProcedureStep *with = isOfGate ? stepWith(event.gate) : nullptr;
    const ProcedureStep *in = with ? with : current();
    if (isOfStep(event.kind) && (!in || event.step != in->id))
        return notAllowed(u"this is not the step in hand"_s);
    const auto unpassed = [this](const std::vector<Gate> &of) {
        const auto gate = std::find_if(of.begin(), of.end(), [this](const Gate &each) { return !isPassed(each); });
        return gate == of.end() ? std::optional<Error>() : notAllowed(u"the gate %1 does not hold"_s.arg(gate->id));
    };
    if (openRun() && (event.kind == Kind::Done || event.kind == Kind::Soaking))
        return notAllowed(u"a command is still running"_s);
    switch (event.kind) {
    case Kind::Begun:
        return unpassed(in->entry);
    case Kind::Run:
        return objectionToRun(*this, event.run);
    case Kind::Gate:
    case Kind::Stated:
    case Kind::Overridden:
        if (!hasGate(*in, event.gate))
            return notAllowed(u"the step in hand has no such gate"_s);
        if (event.kind == Kind::Overridden && event.reason.trimmed().size() < ShortestReason)
            return Error{u"rollout.reason"_s,
                         u"say why, in %1 letters at least: the reason stays in the report"_s.arg(ShortestReason)};
        return {};
    case Kind::Soaking:
        if (!in->isSoak)
            return notAllowed(u"this step has no soak time"_s);
        return std::ranges::all_of(in->exit, std::bind_front(&RolloutState::allowsSoak, this)) ? std::nullopt
                                                                                               : unpassed(in->exit);
    case Kind::Done:
        if (in->isSoak && (phase != Phase::Soaking || event.calm < soak))
            return notAllowed(u"the soak time is not over"_s);
        return unpassed(in->exit);
    case Kind::Completed:
        return step < plan->steps.size() ? std::optional(notAllowed(u"there are steps left"_s)) : std::nullopt;
    case Kind::Resumed:
        return isPaused ? std::nullopt : std::optional(notAllowed(u"the rollout is not paused"_s));
    case Kind::Noticed:
    case Kind::TakenOver:
        for (std::size_t i = 0; event.plan && i < step; ++i) {
            if (i >= event.plan->steps.size() || event.plan->steps[i].id != plan->steps[i].id)
                return notAllowed(u"the new plan lacks a step that is done"_s);
        }
        return {};
    case Kind::Started:
    case Kind::Disturbed:
    case Kind::Paused:
    case Kind::Aborted:
        return {};
    }
    return {};
}

Result<RolloutState> RolloutState::after(const RolloutEvent &event) const
{
    if (!plan) {
        if (event.kind != Kind::Started || !event.plan || event.plan->steps.empty())
            return notAllowed(u"nothing has been started"_s);
        RolloutState begun;
        begun.plan = event.plan;
        begun.soak = event.soak;
        begun.before = event.before;
        begun.startedAt = event.utc;
        begun.times.resize(event.plan->steps.size());
        begun.times.front().enteredAt = event.utc;
        begun.people = event.by.isEmpty() ? QStringList() : QStringList{event.by};
        return begun;
    }
    if (std::optional<Error> error = objection(event))
        return *error;
    RolloutState next = *this;
    next.phase = transitionFor(phase, event.kind)->to;
    if (!event.by.isEmpty() && !next.people.contains(event.by))
        next.people.append(event.by);
    next.take(event);
    return next;
}

Result<RolloutState> rolloutFrom(const std::vector<QJsonObject> &entries)
{
    RolloutState state;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const Result<RolloutEvent> event = RolloutEvent::fromJson(entries[i]);
        Result<RolloutState> next = event ? state.after(event.value()) : event.error();
        if (!next)
            return Error{u"journal.malformed"_s, u"entry %1 of the journal does not fit: %2"_s.arg(
                                                     QString::number(i + 1), next.error().message)};
        state = std::move(next).value();
    }
    if (!state.plan)
        return Error{u"journal.malformed"_s, u"the journal is empty"_s};
    state.plan = former::migrated(state);
    return state;
}

bool RolloutState::isBeingWorkedOn(const QString &node) const
{
    for (std::size_t i = step; i < times.size(); ++i) {
        if (times[i].begunAt.isValid() && plan->steps[i].worked.contains(node))
            return true;
    }
    return false;
}

void RolloutState::adopt(std::shared_ptr<const ProcedurePlan> other)
{
    for (CommandRun &run : runs) {
        if (run.formerCommand)
            continue;
        const ProcedureStep *was = plan->step(run.step);
        const ProcedureStep *is = other->step(run.step);
        if (!is || is->commands != was->commands)
            run.formerCommand = Wording::plain(run.commandIn(*was), 4000);
    }
    std::map<QString, StepTimes> byId;
    for (std::size_t i = 0; i < times.size(); ++i)
        byId[plan->steps[i].id] = times[i];
    plan = std::move(other);
    times.clear();
    for (const ProcedureStep &each : plan->steps)
        times.push_back(byId[each.id]);
}

void RolloutState::goOnWith(const RolloutEvent &takenOver)
{
    const ProcedureStep was = current() ? *current() : ProcedureStep();
    const StepTimes wasTimes = current() ? times[step] : StepTimes();
    adopt(takenOver.plan);
    if (takenOver.kind == Kind::TakenOver)
        changedAt = step;
    if (openRun() && current() && isSameWork(was, *current()))
        return; // its command is still awaited; StepRunner checks the entry gates before it offers another
    if (openRun())
        runs.back().status = RunStatus::Abandoned;
    phase = Phase::Entering;
    if (!current())
        return;
    if (!plan->step(was.id) && current()->nodes == was.nodes)
        times[step] = wasTimes; // its successor finds the work half done
    if (!times[step].enteredAt.isValid())
        times[step].enteredAt = takenOver.utc;
    for (std::size_t i = step; i < plan->steps.size(); ++i) {
        for (const Gate &gate : plan->steps[i].entry) {
            gates.erase(gate.id);
            statements.erase(gate.id);
        }
    }
}

GuideText changedStepsNotice()
{
    return {.text = QString::fromUtf8(QT_TRANSLATE_NOOP(
                "Wording", "The steps or their commands have changed since this procedure was interrupted. Rollcall "
                           "checks again that it is safe to continue. Read the commands before you run them."))};
}

void RolloutState::take(const RolloutEvent &event)
{
    impact = event.impact.value_or(impact);
    if (!event.figures.isEmpty())
        figuresBefore = event.figures;
    if (event.kind == Kind::Paused || event.kind == Kind::TakenOver) {
        ++interruptions;
        if (current())
            interruptedSteps << current()->id;
    }
    switch (event.kind) {
    case Kind::Begun:
        if (!times[step].begunAt.isValid()) // entered again: a restart since the first time still counts
            times[step].begunAt = event.utc;
        break;
    case Kind::Gate:
        gates[event.gate] = {event.verdict, event.evidence, event.utc, event.seenAt, event.isProven};
        if (const EvidencePtr hold = evidenceFrom(event.evidence.values.value(u"hold").toObject()))
            lastHold = hold;
        if (event.verdict == GateResult::Verdict::NotYet && current() &&
            std::ranges::count(current()->entry, event.gate, &Gate::id) > 0 &&
            plan->gate(event.gate)->kind != GateKind::NoOpenTransactions) // no reason to touch the proxy
            unsafeAt = event.utc;
        break;
    case Kind::Stated:
        statements[event.gate] = event.statement;
        break;
    case Kind::Overridden:
        overrides.push_back({event.step, event.gate, event.reason, event.by, event.utc});
        break;
    case Kind::Soaking:
    case Kind::Disturbed:
        calmSince = event.utc;
        break;
    case Kind::Done:
        times[step].doneAt = event.utc;
        ++step;
        if (step < times.size())
            times[step].enteredAt = event.utc;
        break;
    case Kind::Run:
        if (!openRun()) {
            runs.push_back(event.run);
            runs.back().startedAt = event.utc;
            break;
        }
        runs.back().status = event.run.status;
        runs.back().exitStatus = event.run.exitStatus;
        runs.back().output += event.run.output;
        runs.back().bytes = event.run.bytes;
        if (event.run.status != RunStatus::Running)
            runs.back().endedAt = event.utc;
        break;
    case Kind::Paused:
        isPaused = true;
        pauseReason = event.reason;
        break;
    case Kind::Resumed:
        isPaused = false;
        pauseReason.clear();
        break;
    case Kind::Aborted:
        abortReason = event.reason;
        endedAt = event.utc;
        break;
    case Kind::Completed:
        endedAt = event.utc;
        break;
    case Kind::Noticed:
    case Kind::TakenOver:
        if (event.plan)
            goOnWith(event);
        break;
    case Kind::Started:
        break;
    }
}

} // namespace rollcall
