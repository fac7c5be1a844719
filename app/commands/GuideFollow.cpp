// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GuideFollow.h"
#include "base/ShellQuoting.h"
#include "cluster/ExtraSettings.h"
#include "commands/GoAheadQuestion.h"
#include "guide/plan/PlanWording.h"
#include "guide/rollout/Rollback.h"
#include "platform/Streams.h"
#include "watch/inspection/DumpFetch.h"

#include <QJsonDocument>
#include <QSocketNotifier>
#include <algorithm>
#include <array>
#include <cerrno>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestProof = qsizetype{4} * 1024 * 1024;
constexpr int StatusFailed = 2;

/// Alone: "yes, but" is none.
bool isYes(const QString &line)
{
    const QString text = line.trimmed().toLower();
    return text == "yes"_L1 || text == "y"_L1;
}

} // namespace

GuideFollow::GuideFollow(Watch &watch, Clock &clock, Terminal terminal, Options options, QObject *parent)
    : QObject(parent),
      m_watch(watch),
      m_clock(clock),
      m_terminal(terminal),
      m_options(std::move(options)),
      m_plans(clock, m_options.agreements)
{}

GuideFollow::~GuideFollow() = default;

void GuideFollow::start()
{
    connect(&m_watch, &Watch::stateChanged, this, &GuideFollow::look);
    connect(&m_plans, &SharedPlans::changed, this, &GuideFollow::warnOfOthers);
    m_plans.look(m_watch.state()->file);
    m_awaitsRecorder = m_watch.file().extras->recorder.has_value();
    m_plans.settle([this] {
        m_awaitsRecorder = false;
        warnOfOthers();
    });
    if (m_options.readsAnswers) {
        m_input = new QSocketNotifier(streams::In, QSocketNotifier::Read, this);
        connect(m_input, &QSocketNotifier::activated, this, &GuideFollow::readInput);
        m_input->setEnabled(!m_options.runs); // a name that is piped in has to wait for its question
    }
}

void GuideFollow::warnOfOthers()
{
    if (m_awaitsRecorder || m_isFinished)
        return;
    const QStringList before = std::exchange(m_warnings, m_plans.warnings(m_options.session.language));
    for (const QString &line : std::as_const(m_warnings)) {
        if (!before.contains(line))
            complain(m_terminal.errors, line);
    }
}

void GuideFollow::end(int status)
{
    if (std::exchange(m_isFinished, true))
        return;
    if (m_input)
        m_input->setEnabled(false);
    for (const GuideText &left : m_guide ? m_guide->locksLeft() : std::vector<GuideText>())
        complain(m_terminal.errors, left.english());
    if (status == ExitUnknown && m_guide && !m_guide->state().isOver()) {
        const ProcedureStep *step = m_guide->state().current();
        const bool mayBeDown = step && !step->worked.isEmpty();
        m_isLeft = m_guide->goAhead() || mayBeDown || asksAboutUsers();
        perform({Action::Quit});
        if (m_isLeft)
            perform({Action::Leave});
    }
    if (status != ExitUnknown && !m_plans.isAwaited())
        return m_plans.settle([this, status] { Q_EMIT finished(status); });
    QMetaObject::invokeMethod(
        this, [this, status] { Q_EMIT finished(status); }, Qt::QueuedConnection);
}

