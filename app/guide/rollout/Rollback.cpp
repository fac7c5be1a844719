// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/Rollback.h"

#include "base/Edition.h"
#include "base/JournalEnding.h"
#include "guide/plan/LastingChanges.h"
#include "guide/procedure/FirstStart.h"
#include "guide/procedure/WantedSettings.h"
#include "guide/rollout/FormerJournals.h"
#include "guide/rollout/HostLock.h"
#include "guide/rollout/MigrationProgress.h"
#include "guide/rollout/OwnPlan.h"
#include "guide/rollout/PluginTest.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/Statements.h"
#include "guide/soak/Hold.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Databases.h"
#include "health/model/EvidenceJson.h"

#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// `same`, `moved` or `unknown`.
QString schemaSince(const RolloutState &state, const ClusterState &cluster)
{
    if (!state.plan->kind().isUpgrade())
        return state.plan->request.values.value(u"schema"_s, u"same"_s);
    bool wasStarted = std::ranges::any_of(cluster.targets, [&state](const TargetStatePtr &target) {
        return withoutEdition(target->version) == state.plan->to;
    });
    bool isUnchanged = false;
    for (std::size_t i = 0; i < state.plan->steps.size(); ++i) {
        const ProcedureStep &step = state.plan->steps[i];
        wasStarted = wasStarted || (step.isMixed && state.times[i].begunAt.isValid());
        for (const Gate &gate : step.exit) {
            if (gate.kind != GateKind::Migrations || !state.gates.contains(gate.id))
                continue;
            const int added = state.gates.at(gate.id).evidence.values[u"added"].toInt(-1);
            if (added > 0)
                return u"moved"_s;
            isUnchanged = isUnchanged || added == 0;
        }
    }
    // Old nodes read the list from the database, so they also show what a failed start left there.
    for (const auto &[name, now] : baselineOf(cluster)) {
        const auto before = state.before.find(name);
        if (before != state.before.end() && !before->second.migrations.empty() &&
            now.migrations.size() > before->second.migrations.size())
            return u"moved"_s;
    }
    if (const std::optional<bool> hasMoved = hasDatabaseMigrated(state, cluster))
        return *hasMoved ? u"moved"_s : u"same"_s;
    return !wasStarted || isUnchanged ? u"same"_s : u"unknown"_s;
}

/// The nodes with the old version, except those that are being worked on.
struct OldNodes
{
    QStringList healthy;
    QStringList troubled;
};

OldNodes oldNodesOf(const RolloutState &state, const ClusterState &cluster)
{
    EvidencePtr hold = soak::holdOf(state);
    if (!hold)
        hold = evidenceFrom(priorAccountOf(*state.plan).value(u"hold").toObject());
    // Requests that were counted together with those of the new version say nothing about the old one.
    const auto isMixed = [&](const Finding &finding) {
        return isOfActivity(finding.code) && std::ranges::any_of(cluster.targets, [&](const TargetStatePtr &node) {
                   return withoutEdition(node->version) == state.plan->request.to && node->settings.isNode() &&
                          (finding.targets.empty() || std::ranges::contains(finding.targets, node->id));
               });
    };
    OldNodes old;
    for (const TargetStatePtr &node : cluster.targets) {
        const QString &name = node->settings.name;
        if (!node->settings.isNode() || withoutEdition(node->version) != state.plan->request.from ||
            state.isBeingWorkedOn(name))
            continue;
        const auto isTrouble = [&node](const Finding &finding) {
            const Family family = familyOf(finding.code);
            return (family == Family::Nodes || family == Family::Components || family == Family::Load) &&
                   (finding.severity >= Severity::Warning || isOfActivity(finding.code)) &&
                   (finding.targets.empty() || std::ranges::count(finding.targets, node->id) > 0);
        };
        if (std::ranges::any_of(cluster.findings,
                                [&](const Finding &each) { return isTrouble(each) && !isMixed(each); }) ||
            (hold->work.isOfOld && hold->work.on->contains(name)))
            old.troubled.append(name);
        else if (std::ranges::none_of(cluster.findings, isTrouble) &&
                 evaluateGate({.kind = GateKind::Healthy, .nodes = {name}}, cluster, {}).holds())
            old.healthy.append(name);
    }
    return old;
}

