// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/Standing.h"

#include "cluster/Roles.h"
#include "guide/plan/Stages.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/soak/Hold.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

GuideText aboutNodes(const char *one, const char *many, const QStringList &nodes, const QString &version = {})
{
    return {QString::fromUtf8(one),
            QString::fromUtf8(many),
            int(nodes.size()),
            {{u"nodes"_s, namesValue(nodes)}, {u"version"_s, version}}};
}

/// Backups and downloads change nothing for users.
bool isPreparation(const ProcedureStep &step)
{
    return step.traits.has(PlanTrait::BacksUp) || step.traits.has(PlanTrait::Downloads) ||
           step.traits.has(PlanTrait::Prepares) || step.traits.has(PlanTrait::AsksFirst) ||
           (step.back.text.isEmpty() && step.commands.empty());
}

bool stopsNodes(const ProcedureStep &step)
{
    return std::ranges::count(step.exit, GateKind::Stopped, &Gate::kind) > 0;
}

/// Those of the nodes that were seen to be healthy with their database, since a command may last have touched that.
QStringList seenHealthy(QStringList nodes, const RolloutState &state, const ClusterState &cluster)
{
    const ProcedureKind &kind = state.plan->request.kind();
    const bool touchesDatabase = kind.isRestore() || kind.isDatabaseUpgrade() || kind.isFailover();
    GateContext context;
    if (touchesDatabase && !state.runs.empty()) {
        const QDateTime since = state.openRun() ? state.runs.back().startedAt : state.runs.back().endedAt;
        context.since = cluster.at - Milliseconds(since.msecsTo(cluster.utc));
    }
    nodes.removeIf([&](const QString &node) {
        return !evaluateGate({.kind = GateKind::Healthy, .nodes = {node}}, cluster, context).holds();
    });
    return nodes;
}

bool hasStarted(const RolloutState &state, const ProcedureStep &step)
{
    return std::ranges::any_of(state.runs, [&step](const CommandRun &run) {
        return run.step == step.id && run.status != RunStatus::NotStarted;
    });
}

const ConfigFact *configOf(const QString &node, const ClusterState &cluster)
{
    const auto target = std::ranges::find(cluster.targets, node, [](const auto &each) { return each->settings.name; });
    return target != cluster.targets.end() && (*target)->facts.config ? &(*target)->facts.config->value : nullptr;
}

/// Between a node and the one that it gets its settings from. A value that is not known to be harmless is not shown.
QStringList settingsDiff(const QString &node, const ProcedurePlan &plan, const ClusterState &cluster)
{
    const QString source = !plan.request.keep.isEmpty()             ? plan.request.keep
                           : plan.traits.has(PlanTrait::KeepsFirst) ? plan.nodes.front()
                                                                    : plan.nodes.back();
    const ConfigFact *own = configOf(node, cluster);
    const ConfigFact *wanted = configOf(source, cluster);
    QStringList lines;
    if (!own || !wanted)
        return lines;
    QStringList paths = own->digests.keys() + wanted->digests.keys();
    paths.removeDuplicates();
    for (const QString &path : std::as_const(paths)) {
        const bool isNamed = std::ranges::any_of(plan.request.keys, [&path](const QString &key) {
            return path.compare(key, Qt::CaseInsensitive) == 0 ||
                   path.startsWith(QString(key + u'.'), Qt::CaseInsensitive);
        });
        if (!isNamed || own->digests.value(path) == wanted->digests.value(path))
            continue;
        for (const auto &[sign, config] : {std::pair(u"- "_s, own), {u"+ "_s, wanted}}) {
            if (config->digests.contains(path))
                lines << Wording::plain(QString(sign + path + u" = "_s + config->values.value(path, u"…"_s)), 300);
        }
    }
    return lines;
}

} // namespace

ServingNodes servingNodes(const RolloutState &state, const ClusterState &cluster)
{
    ServingNodes serving;
    for (const TargetStatePtr &target : cluster.targets) {
        const QString &name = target->settings.name;
        if (!servesUsers(target->settings) || !(target->settings.isPod() || state.plan->nodes.contains(name)))
            continue;
        ++serving.of;
        const Known<HealthFact> *health = newestHealth(target->facts);
        const bool isLeftOut = std::ranges::any_of(target->findings, [](const Finding &finding) {
            return finding.code == Code::ProxyNodeNotReached && finding.severity != Severity::Info;
        });
        if (!isOutOfProxy(state, name) && !isLeftOut && target->facts.reachability.isLive() && health &&
            health->value.healthy != false)
            serving.names << name;
    }
    return serving;
}

