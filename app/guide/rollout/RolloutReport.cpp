// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/RolloutReport.h"

#include "document/HtmlWriter.h"
#include "guide/gates/GateWording.h"
#include "guide/procedure/ApiRequest.h"
#include "guide/rollout/Expectations.h"
#include "guide/rollout/HostLock.h"
#include "guide/rollout/ReportOutline.h"
#include "guide/rollout/StepAdvice.h"
#include "guide/soak/Hold.h"
#include "health/model/EvidenceJson.h"
#include "health/wording/Phrases.h"
#include "redaction/CommandOutput.h"
#include "redaction/PeopleFilter.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int Schema = 1;

QJsonValue timeValue(const QDateTime &utc)
{
    return utc.isValid() ? QJsonValue(utc.toUTC().toString(Qt::ISODateWithMs)) : QJsonValue();
}

/// How long something was so, over whole stretches of steps. The first step of a stretch brings it about.
struct Span
{
    Milliseconds length{0};
    bool isOver = true;
};

/// How long a node was stopped, or out of the proxy.
Span lengthOf(const RolloutState &state, const QDateTime &utc, const QString &node, bool isDown)
{
    const auto isSo = [&](const ProcedureStep &step) { return (isDown ? step.worked : step.drained).contains(node); };
    const QJsonObject account = priorAccountOf(*state.plan);
    const QJsonValue prior = account[isDown ? "down"_L1 : "out"_L1][node];
    const QDateTime awayAt = QDateTime::fromString(prior[u"awayAt"].toString(), Qt::ISODateWithMs);
    Span span{Milliseconds(prior[u"ms"].toInt())};
    const auto &steps = state.plan->steps;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (!isSo(steps[i]) || (steps[i].id == "schema"_L1 && !awayAt.isValid()))
            continue;
        const std::size_t first = i;
        while (i + 1 < steps.size() && isSo(steps[i + 1]) &&
               (isDown || steps[i].name() != "undrain"_L1 || !steps[i].nodes.contains(node)))
            ++i;
        const QDateTime from = first == 0 && awayAt.isValid() ? awayAt
                               : first == i                   ? state.times[first].begunAt
                                                              : state.times[first].doneAt;
        if (!from.isValid())
            continue;
        QDateTime to = state.times[i].doneAt;
        const QDateTime upAt = isDown ? healthySince(state, steps[i], node) : QDateTime();
        if (upAt.isValid() && upAt >= from && (!to.isValid() || upAt < to))
            to = upAt;
        span.isOver = span.isOver && to.isValid();
        span.length += Milliseconds(from.msecsTo(to.isValid() ? to : utc));
    }
    return span;
}

const GateOverride *overrideOf(const RolloutState &state, const QString &gate)
{
    for (const GateOverride &each : state.overrides) {
        if (each.gate == gate)
            return &each;
    }
    return nullptr;
}

QJsonObject toJson(const GateOverride &each)
{
    return {{u"step"_s, each.step},
            {u"gate"_s, each.gate},
            {u"reason"_s, each.reason},
            {u"by"_s, each.by},
            {u"at"_s, timeValue(each.utc)}};
}

QJsonArray gatesJson(const RolloutState &state, const ProcedureStep &step)
{
    QJsonArray gates;
    for (const auto *list : {&step.entry, &step.exit}) {
        for (const Gate &gate : *list) {
            const auto memory = state.gates.find(gate.id);
            if (memory == state.gates.end())
                continue;
            QJsonObject object{{u"id"_s, gate.id},
                               {u"gate"_s, gateKindName(gate.kind)},
                               {u"nodes"_s, QJsonArray::fromStringList(gate.nodes)},
                               {u"verdict"_s, verdictName(memory->second.verdict)},
                               {u"evidence"_s, memory->second.evidence.english()},
                               {u"proven"_s, memory->second.isProven},
                               {u"since"_s, timeValue(memory->second.since)},
                               {u"seenAt"_s, timeValue(memory->second.seenAt)}};
            if (const auto statement = state.statements.find(gate.id); statement != state.statements.end())
                object.insert(u"by"_s, statement->second.by);
            if (const GateOverride *override = overrideOf(state, gate.id))
                object.insert(u"override"_s, toJson(*override));
            gates.append(object);
        }
    }
    return gates;
}

