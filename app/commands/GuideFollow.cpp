// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GuideFollow.h"
#include "guide/rollout/RolloutReport.h"
#include "platform/Streams.h"

#include <QJsonDocument>
#include <QSocketNotifier>
#include <algorithm>
#include <array>
#include <cerrno>

namespace rollcall {

using namespace Qt::StringLiterals;
using Kind = RolloutEvent::Kind;

namespace {

constexpr qsizetype LongestLine = qsizetype{64} * 1024;
constexpr qsizetype LongestPaste = qsizetype{4} * 1024 * 1024;
constexpr int StatusFailed = 2;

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

QJsonObject lineFor(const QDateTime &utc, const QString &event)
{
    return {{u"at"_s, utc.toUTC().toString(Qt::ISODateWithMs)},
            {u"event"_s, event},
            {u"step"_s, QJsonValue()},
            {u"node"_s, QJsonValue()},
            {u"gate"_s, QJsonValue()},
            {u"holds"_s, QJsonValue()},
            {u"evidence"_s, QJsonValue()}};
}

} // namespace

QJsonObject followLine(const RolloutEvent &event, const RolloutState &state)
{
    QJsonObject line = lineFor(event.utc, publicName(event.kind));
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
    if (publicName(event.kind) == "step"_L1)
        line.insert(u"phase"_s, eventName(event.kind));
    return line;
}

GuideFollow::GuideFollow(Watch &watch, Clock &clock, Terminal terminal, Options options, QObject *parent)
    : QObject(parent), m_watch(watch), m_clock(clock), m_terminal(terminal), m_options(std::move(options))
{}

GuideFollow::~GuideFollow() = default;

void GuideFollow::start()
{
    connect(&m_watch, &Watch::stateChanged, this, &GuideFollow::look);
    if (m_options.readsAnswers) {
        m_input = new QSocketNotifier(streams::In, QSocketNotifier::Read, this);
        connect(m_input, &QSocketNotifier::activated, this, &GuideFollow::readInput);
    }
}

void GuideFollow::say(const QString &line)
{
    if (m_options.isJson || m_options.isQuiet)
        return;
    // Whoever wrote the journal or the cluster file must not steer this terminal.
    const QString gap = line.startsWith(u'\n') ? u"\n"_s : QString();
    const QString shown = Wording::plain(QStringView(line).mid(gap.size()), LongestLine);
    if (!m_terminal.out.write(QString(gap + shown + u'\n')))
        end(ExitUnknown);
}

void GuideFollow::end(int status)
{
    if (std::exchange(m_isFinished, true))
        return;
    if (m_input)
        m_input->setEnabled(false);
    QMetaObject::invokeMethod(
        this, [this, status] { Q_EMIT finished(status); }, Qt::QueuedConnection);
}

void GuideFollow::fail(const QString &why)
{
    if (m_options.isJson) {
        QJsonObject line = lineFor(m_clock.utc(), u"failed"_s);
        line.insert(u"evidence"_s, why);
        m_terminal.out.write(QByteArray(QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n'));
    }
    complain(m_terminal.errors, why);
    end(StatusFailed);
}

void GuideFollow::interrupt()
{
    if (m_rollout && !m_rollout->state().isOver() && !m_isFinished)
        complain(m_terminal.errors, u"interrupted; to go on, add these to the command: --follow --resume %1"_s.arg(
                                        m_rollout->journalPath()));
    end(ExitUnknown);
}

bool GuideFollow::begin()
{
    Result<std::unique_ptr<RolloutSession>> opened = RolloutSession::open(
        {.state = [&watch = m_watch] { return watch.state(); },
         .expect = [&watch = m_watch](const PlannedWork &work) { watch.expect(work); },
         .probeNow = [&watch = m_watch](TargetId target) { watch.probeNow(target); },
         .withoutSecrets = [&watch = m_watch](const QString &text) { return watch.withoutSecrets(text); }},
        m_clock, m_options.session);
    if (!opened) {
        fail(opened.error().message);
        return false;
    }
    m_session = std::move(opened).value();
    m_rollout = &m_session->rollout();
    connect(m_rollout, &Rollout::happened, this, &GuideFollow::happened);
    const RolloutState &known = m_rollout->state();
    say(known.plan->title.english());
    say(u"journal: "_s + m_rollout->journalPath());
    RolloutEvent first;
    first.kind = m_options.session.plan ? Kind::Started : Kind::TakenOver;
    first.utc = m_clock.utc();
    if (known.changedAt == known.step && !known.isOver()) {
        first.evidence = changedStepsNotice();
        say(first.evidence.english());
    }
    if (m_options.isJson)
        happened(first);
    if (known.isOver()) {
        say(u"This is %1 already."_s.arg(phaseName(known.phase)));
        end(known.phase == RolloutPhase::Completed ? 0 : StatusFailed);
        return false;
    }
    if (known.phase != RolloutPhase::Entering)
        showStep();
    if (known.phase == RolloutPhase::Working && m_options.perform)
        m_options.perform(*known.plan, *known.current()); // it may have been interrupted before
    return true;
}

void GuideFollow::look()
{
    if (m_isFinished || m_watch.state()->isFirstSweep || (!m_session && !begin()))
        return;
    m_session->observe();
    follow();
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
    if (m_rollout->state().isOver()) {
        end(m_rollout->state().phase == RolloutPhase::Completed ? 0 : StatusFailed);
        return;
    }
    if (m_options.confirmsManual)
        confirmManual();
}

std::vector<GateStatus> GuideFollow::asked() const
{
    std::vector<GateStatus> gates;
    const bool isEntering = m_rollout->state().phase == RolloutPhase::Entering;
    for (const GateStatus &each : m_rollout->gates()) {
        const bool isPersons =
            each.gate.kind == GateKind::Confirmed || each.gate.kind == GateKind::Proved || each.result.isForPerson;
        if (each.isEntry == isEntering && isPersons && !each.passes())
            gates.push_back(each);
    }
    return gates;
}

void GuideFollow::confirmManual()
{
    // One answer may lead to the next step, which asks something else.
    for (std::vector<GateStatus> gates = asked(); !gates.empty() && !m_rollout->state().isPaused; gates = asked()) {
        if (const Result<void> confirmed = m_rollout->confirm(gates.front().gate.id); !confirmed) {
            report(confirmed);
            return;
        }
    }
    if (m_rollout->state().isOver())
        end(m_rollout->state().phase == RolloutPhase::Completed ? 0 : StatusFailed);
}

void GuideFollow::happened(const RolloutEvent &event)
{
    const RolloutState &state = m_rollout->state();
    if (m_options.isJson) {
        const QByteArray line = QJsonDocument(followLine(event, state)).toJson(QJsonDocument::Compact) + '\n';
        if (!m_terminal.out.write(line))
            end(ExitUnknown);
    }
    const QString time = event.utc.toLocalTime().toString(u"HH:mm:ss"_s);
    if (!event.step.isEmpty() && event.kind != Kind::Done)
        showTitle();
    switch (event.kind) {
    case Kind::Begun:
        showStep();
        if (m_options.perform)
            m_options.perform(*state.plan, *state.current());
        break;
    case Kind::Gate:
        say(u"%1   %2  %3"_s.arg(time,
                                 event.verdict == GateResult::Verdict::Holds    ? u"holds  "_s
                                 : event.verdict == GateResult::Verdict::NotYet ? u"not yet"_s
                                                                                : u"unknown"_s,
                                 event.evidence.english()));
        // Only a person can tell: then this is what `yes` will confirm.
        for (const GateStatus &each : m_rollout->gates()) {
            if (each.gate.id == event.gate && each.result.isForPerson && !each.passes() &&
                !each.gate.question.isEmpty())
                say(u"             %1 [yes]"_s.arg(each.gate.question.english()));
        }
        break;
    case Kind::Soaking:
        say(u"%1   quiet time: %2"_s.arg(time, Wording().duration(state.soak)));
        break;
    case Kind::Disturbed:
        say(u"%1   the quiet time begins anew: %2"_s.arg(time, event.evidence.english()));
        break;
    case Kind::Overridden:
        say(u"%1   overridden: %2: %3"_s.arg(time, event.gate, event.reason));
        break;
    case Kind::Done:
        say(u"%1   done"_s.arg(time));
        // After each server, and not after each of its steps.
        if (const ProcedureStep *step = state.plan->step(event.step); step && step->isSoak) {
            if (const std::optional<TimeRange> left = m_rollout->timeLeft(); left && left->most > Milliseconds(0))
                say(u"           the remaining servers take about %1 to %2"_s.arg(Wording().duration(left->least),
                                                                                  Wording().duration(left->most)));
        }
        break;
    case Kind::Run:
        if (event.run.status != RunStatus::Running)
            say(u"%1   %2"_s.arg(time, outcomeText(event.run).english()));
        break;
    case Kind::Paused:
        say(u"%1   paused"_s.arg(time));
        break;
    case Kind::Resumed:
        say(u"%1   resumed"_s.arg(time));
        break;
    case Kind::Aborted:
        say(u"%1   aborted"_s.arg(time));
        for (const ProcedureStep *step : m_rollout->remainingUndo()) {
            say(u"  to undo: "_s + step->back.text.english());
            for (const ProcedureCommand &command : step->back.commands)
                say(u"    %1$ %2"_s.arg(command.host, command.run));
            if (!step->back.lost.isEmpty())
                say(u"    lost: "_s + step->back.lost.english());
        }
        break;
    case Kind::Completed:
        say(u"%1   complete"_s.arg(time));
        for (const GateOverride &each : state.overrides)
            say(u"  overridden: %1: %2"_s.arg(each.gate, each.reason));
        break;
    case Kind::Started:
    case Kind::Stated:
    case Kind::TakenOver:
        break;
    }
}

/// Once for each step, before anything is said of it.
void GuideFollow::showTitle()
{
    const RolloutState &state = m_rollout->state();
    const ProcedureStep *step = state.current();
    if (!step || std::exchange(m_titled, step->id) == step->id)
        return;
    say(u"\n[%1/%2] %3"_s.arg(QString::number(state.step + 1), QString::number(state.plan->steps.size()),
                              step->title.english()));
}

void GuideFollow::showStep()
{
    showTitle();
    const ProcedureStep &step = *m_rollout->state().current();
    say(u"  "_s + step.why.english());
    for (const ProcedureCommand &command : step.commands)
        say(u"    %1$ %2"_s.arg(command.host, command.run));
    if (!step.expected.isEmpty())
        say(u"  expected: "_s + step.expected.english());
    for (const Gate &gate : step.exit) {
        if (gate.kind == GateKind::Confirmed || gate.kind == GateKind::Proved)
            say(u"  %1 [yes%2]"_s.arg(gate.question.english(), gate.kind == GateKind::Proved ? u", paste"_s : u""_s));
    }
}

void GuideFollow::report(const Result<void> &result)
{
    if (!result)
        complain(m_terminal.errors, result.error().message);
}

void GuideFollow::sayStatus()
{
    const RolloutState &state = m_rollout->state();
    const ProcedureStep *step = state.current();
    if (!step)
        return;
    say(u"[%1/%2] %3%4"_s.arg(QString::number(state.step + 1), QString::number(state.plan->steps.size()),
                              step->title.english(), state.isPaused ? u" (paused)"_s : QString()));
    for (const GateStatus &each : m_rollout->gates()) {
        if (!each.passes())
            say(u"  %1: %2"_s.arg(each.gate.id, each.result.evidence.english()));
        if (!each.passes() && each.result.isForPerson && !each.gate.question.isEmpty())
            say(u"    %1 [yes]"_s.arg(each.gate.question.english()));
    }
    if (const std::optional<Milliseconds> left = m_rollout->soakLeft())
        say(u"  quiet time: %1 left"_s.arg(Wording().duration(*left)));
}

void GuideFollow::answer(const QString &line)
{
    if (!m_rollout || m_isFinished)
        return;
    const QString text = line.trimmed();
    if (m_pasted && text != u".") {
        if (m_pasted->size() < LongestPaste)
            *m_pasted += line + u'\n';
        return;
    }
    const QString word = text.section(u' ', 0, 0).toLower();
    const QString rest = text.section(u' ', 1).trimmed();
    if (m_pasted) {
        const QString pasted = *std::exchange(m_pasted, std::nullopt);
        for (const GateStatus &each : asked()) {
            if (each.gate.kind != GateKind::Proved)
                continue;
            const Result<ProofResult> proof = m_rollout->prove(each.gate.id, pasted);
            say(proof ? proof.value().evidence.english() : proof.error().message);
            break;
        }
    } else if (text.toLower() == "yes"_L1 || text.toLower() == "y"_L1) { // alone: "yes, but" is none
        if (const std::vector<GateStatus> gates = asked(); !gates.empty()) {
            say(u"  confirmed: "_s + gates.front().gate.question.english());
            report(m_rollout->confirm(gates.front().gate.id));
        } else
            say(u"Nothing is being asked."_s);
    } else if (word == "paste"_L1) {
        m_pasted = QString();
        say(u"Paste the output, then a line with a single dot."_s);
    } else if (word == "pause"_L1) {
        report(m_rollout->pause(rest));
    } else if (word == "resume"_L1) {
        report(m_rollout->resume());
    } else if (word == "abort"_L1) {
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
        sayStatus();
    } else {
        say(u"yes, paste, status, pause [REASON], resume, abort [REASON], override GATE REASON"_s);
    }
    follow();
}

void GuideFollow::readInput()
{
    const std::optional<QByteArray> bytes = streams::readSome(streams::In, 4096);
    if (!bytes)
        return;
    if (bytes->isEmpty()) {
        m_input->setEnabled(false); // nobody types: it goes on by what is seen
        return;
    }
    m_typed.append(*bytes);
    for (qsizetype end = m_typed.indexOf('\n'); end >= 0; end = m_typed.indexOf('\n')) {
        const QString line = QString::fromUtf8(m_typed.first(end));
        m_typed.remove(0, end + 1);
        answer(line);
    }
    if (m_typed.size() > LongestLine)
        m_typed.clear();
}

} // namespace rollcall