/// Whether the step's way back has to come before the others: until then, a node that starts or rejoins still has the
/// change. Where all nodes stop, none could be asked to undo it.
bool isUndoneFirst(const ProcedureStep &step, const ProcedurePlan &plan)
{
    const auto stopsAll = [&plan](const ProcedureStep &each) { return each.worked.size() == plan.nodes.size(); };
    return step.traits.has(PlanTrait::RestoresAll) ||
           (step.traits.has(PlanTrait::ChangesAll) && std::ranges::none_of(plan.steps, stopsAll));
}

/// Whether this rollback has finished the way back of that step.
bool isUndone(const QString &id, const RolloutState &rollback)
{
    const QString undo = QString(id).insert(id.lastIndexOf(u'.') + 1, u"undo-"_s);
    return std::ranges::any_of(std::span(rollback.plan->steps).first(rollback.step),
                               [&undo](const ProcedureStep &done) { return former::equalOf(done.id) == undo; });
}

/// A node takes up a setting in the database at any start, also after a reboot. So once that change has begun, the way
/// back also restarts the nodes that the procedure had not come to. `undo` is still in the order of the plan.
void addRestarts(std::vector<const ProcedureStep *> &undo, const RolloutState &state)
{
    const std::vector<ProcedureStep> &steps = state.plan->steps;
    const auto isBegun = [&](const ProcedureStep &step) {
        return state.times[std::size_t(&step - steps.data())].begunAt.isValid();
    };
    const ProcedureStep *change = state.plan->step(PlanTrait::ChangesAll);
    if (!change || !isBegun(*change))
        return;
    const bool isInTurn = isUndoneFirst(*change, *state.plan);
    std::vector<const ProcedureStep *> untouched;
    for (const ProcedureStep &step : steps) {
        if (isBegun(step) || step.back.text.isEmpty() || (!isInTurn && !step.covers.contains(change->id)))
            continue;
        const auto isOfItsTurn = [&](const ProcedureStep &each) { return each.round == step.round && isBegun(each); };
        const auto hasStopped = [&](const ProcedureStep &each) { return isOfItsTurn(each) && !each.worked.isEmpty(); };
        if (!isInTurn)
            std::erase(undo, change);
        if (isInTurn && std::ranges::none_of(steps, isOfItsTurn))
            untouched.push_back(&step);
        else if (!step.worked.isEmpty() || std::ranges::none_of(steps, hasStopped)) // a stopped node is drained already
            undo.push_back(&step);
    }
    undo.insert(undo.begin(), untouched.begin(), untouched.end());
}

/// Where this upgrade, or the one that it undoes, put its dump; empty if that was not seen.
QString dumpOf(const RolloutState &state)
{
    if (!state.plan->request.kind().isUpgrade())
        return {};
    return state.plan->request.values.value(DumpKey,
                                            provenBy(state, ProofKind::DatabaseBackup).values[u"path"].toString());
}

/// What the steps of a rollback need to know of how far the procedure came, and of the site as it is now.
void addWhatBecameOfIt(ProcedureRequest &rollback, const RolloutState &state, const ClusterState &cluster)
{
    if (state.phase == RolloutPhase::Completed)
        rollback.values.insert(FinishedKey, u"yes"_s);
    if (!wantedsettings::of(rollback).isEmpty())
        rollback.values.insert(u"readsBack"_s, u"yes"_s);
    former::tellSharedCopy(rollback, state);
    // A server that runs gets posts, whoever has started it. While none does, a second question would only cost time.
    const bool isInUse = std::ranges::any_of(cluster.targets, [](const TargetStatePtr &target) {
        return target->settings.isNode() && target->facts.reachability.isLive();
    });
    const std::vector<ProcedureStep> &steps = state.plan->steps;
    const auto loses = std::ranges::find_if(steps, [](const ProcedureStep &step) { return !step.back.lost.isEmpty(); });
    if (!isInUse || !rollback.kind().copiesData() || loses == steps.end())
        return;
    if (const QDateTime at = state.times[std::size_t(loses - steps.begin())].begunAt; at.isValid())
        rollback.values.insert(u"switchedAt"_s, QString::number(at.toMSecsSinceEpoch()));
}

