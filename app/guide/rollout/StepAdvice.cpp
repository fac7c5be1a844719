// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/StepAdvice.h"

#include "base/Edition.h"
#include "base/ShellQuoting.h"
#include "cluster/Operations.h"
#include "cluster/ProductProfile.h"
#include "diagnosis/checks/Checks.h"
#include "guide/rollout/Expectations.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/ServiceStops.h"
#include "guide/rollout/UnplannedVersion.h"
#include "guide/soak/Hold.h"
#include "health/model/RestartRisk.h"
#include "health/model/SiteShape.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/CauseWording.h"
#include "health/wording/SafeCommands.h"

#include <QRegularExpression>
#include <algorithm>
#include <ranges>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

GuideText aboutStep(const char *text, const ProcedureStep &step)
{
    return {.text = QString::fromUtf8(text), .values = {{u"nodes"_s, namesValue(step.nodes)}}};
}

bool endsWithGate(const ProcedureStep &step, GateKind kind)
{
    return std::ranges::count(step.exit, kind, &Gate::kind) > 0;
}

/// The step that took the nodes of the current one out of the proxy; null if none.
const ProcedureStep *drainOf(const RolloutState &state)
{
    for (std::size_t i = state.step + 1; i-- > 0;) {
        const ProcedureStep &step = state.plan->steps[i];
        if (step.nodes == state.current()->nodes && endsWithGate(step, GateKind::OutOfProxy) &&
            state.times[i].begunAt.isValid())
            return &step;
    }
    return nullptr;
}

Milliseconds timeTaken(const RolloutState::StepTimes &times, const QDateTime &utc)
{
    return Milliseconds(times.enteredAt.msecsTo(times.doneAt.isValid() ? times.doneAt : utc));
}

/// Whether systemd or Docker says so of each of these nodes.
bool doServicesRun(const QStringList &nodes, const ClusterState &cluster)
{
    return std::ranges::count_if(cluster.targets, [&nodes](const TargetStatePtr &target) {
               const QString state = target->facts.host.orEmpty().answers[u"unit"][u"state"].toString();
               return nodes.contains(target->settings.name) && (state == u"active" || state == u"running");
           }) == nodes.size();
}

const char *whyNotBack(const GateStatus &awaited, const ClusterState &cluster, bool isFirstStart)
{
    const bool runs = doServicesRun(awaited.gate.nodes, cluster);
    if (runs && isOnlyBehindProxy(*cluster.file))
        return QT_TRANSLATE_NOOP("Wording", "The host says that the service runs. Read its log; if it is ready, reload "
                                            "the proxy, which may still use an old address.");
    if (isFirstStart)
        return QT_TRANSLATE_NOOP("Wording", "The server may still be migrating the database. Read its log, "
                                            "and do not stop it while a migration runs.");
    if (runs)
        return QT_TRANSLATE_NOOP("Wording", "The host says that the service runs. Read its log, then fix the cause or "
                                            "roll back.");
    if (isOnlyBehindProxy(*cluster.file))
        return QT_TRANSLATE_NOOP("Wording", "Either the service does not run, or the proxy does not reach it. Read its "
                                            "log, then fix the cause or roll back.");
    return QT_TRANSLATE_NOOP(
        "Wording", "The service was not started, or it fails to start. Read its log, then fix the cause or roll back.");
}

/// Those that stopped the nodes which have to be stopped for this step, and are not.
std::vector<ProcedureCommand> stopCommandsFor(const std::vector<GateStatus> &unsafe, const RolloutState &state)
{
    std::vector<ProcedureCommand> commands;
    for (const GateStatus &each : unsafe) {
        for (const QString &node : each.gate.kind == GateKind::Stopped ? each.gate.nodes : QStringList()) {
            if (const ProcedureStep *stop = stopStepOf(state, node))
                std::ranges::copy_if(stop->commands, std::back_inserter(commands),
                                     [&node](const ProcedureCommand &command) { return command.host == node; });
        }
    }
    return commands;
}