QJsonArray runsJson(const RolloutState &state, const ProcedureStep &step)
{
    QJsonArray runs;
    for (const CommandRun &run : state.runs) {
        if (run.step != step.id)
            continue;
        QJsonObject object = run.toJson();
        object.insert(u"command"_s, run.commandIn(step));
        runs.append(object);
    }
    return runs;
}

/// A request to a node's API has the answer's status in place of an exit status.
const char *outcomeOfRequest(const CommandRun &run)
{
    if (run.status == RunStatus::NotStarted)
        return QT_TRANSLATE_NOOP("Wording", "The request did not reach {node}.");
    if (run.status == RunStatus::Running)
        return QT_TRANSLATE_NOOP("Wording", "{node} has not answered the request yet.");
    if (run.status != RunStatus::Exited)
        return QT_TRANSLATE_NOOP("Wording", "No answer from {node} was seen. The request may still have taken effect.");
    if (run.hasSucceeded())
        return QT_TRANSLATE_NOOP("Wording", "{node} accepted the request.");
    if (run.exitStatus == 401 || run.exitStatus == 403)
        return QT_TRANSLATE_NOOP("Wording", "{node} does not let Rollcall's token do this. Do it in the System "
                                            "Console; Rollcall sees when it is done.");
    if (run.output.contains("app.plugin.config.app_error"_L1))
        return QT_TRANSLATE_NOOP("Wording", "{node} could not save its configuration. In a cluster, the file is "
                                            "read-only by default. Abort, and plan it again with the strategy “file”.");
    return QT_TRANSLATE_NOOP("Wording", "{node} refused the request with status {status}.");
}

/// The page, piece by piece.
class Page
{
public:
    Page(const RolloutState &state, const QDateTime &utc, const Wording &wording)
        : m_state(state), m_utc(utc), m_wording(wording), m_language(wording.language()), m_phrases(m_language, nullptr)
    {}

    QString html()
    {
        const ReportOutline outline = outlineOf(m_state, {.utc = m_utc, .wording = m_wording});
        m_page.title(m_state.plan->title.in(m_language), outline.headline);
        facts();
        for (const ReportOutline::Section &section : outline.sections) {
            std::vector<HtmlWriter::Instruction> items;
            items.reserve(section.lines.size());
            for (const ReportOutline::Line &line : section.lines)
                items.push_back({line.text, line.sql, line.details});
            m_page.heading(section.heading);
            m_page.instructions(items, HtmlWriter::Order::Loose);
        }
        steps();
        return m_page.finished();
    }

private:
    QString say(const char *text, Arguments arguments = {}) const { return m_phrases.say({text}, arguments); }
    QString time(const QDateTime &utc) const { return utc.isValid() ? reportTime(utc) + u" UTC"_s : u"–"_s; }

    void facts()
    {
        const ProcedurePlan &plan = *m_state.plan;
        const QString versions = say(QT_TRANSLATE_NOOP("Wording", "from {from} to {to}"),
                                     {{"from", Wording::plain(plan.from)}, {"to", Wording::plain(plan.to)}});
        m_page.figures({{say(QT_TRANSLATE_NOOP("Wording", "Cluster")), {Wording::plain(plan.cluster)}},
                        {say(QT_TRANSLATE_NOOP("Wording", "Version")), {plan.to.isEmpty() ? QString() : versions}},
                        {say(QT_TRANSLATE_NOOP("Wording", "Who")), {m_phrases.list(m_state.people, 20)}},
                        {say(QT_TRANSLATE_NOOP("Wording", "Began")), {time(m_state.startedAt)}},
                        {say(QT_TRANSLATE_NOOP("Wording", "Ended")), {time(m_state.endedAt)}}});
    }