GuideText aboutOldVersion(const char *text, const RolloutState &state, const QStringList &nodes = {})
{
    return {.text = QString::fromUtf8(text),
            .values = {{u"from"_s, state.plan->request.from}, {u"nodes"_s, namesValue(nodes)}}};
}

} // namespace

std::vector<const ProcedureStep *> stepsToUndo(const RolloutState &state)
{
    std::vector<const ProcedureStep *> undo;
    const ProcedureStep *restore = nullptr;
    // A start that took up a change does not take the stop back.
    const auto settlesLast = [&](const ProcedureStep &step) {
        const bool takesUpChange = restore && restore->traits.has(PlanTrait::ChangesAll) && !step.worked.isEmpty();
        return !undo.empty() && step.settles.contains(undo.back()->id) && undo.back()->covers.isEmpty() &&
               !takesUpChange;
    };
    // Each way back leads to where its step began. So all of them are safe in the reverse order, and only there.
    for (std::size_t i = 0; i < state.plan->steps.size(); ++i) {
        const ProcedureStep &step = state.plan->steps[i];
        if (!state.times[i].begunAt.isValid())
            continue;
        std::erase_if(undo, [&step](const ProcedureStep *each) { return step.covers.contains(each->id); });
        // Started directly after it was stopped, a server is where it was; half started, one start brings it there.
        if (isUndoneFirst(step, *state.plan))
            restore = &step;
        else if (!settlesLast(step) && !step.back.text.isEmpty())
            undo.push_back(&step);
        while (state.times[i].doneAt.isValid() && settlesLast(step))
            undo.pop_back();
    }
    addRestarts(undo, state);
    if (restore)
        undo.push_back(restore);
    std::reverse(undo.begin(), undo.end());
    return undo;
}

static std::vector<GuideText> lossesIn(const RolloutState &state, const ClusterState &cluster)
{
    std::vector<GuideText> losses;
    for (const ProcedureStep *step : stepsToUndo(state)) {
        if (!step->back.lost.isEmpty() && std::ranges::count(losses, step->back.lost) == 0)
            losses.push_back(step->back.lost);
    }
    if (state.plan->kind().copiesData() && !losses.empty()) // the switch and the start after it lose the same
        losses.resize(1);
    const ProcedureStep *first = firstStart::stepIn(*state.plan);
    const bool mayHaveMoved = schemaSince(state, cluster) != u"same";
    if (first && (mayHaveMoved || state.times[std::size_t(first - state.plan->steps.data())].begunAt.isValid()))
        std::ranges::copy(lastingChangesOf(*state.plan, mayHaveMoved), std::back_inserter(losses));
    return losses;
}

std::vector<GuideText> lossesOf(const RolloutState &state, const ClusterStatePtr &cluster)
{
    return cluster ? lossesIn(state, *cluster) : lossesIn(state, {});
}

Result<void> checkRollback(const RolloutState &state, const ClusterState &cluster)
{
    if (const ProcedureRequest &request = state.plan->request; request.kind().isFailover()) {
        const TargetState *chosen = databaseNamed(cluster, request.node);
        if (!chosen || databaseRole(chosen->facts) != "replica"_L1)
            return Error{
                u"rollback.promoted"_s,
                u"%1 is not seen to be a replica any more, and a promotion cannot be undone; finish the failover instead"_s
                    .arg(Wording::plain(request.node))};
    }
    return {};
}

