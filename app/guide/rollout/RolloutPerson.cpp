// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a person does to a rollout, and what they and the watch are told of it.
#include "guide/rollout/Expectations.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/Rollout.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/soak/Aside.h"
#include "guide/soak/Hold.h"
#include "redaction/TypedSecrets.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;
using Kind = RolloutEvent::Kind;
using Phase = RolloutPhase;

namespace {

constexpr qsizetype LongestReason = 1000;

Error noSuchGate()
{
    return {u"rollout.gate"_s, u"the step in hand has no such gate"_s};
}

} // namespace

/// A person may type or paste anything, and the journal goes to others.
QString Rollout::withoutSecrets(const QString &text) const
{
    const QString known = withoutKnownSecrets(text.trimmed());
    return Wording::plain(withoutTypedSecrets(known), LongestReason);
}

GuideText Rollout::withoutSecrets(GuideText text) const
{
    for (QJsonValueRef value : text.values) {
        if (value.isString()) {
            value = withoutSecrets(value.toString());
        } else if (value.isArray()) {
            QStringList names;
            const QJsonArray array = value.toArray();
            for (const auto &name : array)
                names.append(withoutSecrets(name.toString()));
            value = namesValue(names);
        }
    }
    return text;
}

Result<void> Rollout::recordAct(RolloutEvent event)
{
    event.by = m_options.person;
    if (Result<void> recorded = record(event); !recorded)
        return recorded;
    if (m_cluster && !m_state.isOver())
        observe(m_cluster);
    else
        Q_EMIT changed();
    return {};
}

Result<void> Rollout::pause(const QString &reason)
{
    RolloutEvent paused = newEvent(Kind::Paused);
    paused.reason = withoutSecrets(reason);
    return recordAct(std::move(paused));
}

Result<void> Rollout::resume()
{
    return recordAct(newEvent(Kind::Resumed));
}

Result<void> Rollout::abort(const QString &reason)
{
    RolloutEvent aborted = newEvent(Kind::Aborted);
    aborted.reason = withoutSecrets(reason);
    return recordAct(std::move(aborted));
}

const GateStatus *Rollout::status(const QString &gate) const
{
    const auto found =
        std::find_if(m_gates.begin(), m_gates.end(), [&gate](const auto &each) { return each.gate.id == gate; });
    return found == m_gates.end() ? nullptr : &*found;
}

Result<void> Rollout::overrideGate(const QString &gate, const QString &reason)
{
    if (const Gate *known = m_state.plan->gate(gate); known && known->kind == GateKind::NoOtherPrimary)
        return Error{u"rollout.two_primaries"_s, u"this cannot be overridden, because two primaries would lose data"_s};
    RolloutEvent overridden = newEvent(Kind::Overridden);
    overridden.gate = gate;
    if (const ProcedureStep *step = m_state.stepWith(gate))
        overridden.step = step->id; // an earlier one, if something that it brought about did not last
    overridden.reason = withoutSecrets(reason);
    return recordAct(std::move(overridden));
}

bool Rollout::canSetAside() const
{
    const EvidencePtr hold = soak::holdOf(m_state);
    return m_trial && hold && !hold->work.isOfOld && !hold->work.isChecking && !m_state.openRun() &&
           (!m_cluster->file->kubernetes || !m_trial->sides().unchanged.isEmpty()) &&
           soak::canSetAside(*m_state.plan, *m_state.current());
}

Result<void> Rollout::setAside()
{
    if (soak::holdOf(m_state)->work.isChecking)
        return Error{u"rollout.not_allowed"_s, u"the fix is being checked; wait for the result, or roll back"_s};
    if (!canSetAside())
        return Error{u"rollout.not_allowed"_s, u"this needs a step that is on hold, and other nodes that can serve"_s};
    RolloutEvent added = newEvent(Kind::Noticed);
    added.plan = std::make_shared<const ProcedurePlan>(soak::withAside(*m_state.plan, added.step, *m_cluster->file));
    return recordAct(std::move(added));
}

Result<void> Rollout::confirm(const QString &gate, bool isWaiver)
{
    const GateStatus *of = status(gate);
    if (!of)
        return noSuchGate();
    if (isRejected(gate))
        return Error{u"rollout.rejected"_s, u"the proof was rejected, so this needs a new proof or an override"_s};
    const bool isAsked = of->gate.kind == GateKind::Confirmed || of->gate.kind == GateKind::Proved;
    if (!isAsked && !of->result.isForPerson)
        return Error{u"rollout.seen"_s, u"this is judged by what is seen of the cluster; it can be overridden with a "
                                        "reason"_s};
    RolloutEvent stated = newEvent(Kind::Stated);
    stated.gate = gate;
    stated.statement = {
        .by = m_options.person, .utc = stated.utc, .isDespiteDoubt = of->result.isDoubtful, .isWaiver = isWaiver};
    return recordAct(std::move(stated));
}

Result<ProofResult> Rollout::prove(const QString &gate, const QString &pasted)
{
    const GateStatus *of = status(gate);
    if (!of || !of->gate.takesOutput())
        return noSuchGate();
    RolloutEvent stated = newEvent(Kind::Stated);
    stated.gate = gate;
    ProofResult proof = judgeProof(of->gate.proof, pasted, of->gate.expected, stated.utc);
    proof.evidence = withoutSecrets(std::move(proof.evidence));
    stated.statement = {m_options.person, stated.utc, proof};
    if (const Result<void> recorded = recordAct(std::move(stated)); !recorded)
        return recorded.error();
    return proof;
}