    void steps()
    {
        m_page.heading(say(QT_TRANSLATE_NOOP("Wording", "Steps")));
        for (std::size_t i = 0; i < m_state.plan->steps.size(); ++i) {
            const ProcedureStep &step = m_state.plan->steps[i];
            const RolloutState::StepTimes &times = m_state.times[i];
            if (!times.enteredAt.isValid())
                break;
            const QString period = say(QT_TRANSLATE_NOOP("Wording", "{begin} to {end}"),
                                       {{"begin", time(times.begunAt)}, {"end", time(times.doneAt)}});
            m_page.beginCard({step.title.in(m_language), times.doneAt.isValid() ? QString() : u"warning"_s},
                             {{period}});
            std::vector<HtmlWriter::Row> rows;
            for (const auto *list : {&step.entry, &step.exit}) {
                for (const Gate &gate : *list)
                    addGate(rows, gate);
            }
            m_page.table({}, rows);
            for (const CommandRun &run : m_state.runs) {
                if (run.step != step.id)
                    continue;
                m_page.code(run.login + u"$ "_s + run.commandIn(step) + u'\n' +
                            PeopleFilter().text(outputForOthers(run.output)));
                m_page.paragraph({outcomeText(run).in(m_language) + u" ("_s + run.by + u')',
                                  run.hasSucceeded() ? u"label"_s : u"critical"_s});
            }
            m_page.endCard();
        }
    }

    void addGate(std::vector<HtmlWriter::Row> &rows, const Gate &gate) const
    {
        const auto memory = m_state.gates.find(gate.id);
        if (memory == m_state.gates.end())
            return;
        const bool holds = memory->second.verdict == GateResult::Verdict::Holds;
        QString verdict =
            holds ? say(QT_TRANSLATE_NOOP("Wording", "held")) : say(QT_TRANSLATE_NOOP("Wording", "did not hold"));
        if (holds && !memory->second.isProven)
            verdict = say(gate.kind == GateKind::NoWorse || std::ranges::count(m_unchecked, &gate) > 0
                              ? QT_TRANSLATE_NOOP("Wording", "not proven")
                              : QT_TRANSLATE_NOOP("Wording", "confirmed, not proven"));
        if (overrideOf(m_state, gate.id))
            verdict = say(QT_TRANSLATE_NOOP("Wording", "overridden"));
        const QString style = !holds || overrideOf(m_state, gate.id) ? u"warning"_s
                              : memory->second.isProven              ? u"ok"_s
                                                                     : u"unknown"_s;
        rows.push_back({{conditionText(gate, m_language)},
                        {verdict, style},
                        {memory->second.evidence.in(m_language)},
                        {time(memory->second.since), u"time"_s}});
    }

    const RolloutState &m_state;
    QDateTime m_utc;
    const Wording &m_wording;
    const Wording::Language &m_language;
    Phrases m_phrases;
    std::vector<const Gate *> m_unchecked = uncheckedOf(m_state);
    HtmlWriter m_page{QString()};
};

} // namespace

std::vector<NodeAbsence> absencesOf(const RolloutState &state, const QDateTime &utc)
{
    std::vector<NodeAbsence> absences;
    for (const QString &node : state.plan->nodes) {
        const Span out = lengthOf(state, utc, node, false);
        const Span down = lengthOf(state, utc, node, true);
        if (out.length.count() > 0 || down.length.count() > 0)
            absences.push_back({node, out.length, down.length, out.isOver && down.isOver});
    }
    return absences;
}

QDateTime healthySince(const RolloutState &state, const ProcedureStep &step, const QString &node)
{
    for (const Gate &gate : step.exit) {
        const auto memory = state.gates.find(gate.id);
        if (gate.kind == GateKind::Healthy && gate.nodes.contains(node) && memory != state.gates.end() &&
            memory->second.verdict == GateResult::Verdict::Holds)
            return memory->second.since;
    }
    return {};
}

bool isOutOfProxy(const RolloutState &state, const QString &node)
{
    return state.plan->nodes.size() > 1 && state.current() && state.current()->drained.contains(node) &&
           !lengthOf(state, state.startedAt, node, false).isOver;
}