Result<ProcedurePlan> planRollback(const RolloutState &state, const ClusterState &cluster)
{
    if (const Result<void> possible = checkRollback(state, cluster); !possible)
        return possible.error();
    const ProcedurePlan &plan = *state.plan;
    ProcedureRequest request = plan.request;
    if (!request.undo.isEmpty()) { // a rollback that was aborted: what is left of it
        request.undo.removeIf([&state](const QString &id) { return isUndone(id, state); });
    } else {
        for (const ProcedureStep *step : stepsToUndo(state))
            request.undo.append(former::successorOf(step->id));
        request.undo.removeDuplicates();
        addWhatBecameOfIt(request, state, cluster);
        if (plan.kind().isUpgrade())
            request.values.insert(u"schema"_s, schemaSince(state, cluster));
        if (const QString dump = dumpOf(state); !dump.isEmpty())
            request.values.insert(DumpKey, dump);
        if (const std::optional<PluginTest> test = PluginTest::of(state))
            test->keepIn(request);
        if (!lossesIn(state, cluster).empty())
            request.values.insert(u"hasLosses"_s, u"yes"_s);
        if (state.step < state.times.size() && state.times[state.step].begunAt.isValid())
            request.values.insert(UnfinishedKey, former::successorOf(plan.steps[state.step].id));
    }
    if (request.undo.isEmpty())
        return Error{u"rollback.nothing"_s, u"there is nothing to roll back"_s};
    for (const TargetStatePtr &target : cluster.targets) {
        if (request.values.contains(u"schema"_s) &&
            (target->settings.isPod() || plan.nodes.contains(target->settings.name)) && target->version &&
            withoutEdition(target->version) != plan.from && withoutEdition(target->version) != plan.to &&
            state.phase == RolloutPhase::Completed)
            return Error{u"rollback.outdated"_s, u"%1 has been changed to %2 since this journal ended"_s.arg(
                                                     target->settings.name, Wording::plain(*target->version))};
    }
    // A later version may not run on the old database server, and its migrations are not in the old data.
    const QString ran = request.values.value(u"version"_s);
    for (const TargetStatePtr &target : cluster.targets) {
        if (plan.kind().isDatabaseUpgrade() && plan.nodes.contains(target->settings.name) && target->version &&
            !ran.isEmpty() && withoutEdition(target->version) != ran)
            return Error{u"rollback.outdated"_s, u"%1 has been changed to %2 since; roll that back first"_s.arg(
                                                     target->settings.name, Wording::plain(*target->version))};
    }
    request.values.insert(u"priorAccount"_s, accountForRollback(state, cluster));
    hostLock::handOver(state, request);
    // As if it were still under way: a journal that is over opens with any cluster file.
    RolloutState open = state;
    open.phase = RolloutPhase::Entering;
    if (Result<ProcedurePlan> own = ownPlanFor(open, *cluster.file); !own)
        return own;
    const Result<ProcedurePlan> back = ProcedureBook::builtIn(plan.product).value().plan(*cluster.file, request);
    return back ? former::withConversion(back.value(), 0, state, *cluster.file) : back;
}

static GuideText noticeOf(const QString &schema)
{
    if (schema.isEmpty())
        return {};
    return {.text = QString::fromUtf8(
                schema == u"same" ? QT_TRANSLATE_NOOP("Wording", "The database schema has not moved.")
                : schema == u"moved"
                    ? QT_TRANSLATE_NOOP("Wording", "The database schema has moved: the new version applied migrations.")
                    : QT_TRANSLATE_NOOP("Wording", "The database schema may have moved: Rollcall could not "
                                                   "compare the migrations before and after."))};
}

GuideText schemaNotice(const ProcedurePlan &plan)
{
    return noticeOf(plan.request.values.value(u"schema"_s));
}

GuideText schemaNotice(const RolloutState &state, const ClusterState &cluster)
{
    return noticeOf(schemaSince(state, cluster));
}

