// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GuideFollow.h"
#include "base/ShellQuoting.h"
#include "cluster/ExtraSettings.h"
#include "commands/GoAheadQuestion.h"
#include "guide/plan/PlanWording.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "platform/Streams.h"

#include <QFile>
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
      m_givenJournal(m_options.session.journal),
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
    reportLocks();
    if (status == ExitUnknown && m_session && !m_rollout->state().isOver()) {
        m_session->runner().dropQueued();
        m_isLeft = goAhead() || awaitsWordOnUsers();
        if (m_isLeft)
            m_session->endRun(true);
    }
    if (status != ExitUnknown && !m_plans.isAwaited())
        return m_plans.settle([this, status] { Q_EMIT finished(status); });
    QMetaObject::invokeMethod(
        this, [this, status] { Q_EMIT finished(status); }, Qt::QueuedConnection);
}

void GuideFollow::reportLocks()
{
    for (const GuideText &left : m_session ? m_session->locksLeft() : std::vector<GuideText>())
        complain(m_terminal.errors, left.english());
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
    if (m_printer && !m_rollout->state().isOver() && !m_isFinished)
        m_printer->interrupted();
    end(ExitUnknown);
}

bool GuideFollow::begin()
{
    if (m_options.runs && m_options.session.plan && !m_granted) {
        if (!ask(RunScope::of(*m_options.session.plan, 0, *m_watch.state(), m_options.session.isRehearsal)))
            end(StatusFailed);
        return false;
    }
    Result<std::unique_ptr<RolloutSession>> opened = RolloutSession::open(
        {.state = [&watch = m_watch] { return watch.state(); },
         .expect = [&watch = m_watch](const PlannedWork &work) { watch.expect(work); },
         .probeNow = [&watch = m_watch](TargetId target) { watch.probeNow(target); },
         .withoutSecrets = [&watch = m_watch](const QString &text) { return watch.withoutSecrets(text); },
         .rehearse = m_options.perform,
         .testNow = [&watch = m_watch] { watch.testNow(); }},
        m_clock, m_options.session);
    if (!opened) {
        fail(opened.error());
        return false;
    }
    m_session = std::move(opened).value();
    m_rollout = &m_session->rollout();
    const RolloutState &known = m_rollout->state();
    const bool isWayBack = !known.plan->request.undo.isEmpty();
    // Either journal resumes a rollback.
    const bool wasTurned = known.isOver() && QFile::exists(rollbackJournalOf(m_rollout->journalPath()));
    const bool wantsToTurn = !wasTurned && m_options.rollsBack && (!isWayBack || known.phase == RolloutPhase::Aborted);
    m_turnsAfterCommand = wantsToTurn && known.openRun() && !known.isOver();
    const bool turns = wantsToTurn && !m_turnsAfterCommand;
    if (turns && m_options.runs && !m_granted) {
        askForRollback();
        if (!m_asked)
            end(StatusFailed);
        return false;
    }
    if (wasTurned || turns) {
        Result<RolloutSession::Options> back = m_session->turnBack();
        if (!back) {
            fail(back.error());
            return false;
        }
        m_options.session = std::move(back).value();
        return begin();
    }
    using Form = GuidePrinter::Form;
    const QString &cluster = m_options.session.clusterFile;
    const QStringList command =
        QStringList{u"rollcall guide"_s, m_options.session.isRehearsal ? cluster : shellWord(cluster)} +
        m_options.flags;
    m_printer.emplace(m_terminal,
                      m_options.isJson    ? Form::Json
                      : m_options.isQuiet ? Form::Quiet
                                          : Form::Text,
                      *m_rollout, m_clock, command.join(u' '), [this] { end(ExitUnknown); });
    connect(m_rollout, &Rollout::happened, this, [this](const RolloutEvent &event) { m_printer->happened(event); });
    connect(&m_session->runner(), &StepRunner::changed, this, &GuideFollow::follow, Qt::QueuedConnection);
    connect(
        m_session.get(), &RolloutSession::changed, this,
        [this] {
            if (goAhead() || (m_printer && m_rollout->state().isOver()))
                follow();
        },
        Qt::QueuedConnection);
    m_printer->opened(m_options.session.plan.has_value());
    m_printer->setRunning(m_options.runs, m_options.showsOutput);
    if (m_turnsAfterCommand)
        complain(m_terminal.errors, u"a command was left running; the rollback begins once it has ended"_s);
    else if (m_granted)
        m_session->run(*std::exchange(m_granted, std::nullopt));
    else if (m_options.runs && !known.isOver() && !ask(m_session->scope()))
        end(StatusFailed);
    if (m_options.aborts && !known.isOver()) {
        const Result<void> aborted =
            known.openRun() ? Error{{}, u"a command may still be running on a host; resume to get its result"_s}
                            : m_rollout->abort({});
        if (!aborted) {
            fail(aborted.error());
            return false;
        }
    }
    conclude();
    return !known.isOver();
}

