// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/GoAhead.h"

#include "guide/rollout/RunProofs.h"
#include "guide/rollout/Standing.h"
#include "guide/soak/Aside.h"

#include <QPointer>
#include <QScopedValueRollback>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using StopKind = RunStop::Kind;

namespace {

/// A step whose commands a safety condition interrupts is taken up again, but not for ever.
constexpr int MostStarts = 3;
/// Each begins the soak time anew, however brief it is.
constexpr int MostDisturbances = 5;

RunStop stopWith(StopKind kind, const char *text, QJsonObject values = {})
{
    return {kind, {guideText(text, std::move(values))}};
}

/// Whether the procedure may be what ends an outage.
bool mayCure(const Rollout &rollout)
{
    const RolloutState &state = rollout.state();
    return state.plan->isRollback() ||
           (state.plan->kind().isRestore() && servingNodes(state, *rollout.cluster()).names.isEmpty());
}

} // namespace

GoAhead::GoAhead(Rollout &rollout, Clock &clock, RunScope scope, Hands hands, Wording wording)
    : m_rollout(rollout),
      m_clock(clock),
      m_scope(std::move(scope)),
      m_hands(std::move(hands)),
      m_wording(std::move(wording)),
      m_quietSince(clock.now())
{
    acceptRuns();
    connect(&rollout, &Rollout::happened, this, &GoAhead::take);
    if (rollout.outage())
        m_acceptedOutage = rollout.outage()->since;
    // Whoever resumes at a server that did not start has usually fixed the cause.
    if (const ProcedureStep *step = rollout.state().current();
        step && rollout.cluster() && m_scope.find(step->id) && hasRunStep())
        m_wantsRepeat = !step->traits.has(PlanTrait::Reboots) && stallOf(rollout, clock.utc()).has_value();
}

void GoAhead::take(const RolloutEvent &event)
{
    using Event = RolloutEvent::Kind;
    if (event.kind == Event::Done || event.plan) {
        m_starts = m_disturbances = 0;
        m_wantsRepeat = false;
        m_dangerSince.reset();
    }
    m_disturbances += event.kind == Event::Disturbed ? 1 : 0;
    const bool isAnswer = event.kind == Event::Overridden || (event.kind == Event::Stated && !event.statement.proof);
    if (isAnswer || event.plan || event.kind == Event::Done || event.kind == Event::Begun ||
        event.kind == Event::Resumed ||
        (event.kind == Event::Run && (event.run.status != RunStatus::Running || event.run.output.isEmpty())))
        m_quietSince = m_clock.now();
    if (!isAnswer || m_isAnswering || !m_stop || m_stop->kind == StopKind::Login)
        return;
    // The person's answer ends a stop, but is no order to run a failed command again.
    if (m_stop->kind == StopKind::Failed)
        m_starts = MostStarts;
    acceptRuns();
    m_stop.reset();
}

void GoAhead::acceptRuns()
{
    m_acceptedRuns = m_rollout.state().runs.size() - (m_rollout.state().openRun() ? 1 : 0);
}

void GoAhead::goOn()
{
    if (!m_stop || !m_stop->lasts())
        return;
    const RolloutState &state = m_rollout.state();
    if (m_stop->kind != StopKind::Login)
        m_wantsRepeat = m_stop->needsRetry() && state.phase == RolloutPhase::Working &&
                        m_stop->step == state.current()->id && m_scope.find(m_stop->step);
    if (!state.runs.empty() && state.runs.back().status == RunStatus::NeedsPassword)
        m_logins = Logins::Untried; // whose test asks for it
    if (m_wantsRepeat)
        m_rehearsing = m_rehearsed = QString();
    if (m_stop->kind != StopKind::Halted)
        acceptRuns();
    if (m_rollout.outage() && m_stop->kind != StopKind::Halted)
        m_acceptedOutage = m_rollout.outage()->since;
    m_starts = m_disturbances = 0;
    m_quietSince = m_clock.now();
    m_dangerSince.reset();
    m_stop.reset();
    Q_EMIT changed();
}

bool GoAhead::halt()
{
    if (m_stop && m_stop->lasts())
        return false;
    setStop(
        stopWith(StopKind::Halted, QT_TRANSLATE_NOOP("Wording", "Rollcall begins no further step until you say so.")));
    return true;
}