bool mayHaveMigrated(const RolloutState &state, const ClusterState &cluster)
{
    return schemaSince(state, cluster) != u"same";
}

std::vector<GuideText> lossNotices(const ProcedurePlan &plan)
{
    const QMap<QString, QString> &values = plan.request.values;
    for (const ProcedureStep &step : plan.steps) {
        if (plan.request.kind().copiesData() && step.name().startsWith(u"undo-") && !step.why.isEmpty())
            return {step.why};
    }
    if (!values.contains(u"schema"_s))
        return {};
    if (values.contains(u"hasLosses"_s))
        return lastingChangesOf(plan, values[u"schema"_s] != u"same");
    return {{QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "Nothing is lost."))}};
}

GuideText oldVersionEvidence(const RolloutState &state, const ClusterState &cluster)
{
    const OldNodes old = schemaSince(state, cluster) == u"same" ? OldNodes() : oldNodesOf(state, cluster);
    if (!old.troubled.isEmpty())
        return aboutOldVersion(QT_TRANSLATE_NOOP("Wording", "With the current schema, {from} has problems on {nodes}."),
                               state, old.troubled);
    if (!old.healthy.isEmpty())
        return aboutOldVersion(
            QT_TRANSLATE_NOOP("Wording", "With the current schema, {from} is running and healthy on {nodes}."), state,
            old.healthy);
    return {};
}

std::optional<StepAdvice> schemaAdvice(const RolloutState &state, const ClusterState &cluster)
{
    if (schemaSince(state, cluster) == u"same")
        return std::nullopt;
    const OldNodes old = oldNodesOf(state, cluster);
    const MigrationLock lock = migrationLockOf(cluster);
    const char *headline =
        lock.isHeld == true ? QT_TRANSLATE_NOOP("Wording", "Recommended: wait for the migration to end.")
        : !old.troubled.isEmpty()
            ? QT_TRANSLATE_NOOP("Wording", "Recommended: find the cause first. If it is the schema, restore the dump.")
        : old.healthy.isEmpty()
            ? QT_TRANSLATE_NOOP("Wording", "Recommended: check the upgrade notes, and keep the dump ready.")
        : lock.isHeld.has_value()
            ? QT_TRANSLATE_NOOP("Wording", "Recommended: keep the database if you roll back.")
            : QT_TRANSLATE_NOOP("Wording", "Recommended: let any migration end, and keep the database.");
    GuideText evidence = oldVersionEvidence(state, cluster);
    if (evidence.isEmpty())
        evidence = aboutOldVersion(
            QT_TRANSLATE_NOOP("Wording", "No node shows whether {from} works with the current schema."), state);
    StepAdvice advice{aboutOldVersion(headline, state), {evidence, lock.text}};
    if (const QString dump = dumpOf(state); !dump.isEmpty())
        advice.details.push_back(guideText(
            QT_TRANSLATE_NOOP("Wording", "Once the rollback is over or aborted, Rollcall offers to restore {path}."),
            {{u"path"_s, dump}}));
    return advice;
}

std::optional<DumpOffer> dumpOfferOf(const RolloutState &state)
{
    const ProcedureRequest &request = state.plan->request;
    if (!state.plan->isRollback() || !state.isOver() || dumpOf(state).isEmpty() ||
        request.values.value(u"schema"_s, u"same"_s) == u"same")
        return std::nullopt;
    return DumpOffer{
        dumpOf(state),
        aboutOldVersion(QT_TRANSLATE_NOOP("Wording", "If {from} does not work with this database, restore the dump "
                                                     "from before the upgrade. Users then lose everything since."),
                        state)};
}

QString rollbackJournalOf(const QString &journal)
{
    return (journal.endsWith(journals::Ending) ? journal.chopped(journals::Ending.size()) : journal) + u"-rollback"_s +
           journals::Ending;
}

} // namespace rollcall
