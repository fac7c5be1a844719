// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a person types while `guide` follows a procedure.
#include "commands/GuideFollow.h"

#include "platform/HiddenTyping.h"
#include "platform/Streams.h"

#include <QSocketNotifier>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestProof = qsizetype{4} * 1024 * 1024;

/// Alone: "yes, but" is none.
bool isYes(const QString &line)
{
    const QString text = line.trimmed().toLower();
    return text == "yes"_L1 || text == "y"_L1;
}

} // namespace

void GuideFollow::answerOffer(const QString &word)
{
    m_awaitsChoice = false;
    if (word != "resume"_L1 && word != "rollback"_L1)
        return fail({u"rollout.other_procedure"_s, u"nothing was changed"_s});
    m_options.rollsBack = word == "rollback"_L1;
    look();
}

bool GuideFollow::askForPassword()
{
    if (!stop() || stop()->needPassword.isEmpty()) {
        m_hidden.reset();
    } else if (std::exchange(m_passwordAskedFor, stop()->since) != stop()->since && !m_isDeserted) {
        m_hidden = std::make_unique<HiddenTyping>();
        for (const GuideText &detail : stop()->advice.details)
            m_printer->say(detail.english());
        m_printer->say(u"Type the password, or Enter alone to leave it. It is not shown, and not stored."_s);
    }
    return m_hidden != nullptr;
}

void GuideFollow::answerPassword(const QString &line)
{
    m_hidden.reset();
    if (!line.isEmpty())
        perform({.kind = Action::Password, .text = line});
}

void GuideFollow::answerName(const QString &text)
{
    const ProcedureAction action = *std::exchange(m_asked, std::nullopt);
    if (text != m_watch.file().name) {
        if (m_printer && (m_guide->goAhead() || !m_options.runs))
            return m_printer->say(stop() ? u"Nothing was run. Type run to go on."_s : u"Nothing was run."_s);
        if (m_printer)
            m_printer->interrupted();
        return fail({u"run.refused"_s, u"nothing was run, because the cluster's name was not given"_s});
    }
    if (!m_guide)
        return begin(action.scope) ? m_guide->observe() : void();
    if (action.kind == Action::RunRest)
        m_printer->setRunning(true, m_options.showsOutput);
    if (!perform(action) && !m_asked && m_options.runs && !m_guide->goAhead())
        end(StatusFailed);
}

void GuideFollow::answerRun(bool isAll)
{
    if (stop() && stop()->lasts())
        perform({Action::GoOn});
    else if (stop() ? stop()->kind == RunStop::Kind::AsksAgain : isAll && !m_guide->goAhead())
        ask(m_guide->prepare({Action::RunRest}));
    else if (m_guide->isRunning())
        m_printer->say(u"Rollcall is running the steps already."_s);
    else
        askForStep();
}

void GuideFollow::answerYes()
{
    const GateStatus *question = rollout()->question();
    const QString gate = m_printer->asked();
    if (!question || question->gate.id != gate)
        return m_printer->say(u"Nothing is being asked."_s);
    if (!rollout()->isRejected(gate))
        m_printer->say(u"  confirmed: "_s + question->gate.question.english());
    perform({Action::Confirm, gate});
}

void GuideFollow::askForStep()
{
    if (!rollout()->unsafeGates().empty())
        return complain(m_terminal.errors, u"this step is not safe now; nothing was run"_s);
    if (m_options.isJson || m_options.isQuiet)
        return complain(m_terminal.errors, u"run shows the commands first, so it does not go with --json or --quiet"_s);
    const ProcedureAction action = m_guide->prepare({Action::RunStep}).value();
    if (action.offer.commands.empty() || action.offer.isInteractive)
        return m_printer->say(u"Rollcall cannot run anything now."_s);
    for (const StepOffer::Command &each : action.offer.commands)
        m_printer->sayCommand(!runsOverSsh(each.remote)
                                  ? u"  %1$ %2"_s.arg(each.remote.login, each.remote.shell)
                                  : u"  %1 (ssh %2)$ %3"_s.arg(each.host, each.remote.login, each.remote.shell));
    for (const ProcedureCommand &each : action.offer.byHand)
        m_printer->sayCommand(u"  not included, run it yourself: %1$ %2"_s.arg(each.host, each.run));
    // A name rather than yes, which could be meant for another question.
    m_asked = action;
    m_printer->say(u"Type %1 to run these commands, or anything else to leave them."_s.arg(m_watch.file().name));
}