void GoAhead::setStop(std::optional<RunStop> stop)
{
    if (stop) {
        const ProcedureStep *step = m_rollout.state().current();
        if (stop->step.isEmpty() && step)
            stop->step = step->id;
        stop->since = m_stop && (m_stop->lasts() || m_stop->kind == stop->kind) ? m_stop->since : m_clock.utc();
    }
    const auto keyOf = [](const std::optional<RunStop> &of) {
        return of ? std::optional(std::tuple(of->kind, of->step, of->advice.headline.text)) : std::nullopt;
    };
    if (keyOf(std::exchange(m_stop, stop)) != keyOf(stop))
        Q_EMIT changed();
}

bool GoAhead::checkLogins()
{
    if (m_scope.checks.empty())
        m_logins = Logins::Good;
    if (m_logins != Logins::Untried || m_stop)
        return m_logins == Logins::Good;
    m_logins = Logins::Trying;
    m_hands.check(m_scope.checks, [self = QPointer(this)](std::optional<RunStop> failure) {
        if (!self)
            return;
        self->m_logins = failure ? Logins::Untried : Logins::Good;
        self->m_quietSince = self->m_clock.now();
        if (failure)
            self->setStop(std::move(failure));
        Q_EMIT self->changed();
    });
    return m_logins == Logins::Good;
}

void GoAhead::proceed()
{
    const RolloutState &state = m_rollout.state();
    if (state.isOver())
        return setStop({});
    if (!m_rollout.cluster() || state.isPaused || !checkLogins())
        return;
    const bool hasStopped = m_stop && m_stop->lasts();
    std::optional<RunStop> found = findStop();
    if (hasStopped && m_stop->kind == StopKind::Halted && !(found && found->lasts()))
        return;
    if (hasStopped && found && found->kind == StopKind::Failed && m_stop->kind == StopKind::Failed && state.current() &&
        m_stop->step != state.current()->id)
        found.reset(); // the step has been proven all the same
    if (hasStopped && (!found || !found->lasts())) {
        if (m_stop->kind == StopKind::Failed && state.current() && m_stop->step == state.current()->id)
            return;
        if (m_stop->kind == StopKind::Failed)
            acceptRuns();
        found =
            stopWith(StopKind::Cleared,
                     QT_TRANSLATE_NOOP("Wording", "The cause of the stop is over. Rollcall goes on when you say so."));
    }
    setStop(std::move(found));
    if (m_stop && m_stop->kind == StopKind::Held && m_rollout.canSetAside()) {
        const auto aside = soak::asideStepsOf(*state.plan, *state.current(), *m_rollout.cluster()->file);
        if (std::ranges::count(m_scope.onHold, aside.front().id, &RunScope::Step::id) > 0)
            std::ignore = m_rollout.setAside();
    }
    const bool drains = m_stop && m_stop->kind == StopKind::Held && soak::setsAside(*state.current());
    if (state.current() && (drains || (!m_dangerSince && (!m_stop || !m_stop->lasts()))))
        act();
}

std::optional<RunStop> GoAhead::findStop()
{
    const RolloutState &state = m_rollout.state();
    if (std::optional<RunStop> failed = failureOfRuns(m_rollout, m_acceptedRuns))
        return failed;
    if (std::optional<RunStop> held = stopByHold(m_rollout))
        return held;
    const std::optional<Outage> &outage = m_rollout.outage();
    const bool isNewOutage = outage && !outage->isOlder() && outage->since != m_acceptedOutage && !mayCure(m_rollout);
    if (std::optional<RunStop> danger = dangerOf(m_rollout, isNewOutage)) {
        // One bad answer stops no run. Before a step, the last one may also need a moment to settle.
        const Milliseconds interval = m_rollout.cluster()->file->interval;
        const Milliseconds patience = state.phase == RolloutPhase::Entering && !isNewOutage
                                          ? std::max<Milliseconds>(1min, 4 * interval)
                                          : std::max<Milliseconds>(15s, 2 * interval);
        m_dangerSince = m_dangerSince.value_or(m_clock.now());
        const bool isKnown = m_stop && m_stop->lasts() && m_stop->kind != StopKind::Halted;
        return isKnown || m_disturbances >= MostDisturbances || m_clock.now() - *m_dangerSince >= patience
                   ? danger
                   : std::nullopt;
    }
    if (std::exchange(m_dangerSince, {}))
        m_quietSince = m_clock.now();
    if (std::optional<RunStop> wait = findWait())
        return wait;
    const bool isDue = state.phase == RolloutPhase::Working && (m_wantsRepeat || !hasRunStep()) && !state.openRun() &&
                       m_rollout.unsafeGates().empty();
    if (isDue && m_starts >= MostStarts)
        return stopWith(StopKind::Stalled, QT_TRANSLATE_NOOP("Wording", "The step's commands have not all been run."));
    if (isDue)
        return std::nullopt;
    return overdueOf(m_rollout, m_scope, std::chrono::duration_cast<Milliseconds>(m_clock.now() - m_quietSince),
                     m_hands.trouble(), m_wording);
}