const char *likelyReason(const GateStatus &awaited, const ClusterState &cluster, bool isFirstStart)
{
    const bool isSeenWrong = awaited.result.verdict == GateResult::Verdict::NotYet;
    switch (awaited.gate.kind) {
    case GateKind::Restarted:
        return whyNotBack(awaited, cluster, isFirstStart);
    case GateKind::Stopped:
        return QT_TRANSLATE_NOOP("Wording", "The command was not run, it names another service, or something restarts "
                                            "the service. Check install.service in the cluster file.");
    case GateKind::Version:
        return QT_TRANSLATE_NOOP(
            "Wording",
            "The service runs from other files than those that were replaced. Check install.path in the cluster file.");
    case GateKind::SameConfiguration:
    case GateKind::ConfigurationChanged:
        if (!isSeenWrong)
            break;
        return QT_TRANSLATE_NOOP("Wording", "Compare the nodes' settings. A variable in the service's environment "
                                            "overrides the file; after changing one, restart the node.");
    case GateKind::InCluster:
        if (!isSeenWrong)
            break;
        return QT_TRANSLATE_NOOP("Wording", "The nodes probably cannot reach each other's gossip port. Check the "
                                            "firewall, and the cluster name on each node.");
    case GateKind::OutOfProxy:
    case GateKind::InProxy:
        return QT_TRANSLATE_NOOP("Wording", "The change has not taken effect in the proxy. Check that it names this "
                                            "node, and repeat it on any second proxy.");
    case GateKind::UsersServed:
        return QT_TRANSLATE_NOOP("Wording", "Put another node back into the proxy before you take this one out.");
    case GateKind::Drained:
        return QT_TRANSLATE_NOOP("Wording", "Sticky clients, a second proxy or an integration still reach the node. "
                                            "Find them, or override this if they may be cut off.");
    default:
        break;
    }
    return QT_TRANSLATE_NOOP("Wording", "Read the node's log and its findings, then fix the cause or roll back.");
}

bool affectsUsers(const ProcedureStep &step)
{
    static constexpr GateKind Visible[] = {GateKind::OutOfProxy, GateKind::InProxy,   GateKind::Stopped,
                                           GateKind::Restarted,  GateKind::RolledOut, GateKind::ConfigurationChanged};
    return !step.back.text.isEmpty() &&
           std::ranges::any_of(Visible, [&step](GateKind kind) { return endsWithGate(step, kind); });
}

/// Whether anything shows that the commands of a step were run.
bool hasTakenEffect(const RolloutState &state, std::size_t index)
{
    const ProcedureStep &step = state.plan->steps[index];
    return state.times[index].doneAt.isValid() || std::ranges::count(state.runs, step.id, &CommandRun::step) > 0 ||
           (!step.exit.empty() && state.isPassed(step.exit.front()));
}

/// The last step that can affect users and took effect shortly before the outage. Null: none.
const ProcedureStep *stepBefore(const Outage &outage, const RolloutState &state, Milliseconds interval)
{
    const QDateTime earliest = outage.lastGood.addMSecs(-2 * interval.count());
    for (std::size_t i = state.step + 1; i-- > 0;) {
        const RolloutState::StepTimes &times = state.times[i];
        if (times.doneAt.isValid() && times.doneAt < earliest)
            break;
        if (times.begunAt.isValid() && times.begunAt < outage.since && affectsUsers(state.plan->steps[i]) &&
            hasTakenEffect(state, i))
            return &state.plan->steps[i];
    }
    return nullptr;
}

/// A proxy takes a while to try its nodes again after planned downtime.
bool isEndOfDowntime(const Outage &outage, const RolloutState &state, const QDateTime &utc)
{
    for (std::size_t i = state.step; i-- > 0;) {
        if (state.plan->isDowntime(state.plan->steps[i]))
            return outage.lastGood <= state.times[i].doneAt && utc < state.times[i].doneAt.addSecs(60);
    }
    return false;
}

std::vector<ProcedureCommand> logCommands(const ClusterState &cluster, const QStringList &nodes)
{
    std::vector<ProcedureCommand> commands;
    for (const TargetStatePtr &target : cluster.targets) {
        const TargetSettings &node = target->settings;
        if (!node.isNode() || !nodes.contains(node.name))
            continue;
        QString command = Operations::ofService(node.install).expanded(u"{service.log}"_s);
        command = withCompose(profileOf(node.product).logsDataSource ? withLogFilter(command) : command, node.install);
        commands.push_back({node.name, filledCommand(withDockerAsRoot(command), [&node](QStringView name) {
                                return name == u"service" ? node.install.service : QString();
                            })});
    }
    return commands;
}

