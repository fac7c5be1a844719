// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GuidePrinter.h"

#include "base/ShellQuoting.h"
#include "guide/gates/GateWording.h"
#include "guide/plan/PlanPage.h"
#include "guide/plan/PlanWording.h"
#include "guide/procedure/Script.h"
#include "guide/rollout/MigrationProgress.h"
#include "guide/rollout/PluginTest.h"
#include "guide/rollout/ReportOutline.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/Standing.h"
#include "guide/soak/Aside.h"
#include "guide/soak/Hold.h"
#include "guide/soak/SoakWording.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;

using Kind = RolloutEvent::Kind;

namespace {

/// The contract's word for an event.
QString publicName(Kind kind)
{
    switch (kind) {
    case Kind::Started:
        return u"started"_s;
    case Kind::Gate:
    case Kind::Stated:
        return u"gate"_s;
    case Kind::Begun:
    case Kind::Soaking:
    case Kind::Disturbed:
    case Kind::Run:
    case Kind::Noticed:
    case Kind::Done:
        return u"step"_s;
    case Kind::Paused:
        return u"paused"_s;
    case Kind::Resumed:
    case Kind::TakenOver:
        return u"resumed"_s;
    case Kind::Overridden:
        return u"override"_s;
    case Kind::Aborted:
        return u"aborted"_s;
    case Kind::Completed:
        return u"completed"_s;
    }
    return {};
}

} // namespace

void complainInLines(Output &errors, const QString &message)
{
    for (const QString &line : message.split(u'\n'))
        complain(errors, line);
}

QJsonObject followLine(const QDateTime &utc, const QString &event)
{
    return {{u"at"_s, utc.toUTC().toString(Qt::ISODateWithMs)},
            {u"event"_s, event},
            {u"step"_s, QJsonValue()},
            {u"node"_s, QJsonValue()},
            {u"gate"_s, QJsonValue()},
            {u"holds"_s, QJsonValue()},
            {u"evidence"_s, QJsonValue()}};
}

QJsonObject followLine(const RolloutEvent &event, const RolloutState &state)
{
    QJsonObject line = followLine(event.utc, publicName(event.kind));
    if (!event.step.isEmpty())
        line.insert(u"step"_s, event.step);
    if (const ProcedureStep *step = state.plan->step(event.step); step && !step->nodes.isEmpty())
        line.insert(u"node"_s, step->nodes.join(u','));
    if (!event.gate.isEmpty())
        line.insert(u"gate"_s, event.gate);
    if (event.kind == Kind::Gate)
        line.insert(u"holds"_s, event.verdict == GateResult::Verdict::Holds);
    if (event.kind == Kind::Done)
        line.insert(u"holds"_s, true);
    if (!event.evidence.isEmpty())
        line.insert(u"evidence"_s, event.evidence.english());
    else if (!event.reason.isEmpty())
        line.insert(u"evidence"_s, event.reason);
    if (state.isOver())
        line.insert(u"impact"_s, state.impact.toJson());
    if (publicName(event.kind) == "step"_L1)
        line.insert(u"phase"_s, eventName(event.kind));
    return line;
}

GuidePrinter::GuidePrinter(Terminal terminal, Form form, const Rollout &rollout, Clock &clock, QString command,
                           std::function<void()> broken)
    : m_terminal(terminal),
      m_form(form),
      m_rollout(&rollout),
      m_clock(clock),
      m_command(std::move(command)),
      m_broken(std::move(broken))
{}

QString GuidePrinter::commandFor(const QString &word) const
{
    return QStringList{m_isRunning ? QString(m_command + u" --run"_s) : m_command, word,
                       shellWord(m_rollout->journalPath())}
        .join(u' ');
}

