// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GuideFollow.h"
#include "base/ShellQuoting.h"
#include "cluster/ExtraSettings.h"
#include "commands/GoAheadQuestion.h"
#include "guide/plan/PlanWording.h"
#include "guide/rollout/Rollback.h"
#include "platform/HiddenTyping.h"
#include "platform/Streams.h"
#include "watch/inspection/DumpFetch.h"

#include <QJsonDocument>
#include <QSocketNotifier>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

GuideFollow::GuideFollow(Watch &watch, Clock &clock, Terminal terminal, Options options, QObject *parent)
    : QObject(parent),
      m_watch(watch),
      m_clock(clock),
      m_terminal(terminal),
      m_options(std::move(options)),
      m_plans(clock, m_options.agreements),
      m_awaitsChoice(!m_options.leftAt.isEmpty())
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
        m_input->setEnabled(!m_options.runs || m_awaitsChoice); // a name that is piped in has to wait for its question
    }
    if (m_awaitsChoice)
        m_terminal.out.write(
            u"It was left at %1\nType resume to go on, rollback to go back, or anything else to leave it.\n"_s.arg(
                Wording::plain(m_options.leftAt, 400)));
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
    m_hidden.reset();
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
             },
         .passwords = m_options.passwords},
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
    const ProcedurePlan &plan = prepared.value().wayBack ? *prepared.value().wayBack
                                : m_guide                ? *m_guide->state().plan
                                                         : *m_options.session.plan;
    if (!askForGoAhead(plan, scope, name, out))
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

bool GuideFollow::hasStopped() const
{
    return m_isLeft || (stop() && stop()->kind != RunStop::Kind::Halted);
}

void GuideFollow::conclude()
{
    const RolloutState &state = m_guide->state();
    if (m_guide->isUnlocking())
        return;
    const bool wantsWayBack = m_options.leftAt.isEmpty() && (m_options.rollsBack || !m_guide->hasTurned());
    if (m_options.aborts)
        end(state.phase == RolloutPhase::Aborted ? 0 : StatusFailed);
    else if (state.isOver()) // whoever asked for an upgrade must not take its finished rollback for a success
        end(state.phase == RolloutPhase::Completed && (wantsWayBack || !state.plan->isRollback()) ? 0 : StatusFailed);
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
    if (m_isFinished || m_awaitsChoice || m_awaitsRecorder || m_watch.state()->isFirstSweep ||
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
        if (!m_asked && askForPassword())
            return;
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

} // namespace rollcall