std::vector<const Gate *> uncheckedOf(const RolloutState &state)
{
    std::vector<const Gate *> gates;
    for (const auto &[id, statement] : state.statements) {
        const auto memory = state.gates.find(id);
        if (const Gate *gate = state.plan->gate(id);
            gate && statement.isWaiver && memory != state.gates.end() && !memory->second.isProven)
            gates.push_back(gate);
    }
    return gates;
}

QString accountForRollback(const RolloutState &state, const ClusterState &cluster)
{
    QJsonObject account = priorAccountOf(*state.plan);
    RolloutState open = state;
    open.phase = RolloutPhase::Working;
    if (const ProcedureStep *step = open.current(); step && account.isEmpty()) {
        account[u"step"] = step->title.english();
        const auto unmet = std::ranges::find_if(step->exit, [&state](const Gate &gate) {
            return state.gates.contains(gate.id) && !state.isPassed(gate) &&
                   state.gates.at(gate.id).verdict == GateResult::Verdict::NotYet;
        });
        const EvidencePtr hold = soak::holdOf(open);
        account[u"hold"] = evidenceJson(*hold);
        if (hold) {
            while (!soak::comparingGate(step)) // past the steps that set its nodes aside
                ++step;
            account[u"step"] = step->title.english();
            account[u"cause"] = soak::reasonOf(hold).english();
        } else if (const std::optional<StepAdvice> failure = failureOf(step->nodes, open, cluster)) {
            account[u"cause"] = failure->headline.values[u"cause"];
        } else if (!state.runs.empty() && state.runs.back().step == step->id && !state.runs.back().hasSucceeded()) {
            account[u"cause"] = outcomeText(state.runs.back()).english();
        } else if (unmet != step->exit.end()) {
            account[u"cause"] = state.gates.at(unmet->id).evidence.english();
        }
    }
    account[u"impact"] = totalImpactOf(state).toJson();
    account[u"interruptions"] = account[u"interruptions"].toInt() + state.interruptions;
    account[u"overrides"] = account[u"overrides"].toInt() + static_cast<int>(state.overrides.size());
    for (const bool isDown : {false, true}) {
        QJsonObject spans;
        for (const QString &node : state.plan->nodes) {
            const Span span = lengthOf(state, cluster.utc, node, isDown);
            spans[node] = QJsonObject{{u"ms"_s, static_cast<qint64>(span.length.count())},
                                      {u"awayAt"_s, span.isOver ? QJsonValue() : timeValue(cluster.utc)}};
        }
        account[isDown ? "down"_L1 : "out"_L1] = spans;
    }
    QJsonObject dueAt;
    for (const PlannedWork::Work &work : expectationsOf(open, cluster.file.get()).works) {
        if (work.dueAt.isValid() && work.dueAt <= (state.isOver() ? state.endedAt : cluster.utc) &&
            !evaluateGate({.kind = GateKind::Healthy, .nodes = {work.node}}, cluster, {}).holds())
            dueAt[work.node] = timeValue(work.dueAt);
    }
    account[u"dueAt"] = dueAt;
    return QString::fromUtf8(QJsonDocument(account).toJson(QJsonDocument::Compact));
}

QJsonObject priorAccountOf(const ProcedurePlan &plan)
{
    return QJsonDocument::fromJson(plan.request.values.value(u"priorAccount"_s).toUtf8()).object();
}

Impact totalImpactOf(const RolloutState &state)
{
    Impact total = Impact::fromJson(priorAccountOf(*state.plan)[u"impact"].toObject());
    total.requests += state.impact.requests;
    total.failed += state.impact.failed;
    total.longestGap = std::max(total.longestGap, state.impact.longestGap);
    total.failingSince = state.impact.failingSince;
    if (state.impact.failedOfUsers)
        total.addFailedOfUsers(*state.impact.failedOfUsers);
    for (qsizetype i = 0; i < state.impact.incidents.size(); ++i) {
        const QString cause = state.impact.causes.value(i);
        total.noteIncident({cause.isEmpty() ? state.impact.incidents[i] : cause}, state.impact.incidents[i]);
    }
    return total;
}