void GuidePrinter::interrupted()
{
    const RolloutState &state = m_rollout->state();
    QStringList lines{u"interrupted"_s};
    if (const ProcedureStep *step = state.current()) {
        lines.front() += u" at step %1 of %2: %3"_s.arg(
            QString::number(state.step + 1), QString::number(state.plan->steps.size()), step->title.english());
        for (const QString &node : state.plan->nodes) {
            if (isOutOfProxy(state, node))
                lines << u"%1 is drained, and gets no users until you go on or roll back"_s.arg(node);
            if (step->worked.contains(node) && m_rollout->cluster() &&
                evaluateGate({.kind = GateKind::Stopped, .nodes = {node}}, *m_rollout->cluster(), {}).holds())
                lines << u"%1 is stopped"_s.arg(node);
        }
    }
    if (m_rollout->outage())
        lines << u"requests through the proxy are failing"_s;
    if (const CommandRun *run = state.openRun())
        lines << u"a command may still be running on %1; going on fetches its result, and does not repeat it"_s.arg(
            run->login);
    lines << u"to go on: "_s + commandFor(state.plan->isRollback() ? u"rollback"_s : u"--resume"_s);
    if (!state.openRun() && !state.plan->isRollback() && !m_rollout->remainingUndo().empty())
        lines << u"to roll back: "_s + commandFor(u"rollback"_s);
    complainInLines(m_terminal.errors, lines.join(u'\n'));
}