bool areUsersCutOff(const Rollout &rollout)
{
    const RolloutState &state = rollout.state();
    const ClusterState &cluster = *rollout.cluster();
    if (cluster.isOffline || cluster.isPaused)
        return false;
    const ServingNodes serving = servingNodes(state, cluster);
    const bool isNoneServing = serving.of > 0 && serving.names.isEmpty();
    if (!cluster.file->hasProxy())
        return isNoneServing;
    return rollout.outage() && (isNoneServing || (state.current() && state.plan->isDowntime(*state.current())));
}

GuideText usersNow(const Rollout &rollout)
{
    const ClusterState &cluster = *rollout.cluster();
    if (cluster.isOffline || cluster.isPaused)
        return guideText(QT_TRANSLATE_NOOP("Wording", "The impact on users is unknown: nothing is being checked."));
    const std::optional<Outage> &outage = rollout.outage();
    if (areUsersCutOff(rollout))
        return outage ? guideText(QT_TRANSLATE_NOOP("Wording", "Users have been cut off for {time}."),
                                  {{u"time"_s, durationValue(std::chrono::seconds(
                                                   std::max<qint64>(1, outage->since.secsTo(cluster.utc))))}})
                      : guideText(QT_TRANSLATE_NOOP("Wording", "Users are cut off."));
    if (outage)
        return guideText(QT_TRANSLATE_NOOP("Wording", "Requests through the proxy are failing."));
    const QStringList serving = servingNodes(rollout.state(), cluster).names;
    QStringList held = *soak::holdOf(rollout.state())->work.on;
    held.removeIf([&serving](const QString &node) { return !serving.contains(node); });
    if (!held.isEmpty())
        return guideText(QT_TRANSLATE_NOOP("Wording", "Any users who reach {nodes} may be affected."),
                         {{u"nodes"_s, namesValue(held)}});
    const QStringList healthy = seenHealthy(serving, rollout.state(), cluster);
    return healthy.isEmpty() ? guideText(QT_TRANSLATE_NOOP("Wording", "It is not known whether users are served."))
                             : guideText(QT_TRANSLATE_NOOP("Wording", "Users are served by {nodes}."),
                                         {{u"nodes"_s, namesValue(healthy)}});
}

std::vector<GuideText> changesSoFar(const Rollout &rollout)
{
    const RolloutState &state = rollout.state();
    const ProcedurePlan &plan = *state.plan;
    std::vector<GuideText> changes;
    QStringList finished;
    for (const StepStage &stage : stagesOf(plan)) {
        if (!stage.nodes.isEmpty() && stage.end <= state.step) {
            finished += stage.nodes;
            continue;
        }
        for (std::size_t i = stage.first; i < std::min(stage.end, state.step + 1); ++i) {
            const ProcedureStep &step = plan.steps[i];
            const bool isDone = state.times[i].doneAt.isValid();
            const auto settles = [&step](const ProcedureStep &each) {
                return each.worked.isEmpty() && each.settles.contains(step.id);
            };
            const bool isEven = isDone && ((!step.settles.isEmpty() && step.worked.isEmpty()) ||
                                           std::ranges::any_of(std::span(plan.steps).first(state.step), settles));
            if (isEven || isPreparation(step) || (!isDone && !hasStarted(state, step)))
                continue;
            changes.push_back(guideText(isDone ? QT_TRANSLATE_NOOP("Wording", "Done: {step}.")
                                               : QT_TRANSLATE_NOOP("Wording", "Begun, but not finished: {step}."),
                                        {{u"step"_s, step.title.toJson()}}));
        }
    }
    finished.removeDuplicates();
    if (!finished.isEmpty())
        changes.insert(changes.begin(), guideText(QT_TRANSLATE_NOOP("Wording", "Done: all steps for {nodes}."),
                                                  {{u"nodes"_s, namesValue(finished)}}));
    if (changes.empty() && plan.isRollback() &&
        !std::ranges::all_of(std::span(plan.steps).subspan(state.step), isPreparation))
        return {guideText(QT_TRANSLATE_NOOP("Wording", "The changes that are to be rolled back are still in place."))};
    if (changes.empty())
        return {guideText(QT_TRANSLATE_NOOP("Wording", "Nothing that users would notice."))};
    if (plan.kind().isUpgrade())
        changes.push_back(schemaNotice(state, *rollout.cluster()));
    return changes;
}