GuideText aboutCause(const char *text, const QString &cause)
{
    return {.text = QString::fromUtf8(text), .values = {{u"cause"_s, cause}}};
}

/// The board's advice for a node that is down, ending with its start.
std::vector<Step> remedyFor(const Finding &down, const ClusterState &cluster, const Wording &wording)
{
    Problem problem;
    problem.roots = {down};
    problem.blamed = down.targets;
    std::vector<Step> steps = conclusionOf(cluster, problem, wording).steps;
    const Phrases phrases(wording.language(), cluster.file.get());
    const Step retry = AdviceContext(phrases, down)
                           .step({QT_TRANSLATE_NOOP("Wording", "Once the cause is fixed, start the server."),
                                  {"{service.retry}", Does::Start},
                                  Where::Node});
    const auto starts = [&retry](const Step &step) {
        return step.does == Does::Start || step.command == retry.command;
    };
    if (!down.evidence->host.cause && !down.evidence->log->evidence->step && !down.evidence->pendingMigration &&
        std::ranges::none_of(steps, starts))
        steps.push_back(retry);
    return steps;
}

/// When the current step last started this node, or began if a person does that. Invalid if it does not start it.
QDateTime startOf(const QString &node, const RolloutState &state)
{
    // Not in a comment, and not after a pipe, which names other containers.
    static const QRegularExpression Start(
        uR"(^[^#|\n]*\b(systemctl|docker|gitlab-ctl) ([^#\n]* )?(start|restart|up|--now)\b)"_s,
        QRegularExpression::MultilineOption);
    const ProcedureStep *step = state.current();
    const auto starts = [&node](const ProcedureCommand &each) { return each.host == node && each.run.contains(Start); };
    if (!step || std::ranges::none_of(step->commands, starts))
        return {};
    for (const CommandRun &run : state.runs | std::views::reverse) {
        if (run.step == step->id && run.command < step->commands.size() && starts(step->commands[run.command]))
            return run.startedAt;
    }
    return state.times[state.step].begunAt;
}

/// Without what was logged or read before the current step started each of these nodes.
ClusterState sinceTheStart(ClusterState cluster, const QStringList &nodes, const RolloutState &state)
{
    for (TargetStatePtr &target : cluster.targets) {
        const QString name = target->settings.name;
        const QDateTime start = nodes.contains(name) ? startOf(name, state) : QDateTime();
        if (!start.isValid())
            continue;
        const QJsonValue readAt = target->facts.host.orEmpty().answers[u"unit"][u"readAt"];
        const bool isHostOutdated = readAt.isDouble() && readAt.toInteger() < start.toMSecsSinceEpoch();
        for (Finding &finding : cluster.findings) {
            const std::optional<Finding> logged = loggedCause(*cluster.file, *finding.evidence);
            // A journal has whole seconds.
            if (logged && logged->targets.front() == target->id && logged->since.isValid() &&
                logged->since.toSecsSinceEpoch() < start.toSecsSinceEpoch())
                finding.evidence.edit().log = {};
            if (isHostOutdated && finding.evidence->host.cause && finding.targets.front() == target->id)
                finding.evidence.edit().host.cause = {};
        }
        if (isHostOutdated) {
            auto unread = std::make_shared<TargetState>(*target);
            unread->facts.host = Boxed<HostFact>();
            target = std::move(unread);
        }
    }
    return cluster;
}

} // namespace

std::optional<StepAdvice> failureOf(const QStringList &nodes, const RolloutState &state, const ClusterState &seen,
                                    const Wording &wording)
{
    const ClusterState cluster = sinceTheStart(seen, nodes, state);
    for (const Finding &finding : cluster.findings) {
        const std::optional<Finding> logged = loggedCause(*cluster.file, *finding.evidence);
        if ((!logged && !finding.evidence->host.cause) ||
            !nodes.contains(cluster.file->targetName(logged.value_or(finding).targets.front())))
            continue;
        StepAdvice advice{aboutCause(logged ? QT_TRANSLATE_NOOP("Wording", "From the log: {cause}") : "{cause}",
                                     wording.message(*cluster.file, logged.value_or(finding)))};
        for (const Step &step : finding.code == Code::NodeUnreachable ? remedyFor(finding, cluster, wording)
                                                                      : wording.advice(*cluster.file, finding)) {
            const GuideText text = aboutCause("{cause}", QString(step.text + u' ' + step.results).trimmed());
            if (step.command.isEmpty())
                advice.details.push_back(text);
            else
                advice.commands.push_back({step.host, step.command, text});
        }
        return advice;
    }
    return std::nullopt;
}