void GuidePrinter::say(const QString &line)
{
    if (m_form != Form::Text)
        return;
    // Whoever wrote the journal or the cluster file must not steer this terminal.
    const QString gap = line.startsWith(u'\n') ? u"\n"_s : QString();
    const QString shown = Wording::plain(QStringView(line).mid(gap.size()), 64'000);
    if (!m_terminal.out.write(QString(gap + shown + u'\n')))
        m_broken();
}

void GuidePrinter::sayCommand(const QString &text)
{
    for (const QString &line : text.split(u'\n'))
        say(line);
}

void GuidePrinter::write(const QJsonObject &line)
{
    if (m_form == Form::Json &&
        !m_terminal.out.write(QByteArray(QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n')))
        m_broken();
}

void GuidePrinter::opened(bool isNew)
{
    const RolloutState &state = m_rollout->state();
    RolloutEvent first{.kind = isNew ? Kind::Started : Kind::TakenOver,
                       .utc = m_clock.utc(),
                       .evidence = state.changedAt == state.step && !state.isOver() ? changedStepsNotice()
                                                                                    : schemaNotice(*state.plan)};
    say(state.plan->title.english());
    if (isNew && !state.plan->request.undo.isEmpty() && state.plan->hasDowntime()) // a rollback prints no plan
        say(PlanWording().reason({PlanReason::Kind::Downtime}));
    say(u"journal: "_s + m_rollout->journalPath());
    if (!first.evidence.isEmpty())
        say(first.evidence.english());
    for (const GuideText &loss : lossNotices(*state.plan))
        say(loss.english());
    write(followLine(first, state));
    if (state.isOver())
        say(u"This is %1 already."_s.arg(phaseName(state.phase)));
}

void GuidePrinter::happened(const RolloutEvent &event)
{
    if (event.kind == Kind::Noticed)
        return;
    const RolloutState &state = m_rollout->state();
    write(followLine(event, state));
    const QString time = event.utc.toLocalTime().toString(u"HH:mm:ss"_s);
    if (!event.step.isEmpty() && event.kind != Kind::Done)
        showTitle();
    const bool isDetail = event.kind == Kind::Gate || event.kind == Kind::Soaking || event.kind == Kind::Done ||
                          (event.kind == Kind::Run && !m_showsOutput);
    if (m_isRunning && isDetail && m_shown != event.step) // unless the person does this step
        return;
    switch (event.kind) {
    case Kind::Gate:
        if (event.evidence.values.contains(u"hold"))
            break; // showHold() says it
        say(u"%1   %2  %3"_s.arg(time,
                                 event.verdict == GateResult::Verdict::Holds    ? u"holds  "_s
                                 : event.verdict == GateResult::Verdict::NotYet ? u"not yet"_s
                                                                                : u"unknown"_s,
                                 event.evidence.english()));

        break;
    case Kind::Soaking:
        say(u"%1   soak time: %2"_s.arg(time, Wording().duration(state.soak)));
        break;
    case Kind::Disturbed:
        say(u"%1   the soak time starts again: %2"_s.arg(time, event.evidence.english()));
        break;
    case Kind::Overridden:
        say(u"%1   overridden: %2: %3"_s.arg(time, event.gate, event.reason));
        break;
    case Kind::Done:
        showComparison();
        say(u"%1   done"_s.arg(time));
        // After each server, and not after each of its steps.
        if (const ProcedureStep *step = state.plan->step(event.step); step && step->isSoak) {
            if (const std::optional<TimeRange> left = m_rollout->timeLeft(); left && left->most > Milliseconds(0))
                say(u"           the remaining servers take about %1 to %2"_s.arg(Wording().duration(left->least),
                                                                                  Wording().duration(left->most)));
        }
        break;
    case Kind::Run:
        for (const QString &line : event.run.output.split(u'\n', Qt::SkipEmptyParts))
            say(u"  | "_s + line);
        if (event.run.status != RunStatus::Running)
            say(u"%1   %2"_s.arg(time, outcomeText(state.runs.back()).english()));
        break;
    case Kind::Paused:
        say(u"%1   paused"_s.arg(time));
        break;
    case Kind::Resumed:
        say(u"%1   resumed"_s.arg(time));
        break;
    case Kind::Aborted:
        say(u"%1   aborted"_s.arg(time));
        showEnd(event.reason != "rollback"_L1);
        break;
    case Kind::Completed:
        say(u"%1   complete"_s.arg(time));
        showEnd(false);
        for (const QString &line : dueTaskLines(*state.plan, state.plan->steps.size()))
            say(u"  "_s + line);
        break;
    case Kind::Begun:
    case Kind::Started:
    case Kind::Stated:
    case Kind::Noticed:
    case Kind::TakenOver:
        break;
    }
}

/// Once for each step, before anything is said of it.
void GuidePrinter::showTitle()
{
    const RolloutState &state = m_rollout->state();
    const ProcedureStep *step = state.current();
    if (!step || std::exchange(m_titled, step->id) == step->id)
        return;
    say(u"%1[%2/%3] %4"_s.arg(m_isRunning ? m_clock.utc().toLocalTime().toString(u"HH:mm:ss   "_s) : u"\n"_s,
                              QString::number(state.step + 1), QString::number(state.plan->steps.size()),
                              step->title.english()));
}

void GuidePrinter::showCommands(const std::vector<ProcedureCommand> &commands)
{
    for (const QString &line : commandLines(commands))
        sayCommand(u"  "_s + line);
}

void GuidePrinter::showStep(const StepOffer &offer)
{
    const ProcedureStep &step = *m_rollout->state().current();
    if (!step.why.isEmpty())
        say(u"  "_s + step.why.english());
    showCommands(step.commands);
    if (!step.request.isEmpty())
        say(u"  to send: "_s + step.request.english());
    if (!step.expected.isEmpty())
        say(u"  expected: "_s + step.expected.english());
    for (const QString &line : dueTaskLines(*m_rollout->state().plan, m_rollout->state().step))
        say(u"  "_s + line);
    if (!offer.commands.empty() && !offer.isInteractive)
        say(offer.needsSsh()   ? u"  Type run to run this over ssh."_s
            : offer.needsApi() ? u"  Type run to send this with Rollcall's token."_s
                               : u"  Type run to run this on this computer."_s);
}

void GuidePrinter::showAdvice(const QString &phase, const StepAdvice &advice)
{
    QStringList sentences{advice.headline.english()};
    for (const GuideText &detail : advice.details)
        sentences.append(detail.english());
    say(u"\n! "_s + sentences.join(u' '));
    showCommands(advice.commands);
    const ProcedureStep *step = m_rollout->state().current();
    QJsonObject line = followLine({.kind = Kind::Disturbed,
                                   .utc = m_clock.utc(),
                                   .step = step ? step->id : QString(),
                                   .reason = sentences.join(u' ')},
                                  m_rollout->state());
    line.insert(u"phase"_s, phase);
    QJsonArray commands;
    for (const ProcedureCommand &each : advice.commands)
        commands.append(QJsonObject{{u"host"_s, each.host}, {u"run"_s, each.run}, {u"title"_s, each.title.english()}});
    line.insert(u"advice"_s, commands);
    write(line);
}

void GuidePrinter::showComparison()
{
    if (!m_rollout->trial() || m_rollout->trial()->rows().empty())
        return;
    const QList<QStringList> table = soak::tableOf(*m_rollout->trial(), *m_rollout->state().plan, Wording().language());
    for (QStringList cells : table) {
        for (int i = 0; i < (cells.last().isEmpty() ? 2 : 3); ++i)
            cells[i] = cells[i].leftJustified(
                2 + std::ranges::max(table, {}, [i](const QStringList &row) { return row[i].size(); }).at(i).size());
        say(u"  "_s + cells.join(QString()));
    }
}

void GuidePrinter::showHold()
{
    const ProcedureStep *step = m_rollout->state().current();
    std::optional<StepAdvice> hold = soak::comparingGate(step) ? soak::adviceOnHold(*m_rollout) : std::nullopt;
    if (!hold && m_rollout->trial() && m_rollout->trial()->needsTime() && m_rollout->soakLeft() == Milliseconds(0) &&
        std::exchange(m_prolonged, step->id) != step->id) {
        showComparison();
        say(u"  To find out, the soak goes on for up to three minutes in all."_s);
    }
    const EvidencePtr evidence = soak::holdOf(m_rollout->state());
    const GuideText shown = std::exchange(m_hold, hold ? soak::reasonOf(evidence) : GuideText());
    if (!hold || shown == m_hold)
        return;
    if (evidence->work.isChecking)
        return showAdvice(u"checking"_s, *hold);
    showComparison();
    hold->headline.text.prepend(u"On hold. "_s);
    showAdvice(u"held"_s, *hold);
    m_stall.clear();
    say(u"  Type %1rollback, or: override %2 REASON"_s.arg(!m_rollout->canSetAside()                ? u""
                                                           : m_rollout->cluster()->file->kubernetes ? u"halt, "
                                                                                                    : u"drain, ",
                                                           soak::comparingGate(step)->id));
    for (const GateStatus &each : m_rollout->gates()) {
        if (step->isSoak && !each.passes() && each.gate.kind != GateKind::NoWorse)
            say(u"  The step also waits for %1."_s.arg(each.gate.id));
    }
}

void GuidePrinter::showQuestion()
{
    const GateStatus *question = m_rollout->question();
    const QString before = std::exchange(m_asked, question ? question->gate.id : QString());
    QString prompt;
    const RolloutState &state = m_rollout->state();
    const bool hasFailed = question && !state.runs.empty() && state.runs.back().step == state.current()->id &&
                           state.runs.back().status == RunStatus::Exited && !state.runs.back().hasSucceeded();
    if (hasFailed && m_rollout->isRejected(m_asked))
        prompt = u"A command of this step failed. Fix the cause and type run, or go back. [run, paste, rollback]"_s;
    else if (hasFailed && question->gate.isProvenByRun)
        prompt =
            u"A command of this step failed. Fix the cause and type run, or go back. Type yes only if you have done the step by hand. [yes, run, rollback]"_s;
    else if (question && m_rollout->isRejected(m_asked))
        prompt = u"The proof was rejected. Paste a new one, or type: override %1 REASON [paste]"_s.arg(m_asked);
    else if (question)
        prompt = (question->gate.question.isEmpty() ? conditionText(question->gate, Wording().language())
                                                    : question->gate.question.english()) +
                 (question->gate.takesOutput() ? u" [yes, paste]"_s : u" [yes]"_s);
    if ((std::exchange(m_prompt, prompt) == prompt && before == m_asked) || !question)
        return;
    if (m_rollout->isRejected(m_asked) && !hasFailed && !state.runs.empty() &&
        state.runs.back().step == state.current()->id)
        say(u"  "_s + question->result.evidence.english()); // nobody pasted it, so nobody was told why
    if (question->gate.kind == GateKind::NoWorse)
        say(u"  %1 Neither a go-ahead nor --confirm-manual answers this."_s.arg(question->result.evidence.english()));
    else if (question->result.isDoubtful)
        say(u"  What Rollcall sees speaks against a yes, so --confirm-manual does not answer this."_s);
    say(u"  "_s + prompt);
    QJsonObject line = followLine({.kind = Kind::Gate,
                                   .utc = m_clock.utc(),
                                   .step = m_rollout->state().stepWith(m_asked)->id,
                                   .gate = m_asked,
                                   .evidence = question->result.evidence},
                                  m_rollout->state());
    line.insert(u"question"_s, prompt);
    write(line);
}

void GuidePrinter::showEnd(bool isLeftToUndo)
{
    static const QStringList LeftOut{u"absences"_s, u"confirmed"_s, u"due"_s}; // tasks are printed as in each step
    const ReportOutline outline =
        outlineOf(m_rollout->state(), {.utc = m_clock.utc(), .current = isLeftToUndo ? m_rollout : nullptr});
    if (m_rollout->state().phase == RolloutPhase::Completed)
        say(u"  "_s + outline.headline);
    for (const ReportOutline::Section &section : outline.sections) {
        if (LeftOut.contains(section.id))
            continue;
        for (const ReportOutline::Line &line : section.lines) {
            say(u"  "_s + (line.brief.isEmpty() ? line.text : line.brief));
            for (const QString &command : commandLines(line.commands))
                sayCommand(u"    "_s + command);
        }
    }
    if (isLeftToUndo && (m_rollout->state().plan->isRollback() || !m_rollout->remainingUndo().empty()))
        say(u"To be guided back: "_s + commandFor(u"rollback"_s));
    const RolloutState &state = m_rollout->state();
    const std::optional<PluginTest> test =
        state.phase == RolloutPhase::Completed ? PluginTest::of(state) : std::nullopt;
    if (test && !state.plan->isRollback())
        say(u"To enable it again: "_s + commandFor(u"rollback"_s));
    if (test && !test->next.isEmpty())
        say(u"To test the next one: %1 disable-plugin %2 %3"_s.arg(m_command, shellWord(test->next),
                                                                   m_isRunning ? u"--run"_s : u"--follow"_s));
}

void GuidePrinter::update(const StepOffer &offer, bool mayAsk)
{
    const RolloutState &state = m_rollout->state();
    const ProcedureStep *step = state.current();
    if (!step)
        return;
    showTitle();
    const std::optional<StepAdvice> outage = outageOf(*m_rollout);
    if (outage && std::exchange(m_outage, outage->details) != outage->details)
        showAdvice(u"outage"_s, *outage);
    if (!m_rollout->outage() && !std::exchange(m_outage, {}).empty())
        say(u"  Requests through the proxy succeed again."_s);
    const std::optional<StepAdvice> hazard = hazardOf(*m_rollout);
    const QString before = std::exchange(
        m_hazard, hazard ? QString(step->id + hazard->headline.text + QString::number(isPartlyRun(state))) : QString());
    if (hazard && before != m_hazard) {
        showAdvice(u"unsafe"_s, *hazard);
        if (std::exchange(m_shown, {}) == step->id && !step->commands.empty())
            say(u"  This step's own commands are withdrawn."_s);
    }
    if (!hazard && state.phase != RolloutPhase::Entering && std::exchange(m_shown, step->id) != step->id) {
        if (before.startsWith(step->id) && !soak::holdOf(state))
            say(u"  It is safe to go on."_s);
        showStep(offer);
        m_prompt.clear();
    }
    if (const std::optional<StepAdvice> stall = stallOf(*m_rollout, m_clock.utc())) {
        const QString key = step->id + stall->details.back().text + commandLines(stall->commands).join(u' ');
        if (std::exchange(m_stall, key) != key)
            showAdvice(u"stalled"_s, *stall);
    }
    if (const auto seen = migrationOf(*m_rollout); seen && m_migration != std::pair(seen->headline, seen->details)) {
        m_migration = {seen->headline, seen->details};
        showAdvice(step->id == "schema"_L1 ? step->id : u"migration"_s, *seen);
    }
    if (const auto errors = newErrorsOf(*m_rollout);
        errors && std::exchange(m_newErrors, errors->details) != errors->details)
        showAdvice(u"errors"_s, *errors);
    showHold();
    if (mayAsk)
        showQuestion();
    else
        m_prompt.clear();
}

void GuidePrinter::setRunning(bool isRunning, bool showsOutput)
{
    m_isRunning = isRunning;
    m_showsOutput = showsOutput;
    m_stop.clear();
}

void GuidePrinter::showStanding()
{
    say(u"  What has changed so far:"_s);
    for (const GuideText &change : changesSoFar(*m_rollout))
        say(u"    "_s + change.english());
    for (const QString &line : diffSoFar(*m_rollout))
        say(u"    "_s + line);
    if (const WayBackNow back = wayBackOf(*m_rollout); back.isPossible)
        say(u"  Type rollback to go back. "_s + back.in(Wording().language()));
}

void GuidePrinter::showFailure()
{
    say(u"  "_s + usersNow(*m_rollout).english());
    showStanding();
    say(u"  Or fix the cause, type resume, and do the step again."_s);
}

void GuidePrinter::showStop(const RunStop &stop)
{
    StepAdvice advice = stop.advice;
    advice.headline = {u"{lead} {reason}"_s};
    advice.headline.values = {{u"lead"_s, stop.lasts() ? u"The run has stopped."_s : u"The run is waiting."_s},
                              {u"reason"_s, stop.advice.headline.toJson()}};
    if (m_form == Form::Quiet)
        complain(m_terminal.errors, advice.headline.english());
    if (stop.kind == RunStop::Kind::Held)
        showComparison();
    showAdvice(stop.kind == RunStop::Kind::Held ? u"held"_s : stop.lasts() ? u"stopped"_s : u"stalled"_s, advice);
    for (const QString &line : stop.output.split(u'\n', Qt::SkipEmptyParts))
        say(u"  | "_s + line);
    say(u"  "_s + usersNow(*m_rollout).english());
    if (!stop.lasts())
        return say(u"  It goes on by itself if this ends well."_s);
    if (stop.kind == RunStop::Kind::Login)
        return say(u"  Type run to try again, step to go step by step, or abort."_s);
    showStanding();
    if (stop.kind != RunStop::Kind::Held)
        say(stop.needsRetry() ? u"  Fix the cause and type run to try again, or type step to go on by hand."_s
                              : u"  Type run to go on."_s);
    else if (const Gate *gate = soak::comparingGate(m_rollout->state().current()))
        say(u"  Fix the cause. If the difference is intended, type: override %1 REASON"_s.arg(gate->id));
}

void GuidePrinter::updateRun(const RunStop *stop, const StepOffer &offer, bool mayAsk)
{
    const ProcedureStep *step = m_rollout->state().current();
    showTitle();
    const bool isHeld = stop && stop->kind == RunStop::Kind::Held;
    const bool isDraining = isHeld && soak::setsAside(*step);
    const QString key = !stop        ? QString()
                        : isDraining ? u"draining"_s
                                     : u"%1 %2"_s.arg(int(stop->kind)).arg(stop->step);
    const bool isNews = std::exchange(m_stop, key) != key;
    if (stop && stop->isPersonsTurn()) {
        if (isNews && stop->kind != RunStop::Kind::Question)
            say(u"  "_s + stop->advice.headline.english());
        if (stop->kind == RunStop::Kind::YourTurn)
            return update(offer, mayAsk);
    } else if (isNews && isDraining) {
        showAdvice(u"held"_s, {stop->advice.headline});
    } else if (isNews && stop && stop->kind != RunStop::Kind::Halted) {
        showStop(*stop);
    }
    if (mayAsk && stop && (stop->kind == RunStop::Kind::Question || (isHeld && !isDraining)))
        return showQuestion();
    m_prompt.clear();
    m_asked.clear();
}

void GuidePrinter::sayOutput()
{
    const RolloutState &state = m_rollout->state();
    if (state.runs.empty())
        return say(u"No command has been run."_s);
    for (const CommandRun &run : state.runs) {
        const ProcedureStep *step = run.step == state.runs.back().step ? state.plan->step(run.step) : nullptr;
        if (!step)
            continue;
        sayCommand(u"  %1$ %2"_s.arg(run.login, run.commandIn(*step)));
        for (const QString &line : run.output.split(u'\n', Qt::SkipEmptyParts))
            say(u"  | "_s + line);
    }
}

void GuidePrinter::sayStatus()
{
    const RolloutState &state = m_rollout->state();
    const ProcedureStep *step = state.current();
    if (!step)
        return;
    say(u"[%1/%2] %3%4"_s.arg(QString::number(state.step + 1), QString::number(state.plan->steps.size()),
                              step->title.english(), state.isPaused ? u" (paused)"_s : QString()));
    for (const GateStatus &each : m_rollout->gates()) {
        if (!each.passes())
            say(u"  %1: %2"_s.arg(each.gate.id, each.result.evidence.isEmpty() ? u"checked once the step has begun"_s
                                                                               : each.result.evidence.english()));
    }
    m_hazard = m_stall = m_prompt = m_stop = QString();
    m_outage.clear();
    if (std::exchange(m_hold, {}).isEmpty())
        showComparison();
    say(u"  "_s + elapsedText(state, m_clock.utc()).english());
    if (const std::optional<Milliseconds> left = m_rollout->soakLeft(); left >= std::chrono::seconds(1))
        say(u"  soak time: %1 left"_s.arg(Wording().duration(*left)));
}

} // namespace rollcall