Result<void> Rollout::recordRun(CommandRun run)
{
    RolloutEvent event = newEvent(Kind::Run);
    event.run = std::move(run);
    if (event.run.by.isEmpty())
        event.run.by = m_options.person;
    return record(event);
}

bool Rollout::awaits(const GateStatus &status) const
{
    if (status.gate.kind == GateKind::NoWorse && !status.result.isForPerson && m_state.allowsSoak(status.gate))
        return false; // only the soak time is awaited
    return !status.passes() && (status.isEntry || m_state.phase != Phase::Entering);
}

std::vector<GateStatus> Rollout::unsafeGates() const
{
    std::vector<GateStatus> unsafe;
    for (const GateStatus &each : m_gates) {
        const bool isEarlier = m_state.stepWith(each.gate.id) != m_state.current();
        if (!each.passes() && (each.isEntry || (isEarlier && each.result.verdict == GateResult::Verdict::NotYet)))
            unsafe.push_back(each);
    }
    return unsafe;
}

const GateStatus *Rollout::question() const
{
    const auto isFailing = [](const GateStatus &each) {
        return each.isEntry && each.gate.kind == GateKind::Healthy && !each.passes() &&
               each.result.verdict == GateResult::Verdict::NotYet;
    };
    if (m_state.isOver() || m_state.openRun() || std::ranges::any_of(m_gates, isFailing))
        return nullptr;
    for (const GateStatus &each : m_gates) {
        const bool isPersons =
            each.gate.kind == GateKind::Confirmed || each.gate.kind == GateKind::Proved || each.result.isForPerson;
        if (isPersons && awaits(each))
            return &each;
    }
    return nullptr;
}

bool Rollout::isRejected(const QString &gate) const
{
    const auto statement = m_state.statements.find(gate);
    return statement != m_state.statements.end() && statement->second.proof && !statement->second.proof->isGood;
}

Result<void> Rollout::proveByRun(const QString &gate, const ProofResult &proof)
{
    RolloutEvent stated = newEvent(Kind::Stated);
    stated.gate = gate;
    stated.statement = {m_options.person, stated.utc, proof};
    return recordAct(std::move(stated));
}

PlannedWork Rollout::expectations() const
{
    PlannedWork work = expectationsOf(m_state, m_cluster ? m_cluster->file.get() : nullptr);
    work.hold = soak::holdOf(m_state);
    if (work.hold && isOutOfProxy(m_state, work.hold->work.on->value(0)))
        work.hold.edit().work.isDrained = true;
    return work;
}

std::set<TargetId> Rollout::wanted() const
{
    std::set<TargetId> wanted;
    if (!m_cluster || m_state.isOver())
        return wanted;
    const std::map<QString, TimePoint> stopped = stoppedNodes();
    for (const GateStatus &each : m_gates) {
        if (awaits(each))
            wanted.merge(wantedFor(each.gate, *m_cluster, contextOf(each.gate, each.isEntry, stopped)));
    }
    return wanted;
}

std::vector<const ProcedureStep *> Rollout::remainingUndo() const
{
    return m_state.phase == Phase::Completed ? std::vector<const ProcedureStep *>() : stepsToUndo(m_state);
}

std::optional<TimeRange> Rollout::timeLeft() const
{
    struct Round
    {
        QDateTime begin;
        QDateTime end;
        bool isDone = true;
    };
    std::map<int, Round> rounds;
    for (std::size_t i = 0; i < m_state.plan->steps.size(); ++i) {
        const RolloutState::StepTimes &times = m_state.times[i];
        const int number = m_state.plan->steps[i].round;
        if (number == 0)
            continue;
        Round &round = rounds[number];
        if (!round.begin.isValid())
            round.begin = times.enteredAt;
        round.end = times.doneAt;
        round.isDone = round.isDone && times.doneAt.isValid();
    }
    // How much longer or shorter the others may take when only one was measured.
    constexpr double Less = 0.7;
    constexpr double More = 1.5;
    std::optional<TimeRange> each;
    int measured = 0;
    for (const auto &[number, round] : rounds) {
        if (!round.isDone)
            continue;
        const Milliseconds took(round.begin.msecsTo(round.end));
        each = each ? TimeRange{std::min(each->least, took), std::max(each->most, took)} : TimeRange{took, took};
        ++measured;
    }
    if (!each || m_state.isOver())
        return std::nullopt;
    if (measured == 1)
        each = TimeRange{Milliseconds(static_cast<qint64>(static_cast<double>(each->least.count()) * Less)),
                         Milliseconds(static_cast<qint64>(static_cast<double>(each->most.count()) * More))};
    TimeRange left;
    for (const auto &[number, round] : rounds) {
        if (round.isDone)
            continue;
        const Milliseconds spent(round.begin.isValid() ? round.begin.msecsTo(m_clock.utc()) : 0);
        left.least += std::max(Milliseconds(0), each->least - spent);
        left.most += std::max(Milliseconds(0), each->most - spent);
    }
    return left;
}

std::optional<Milliseconds> Rollout::soakLeft() const
{
    if (m_state.phase != Phase::Soaking)
        return std::nullopt;
    if (!m_calmSince)
        return m_state.soak;
    return std::max(Milliseconds(0),
                    m_state.soak - std::chrono::duration_cast<Milliseconds>(m_clock.now() - *m_calmSince));
}

} // namespace rollcall