QStringList diffOf(const ProcedureStep &step, const ProcedurePlan &plan, const ClusterState &cluster)
{
    const bool copiesSettings = plan.kind().isOfSettings() && step.nodes.size() == 1 &&
                                (step.name() == u"stage-config" || step.name() == u"apply-config");
    return copiesSettings ? settingsDiff(step.nodes.front(), plan, cluster) : step.diff;
}

QStringList diffSoFar(const Rollout &rollout)
{
    const RolloutState &state = rollout.state();
    QStringList lines;
    for (std::size_t i = 0; i < state.step; ++i) {
        const ProcedureStep &step = state.plan->steps[i];
        const QStringList diff =
            step.name() == u"stage-config" ? QStringList() : diffOf(step, *state.plan, *rollout.cluster());
        if (!diff.isEmpty() && !lines.contains(diff.back()))
            lines += diff;
    }
    return lines;
}

QString WayBackNow::in(const Wording::Language &language) const
{
    QStringList texts;
    for (const GuideText &sentence : sentences)
        texts << sentence.asSentence(language);
    return texts.join(u' ');
}

WayBackNow wayBackOf(const Rollout &rollout)
{
    const RolloutState &state = rollout.state();
    const ProcedurePlan &plan = *state.plan;
    if (plan.isRollback() || !rollout.cluster())
        return {.isPossible = false};
    if (const Result<void> possible = checkRollback(state, *rollout.cluster()); !possible)
        return {{guideText(QT_TRANSLATE_NOOP("Wording", "A promotion cannot be undone. Finish the failover."))}, false};
    std::vector<const ProcedureStep *> undo = stepsToUndo(state);
    const bool isPossible = !undo.empty();
    std::erase_if(undo, [](const ProcedureStep *step) { return isPreparation(*step); });
    if (undo.empty())
        return {{guideText(QT_TRANSLATE_NOOP("Wording", "There is nothing to undo that users would notice."))},
                isPossible};
    WayBackNow way;
    QStringList changed;
    for (const ProcedureStep *step : undo) {
        way.cutsOff |= plan.isDowntime(*step) || step->traits.has(PlanTrait::RestoresAll) ||
                       (step->traits.has(PlanTrait::BackRestarts) && step->nodes.size() == plan.nodes.size());
        if (!step->worked.isEmpty() && !stopsNodes(*step))
            changed += step->nodes;
    }
    changed.removeDuplicates();
    constexpr std::size_t MostSteps = 3;
    if (plan.kind().isUpgrade() && !changed.isEmpty())
        way.sentences.push_back(aboutNodes(QT_TRANSLATE_N_NOOP("Wording", "{nodes} returns to {version}."),
                                           "{nodes} return to {version}.", changed, plan.from));
    else if (undo.size() <= MostSteps)
        std::ranges::transform(undo, std::back_inserter(way.sentences),
                               [](const auto *step) { return step->back.text; });
    else
        way.sentences.push_back(
            guideText(QT_TRANSLATE_NOOP("Wording", "The steps so far are undone, the last one first.")));
    const bool isSaid =
        std::ranges::any_of(way.sentences, [](const GuideText &each) { return each.text.contains(u"cut off"); });
    if (way.cutsOff && !isSaid)
        way.sentences.push_back(guideText(QT_TRANSLATE_NOOP("Wording", "Users are cut off until that is done.")));
    else if (!plan.hasDowntime() && !rollout.outage() && !rollout.cluster()->file->kubernetes)
        way.sentences.push_back(guideText(QT_TRANSLATE_NOOP("Wording", "Users keep working.")));
    const std::vector<GuideText> losses = lossesOf(state, rollout.cluster());
    std::ranges::copy(losses, std::back_inserter(way.sentences));
    if (plan.kind().isUpgrade() && mayHaveMigrated(state, *rollout.cluster()))
        way.sentences.push_back(schemaNotice(state, *rollout.cluster()));
    else if (plan.kind().isUpgrade() && losses.empty())
        way.sentences.push_back(guideText(QT_TRANSLATE_NOOP("Wording", "Nothing is lost.")));
    return way;
}

} // namespace rollcall