bool isPartlyRun(const RolloutState &state)
{
    if (!state.current() || state.runs.empty())
        return false;
    const CommandRun &last = state.runs.back();
    return last.step == state.current()->id && !last.formerCommand && last.hasSucceeded() &&
           last.command + 1 < state.current()->commands.size();
}

std::optional<StepAdvice> hazardOf(const Rollout &rollout)
{
    const RolloutState &state = rollout.state();
    const ProcedureStep *step = state.current();
    std::vector<GateStatus> unsafe = rollout.unsafeGates();
    const auto isUnknown = [](const GateStatus &each) { return each.result.verdict != GateResult::Verdict::NotYet; };
    const bool isOnlyUnknown = std::ranges::all_of(unsafe, isUnknown);
    if (!step || unsafe.empty() || (isOnlyUnknown && state.phase == RolloutPhase::Entering))
        return std::nullopt;
    if (!isOnlyUnknown)
        std::erase_if(unsafe, isUnknown);
    StepAdvice advice;
    const EvidencePtr hold = soak::holdOf(state);
    for (const GateStatus &each : unsafe) {
        if (each.gate.kind == GateKind::Confirmed && hold)
            advice.details.push_back(soak::reasonOf(hold));
        else if (std::ranges::count(advice.details, each.result.evidence) == 0)
            advice.details.push_back(each.result.evidence);
    }
    if (!isOnlyUnknown && std::ranges::any_of(unsafe, [](const GateStatus &each) {
            return each.gate.kind == GateKind::ConfigurationChanged;
        }))
        advice.details.push_back(
            aboutStep(QT_TRANSLATE_NOOP("Wording", "If you undid the change on purpose, roll back."), *step));
    if (isPartlyRun(state))
        advice.details.push_back({.text = QString::fromUtf8(QT_TRANSLATE_NOOP(
                                      "Wording", "Rollcall stopped after command {number} of {count}.")),
                                  .values = {{u"number"_s, qint64(state.runs.back().command + 1)},
                                             {u"count"_s, qint64(step->commands.size())}}});
    const ProcedureStep *drain = drainOf(state);
    const bool isBackInProxy =
        std::ranges::all_of(unsafe, [](const GateStatus &each) { return each.gate.kind == GateKind::OutOfProxy; });
    const bool areOthersFailing = std::ranges::any_of(unsafe, [step](const GateStatus &each) {
        return (each.gate.kind == GateKind::Healthy || each.gate.kind == GateKind::InProxy ||
                each.gate.kind == GateKind::ProxyUp || each.gate.kind == GateKind::UsersServed) &&
               each.gate.nodes != step->nodes;
    });
    const bool isStillInProxy = std::ranges::any_of(rollout.gates(), [](const GateStatus &each) {
        return each.gate.kind == GateKind::OutOfProxy && each.result.verdict == GateResult::Verdict::NotYet;
    });
    const bool canServe =
        evaluateGate({.kind = GateKind::Healthy, .nodes = step->nodes}, *rollout.cluster(), {}).verdict !=
        GateResult::Verdict::NotYet;
    const char *headline = QT_TRANSLATE_NOOP("Wording", "Do not run this step until this is fixed.");
    bool mayBeHalfDone = isPartlyRun(state) && canServe;
    if (isOnlyUnknown) {
        headline = QT_TRANSLATE_NOOP("Wording", "Wait: it is not known whether this step is still safe.");
    } else if (drain && isBackInProxy) {
        headline =
            QT_TRANSLATE_NOOP("Wording", "The proxy leads to {nodes} again. Repeat the draining before you go on.");
        advice.commands = drain->commands;
    } else if (areOthersFailing && canServe && isStillInProxy && !rollout.outage()) {
        headline =
            QT_TRANSLATE_NOOP("Wording", "Leave {nodes} running and in the proxy until the other nodes serve again.");
        mayBeHalfDone = true;
    } else if (drain && areOthersFailing && canServe) {
        if (!drain->request.isEmpty())
            advice.details.push_back(aboutStep(
                QT_TRANSLATE_NOOP("Wording", "Ask whoever runs the proxy to send users to {nodes} again."), *step));
        headline = step->nodes.size() == 1
                       ? QT_TRANSLATE_NOOP("Wording", "Do not stop {nodes}; put it back into the proxy.")
                       : QT_TRANSLATE_NOOP("Wording", "Do not stop {nodes}; put them back into the proxy.");
        advice.commands = drain->back.commands;
    } else if (drain && areOthersFailing) {
        headline = QT_TRANSLATE_NOOP(
            "Wording",
            "The nodes that should serve are failing. Bring them back first, or roll back to start {nodes} again.");
    }
    // An edit of the proxy's file cannot be seen from outside until somebody reloads it.
    if (mayBeHalfDone && drain == step && advice.commands.empty() && !step->back.commands.empty()) {
        advice.details.push_back(
            aboutStep(QT_TRANSLATE_NOOP("Wording", "If any of this step's commands have run, undo them now. "
                                                   "Otherwise the proxy's next reload may cut users off."),
                      *step));
        advice.commands = step->back.commands;
    }
    if (advice.commands.empty() && !isOnlyUnknown)
        advice.commands = stopCommandsFor(unsafe, state);
    advice.headline = aboutStep(headline, *step);
    return advice;
}