void GuideFollow::fail(const Error &error)
{
    if (m_options.isJson) {
        QJsonObject line = followLine(m_clock.utc(), u"failed"_s);
        line.insert(u"evidence"_s, error.message);
        m_terminal.out.write(QByteArray(QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n'));
    }
    complainInLines(m_terminal.errors, error.message);
    end(error.code == "journal.unwritable"_L1 || error.code == "run.unproven"_L1 ? ExitUnknown : StatusFailed);
}

void GuideFollow::interrupt()
{
    if (m_printer && !m_guide->state().isOver() && !m_isFinished)
        m_printer->interrupted();
    end(ExitUnknown);
}

bool GuideFollow::begin(std::optional<RunScope> granted)
{
    const RolloutSession::Options &session = m_options.session;
    if (m_options.runs && session.plan && !granted) { // no journal is written before the name is given
        const Result<RunScope> scope = RunScope::of(*session.plan, 0, *m_watch.state(), session.isRehearsal);
        if (!(scope ? ask(ProcedureAction{.kind = Action::RunRest, .scope = scope.value()}) : ask(scope.error())))
            end(StatusFailed);
        return false;
    }
    Result<std::unique_ptr<GuideController>> opened = GuideController::open(
        {.state = [&watch = m_watch] { return watch.state(); },
         .expect = [&watch = m_watch](const PlannedWork &work) { watch.expect(work); },
         .probeNow = [&watch = m_watch](TargetId target) { watch.probeNow(target); },
         .withoutSecrets = [&watch = m_watch](const QString &text) { return watch.withoutSecrets(text); },
         .rehearse = m_options.perform,
         .testNow = [&watch = m_watch] { watch.testNow(); },
         .post = std::bind_front(&Watch::post, &m_watch),
         .readStacks =
             [&watch = m_watch](const QStringList &nodes, auto done) {
                 return DumpFetch::start(watch.bundleSource(), nodes, std::move(done));
             }},
        m_clock, session);
    if (!opened) {
        fail(opened.error());
        return false;
    }
    m_guide = std::move(opened).value();
    connect(m_guide.get(), &GuideController::happened, this, [this](const RolloutEvent &event) {
        if (m_printer)
            m_printer->happened(event);
    });
    connect(m_guide.get(), &GuideController::turned, this, [this] {
        m_options.runs = m_guide->goAhead() != nullptr;
        showProcedure();
    });
    connect(m_guide.get(), &GuideController::changed, this, &GuideFollow::follow, Qt::QueuedConnection);
    const RolloutState &known = m_guide->state();
    const bool turns = m_options.rollsBack && (!known.plan->isRollback() || known.phase == RolloutPhase::Aborted);
    m_turnsAfterCommand = turns && known.openRun() && !known.isOver();
    if (turns && !m_turnsAfterCommand) {
        rollBack();
        return false;
    }
    showProcedure();
    if (m_turnsAfterCommand)
        complain(m_terminal.errors, u"a command was left running; the rollback begins once it has ended"_s);
    else if (granted)
        perform({.kind = Action::RunRest, .scope = std::move(granted)});
    else if (m_options.runs && !known.isOver() && !ask(m_guide->prepare({Action::RunRest})))
        end(StatusFailed);
    if (m_options.aborts && !known.isOver()) {
        if (const Result<ProofResult> aborted = m_guide->perform({Action::Abort}); !aborted)
            fail(known.openRun() ? Error{{}, u"a command may still be running on a host; resume to get its result"_s}
                                 : aborted.error());
    }
    conclude();
    return !m_isFinished && !known.isOver();
}

void GuideFollow::showProcedure()
{
    using Form = GuidePrinter::Form;
    const QString &cluster = m_options.session.clusterFile;
    const QStringList command =
        QStringList{u"rollcall guide"_s, m_options.session.isRehearsal ? cluster : shellWord(cluster)} +
        m_options.flags;
    m_printer.emplace(m_terminal,
                      m_options.isJson    ? Form::Json
                      : m_options.isQuiet ? Form::Quiet
                                          : Form::Text,
                      m_guide->rollout(), m_clock, command.join(u' '), [this] { end(ExitUnknown); });
    m_printer->opened(m_guide->isNew());
    m_printer->setRunning(m_options.runs, m_options.showsOutput);
}

bool GuideFollow::perform(const ProcedureAction &action)
{
    const bool wasHalted = m_guide->isHalted();
    const Result<ProofResult> done = m_guide->perform(action);
    if (m_printer && !wasHalted && m_guide->isHalted())
        m_printer->say(u"No further step begins. Type run to go on."_s);
    if (!done && action.kind == Action::Prove && done.error().code == "rollout.gate"_L1)
        m_printer->say(u"No output is being asked for."_s);
    else if (!done)
        report(done.error());
    else if (!done.value().isGood)
        m_printer->say(done.value().evidence.english());
    if (!done && done.error().code == "rollback.changed"_L1)
        rollBack();
    return done.ok();
}

void GuideFollow::report(const Error &error)
{
    if (error.code == "rollout.command_open"_L1)
        complain(m_terminal.errors, u"a command is still running; wait for it, or type cancel or abandon"_s);
    else if (m_guide && (!m_printer || m_guide->state().isOver()) && error.code != "rollback.changed"_L1)
        fail(error); // nothing is left to go on with
    else
        complain(m_terminal.errors, error.message);
}

bool GuideFollow::ask(Result<ProcedureAction> prepared)
{
    if (!prepared) {
        report(prepared.error());
        return false;
    }
    Output &out = m_options.isJson || m_options.isQuiet ? m_terminal.errors : m_terminal.out;
    if (const std::optional<ProcedurePlan> &back = prepared.value().wayBack) {
        QStringList lines{back->title.english()};
        if (back->hasDowntime())
            lines << PlanWording().reason({PlanReason::Kind::Downtime});
        lines << schemaNotice(*back).english();
        std::ranges::transform(lossNotices(*back), std::back_inserter(lines), &GuideText::english);
        lines.removeAll(QString());
        for (const QString &line : std::as_const(lines))
            out.write(QString(Wording::plain(line, 2000) + u'\n'));
    }
    const RunScope scope = prepared.value().scope.value_or(RunScope());
    const QString &name = m_watch.file().name;
    if (m_options.isJson)
        m_terminal.out.write(
            QByteArray(QJsonDocument(goAheadLine(scope, name, m_clock.utc())).toJson(QJsonDocument::Compact) + '\n'));
    if (!askForGoAhead(scope, name, out))
        return false;
    m_asked = std::move(prepared).value();
    if (m_input)
        m_input->setEnabled(true);
    return true;
}

void GuideFollow::rollBack()
{
    const bool isOfRun = m_guide->goAhead() != nullptr;
    if (!isOfRun && !m_options.runs)
        perform({Action::RollBack});
    else if (!ask(m_guide->prepare({Action::RunBack})))
        isOfRun ? m_printer->say(u"No further step begins. Type run to go on."_s) : end(StatusFailed);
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

bool GuideFollow::hasStopped() const
{
    return m_isLeft || (stop() && stop()->kind != RunStop::Kind::Halted);
}

void GuideFollow::conclude()
{
    const RolloutState &state = m_guide->state();
    if (m_guide->isUnlocking())
        return;
    if (m_options.aborts)
        end(state.phase == RolloutPhase::Aborted ? 0 : StatusFailed);
    else if (state.isOver()) // whoever asked for an upgrade must not take its finished rollback for a success
        end(state.phase == RolloutPhase::Completed && (m_options.rollsBack || !m_guide->hasTurned()) ? 0
                                                                                                     : StatusFailed);
}

/// The first sweep ends with the pings. But a journal notes migrations, metrics and hashes before the change.
bool GuideFollow::awaitsBaseline()
{
    static const QStringList noted{u"schema.version"_s, u"metrics"_s, u"cluster.status"_s};
    const ClusterStatePtr state = m_watch.state();
    m_sweptAt = m_sweptAt.value_or(state->at);
    return std::ranges::any_of(state->targets, [&](const TargetStatePtr &target) {
        const auto isAwaited = [&](const QString &probe) {
            return m_watch.hasProbe(target->id, probe) && !target->facts.outcomes.contains(probe);
        };
        return target->facts.reachability.isLive() && std::ranges::any_of(noted, isAwaited) &&
               state->at - *m_sweptAt < 2 * target->settings.timeout;
    });
}

void GuideFollow::look()
{
    m_plans.look(m_watch.state()->file);
    if (m_isFinished || m_awaitsRecorder || m_watch.state()->isFirstSweep ||
        (!m_printer && (m_asked || awaitsBaseline() || !begin())))
        return;
    m_guide->observe();
    follow();
    if (const QString awaited = awaitedAnswer();
        m_flooded && std::exchange(*m_flooded, awaited) != awaited && !awaited.isEmpty() && !m_isFinished)
        m_input->setEnabled(true);
}

void GuideFollow::reportTroubles()
{
    QStringList troubles;
    std::ranges::transform(m_guide->troubles(), std::back_inserter(troubles), &GuideText::english);
    if (const QString unreachable = m_guide->runner().trouble(); !unreachable.isEmpty())
        troubles << unreachable + u"; type abandon to stop waiting for the command"_s;
    const QStringList before = std::exchange(m_troubles, troubles);
    for (const QString &line : std::as_const(troubles)) {
        if (!before.contains(line))
            complain(m_terminal.errors, line);
    }
}

/// After anything may have changed: reports new trouble, and does what is left to this program.
void GuideFollow::follow()
{
    if (m_isFinished || !m_printer)
        return;
    reportTroubles();
    if (m_turnsAfterCommand && m_input && (!m_options.runs || streams::isTerminal(streams::In)))
        m_input->setEnabled(!m_isDeserted); // for cancel and abandon
    if (m_turnsAfterCommand && m_guide->state().openRun())
        return;
    if (std::exchange(m_turnsAfterCommand, false))
        return rollBack();
    if (m_guide->goAhead() || (m_asked && m_options.runs)) {
        if (!m_asked)
            m_printer->updateRun(stop(), m_guide->runner().offer(), !m_pasted);
        if (stop() && stop()->kind == RunStop::Kind::AsksAgain &&
            std::exchange(m_askedFor, stop()->step) != stop()->step)
            ask(m_guide->prepare({Action::RunRest}));
        else if (stop() && stop()->kind == RunStop::Kind::Question && m_options.confirmsManual)
            confirmManual();
        conclude();
        return endIfDeserted();
    }
    // One answer may lead to the next step, which asks something else.
    do {
        const RolloutState &state = m_guide->state();
        m_printer->update(m_guide->runner().offer(), !m_pasted && !m_asked);
        if (m_options.perform && state.phase == RolloutPhase::Working && rollout()->unsafeGates().empty() &&
            std::exchange(m_performed, state.current()->id) != state.current()->id)
            m_options.perform(*state.plan, *state.current(), {});
    } while (m_options.confirmsManual && confirmManual());
    conclude();
    endIfDeserted();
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
    if (m_isFinished || (!m_asked && (!m_printer || m_guide->state().isOver())))
        return;
    if (m_asked) {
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
        m_printer->say(u"yes, paste, run, run all, step, cancel, output, status, pause [REASON], resume, drain, halt, "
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