std::vector<GuideText> experienceOf(const RolloutState &state)
{
    const QJsonObject prior = priorAccountOf(*state.plan);
    const Impact impact = totalImpactOf(state);
    std::vector<GuideText> lines;
    const auto add = [&lines](const char *text, const QJsonValue &value = {}) {
        lines.push_back({.text = QString::fromUtf8(text), .values = {{u"value"_s, value}}});
    };
    if (prior.contains(u"step"))
        add(QT_TRANSLATE_NOOP("Wording", "The procedure was abandoned at this step: {value}."), prior[u"step"]);
    if (const QString cause = prior[u"cause"].toString(); !cause.isEmpty() && impact.incidents.filter(cause).isEmpty())
        add(QT_TRANSLATE_NOOP("Wording", "At that time: {value}"), cause);
    if (!prior.isEmpty())
        add(QT_TRANSLATE_NOOP("Wording", "These figures cover the procedure and its rollback."));
    lines.push_back(impact.requestsText());
    if (impact.requests > 0)
        add(impact.longestGap.count() > 0 ? QT_TRANSLATE_NOOP("Wording", "Longest gap without a good answer: {value}.")
                                          : QT_TRANSLATE_NOOP("Wording", "No gap in service was seen."),
            durationValue(impact.longestGap));
    if (impact.failedOfUsers > 0)
        add(QT_TRANSLATE_NOOP("Wording", "Failed requests of users, in all: {value}."), *impact.failedOfUsers);
    else if (!impact.failedOfUsers)
        add(QT_TRANSLATE_NOOP("Wording", "It is unknown whether requests of users failed: nothing counted them."));
    if (impact.incidents.isEmpty())
        add(QT_TRANSLATE_NOOP("Wording", "No incident began while the guide was watching."));
    for (const QString &incident : impact.incidents)
        add(QT_TRANSLATE_NOOP("Wording", "Incident: {value}"), incident);
    const auto count = [&add](const char *text, qint64 number) {
        if (number > 0)
            add(text, number);
    };
    count(QT_TRANSLATE_NOOP("Wording", "Interruptions of the procedure: {value}."),
          state.interruptions + qint64{prior[u"interruptions"].toInt()});
    count(QT_TRANSLATE_NOOP("Wording", "Overridden conditions: {value}."),
          std::ssize(state.overrides) + prior[u"overrides"].toInt());
    count(QT_TRANSLATE_NOOP("Wording", "Conditions that could not be checked: {value}."),
          std::ssize(uncheckedOf(state)));
    return lines;
}

GuideText outcomeText(const CommandRun &run)
{
    static const QRegularExpression FullDisk(
        u"No space left on device|Disk quota exceeded|The disk of .* is too full"_s);
    if (const QString node = api::nodeOf(run.login); !node.isEmpty())
        return guideText(outcomeOfRequest(run), {{u"node"_s, node}, {u"status"_s, QString::number(run.exitStatus)}});
    if (auto refusal = run.hasSucceeded() ? std::nullopt : hostLock::refusalIn(run.output, run.login))
        return *std::move(refusal);
    const char *text = [&run] {
        switch (run.status) {
        case RunStatus::Running:
            return QT_TRANSLATE_NOOP("Wording", "No result from {host} yet.");
        case RunStatus::Exited:
            if (!run.hasSucceeded() && run.output.contains(FullDisk))
                return QT_TRANSLATE_NOOP("Wording",
                                         "Failed on {host}, because a disk is full. Make room, then run it again.");
            return run.hasSucceeded() ? QT_TRANSLATE_NOOP("Wording", "Finished on {host} with exit status 0.")
                                      : QT_TRANSLATE_NOOP("Wording", "Failed on {host} with exit status {status}.");
        case RunStatus::Cancelled:
            return QT_TRANSLATE_NOOP("Wording", "Cancelled on {host}. It may be partly done.");
        case RunStatus::TimedOut:
            return QT_TRANSLATE_NOOP("Wording", "Timed out on {host} and was stopped. It may be partly done.");
        case RunStatus::Killed:
            return QT_TRANSLATE_NOOP("Wording", "Ended on {host} without an exit status. It may be partly done.");
        case RunStatus::Rebooted:
            return QT_TRANSLATE_NOOP("Wording",
                                     "{host} rebooted before the command had a result. It may be partly done.");
        case RunStatus::NotStarted:
            return run.output.contains(FullDisk)
                       ? QT_TRANSLATE_NOOP("Wording", "The command did not run, because the disk of {host} is full.")
                       : QT_TRANSLATE_NOOP("Wording", "The command did not run on {host}.");
        case RunStatus::NoRecord:
            return QT_TRANSLATE_NOOP("Wording", "{host} has no record of the command. It probably never started.");
        case RunStatus::NeedsPassword:
            return QT_TRANSLATE_NOOP("Wording", "{host} asks for a password. Run the command in a terminal.");
        case RunStatus::Abandoned:
            return QT_TRANSLATE_NOOP("Wording", "No longer waiting for {host}. The command may still be running.");
        }
        return "";
    }();
    return {.text = QString::fromUtf8(text),
            .values = {{u"host"_s, run.login}, {u"status"_s, QString::number(run.exitStatus)}}};
}