bool GuideFollow::ask(Result<RunScope> scope, std::optional<ProcedurePlan> rollback)
{
    if (!scope) {
        report(scope.error());
        return false;
    }
    const QString &name = m_watch.file().name;
    if (m_options.isJson)
        m_terminal.out.write(QByteArray(
            QJsonDocument(goAheadLine(scope.value(), name, m_clock.utc())).toJson(QJsonDocument::Compact) + '\n'));
    if (!askForGoAhead(scope.value(), name, m_options.isJson || m_options.isQuiet ? m_terminal.errors : m_terminal.out))
        return false;
    m_asked = {std::move(scope).value(), std::move(rollback)};
    if (m_input)
        m_input->setEnabled(true);
    return true;
}

void GuideFollow::askForRollback()
{
    if (m_rollout->state().openRun() && !m_rollout->state().isOver())
        return complain(m_terminal.errors, u"a command is still running; wait for it, or type cancel"_s);
    const Result<ProcedurePlan> back = m_session->wayBack();
    if (!back)
        return report(back.error());
    QStringList lines{back.value().title.english()};
    if (back.value().hasDowntime())
        lines << PlanWording().reason({PlanReason::Kind::Downtime});
    lines << schemaNotice(back.value()).english();
    std::ranges::transform(lossNotices(back.value()), std::back_inserter(lines), &GuideText::english);
    lines.removeAll(QString());
    for (const QString &line : std::as_const(lines))
        (m_options.isJson || m_options.isQuiet ? m_terminal.errors : m_terminal.out)
            .write(QString(Wording::plain(line, 2000) + u'\n'));
    ask(RunScope::of(back.value(), 0, *m_watch.state(), m_options.session.isRehearsal), back.value());
}

void GuideFollow::answerGoAhead(const QString &text)
{
    Asked asked = *std::exchange(m_asked, std::nullopt);
    if (text != m_watch.file().name) {
        if (m_printer && (goAhead() || !m_options.runs))
            return m_printer->say(goAhead() && goAhead()->stop() ? u"Nothing was run. Type run to go on."_s
                                                                 : u"Nothing was run."_s);
        if (m_printer)
            m_printer->interrupted();
        return fail({u"run.refused"_s, u"nothing was run, because the cluster's name was not given"_s});
    }
    if (asked.rollback && m_printer && !m_session->isWayBack(*asked.rollback)) {
        m_printer->say(u"A step has begun meanwhile, so the way back has changed."_s);
        return askForRollback();
    }
    if (m_printer && !asked.rollback) {
        m_printer->setRunning(true, m_options.showsOutput);
        return m_session->run(std::move(asked.scope));
    }
    m_granted = std::move(asked.scope);
    if (asked.rollback) {
        Result<RolloutSession::Options> back = m_session->turnBack();
        if (!back) {
            m_granted.reset();
            return m_printer ? report(back.error()) : fail(back.error());
        }
        m_options.session = std::move(back).value();
        m_options.runs = true;
    }
    if (begin())
        m_session->observe();
}

void GuideFollow::answerRun(bool isAll)
{
    const RunStop *stop = goAhead() ? goAhead()->stop() : nullptr;
    if (stop && stop->lasts())
        goAhead()->goOn();
    else if (stop ? stop->kind == RunStop::Kind::AsksAgain : isAll && !goAhead())
        ask(m_session->scope());
    else if (goAhead() && (!stop || !stop->isPersonsTurn()))
        m_printer->say(u"Rollcall is running the steps already."_s);
    else
        offerRun();
}

void GuideFollow::haltRun()
{
    if (goAhead() && goAhead()->halt())
        m_printer->say(u"No further step begins. Type run to go on."_s);
}

void GuideFollow::goOnByHand()
{
    m_options.runs = false;
    m_session->endRun();
    m_printer->setRunning(false, m_options.showsOutput);
}

bool GuideFollow::hasStopped() const
{
    return m_isLeft || (goAhead() && goAhead()->stop() && goAhead()->stop()->kind != RunStop::Kind::Halted);
}

void GuideFollow::conclude()
{
    const RolloutState &state = m_rollout->state();
    if (m_session->isUnlocking())
        return;
    if (m_options.aborts)
        end(state.phase == RolloutPhase::Aborted ? 0 : StatusFailed);
    else if (state.isOver()) // whoever asked for an upgrade must not take its finished rollback for a success
        end(state.phase == RolloutPhase::Completed &&
                    (m_options.rollsBack || m_options.session.journal == m_givenJournal)
                ? 0
                : StatusFailed);
}