/// Where the person has to do or say something.
std::optional<RunStop> GoAhead::findWait() const
{
    const RolloutState &state = m_rollout.state();
    const ProcedureStep *step = state.current();
    if (!step || state.openRun())
        return std::nullopt;
    if (m_scope.until && m_scope.until->id == step->id && step->commands.empty())
        return stopWith(StopKind::AsksAgain,
                        QT_TRANSLATE_NOOP("Wording", "Your go-ahead does not cover the next steps."));
    const bool isShown = m_scope.find(step->id) != nullptr;
    const GateStatus *question = m_rollout.question();
    const bool isAsked = question && (question->isEntry || hasRunStep()) && !mayAnswer(*question);
    if (m_scope.isYours(step->id) && (isAsked || (!isShown && state.phase == RolloutPhase::Working)))
        return stopWith(StopKind::YourTurn,
                        QT_TRANSLATE_NOOP("Wording", "This step needs you. The run goes on after it."));
    if (isAsked)
        return RunStop{StopKind::Question,
                       {question->gate.question.isEmpty() ? question->result.evidence : question->gate.question}};
    if (state.phase != RolloutPhase::Working || step->commands.empty() || hasRunStep())
        return std::nullopt;
    if (const StepOffer offer = m_scope.isRehearsal ? StepOffer() : m_hands.offer();
        isShown && (offer.step.isEmpty() || m_scope.covers(offer)))
        return std::nullopt;
    return stopWith(StopKind::AsksAgain,
                    QT_TRANSLATE_NOOP("Wording", "Your go-ahead does not cover this step's commands."));
}

bool GoAhead::hasRunStep() const
{
    const RolloutState &state = m_rollout.state();
    const ProcedureStep &step = *state.current();
    if (m_scope.isRehearsal)
        return m_rehearsed == step.id || step.by == ProcedureStep::Performer::Program;
    return successesOf(state).size() == step.commands.size();
}

bool GoAhead::mayAnswer(const GateStatus &question) const
{
    const Gate &gate = question.gate;
    if (question.result.isDoubtful || m_rollout.isRejected(gate.id) ||
        (gate.kind == GateKind::Confirmed && question.isEntry && soak::isAside(*m_rollout.state().current())))
        return false;
    return m_scope.isRehearsal || m_scope.answers(gate) || m_scope.waives(gate);
}

void GoAhead::act()
{
    const RolloutState &state = m_rollout.state();
    const ProcedureStep &step = *state.current();
    if (m_scope.until && m_scope.until->id == step.id)
        return;
    if (const GateStatus *question = m_rollout.question();
        question && mayAnswer(*question) && (question->isEntry || hasRunStep() || !m_scope.find(step.id))) {
        const QScopedValueRollback answering(m_isAnswering, true);
        const Gate gate = question->gate;
        std::ignore = m_rollout.confirm(gate.id, !m_scope.isRehearsal && !m_scope.answers(gate));
        return;
    }
    if (state.phase != RolloutPhase::Working || !m_scope.find(step.id) || (hasRunStep() && !m_wantsRepeat) ||
        m_starts >= MostStarts)
        return;
    if (m_scope.isRehearsal)
        return rehearse(step);
    if (const StepOffer offer = m_hands.offer(); !offer.commands.empty() && m_scope.covers(offer)) {
        ++m_starts;
        m_wantsRepeat = false;
        std::ignore = m_hands.run(offer); // a journal that cannot be written is the rollout's trouble
    }
}

void GoAhead::rehearse(const ProcedureStep &step)
{
    if (!m_rollout.unsafeGates().empty() || std::exchange(m_rehearsing, step.id) == step.id)
        return;
    m_wantsRepeat = false;
    m_hands.rehearse([self = QPointer(this), id = step.id, nodes = step.nodes](const Result<void> &done) {
        if (!self)
            return;
        self->m_quietSince = self->m_clock.now();
        if (done) {
            self->m_rehearsed = id;
            Q_EMIT self->changed();
            return;
        }
        RunStop failed = stopWith(StopKind::Failed, "{cause}", {{u"cause"_s, done.error().message}});
        failed.hosts = nodes;
        self->setStop(std::move(failed));
    });
}

} // namespace rollcall
