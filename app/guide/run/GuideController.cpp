// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/GuideController.h"

#include "guide/rollout/Rollback.h"

#include <QFile>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The reason of a pause, as the journal has it.
constexpr QLatin1StringView StepFailed("the step failed");

} // namespace

GuideController::GuideController(RolloutSession::Cluster cluster, Clock &clock)
    : m_cluster(std::move(cluster)), m_clock(clock)
{}

Result<std::unique_ptr<GuideController>> GuideController::open(RolloutSession::Cluster cluster, Clock &clock,
                                                               const RolloutSession::Options &options)
{
    std::unique_ptr<GuideController> guide(new GuideController(std::move(cluster), clock));
    Result<void> opened = guide->openSession(options);
    while (opened && guide->state().isOver() && QFile::exists(rollbackJournalOf(guide->rollout().journalPath())))
        opened = guide->openWayBack();
    if (!opened)
        return opened.error();
    return guide;
}

Result<void> GuideController::openSession(const RolloutSession::Options &options)
{
    Result<std::unique_ptr<RolloutSession>> opened = RolloutSession::open(m_cluster, m_clock, options);
    if (!opened)
        return opened.error();
    m_former = std::exchange(m_session, std::move(opened).value());
    if (m_former && !m_former->isUnlocking())
        m_former.reset();
    m_isNew = options.plan.has_value();
    connect(m_session.get(), &RolloutSession::changed, this, &GuideController::changed);
    connect(&rollout(), &Rollout::happened, this, &GuideController::happened);
    return {};
}

Result<void> GuideController::openWayBack()
{
    const Result<RolloutSession::Options> back = m_session->turnBack();
    Result<void> opened = back ? openSession(back.value()) : back.error();
    m_hasTurned = m_hasTurned || opened.ok();
    return opened;
}

Result<void> GuideController::comeToRest(bool *hasHalted)
{
    if (state().isOver())
        return {};
    if (goAhead() && m_session->goAhead()->halt() && hasHalted)
        *hasHalted = true;
    m_session->runner().dropUnsent();
    if (state().openRun())
        return Error{u"rollout.command_open"_s, tr("A command is still running. Wait for it, or stop it first.")};
    return {};
}

Result<ProcedureAction> GuideController::prepare(ProcedureAction action)
{
    using enum ProcedureAction::Kind;
    action.runs = state().runs.size();
    const bool goesBack = action.kind == RollBack || action.kind == RunBack;
    if (const Result<void> resting = goesBack || action.kind == Abort ? comeToRest(&action.hasHalted) : Result<void>();
        !resting)
        return resting.error();
    if (goesBack) {
        Result<ProcedurePlan> back = m_session->wayBack();
        if (!back)
            return back.error();
        action.wayBack = std::move(back).value();
    }
    // What Rollcall ran by itself, it also takes back by itself, if it can.
    if (action.kind == RunRest || action.kind == RunBack || (goesBack && goAhead())) {
        Result<RunScope> scope = action.wayBack ? m_session->scopeOf(*action.wayBack) : m_session->scope();
        if (scope)
            action.scope = std::move(scope).value();
        else if (action.kind != RollBack)
            return scope.error();
    }
    if (action.kind >= RunStep)
        action.offer = runner().offer(action.kind == RunStepAgain);
    return action;
}

void GuideController::decline(const ProcedureAction &action)
{
    if (action.hasHalted && isHalted())
        m_session->goAhead()->goOn();
}

Result<ProofResult> GuideController::perform(const ProcedureAction &action)
{
    if (action.kind == ProcedureAction::Kind::Prove)
        return m_session->rollout().prove(action.gate, action.text);
    if (const Result<void> done = act(action); !done)
        return done.error();
    return ProofResult{.isGood = true};
}

Result<void> GuideController::act(const ProcedureAction &action)
{
    using enum ProcedureAction::Kind;
    Rollout &rollout = m_session->rollout();
    StepRunner &runner = m_session->runner();
    GoAhead *run = m_session->goAhead();
    switch (action.kind) {
    case Pause:
        return rollout.pause(action.text);
    case Fail:
        return rollout.pause(StepFailed);
    case Resume:
        return rollout.resume();
    case Confirm:
        return rollout.confirm(action.gate);
    case Override:
        return rollout.overrideGate(action.gate, action.text);
    case SetAside:
        return rollout.setAside();
    case Abort: {
        const Result<void> resting = comeToRest();
        return resting ? rollout.abort(action.text) : resting;
    }
    case RollBack:
    case RunBack:
        return rollBack(action);
    case RunStep:
    case RunStepAgain:
        return runner.run(action.offer);
    case RunInTerminal:
        return runner.runInTerminal(action.offer);
    case RunRest:
        if (action.scope && !state().isOver())
            m_session->run(*action.scope);
        break;
    case Halt:
    case Cancel:
        if (run)
            run->halt();
        if (action.kind == Cancel)
            runner.cancel();
        break;
    case Abandon:
        if (action.runs.value_or(state().runs.size()) == state().runs.size()) // not one that began meanwhile
            runner.abandon();
        break;
    case Password:
        for (const QString &login : stop() ? stop()->needPassword : QStringList())
            m_cluster.passwords->insert(login, action.text);
        [[fallthrough]];
    case GoOn:
        if (run)
            run->goOn();
        break;
    case ByHand:
    case Leave:
        m_session->endRun(action.kind == Leave);
        break;
    case Quit:
        runner.dropQueued();
        break;
    case GiveUp: // a backup's lock would keep the next night's from running
        if (state().plan->kind().isBackup() && !state().openRun())
            m_session->unlock();
        break;
    case Prove:
        break;
    }
    return {};
}

Result<void> GuideController::rollBack(const ProcedureAction &action)
{
    if (Result<void> resting = comeToRest(); !resting)
        return resting;
    if (action.scope && !(action.wayBack && m_session->isWayBack(*action.wayBack)))
        return Error{u"rollback.changed"_s, tr("A step has begun meanwhile, so the way back has changed.")};
    RolloutState former = state();
    if (Result<void> opened = openWayBack(); !opened)
        return opened;
    if (action.scope) {
        const QSignalBlocker untilObserved(this);
        m_session->run(*action.scope);
    }
    Q_EMIT turned(former);
    observe();
    Q_EMIT changed();
    return {};
}

bool GuideController::hasFailedByHand() const
{
    return state().isPaused && state().pauseReason == StepFailed && state().current();
}

bool GuideController::canRollBack() const
{
    return state().plan->isRollback() ? state().phase == RolloutPhase::Aborted : !stepsToUndo(state()).empty();
}

bool GuideController::isUnlocking() const
{
    return m_session->isUnlocking() || (m_former && m_former->isUnlocking());
}

std::vector<GuideText> GuideController::troubles() const
{
    std::vector<GuideText> troubles;
    const auto add = [&troubles](const char *text, const QString &why) {
        if (!why.isEmpty())
            troubles.push_back(guideText(text, {{u"why"_s, why}}));
    };
    add(QT_TRANSLATE_NOOP("Wording", "The journal cannot be written, so the procedure does not go on: {why}"),
        rollout().trouble());
    add(QT_TRANSLATE_NOOP(
            "Wording",
            "Other programs on this computer do not know of the procedure, and may report it as a fault: {why}"),
        m_session->workTrouble());
    add(QT_TRANSLATE_NOOP("Wording", "A node's goroutines cannot be saved, and a restart will lose them: {why}"),
        m_session->dumpTrouble());
    return troubles;
}

} // namespace rollcall