std::optional<StepAdvice> outageOf(const Rollout &rollout)
{
    const RolloutState &state = rollout.state();
    const ProcedureStep *step = state.current();
    if (!step || !rollout.outage() || state.plan->isDowntime(*step))
        return std::nullopt;
    const Outage &outage = *rollout.outage();
    if (isEndOfDowntime(outage, state, rollout.cluster()->utc))
        return std::nullopt;
    const std::optional<StepAdvice> hazard = hazardOf(rollout);
    const bool areNodesFailing = std::ranges::any_of(rollout.unsafeGates(), [](const GateStatus &each) {
        return each.gate.kind == GateKind::Healthy && each.result.verdict == GateResult::Verdict::NotYet;
    });
    const ProcedureStep *last = stepBefore(outage, state, rollout.cluster()->file->interval);
    if (last && state.plan->isDowntime(*last))
        last = nullptr;
    if (hazard && (!last || areNodesFailing || !hazard->commands.empty()))
        return std::nullopt; // it says what to do
    const QDateTime &begunAt = state.times[state.step].begunAt;
    // Starting and stopping show at once, but a change of the proxy or the settings may not.
    const bool isUnproven = !last && begunAt.isValid() && begunAt < outage.since && affectsUsers(*step) &&
                            !endsWithGate(*step, GateKind::Restarted) && !endsWithGate(*step, GateKind::Stopped);
    if (!last && !isUnproven)
        return StepAdvice{
            aboutStep(QT_TRANSLATE_NOOP("Wording", "Requests through the proxy are failing."), *step),
            {aboutStep(QT_TRANSLATE_NOOP("Wording", "Check the proxy and the nodes that should serve."), *step)}};
    const ProcedureStep &undone = last ? *last : *step;
    StepAdvice advice{
        aboutStep(last ? QT_TRANSLATE_NOOP("Wording", "Requests through the proxy began to fail after the last change. "
                                                      "Undo it now.")
                       : QT_TRANSLATE_NOOP("Wording", "Requests through the proxy are failing. If you have run this "
                                                      "step, undo it now."),
                  undone),
        {undone.back.text},
        undone.back.commands};
    if (!undone.back.lost.isEmpty())
        advice.details.push_back(undone.back.lost);
    return advice;
}

GuideText elapsedText(const RolloutState &state, const QDateTime &utc)
{
    const auto seconds = [&](std::size_t step) {
        return durationValue(std::chrono::ceil<std::chrono::seconds>(std::max(timeTaken(state.times[step], utc), 1ms)));
    };
    const std::optional<std::size_t> first = firstOfItsKind(state);
    GuideText text = aboutStep(first ? QT_TRANSLATE_NOOP("Wording", "{elapsed} so far; {nodes} took {first}.")
                                     : QT_TRANSLATE_NOOP("Wording", "{elapsed} so far."),
                               state.plan->steps[first.value_or(state.step)]);
    text.values.insert(u"elapsed"_s, seconds(state.step));
    text.values.insert(u"first"_s, seconds(first.value_or(state.step)));
    return text;
}