void GuideFollow::rollBack()
{
    if (!m_rollout->state().plan->request.undo.isEmpty())
        return m_printer->say(u"This is the way back already."_s);
    if (goAhead()) {
        goAhead()->halt();
        askForRollback();
        if (!m_asked)
            m_printer->say(u"No further step begins. Type run to go on."_s);
        return;
    }
    Result<RolloutSession::Options> back = m_session->turnBack();
    if (!back)
        return report(back.error());
    m_options.session = std::move(back).value();
    if (begin())
        m_session->observe();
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
    m_session->observe();
    follow();
    if (const QString awaited = awaitedAnswer();
        m_flooded && std::exchange(*m_flooded, awaited) != awaited && !awaited.isEmpty() && !m_isFinished)
        m_input->setEnabled(true);
}

/// After anything may have changed: reports new trouble, and does what is left to this program.
void GuideFollow::follow()
{
    if (m_isFinished)
        return;
    if (m_rollout->trouble() != std::exchange(m_trouble, m_rollout->trouble()) && !m_rollout->trouble().isEmpty())
        complain(m_terminal.errors, u"nothing goes on until the journal can be written: "_s + m_rollout->trouble());
    if (const QString &trouble = m_session->workTrouble();
        trouble != std::exchange(m_workTrouble, trouble) && !trouble.isEmpty())
        complain(m_terminal.errors, u"other programs here are not told of this work: "_s + trouble);
    if (const QString &trouble = m_session->dumpTrouble();
        trouble != std::exchange(m_dumpTrouble, trouble) && !trouble.isEmpty())
        complain(m_terminal.errors, u"a node's goroutines cannot be saved, and a restart will lose them: "_s + trouble);
    const QString unreachable = m_session->runner().trouble();
    if (unreachable != std::exchange(m_runTrouble, unreachable) && !unreachable.isEmpty())
        complain(m_terminal.errors, unreachable + u"; type abandon to stop waiting for the command"_s);
    if (m_turnsAfterCommand && m_input && (!m_options.runs || streams::isTerminal(streams::In)))
        m_input->setEnabled(!m_isDeserted); // for cancel and abandon
    if (m_turnsAfterCommand && m_rollout->state().openRun())
        return;
    if (std::exchange(m_turnsAfterCommand, false)) {
        if (!m_options.runs)
            return rollBack();
        askForRollback();
        if (!m_asked)
            end(StatusFailed);
        return;
    }
    if (goAhead() || (m_asked && m_options.runs)) {
        const RunStop *stop = goAhead() ? goAhead()->stop() : nullptr;
        if (!m_asked)
            m_printer->updateRun(stop, m_session->runner().offer(), !m_offer && !m_pasted);
        if (stop && stop->kind == RunStop::Kind::AsksAgain && std::exchange(m_askedFor, stop->step) != stop->step)
            ask(m_session->scope());
        else if (stop && stop->kind == RunStop::Kind::Question && m_options.confirmsManual)
            confirmManual();
        conclude();
        return endIfDeserted();
    }
    // One answer may lead to the next step, which asks something else.
    do {
        const RolloutState &state = m_rollout->state();
        m_printer->update(m_session->runner().offer(), !m_offer && !m_pasted && !m_asked);
        if (m_options.perform && state.phase == RolloutPhase::Working && m_rollout->unsafeGates().empty() &&
            std::exchange(m_performed, state.current()->id) != state.current()->id)
            m_options.perform(*state.plan, *state.current(), {});
    } while (m_options.confirmsManual && confirmManual());
    conclude();
    endIfDeserted();
}

void GuideFollow::answerYes()
{
    const GateStatus *question = m_rollout->question();
    const QString gate = m_printer->asked();
    if (!question || question->gate.id != gate)
        return m_printer->say(u"Nothing is being asked."_s);
    if (!m_rollout->isRejected(gate))
        m_printer->say(u"  confirmed: "_s + question->gate.question.english());
    report(m_rollout->confirm(gate));
}

