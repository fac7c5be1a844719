// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// An event as one line of the journal, and back.
#include "base/JsonReading.h"
#include "guide/rollout/RolloutState.h"

#include <QJsonArray>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;
using Kind = RolloutEvent::Kind;

namespace {

constexpr int Schema = 1;
constexpr qsizetype LongestText = 4000;

struct Row
{
    Kind kind;
    QLatin1StringView name;
};
constexpr std::array<Row, 15> rows{{
    {Kind::Started, "started"_L1},
    {Kind::Begun, "begun"_L1},
    {Kind::Gate, "gate"_L1},
    {Kind::Stated, "stated"_L1},
    {Kind::Overridden, "override"_L1},
    {Kind::Soaking, "soaking"_L1},
    {Kind::Disturbed, "disturbed"_L1},
    {Kind::Done, "done"_L1},
    {Kind::Run, "run"_L1},
    {Kind::Noticed, "noticed"_L1},
    {Kind::Paused, "paused"_L1},
    {Kind::Resumed, "resumed"_L1},
    {Kind::TakenOver, "taken-over"_L1},
    {Kind::Aborted, "aborted"_L1},
    {Kind::Completed, "completed"_L1},
}};

std::optional<GateResult::Verdict> verdictFrom(const QString &name)
{
    using Verdict = GateResult::Verdict;
    for (const Verdict verdict : {Verdict::Holds, Verdict::NotYet, Verdict::Unknown}) {
        if (verdictName(verdict) == name)
            return verdict;
    }
    return std::nullopt;
}

QString timeText(const QDateTime &utc)
{
    return utc.toUTC().toString(Qt::ISODateWithMs);
}

QDateTime timeFrom(const QJsonObject &object, QLatin1StringView key)
{
    return QDateTime::fromString(object.value(key).toString(), Qt::ISODateWithMs).toUTC();
}

QJsonObject toJson(const Baseline &before)
{
    QJsonObject nodes;
    for (const auto &[name, node] : before) {
        QJsonArray migrations;
        for (const int number : node.migrations)
            migrations.append(number);
        nodes.insert(name, QJsonObject{{u"version"_s, node.version},
                                       {u"configHash"_s, node.configHash},
                                       {u"migrations"_s, migrations},
                                       {u"configDigest"_s, node.configDigest},
                                       {u"lastMigration"_s, node.lastMigration}});
    }
    return nodes;
}

Baseline baselineFrom(const QJsonObject &nodes)
{
    Baseline before;
    for (auto it = nodes.begin(); it != nodes.end(); ++it) {
        const QJsonObject from = it->toObject();
        NodeBefore node{from.value("version"_L1).toString(), from.value("configHash"_L1).toString()};
        const QJsonArray migrations = from.value("migrations"_L1).toArray();
        for (const auto &number : migrations)
            node.migrations.push_back(number.toInt());
        node.lastMigration = from.value("lastMigration"_L1).toString();
        node.configDigest = from.value("configDigest"_L1).toString();
        before.emplace(it.key(), std::move(node));
    }
    return before;
}

bool isSamePlan(const std::shared_ptr<const ProcedurePlan> &a, const std::shared_ptr<const ProcedurePlan> &b)
{
    return a == b || (a && b && *a == *b);
}

} // namespace

QString eventName(Kind kind)
{
    for (const Row &row : rows) {
        if (row.kind == kind)
            return row.name;
    }
    return {};
}

QJsonObject RolloutEvent::toJson() const
{
    QJsonObject object{{u"at"_s, timeText(utc)}, {u"event"_s, eventName(kind)}};
    const auto add = [&object](const QString &key, const QString &value) {
        if (!value.isEmpty())
            object.insert(key, value);
    };
    add(u"step"_s, step);
    add(u"gate"_s, gate);
    add(u"by"_s, by);
    add(u"reason"_s, reason);
    if (impact)
        object.insert(u"impact"_s, impact->toJson());
    if (!figures.isEmpty())
        object.insert(u"figures"_s, figures);
    if (!evidence.isEmpty())
        object.insert(u"evidence"_s, evidence.toJson());
    switch (kind) {
    case Kind::Started:
        object.insert(u"schema"_s, Schema);
        object.insert(u"plan"_s, plan ? plan->toJson() : QJsonObject());
        object.insert(u"before"_s, rollcall::toJson(before));
        object.insert(u"soakMs"_s, static_cast<qint64>(soak.count()));
        break;
    case Kind::Gate:
        object.insert(u"verdict"_s, verdictName(verdict));
        object.insert(u"proven"_s, isProven);
        if (seenAt.isValid())
            object.insert(u"seenAt"_s, timeText(seenAt));
        break;
    case Kind::Stated:
        if (statement.isDespiteDoubt)
            object.insert(u"despiteDoubt"_s, true);
        if (statement.isWaiver)
            object.insert(u"waiver"_s, true);
        if (statement.proof)
            object.insert(u"proof"_s, QJsonObject{{u"good"_s, statement.proof->isGood},
                                                  {u"evidence"_s, statement.proof->evidence.toJson()}});
        break;
    case Kind::Done:
        object.insert(u"calmMs"_s, static_cast<qint64>(calm.count()));
        break;
    case Kind::Run:
        object.insert(u"run"_s, run.toJson());
        break;
    case Kind::Noticed:
    case Kind::TakenOver:
        if (plan)
            object.insert(u"plan"_s, plan->toJson());
        break;
    case Kind::Begun:
    case Kind::Overridden:
    case Kind::Soaking:
    case Kind::Disturbed:

    case Kind::Paused:
    case Kind::Resumed:
    case Kind::Aborted:
    case Kind::Completed:
        break;
    }
    return object;
}