std::optional<StepAdvice> stallOf(const Rollout &rollout, const QDateTime &utc, const Wording &wording)
{
    const RolloutState &state = rollout.state();
    const ProcedureStep *step = state.current();
    const auto awaited =
        std::ranges::find_if(rollout.gates(), [&rollout](const GateStatus &each) { return rollout.awaits(each); });
    if (!step || state.isPaused || !step->request.isEmpty() || awaited == rollout.gates().end() ||
        &*awaited == rollout.question() || awaited->gate.kind == GateKind::BackgroundMigrations ||
        soak::holdOf(state) || (rollout.trial() && rollout.trial()->needsTime()) || hazardOf(rollout))
        return std::nullopt;
    if (std::optional<StepAdvice> unplanned = adviceOnVersion(rollout))
        return unplanned;
    const std::optional<std::size_t> first = firstOfItsKind(state);
    const bool isOnlyRunning = state.openRun() && awaited->gate.nodes.isEmpty();
    if (isOnlyRunning && !first)
        return std::nullopt; // a dump or a download takes as long as it takes
    const ClusterFile &file = *rollout.cluster()->file;
    if (timeTaken(state.times[state.step], utc) <= stallLimitOf(state, file))
        return std::nullopt;
    StepAdvice advice{aboutStep(QT_TRANSLATE_NOOP("Wording", "This step has stalled."), *step),
                      {elapsedText(state, utc)}};
    if (isOnlyRunning) {
        advice.details.push_back(aboutStep(
            QT_TRANSLATE_NOOP("Wording", "A command is still running. Read its output before you stop it."), *step));
        return advice;
    }
    if (!state.runs.empty() && state.runs.back().step == step->id &&
        state.runs.back().status == RunStatus::NotStarted) {
        advice.details.push_back(outcomeText(state.runs.back()));
        return advice;
    }
    advice.details.push_back(awaited->result.evidence);
    if (const auto failure = failureOf(awaited->gate.nodes, state, *rollout.cluster(), wording);
        failure && endsWithGate(*step, GateKind::Healthy)) {
        advice.details.push_back(failure->headline);
        std::ranges::copy(failure->details, std::back_inserter(advice.details));
        advice.commands = failure->commands;
        return advice;
    }
    advice.details.push_back(aboutStep(
        likelyReason(*awaited, *rollout.cluster(), !first && endsWithGate(*step, GateKind::Migrations)), *step));
    if (awaited->gate.kind == GateKind::Restarted || awaited->gate.kind == GateKind::Healthy)
        advice.commands = logCommands(*rollout.cluster(), awaited->gate.nodes);
    return advice;
}

std::optional<StepAdvice> newErrorsOf(const Rollout &rollout)
{
    if (!rollout.cluster())
        return std::nullopt;
    const QString &version = rollout.state().plan->to;
    std::map<QString, QStringList> patterns;
    for (const TargetStatePtr &target : rollout.cluster()->targets) {
        if (!target->facts.reachability.isLive() || (!version.isEmpty() && withoutEdition(target->version) != version))
            continue; // they are of an earlier process
        for (const QString &pattern : target->facts.log.newPatterns)
            patterns[pattern].append(target->settings.name);
    }
    StepAdvice advice{
        {QString::fromUtf8(version.isEmpty() ? QT_TRANSLATE_NOOP("Wording", "Errors logged only since the change:")
                                             : QT_TRANSLATE_NOOP("Wording", "Errors logged only by {version}:"))}};
    advice.headline.values.insert(u"version"_s, version);
    for (const auto &[pattern, nodes] : patterns)
        advice.details.push_back({.text = QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "{pattern} (on {nodes}).")),
                                  .values = {{u"pattern"_s, pattern}, {u"nodes"_s, namesValue(nodes)}}});
    return patterns.empty() ? std::nullopt : std::optional(advice);
}

} // namespace rollcall