QJsonObject reportJson(const RolloutState &state, const QDateTime &utc)
{
    const ProcedurePlan &plan = *state.plan;
    QJsonArray steps;
    for (std::size_t i = 0; i < plan.steps.size(); ++i) {
        const ProcedureStep &step = plan.steps[i];
        steps.append(QJsonObject{{u"id"_s, step.id},
                                 {u"title"_s, step.title.english()},
                                 {u"nodes"_s, QJsonArray::fromStringList(step.nodes)},
                                 {u"by"_s, performerName(step.by)},
                                 {u"enteredAt"_s, timeValue(state.times[i].enteredAt)},
                                 {u"begunAt"_s, timeValue(state.times[i].begunAt)},
                                 {u"doneAt"_s, timeValue(state.times[i].doneAt)},
                                 {u"runs"_s, runsJson(state, step)},
                                 {u"gates"_s, gatesJson(state, step)}});
    }
    QJsonArray overrides;
    for (const GateOverride &each : state.overrides)
        overrides.append(toJson(each));
    QJsonArray nodes;
    for (const NodeAbsence &each : absencesOf(state, utc))
        nodes.append(QJsonObject{{u"name"_s, each.node},
                                 {u"outOfProxyMs"_s, static_cast<qint64>(each.outOfProxy.count())},
                                 {u"downMs"_s, static_cast<qint64>(each.down.count())},
                                 {u"isBack"_s, each.isOver}});
    return {{u"schema"_s, Schema},
            {u"procedure"_s, plan.procedure},
            {u"strategy"_s, plan.strategy},
            {u"cluster"_s, plan.cluster},
            {u"title"_s, plan.title.english()},
            {u"from"_s, plan.from.isEmpty() ? QJsonValue() : QJsonValue(plan.from)},
            {u"to"_s, plan.to.isEmpty() ? QJsonValue() : QJsonValue(plan.to)},
            {u"phase"_s, phaseName(state.phase)},
            {u"people"_s, QJsonArray::fromStringList(state.people)},
            {u"startedAt"_s, timeValue(state.startedAt)},
            {u"endedAt"_s, timeValue(state.endedAt)},
            {u"abortReason"_s, state.abortReason.isEmpty() ? QJsonValue() : QJsonValue(state.abortReason)},
            {u"overrides"_s, overrides},
            {u"impact"_s, state.impact.toJson()},
            {u"totalImpact"_s, totalImpactOf(state).toJson()},
            {u"abandonedAt"_s, priorAccountOf(plan).value(u"step")},
            {u"abandonedBecause"_s, priorAccountOf(plan).value(u"cause")},
            {u"interruptions"_s, state.interruptions},
            {u"nodes"_s, nodes},
            {u"steps"_s, steps}};
}

QString reportHtml(const RolloutState &state, const QDateTime &utc, const Wording::Language &language)
{
    return Page(state, utc, Wording(language)).html();
}

} // namespace rollcall