Result<RolloutEvent> RolloutEvent::fromJson(const QJsonObject &object)
{
    const auto malformed = [](const QString &what) {
        return Error{u"journal.malformed"_s,
                     u"the journal holds an entry that this version of rollcall cannot read: "_s + what};
    };
    RolloutEvent event;
    const QString name = object.value("event"_L1).toString();
    bool isKnown = false;
    for (const Row &row : rows) {
        if (row.name == name) {
            event.kind = row.kind;
            isKnown = true;
        }
    }
    if (!isKnown)
        return malformed(u"the event"_s);
    event.utc = timeFrom(object, "at"_L1);
    if (!event.utc.isValid())
        return malformed(u"the time"_s);
    event.step = object.value("step"_L1).toString();
    event.gate = object.value("gate"_L1).toString();
    if (const auto impact = json::object(object, "impact"_L1))
        event.impact = Impact::fromJson(*impact);
    // Shown as they are, in a terminal, too.
    event.by = Wording::plain(object.value("by"_L1).toString(), LongestText);
    event.reason = Wording::plain(object.value("reason"_L1).toString(), LongestText);
    event.evidence = GuideText::fromJson(object.value("evidence"_L1).toObject());
    event.figures = object.value("figures"_L1).toObject();
    if (event.kind == Kind::Started ||
        ((event.kind == Kind::TakenOver || event.kind == Kind::Noticed) && object.contains("plan"_L1))) {
        if (event.kind == Kind::Started && object.value("schema"_L1) != Schema)
            return malformed(u"its schema"_s);
        Result<ProcedurePlan> plan = ProcedurePlan::fromJson(object.value("plan"_L1).toObject());
        if (!plan)
            return malformed(u"the plan"_s);
        event.plan = std::make_shared<const ProcedurePlan>(std::move(plan).value());
        event.before = baselineFrom(object.value("before"_L1).toObject());
        event.soak = Milliseconds(json::integer(object, "soakMs"_L1).value_or(0));
    } else if (event.kind == Kind::Gate) {
        const auto verdict = verdictFrom(object.value("verdict"_L1).toString());
        if (!verdict)
            return malformed(u"the verdict"_s);
        event.verdict = *verdict;
        event.isProven = object.value("proven"_L1).toBool(true);
        event.seenAt = timeFrom(object, "seenAt"_L1);
    } else if (event.kind == Kind::Stated) {
        event.statement = {event.by, event.utc};
        event.statement.isDespiteDoubt = object.value("despiteDoubt"_L1).toBool();
        event.statement.isWaiver = object.value("waiver"_L1).toBool();
        if (const auto proof = json::object(object, "proof"_L1))
            event.statement.proof = ProofResult{proof->value("good"_L1).toBool(),
                                                GuideText::fromJson(proof->value("evidence"_L1).toObject())};
    } else if (event.kind == Kind::Run) {
        const std::optional<CommandRun> run = CommandRun::fromJson(object.value("run"_L1).toObject());
        if (!run)
            return malformed(u"the command"_s);
        event.run = *run;
    } else if (event.kind == Kind::Done) {
        event.calm = Milliseconds(json::integer(object, "calmMs"_L1).value_or(0));
    }
    return event;
}

bool RolloutEvent::operator==(const RolloutEvent &other) const
{
    return kind == other.kind && utc == other.utc && step == other.step && gate == other.gate &&
           verdict == other.verdict && isProven == other.isProven && evidence == other.evidence &&
           seenAt == other.seenAt && statement == other.statement && by == other.by && reason == other.reason &&
           isSamePlan(plan, other.plan) && before == other.before && soak == other.soak && calm == other.calm &&
           run == other.run && figures == other.figures && impact == other.impact;
}

bool RolloutState::operator==(const RolloutState &other) const
{
    return isSamePlan(plan, other.plan) && phase == other.phase && step == other.step && isPaused == other.isPaused &&
           pauseReason == other.pauseReason && soak == other.soak && before == other.before &&
           startedAt == other.startedAt && endedAt == other.endedAt && calmSince == other.calmSince &&
           abortReason == other.abortReason && people == other.people && times == other.times && gates == other.gates &&
           statements == other.statements && overrides == other.overrides && runs == other.runs &&
           figuresBefore == other.figuresBefore && changedAt == other.changedAt && impact == other.impact;
}

} // namespace rollcall