void GuideFollow::offerRun()
{
    const StepOffer offer = m_session->runner().offer();
    if (!m_rollout->unsafeGates().empty())
        return complain(m_terminal.errors, u"this step is not safe now; nothing was run"_s);
    if (m_options.isJson || m_options.isQuiet)
        return complain(m_terminal.errors, u"run shows the commands first, so it does not go with --json or --quiet"_s);
    if (offer.commands.empty() || offer.isInteractive)
        return m_printer->say(u"Rollcall cannot run anything now."_s);
    for (const StepOffer::Command &each : offer.commands)
        m_printer->sayCommand(each.remote.login == RemoteCommand::Here
                                  ? u"  %1$ %2"_s.arg(each.remote.login, each.remote.shell)
                                  : u"  %1 (ssh %2)$ %3"_s.arg(each.host, each.remote.login, each.remote.shell));
    for (const ProcedureCommand &each : offer.byHand)
        m_printer->sayCommand(u"  not included, run it yourself: %1$ %2"_s.arg(each.host, each.run));
    // A name rather than yes, which could be meant for another question.
    m_offer = offer;
    m_printer->say(u"Type %1 to run these commands, or anything else to leave them."_s.arg(m_watch.file().name));
}

void GuideFollow::report(const Result<void> &result)
{
    if (!result)
        complain(m_terminal.errors, result.error().message);
}

void GuideFollow::answer(const QString &line)
{
    const QString text = line.trimmed();
    if (m_asked && !m_isFinished)
        return answerGoAhead(text);
    if (!m_printer || m_isFinished || m_rollout->state().isOver())
        return;
    if (m_pasted && text != u".") {
        if (m_pasted->size() < LongestProof)
            *m_pasted += line + u'\n';
        return;
    }
    const QString word = text.section(u' ', 0, 0).toLower();
    const QString rest = text.section(u' ', 1).trimmed();
    if (const std::optional<StepOffer> offer = std::exchange(m_offer, std::nullopt)) {
        const ProcedureStep *step = m_rollout->state().plan->step(offer->step);
        // Scripts for earlier releases give the node's name.
        if (text == m_watch.file().name || (step && step->nodes == QStringList{text}))
            report(m_session->runner().run(*offer));
        else
            m_printer->say(u"Nothing was run."_s);
    } else if (m_pasted) {
        const Result<ProofResult> proof = m_rollout->prove(m_pastedFor, *std::exchange(m_pasted, std::nullopt));
        if (!proof || !proof.value().isGood)
            m_printer->say(proof ? proof.value().evidence.english() : u"No output is being asked for."_s);
    } else if (isYes(text)) {
        answerYes();
    } else if (word == "no"_L1 || word == "n"_L1) {
        if (goAhead() && m_printer->asked().isEmpty())
            haltRun();
        else
            m_printer->say(u"The guide waits. Answer when it is so, or type pause, rollback or abort."_s);
    } else if (word == "step"_L1) {
        goOnByHand();
    } else if (word == "run"_L1) {
        answerRun(rest == u"all");
    } else if (word == "output"_L1) {
        m_printer->sayOutput();
    } else if (word == "cancel"_L1) {
        haltRun();
        m_session->runner().cancel();
    } else if (word == "abandon"_L1) {
        m_session->runner().abandon();
    } else if (word == "rollback"_L1) {
        rollBack();
    } else if (word == "drain"_L1 || word == "halt"_L1) {
        report(m_rollout->setAside());
    } else if (word == "paste"_L1) {
        m_pasted = QString();
        m_pastedFor = m_printer->asked();
        m_printer->say(u"Paste the output, then a line with a single dot."_s);
    } else if (word == "pause"_L1) {
        report(m_rollout->pause(rest));
    } else if (word == "resume"_L1) {
        if (goAhead() && !m_rollout->state().isPaused)
            answerRun(false);
        else
            report(m_rollout->resume());
    } else if (word == "abort"_L1) {
        if (m_session->runner().isFollowing())
            haltRun();
        m_session->runner().dropUnsent();
        if (m_session->runner().isFollowing())
            complain(m_terminal.errors, u"a command is still running; type cancel or abandon first"_s);
        else
            report(m_rollout->abort(rest));
    } else if (word == "override"_L1) {
        // Names of nodes, and with them of gates, may hold spaces.
        QString gate = rest.section(u' ', 0, 0);
        for (const GateStatus &each : m_rollout->gates()) {
            if (rest.startsWith(each.gate.id + u' '))
                gate = each.gate.id;
        }
        report(m_rollout->overrideGate(gate, rest.mid(gate.size())));
    } else if (word.isEmpty() || word == "status"_L1) {
        m_printer->sayStatus();
    } else {
        m_printer->say(u"yes, paste, run, run all, step, cancel, output, status, pause [REASON], resume, drain, halt, "
                       u"rollback, abort [REASON], "
                       "override CONDITION REASON"_s);
    }
    follow();
}

QString GuideFollow::awaitedAnswer() const
{
    return m_asked || m_offer ? u"the name"_s : m_printer ? m_printer->asked() : QString();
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
            answerGoAhead(m_typed.takeRest().trimmed());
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
