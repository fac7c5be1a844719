// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The part of a step that runs its commands over ssh.
#include "guide/rollout/PluginTest.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/soak/Aside.h"
#include "guide/soak/Hold.h"
#include "ui/models/guide/GuideSections.h"
#include "ui/models/guide/GuideWords.h"

#include <QCoreApplication>

namespace rollcall::guide_sections {

using namespace Qt::StringLiterals;

namespace {

using Action = ProcedureAction::Kind;

struct GuideRuns
{
    Q_DECLARE_TR_FUNCTIONS(GuideRuns)
};

void describeOpenRun(GuideRow &row, const CommandRun &run, const ProcedureStep &step, const StepRunner &runner)
{
    const QString trouble = runner.trouble();
    row.mark = trouble.isEmpty() ? GuideMark::Waiting : GuideMark::Warning;
    if (!runner.isFollowing()) {
        row.details << trouble;
    } else if (!trouble.isEmpty()) {
        row.text = GuideRuns::tr(
                       "No connection to %1. That does not stop the command; Rollcall keeps trying to get its result.")
                       .arg(run.login);
        row.details << trouble;
    } else if (runner.isCancelling()) {
        row.text = GuideRuns::tr("Stopping the command on %1…").arg(run.login);
    } else {
        row.text = GuideRuns::tr("Running command %1 of %2 on %3…")
                       .arg(run.command + 1)
                       .arg(step.commands.size())
                       .arg(run.login);
    }
    *row.output += runner.unsavedOutput();
}

/// The question may be far from the button, so the button repeats what it confirms.
QString confirmationOf(const Gate &gate, const ProcedureStep &step)
{
    const bool isProof = gate.kind == GateKind::Proved;
    if (step.traits.has(PlanTrait::BacksUp))
        return isProof ? GuideRuns::tr("The dump is complete") : GuideRuns::tr("The configuration is copied");
    if (isProof && gate.proof == ProofKind::Checksum)
        return GuideRuns::tr("The checksum matches");
    if (isProof && gate.proof == ProofKind::InstalledVersion)
        return GuideRuns::tr("The version is %1").arg(Wording::plain(gate.expected, 24));
    if (gate.question.text.contains("gpgv"_L1))
        return GuideRuns::tr("The signature is good");
    if (step.traits.has(PlanTrait::PicksReplica) && gate.kind == GateKind::Confirmed)
        return GuideRuns::tr("Failovers are manual");
    if (step.traits.has(PlanTrait::AsksAgain) && step.commands.empty())
        return GuideRuns::tr("Switch to the backup");
    if (step.id == "schema"_L1)
        return GuideRuns::tr("Keep the database");
    if (isProof || gate.kind == GateKind::Confirmed)
        return GuideRuns::tr("Yes, this is done");
    return GuideRuns::tr("Confirm “%1”").arg(Wording::plain(guide_words::gate(gate), 40));
}

} // namespace

bool asksWhetherFixed(const Rollout &rollout)
{
    const GateStatus *question = rollout.question();
    return question && question->isEntry && question->gate.kind == GateKind::Confirmed && soak::holdOf(rollout.state());
}

GuideRow transcript(const GuideController &session, bool isOfAll)
{
    constexpr qsizetype Longest = 200'000;
    const RolloutState &state = session.state();
    const CommandRun *last = nullptr;
    QString text;
    for (const CommandRun &run : state.runs) {
        const ProcedureStep *step = state.plan->step(run.step);
        if (!step || (!isOfAll && step != state.current()))
            continue;
        if (last && !last->hasSucceeded())
            text += guide_words::text(outcomeText(*last)) + u'\n';
        text += run.login + u"$ "_s + run.commandIn(*step) + u'\n' + run.output;
        last = &run;
    }
    GuideRow row{.id = u"ssh"_s};
    if (last) {
        row.mark = last->hasSucceeded() ? GuideMark::Good : GuideMark::Bad;
        row.text = guide_words::text(outcomeText(*last));
        row.output = text.right(Longest);
    }
    if (last && last == state.openRun())
        describeOpenRun(row, *last, *state.current(), session.runner());
    return row;
}

bool leadsBack(const GuideController &session)
{
    if (session.state().isOver()) {
        const std::optional<PluginTest> test = PluginTest::of(session.state());
        return test && test->hasCleared();
    }
    const GateStatus *question = session.rollout().question();
    const RunStop *stop = session.stop();
    return !session.state().plan->isRollback() &&
           (asksWhetherFixed(session.rollout()) ||
            (question && question->gate.kind == GateKind::Version && question->result.isDoubtful) ||
            (stop && (stop->kind == RunStop::Kind::NoStart ||
                      (stop->kind == RunStop::Kind::Held && !soak::setsAside(*session.state().current())))));
}

/// Those of a step that the user has Rollcall run.
static void addStepActions(std::vector<GuideAction> &next, std::vector<GuideAction> &others,
                           const GuideController &session)
{
    const RolloutState &state = session.state();
    const StepRunner &runner = session.runner();
    if (session.rollout().canSetAside())
        next.push_back({Action::SetAside,
                        {},
                        state.current()->nodes.isEmpty()
                            ? GuideRuns::tr("Pause the rollout…")
                            : GuideRuns::tr("Drain %1…").arg(Wording::plain(state.current()->nodes.join(u", "), 24))});
    if (const StepOffer offer = runner.offer(); !offer.commands.empty()) {
        const QString &host = offer.commands.front().host;
        const bool isOneHost =
            std::ranges::count(offer.commands, host, &StepOffer::Command::host) == std::ssize(offer.commands);
        const bool hasRun = !state.runs.empty() && state.runs.back().step == offer.step;
        const QString again = GuideRuns::tr("Run this step again…");
        if (!offer.isInteractive)
            (offer.isRepeat ? others : next)
                .push_back({Action::RunStep,
                            {},
                            offer.isRest ? GuideRuns::tr("Run the remaining commands…")
                            : hasRun     ? again
                            : isOneHost  ? GuideRuns::tr("Run on %1…").arg(Wording::plain(host, 24))
                                         : GuideRuns::tr("Run this step…")});
        if (offer.isRest)
            others.push_back({Action::RunStepAgain, {}, again});
        if (!offer.needsApi())
            (offer.isInteractive ? next : others)
                .push_back({Action::RunInTerminal, {}, GuideRuns::tr("Run in a terminal…")});
    }
}

static void addAnswers(std::vector<GuideAction> &next, std::vector<GuideAction> &others, const Rollout &rollout)
{
    const GateStatus *question = rollout.question();
    if (!question)
        return;
    const QString &gate = question->gate.id;
    const bool isOfVersion = question->gate.kind == GateKind::Version && question->result.isDoubtful;
    if (!rollout.state().isPaused) // a yes against what is seen should not be one key away
        (question->result.isDoubtful ? next : others)
            .push_back({Action::Pause, gate, GuideRuns::tr("No, or don't know: pause")});
    if (!rollout.isRejected(gate))
        next.push_back({Action::Confirm, gate,
                        asksWhetherFixed(rollout) ? GuideRuns::tr("The cause is fixed")
                        : isOfVersion             ? GuideRuns::tr("Keep this version")
                                                  : confirmationOf(question->gate, *rollout.state().current())});
    if (question->gate.takesOutput())
        next.push_back({Action::Prove, gate, GuideRuns::tr("Check the output")});
}

std::vector<GuideAction> actions(const GuideController &session, bool canRehearse, bool mayRun)
{
    const RolloutState &state = session.state();
    const Rollout &rollout = session.rollout();
    const StepRunner &runner = session.runner();
    const RunStop *stop = session.stop();
    std::vector<GuideAction> next; // whichever comes first leads on
    std::vector<GuideAction> others;
    if (state.isPaused)
        next.push_back(
            {Action::Resume, {}, session.hasFailedByHand() ? GuideRuns::tr("Try Again") : GuideRuns::tr("Resume")});
    std::vector<GuideAction> &ofCommand = session.isRunning() ? others : next;
    if (runner.isFollowing() && !runner.isCancelling())
        ofCommand.push_back({Action::Cancel, {}, GuideRuns::tr("Stop the command…"), false});
    if (state.openRun() && (runner.isCancelling() || !runner.trouble().isEmpty()))
        ofCommand.push_back({Action::Abandon, {}, GuideRuns::tr("Stop waiting…"), false});
    if (stop && !stop->needPassword.isEmpty())
        next.push_back({Action::Password, {}, GuideRuns::tr("Enter the Password…")});
    if (stop && stop->lasts() && stop->kind != RunStop::Kind::Held)
        next.push_back({Action::GoOn, {}, stop->needsRetry() ? GuideRuns::tr("Try Again") : GuideRuns::tr("Go On")});
    if (const bool isAskedAgain = stop && stop->kind == RunStop::Kind::AsksAgain;
        isAskedAgain || (mayRun && !session.goAhead()))
        (isAskedAgain ? next : others).push_back({Action::RunRest, {}, GuideRuns::tr("Run the Remaining Steps…")});
    if (!session.isRunning()) {
        addStepActions(next, others, session);
        if (canRehearse && state.phase == RolloutPhase::Working && rollout.unsafeGates().empty())
            next.push_back(
                {GuideAction::Other::Rehearse, state.current()->id, GuideRuns::tr("Do it in the rehearsal")});
    }
    if (!session.isRunning() || asksWhetherFixed(rollout))
        addAnswers(next, others, rollout);
    for (const GateStatus &each : rollout.gates()) {
        if (rollout.awaits(each))
            others.push_back({Action::Override, each.gate.id,
                              GuideRuns::tr("Override “%1”…").arg(Wording::plain(guide_words::gate(each.gate), 60))});
    }
    if (next.empty())
        next.push_back({GuideAction::Other::Wait, {}, GuideRuns::tr("Waiting")});
    next.front().mayLead &= !leadsBack(session);
    std::ranges::move(others, std::back_inserter(next));
    if (session.goAhead())
        next.push_back({Action::ByHand, {}, GuideRuns::tr("Go On Step by Step")});
    next.push_back({GuideAction::Other::Export, {}, GuideRuns::tr("Export…")});
    next.push_back({Action::Abort, {}, GuideRuns::tr("Abort…")});
    return next;
}

} // namespace rollcall::guide_sections