void GuideFollow::answer(const QString &line)
{
    const QString text = line.trimmed();
    if (m_awaitsChoice && !m_isFinished)
        return answerOffer(text.toLower());
    if (m_isFinished || (!m_asked && (!m_printer || m_guide->state().isOver())))
        return;
    if (m_hidden) {
        answerPassword(line);
    } else if (m_asked) {
        answerName(text);
    } else if (m_pasted && text != u".") {
        if (m_pasted->size() < LongestProof)
            *m_pasted += line + u'\n';
        return;
    } else if (m_pasted) {
        perform({Action::Prove, m_pastedFor, *std::exchange(m_pasted, std::nullopt)});
    } else if (isYes(text)) {
        answerYes();
    } else {
        answerWord(text.section(u' ', 0, 0).toLower(), text.section(u' ', 1).trimmed());
    }
    follow();
}

void GuideFollow::answerWord(const QString &word, const QString &rest)
{
    static const QHash<QString, Action> Actions{{u"pause"_s, Action::Pause},    {u"resume"_s, Action::Resume},
                                                {u"drain"_s, Action::SetAside}, {u"halt"_s, Action::SetAside},
                                                {u"cancel"_s, Action::Cancel},  {u"abandon"_s, Action::Abandon},
                                                {u"abort"_s, Action::Abort}};
    if (word == "run"_L1 || (word == "resume"_L1 && m_guide->goAhead() && !m_guide->state().isPaused)) {
        answerRun(word == "run"_L1 && rest == u"all");
    } else if (Actions.contains(word)) {
        perform({.kind = Actions[word], .text = rest});
    } else if (word == "no"_L1 || word == "n"_L1) {
        if (m_guide->goAhead() && m_printer->asked().isEmpty())
            perform({Action::Halt});
        else
            m_printer->say(u"The guide waits. Answer when it is so, or type pause, rollback or abort."_s);
    } else if (word == "failed"_L1 && !m_guide->isRunning()) {
        if (perform({Action::Fail}))
            m_printer->showFailure();
    } else if (word == "step"_L1) {
        m_options.runs = false;
        perform({Action::ByHand});
        m_printer->setRunning(false, m_options.showsOutput);
    } else if (word == "rollback"_L1) {
        m_guide->state().plan->isRollback() ? m_printer->say(u"This is the way back already."_s) : rollBack();
    } else if (word == "override"_L1) {
        // Names of nodes, and with them of gates, may hold spaces.
        QString gate = rest.section(u' ', 0, 0);
        for (const GateStatus &each : rollout()->gates()) {
            if (rest.startsWith(each.gate.id + u' '))
                gate = each.gate.id;
        }
        perform({Action::Override, gate, rest.mid(gate.size())});
    } else if (word == "paste"_L1) {
        m_pasted = QString();
        m_pastedFor = m_printer->asked();
        m_printer->say(u"Paste the output, then a line with a single dot."_s);
    } else if (word == "output"_L1) {
        m_printer->sayOutput();
    } else if (word.isEmpty() || word == "status"_L1) {
        m_printer->sayStatus();
    } else {
        m_printer->say(
            u"yes, failed, paste, run, run all, step, cancel, output, status, pause [REASON], resume, drain, halt, "
            u"rollback, abort [REASON], override CONDITION REASON"_s);
    }
}

QString GuideFollow::awaitedAnswer() const
{
    return m_asked ? u"the name"_s : m_printer ? m_printer->asked() : QString();
}

void GuideFollow::readInput()
{
    const std::optional<QByteArray> bytes = streams::readSome(streams::In, 4096);
    if (!bytes)
        return;
    if (bytes->isEmpty()) {
        m_input->setEnabled(false); // nobody types: it goes on by what is seen
        m_isDeserted = true;
        m_hidden.reset();
        if (m_awaitsChoice)
            answerOffer({});
        if (m_asked) // its last line may lack the line break
            answerName(m_typed.takeRest().trimmed());
        return endIfDeserted();
    }
    QStringList lines = m_typed.take(*bytes);
    if (!m_pasted && TypedLines::isFlood(lines)) { // it counts once, and again for each new question
        lines.resize(1);
        m_flooded = awaitedAnswer();
        m_isDeserted = true;
        m_input->setEnabled(false);
    }
    const auto asked = [this] { return m_printer ? m_printer->asked() : QString(); };
    const QString visible = asked();
    for (const QString &line : std::as_const(lines)) {
        if (!m_pasted && isYes(line) && asked() != visible)
            m_printer->say(u"That yes came before this question, so it does not count."_s);
        else
            answer(line);
    }
}

} // namespace rollcall
