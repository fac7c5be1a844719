// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/Preparation.h"

#include "audit/Audit.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "diagnosis/Diagnosis.h"
#include "guide/gates/OwnSettings.h"
#include "guide/gates/Stickiness.h"
#include "guide/plan/CleanUp.h"
#include "guide/plan/ConfigSource.h"
#include "guide/plan/DataPlan.h"
#include "guide/plan/Disruption.h"
#include "guide/plan/Failover.h"
#include "guide/plan/Maintaining.h"
#include "guide/plan/PlanTrial.h"
#include "guide/plan/PluginSearch.h"
#include "guide/plan/StagedUpgrade.h"
#include "guide/plan/TrialWording.h"
#include "guide/plan/WorkloadValues.h"
#include "guide/procedure/FirstStart.h"
#include "guide/procedure/WantedSettings.h"
#include "health/model/Balancer.h"
#include "health/model/RestartRisk.h"
#include "health/model/Workload.h"
#include "health/wording/Phrases.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The condition that only the user can judge; empty if there is none.
QString askedCondition(const PlanReason &reason)
{
    return reason.values.value(QStringLiteral("condition"));
}

QString askedCondition(const PlanNote &note)
{
    return note.isAsked ? note.note.condition.text : QString();
}

void dropDenied(Plan &plan, const QSet<QString> &denied)
{
    std::erase_if(plan.reasons,
                  [&denied](const PlanReason &reason) { return denied.contains(askedCondition(reason)); });
    for (std::vector<PlanNote> *notes : {&plan.notes, &plan.changelog}) {
        for (PlanNote &note : *notes) {
            if (denied.contains(askedCondition(note)))
                note.part = PlanNote::Part::NotConcerned;
        }
    }
    plan.decision = Plan::Decision::Go;
    for (const PlanReason &reason : plan.reasons) {
        if (reason.weight == PlanReason::Weight::Refusal)
            plan.decision = Plan::Decision::Refuse;
        else if (reason.weight == PlanReason::Weight::Warning)
            plan.decision = std::max(plan.decision, Plan::Decision::Warn);
    }
}

Plan planWithoutUpgrade(const PlanInput &input)
{
    Plan plan;
    plan.cluster = input.cluster;
    plan.product = input.product;
    plan.way = input.way;
    plan.strategy = input.strategy;
    plan.from = runningVersion(input);
    plan.to = plan.from.value_or(Version{});
    return plan;
}

/// What the commands depend on and only the running cluster tells. It goes into the journal with the request.
void addSiteValues(ProcedureRequest &stage, const ClusterState &state, const ClusterFacts &facts)
{
    const ClusterFile &file = *state.file;
    if (facts.value(u"edition"_s) == u"team")
        stage.values.insert(u"edition"_s, u"team-"_s);
    if (facts.value(u"SqlSettings.DriverName"_s) == u"mysql")
        stage.values.insert(u"driver"_s, u"mysql"_s);
    if (facts.value(u"ClusterSettings.ReadOnlyConfig"_s) == u"false" ||
        facts.value(u"ClusterSettings.Enable"_s) == u"false")
        stage.values.insert(u"readOnly"_s, u"no"_s);
    // DEBUG is what an abandoned capture leaves, and no level to go back to.
    static const QRegularExpression Quiet(u"\\A(?i:info|warn|error|fatal|panic)\\z"_s);
    if (const QString level = facts.value(u"LogSettings.FileLevel"_s);
        stage.kind().change == ProcedureKind::Change::Logging && level.contains(Quiet))
        stage.values.insert(u"logLevel"_s, level);
    if (file.proxy.kind.isEmpty() && proxyKindOf(state) != u"nginx")
        stage.values.insert(u"seenProxy"_s, proxyKindOf(state));
    if (const QString sticky = gates::stickyNodeOf(state); !sticky.isEmpty())
        stage.values.insert(gates::StickyNode, sticky);
}

/// The first step is only there if something is to be done or checked.
void addFirstStepValues(Preparation &made, const UpgradeData &data, const ClusterFacts &facts)
{
    QMap<QString, QString> &values = made.stage.values;
    if (const QString least = postgresToCheck(made, data, facts);
        !least.isEmpty() && values.value(u"driver"_s) != u"mysql")
        values.insert(u"postgres"_s, least);
    const bool hasTasks = isBeyondData(made.plan) || std::ranges::any_of(made.tasks, [](const PlanTask &task) {
                              return task.due == PlanTask::Due::Before && task.laterStage.isEmpty() &&
                                     !task.id.startsWith("postgres-"_L1); // its output is judged
                          });
    values.insert(u"hasTasks"_s, hasTasks ? u"yes"_s : u"no"_s);
    values.insert(u"hasNotes"_s, hasTasks || values.contains(u"postgres"_s) ? u"yes"_s : u"no"_s);
}

/// A node that runs the new version has applied its migrations.
void dropAppliedMigrations(Preparation &made)
{
    made.stage.values.insert(u"isFirst"_s, u"no"_s);
    for (std::vector<PlanNote> *notes : {&made.plan.notes, &made.plan.changelog}) {
        for (PlanNote &row : *notes) {
            if (row.note.kind == "migration"_L1 && !row.note.isDueWhileMixed)
                row.part = PlanNote::Part::NotConcerned;
        }
    }
}

/// The step's conditions would hold it back too, but its commands can also be copied from the plan.
Result<void> checkOthersServe(const QString &name, const ClusterState &state)
{
    const auto node = std::ranges::find(state.targets, name, [](const auto &each) { return each->settings.name; });
    const auto mayServe = [&](const TargetStatePtr &other) {
        return other != *node && other->settings.isNode() && standsIn(other->settings, (*node)->settings) &&
               other->facts.reachability.kind != Reachability::Kind::Down &&
               !std::ranges::contains(other->findings, Code::ProxyNodeNotReached, &Finding::code);
    };
    if (node == state.targets.end() || std::ranges::any_of(state.targets, mayServe))
        return {};
    return Error{u"procedure.node"_s, u"no other node can take the users of %1"_s.arg(Wording::plain(name))};
}

/// What only some procedures need of the running cluster. An error refuses the plan.
Result<void> completeStage(ProcedureRequest &stage, const ClusterState &state)
{
    const bool isFailover = stage.kind().isFailover();
    if (isFailover || state.file->kubernetes) {
        const Result<QMap<QString, QString>> values =
            isFailover ? failoverValues(state, stage.node) : workloadValues(state);
        if (!values)
            return values.error();
        stage.values.insert(values.value());
    } else if (stage.kind().isRepair() && profileOf(state.file->product).hasSettingsAudit) {
        return chooseConfigSource(stage, state);
    } else if (stage.kind().isReconfiguration()) {
        keepOwnSettings(stage, state);
        return wantedsettings::complete(stage, state);
    } else if (stage.procedure == "drain"_L1) {
        return checkOthersServe(stage.node, state);
    }
    return {};
}

/// Whether a check fails only for the difference that a repair mends.
bool isMendedByRepair(const Check &check)
{
    const QStringList codes = check.evidence[u"codes"].toVariant().toStringList();
    const auto isMismatch = [](const QString &name) {
        return isSettingsMismatch(codeFromName(name).value_or(Code::NodeUnreachable));
    };
    return check.id == "same.configuration"_L1 || check.id == "same.client_configuration"_L1 ||
           (!codes.isEmpty() && std::ranges::all_of(codes, isMismatch));
}

/// Says what users will notice of the steps.
void announce(Plan &plan, const ProcedurePlan &steps, const ProcedureBook &book, const ClusterState &state)
{
    const auto add = [&plan](PlanReason::Kind kind, QMap<QString, QString> values) {
        addReason(plan, {kind, PlanReason::Weight::Remark, std::move(values)});
    };
    const WorkloadFact *workload = state.file->kubernetes ? workloadOf(state) : nullptr;
    if (steps.traits.has(PlanTrait::AllButOne))
        plan.strategy = PlanInput::Strategy::AllButOne;
    if (steps.hasDowntime() || (workload && workload->stopsAllPods)) {
        const ProcedureBook::Need need = book.needOf(steps.keys);
        add(PlanReason::Kind::Downtime, whyDowntime(steps));
        if (need.strategy == "interruption"_L1 && steps.nodes.size() > 1)
            plan.remarks.front().values.insert(u"setting"_s, need.key);
        if (steps.traits.has(PlanTrait::Interruption))
            plan.way = PlanInput::Way::Interruption;
    }
    const auto isLastToServe = [&](const TargetStatePtr &node) {
        const QString &name = node->settings.name;
        const auto takesItOut = [&name](const ProcedureStep &step) { return step.drained.contains(name); };
        return name == steps.request.node && node->facts.reachability.isLive() &&
               std::ranges::any_of(steps.steps, takesItOut) && !checkOthersServe(name, state);
    };
    if (!hasDowntime(plan) && std::ranges::any_of(state.targets, isLastToServe))
        add(PlanReason::Kind::Downtime, {{u"alone"_s, steps.request.node}});
    if (const QStringList seen = book.seenByClients(steps.keys); !seen.isEmpty() && steps.traits.has(PlanTrait::InTurn))
        add(PlanReason::Kind::AppsReload, {{u"settings"_s, seen.join(u", "_s)}});
    if (steps.kind().isRepair())
        add(PlanReason::Kind::Repair, {{u"node"_s, steps.request.node},
                                       {u"source"_s, steps.request.keep},
                                       {u"settings"_s, steps.request.keys.join(u", "_s)}});
}

/// An error as well as a reason, so that not even the steps are shown.
Result<void> refusePendingMigration(Plan &plan, const ClusterState &state)
{
    for (const TargetStatePtr &target : state.targets) {
        if (RestartRisk::of(plan.product).isMigrationPending(target->facts) != true)
            continue;
        const PlanReason reason{
            PlanReason::Kind::MigrationPending, PlanReason::Weight::Refusal, {{u"node"_s, target->settings.name}}};
        addReason(plan, reason);
        return Error{reason.code(), u"a migration is pending"_s};
    }
    return {};
}

/// Only a warning, because the procedure may be the cure. `concerns` tells whether a problem's cause speaks against it.
void warnOfCriticalProblem(Plan &plan, const ClusterState &state, const Wording &wording,
                           const std::function<bool(const Finding &)> &concerns)
{
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    for (const Problem &problem : diagnosis->problems) {
        if (problem.severity == Severity::Critical && concerns(problem.cause()))
            return addReason(plan, {PlanReason::Kind::NotNow,
                                    PlanReason::Weight::Warning,
                                    {{u"problem"_s, wording.message(*state.file, problem.cause())}}});
    }
}

/// Whether the steps take a node from its users that has no part in this trouble.
bool takesOutBystander(const ProcedurePlan &steps, const ClusterFile &file, const Finding &cause)
{
    QSet<QString> troubled;
    for (const TargetId target : cause.targets)
        troubled << file.targetName(target);
    return std::ranges::any_of(steps.steps, [&troubled](const ProcedureStep &step) {
        return std::ranges::any_of(step.drained, [&troubled](const QString &node) { return !troubled.contains(node); });
    });
}

void remarkOnHalfDone(Preparation &made, const ClusterState &state, const PlanInput &input, const Wording &wording)
{
    const std::optional<Version> newest = halfDoneVersion(input);
    if (!newest)
        return;
    const bool skips = input.to == newest && input.way == PlanInput::Way::Rolling &&
                       input.strategy == PlanInput::Strategy::OneAtATime && !made.file->kubernetes;
    QStringList ahead;
    QStringList behind;
    for (const PlanInput::Node &node : input.nodes) {
        (node.version == newest ? ahead : behind) << node.name;
        if (skips && node.version == newest)
            made.stage.values.insert(node.name + u".isUpgraded"_s, u"yes"_s);
    }
    for (const TargetStatePtr &target : state.targets) { // one that was left drained needs its steps to get users again
        if (std::ranges::count(target->findings, Code::ProxyNodeNotReached, &Finding::code) > 0)
            made.stage.values.remove(target->settings.name + u".isUpgraded"_s);
    }
    const Phrases phrases(wording.language(), nullptr);
    addReason(
        made.plan,
        {PlanReason::Kind::HalfDone,
         PlanReason::Weight::Remark,
         {{u"to"_s, newest->toString()}, {u"ahead"_s, phrases.list(ahead, 3)}, {u"nodes"_s, phrases.list(behind, 3)}}});
}

/// A trial that does not count may still have found something, such as a migration that the next patch has too.
void quoteUnusedTrial(Plan &plan, const TrialResult &trial, const Wording &wording)
{
    const auto unused = std::ranges::find(plan.reasons, u"plan.trial_unused"_s, &PlanReason::code);
    if (unused == plan.reasons.end())
        return;
    QStringList found;
    for (const PlanOutline::Line &line : trialLines(trial, wording))
        found << line.text << (line.tone == PlanOutline::Tone::Good ? QStringList() : line.details);
    unused->values.insert(u"found"_s, found.join(u' '));
}

/// What the site's present and past say about this upgrade.
void addCircumstances(Plan &plan, const ClusterState &state, const GuideRequest &request, const Wording &wording)
{
    if (findReason(plan, PlanReason::Kind::NothingToDo))
        return;
    if (request.trial) {
        weighTrial(plan, *request.trial, state);
        quoteUnusedTrial(plan, *request.trial, wording);
    } else if (request.lastTrial) {
        recallTrial(plan, *request.lastTrial, state);
    }
    warnOfCriticalProblem(plan, state, wording, [](const Finding &cause) {
        return cause.code != Code::VersionMismatch && cause.code != Code::SchemaMismatch;
    });
    const auto last = std::ranges::find(request.rollbacks, plan.to.toString(), &PastRollback::version);
    if (last != request.rollbacks.end())
        addReason(plan, {PlanReason::Kind::RolledBack,
                         PlanReason::Weight::Remark,
                         {{u"to"_s, last->version},
                          {u"date"_s, last->at.toLocalTime().date().toString(Qt::ISODate)},
                          {u"cause"_s, last->cause.in(wording.language())}}});
}

} // namespace

GuideRules GuideRules::load(const QString &product)
{
    return {loadUpgradeData(product), ProcedureBook::builtIn(product)};
}

std::optional<Version> runningVersion(const PlanInput &input)
{
    std::optional<Version> lowest;
    for (const PlanInput::Node &node : input.nodes) {
        if (node.version && (!lowest || *node.version < *lowest))
            lowest = node.version;
    }
    return lowest;
}

std::optional<Version> halfDoneVersion(const PlanInput &input)
{
    std::optional<Version> highest;
    for (const PlanInput::Node &node : input.nodes)
        highest = std::max(highest, node.version);
    return highest == runningVersion(input) ? std::nullopt : highest;
}

Preparation prepare(const ClusterState &state, const GuideRequest &request, const GuideRules &rules,
                    const Wording &wording, const Preparation *earlier)
{
    const ProcedureRequest &choices = request.choices;
    PlanInput input = fromCluster(state);
    input.way = choices.kind().isUpgrade() && !choices.kind().needsPeer ? PlanInput::Way::Interruption
                                                                        : PlanInput::Way::Rolling;
    input.strategy =
        choices.strategy == u"all-but-one" ? PlanInput::Strategy::AllButOne : PlanInput::Strategy::OneAtATime;

    const Site site(state, request.answers);
    site.learn(input.facts);

    Preparation made;
    made.site = site.facts(input.facts);
    made.file = request.file ? request.file : state.file;
    made.plan = planWithoutUpgrade(input);
    made.stage = choices;
    made.stage.from = made.plan.from ? made.plan.from->toString() : QString();
    made.stage.to.clear();
    addSiteValues(made.stage, state, input.facts);
    site.follow(made.stage);
    if (choices.kind().isCleanUp() && rules.hasSteps(choices.procedure) && !state.file->kubernetes) {
        // No pre-flight checks: a full disk, which takes the site down, is a reason to clean up.
        made.stage.values.insert(DataPlan(state, request.answers, input.facts).places());
        prepareCleanUp(made, request, rules.book.value(), wording);
        return made;
    }

    const std::optional<Version> wanted = Version::parse(choices.to);
    if (wanted && choices.kind().isUpgrade() && rules.upgrades) {
        const UpgradeData &data = rules.upgrades.value().data;
        input.to = *wanted;
        input.allowsUnknownMajor = request.allowsUnknownMajor;
        learnOwnPlugins(input.facts, data);
        if (request.trial)
            learnFromTrial(input.facts, *request.trial, state);
        made.plan = makePlan(input, data);
        made.hasUpgradePlan = true;
        made.questions = questionsOf(made.plan, data, input.facts, wording);
        dropDenied(made.plan, request.denied);
        if (rules.hasSteps(u"upgrade-database"_s))
            DataPlan(state, request.answers, input.facts).offerDatabaseUpgrade(made.plan);
        addCircumstances(made.plan, state, request, wording);
        remarkOnHalfDone(made, state, input, wording);
        if (!data.releases.empty() && firstStart::isOver(state, wanted->toString()))
            dropAppliedMigrations(made);
        else if (const TrialResult *measured = measurementOf(made.plan))
            remarkOnMeasuredLocks(made.plan, *measured);
        else
            remarkOnLocks(made.plan, data);
        // A long path has several stages, and each is a procedure of its own.
        const PlanStage first = made.plan.path.empty() ? PlanStage{*wanted} : made.plan.path.front();
        made.stage.to = first.toString();
        made.stage.values.insert(data.downloadValues(first.version, input.facts.value(QStringLiteral("edition"))));
        if (!data.stops.empty())
            prepareStage(made, state, input, data, wording);
        made.versions =
            versionOffers(data, made.plan.from.value_or(Version()), input.today, wording, request.rollbacks);
        if (!data.releases.empty()) {
            if (made.plan.from && !made.plan.path.empty() && made.plan.path.back().version == *wanted)
                made.patches = PatchContents::between(data, *made.plan.from, *wanted);
            if (std::vector way = recommendedWay(data, input); way.size() > 1 && way.front().version == *wanted)
                made.wholeWay = std::move(way);
            made.canBeTried = made.stage.values.value(u"driver"_s) != u"mysql" && halfDoneVersion(input) != wanted;
            const Release *line = data.release(*wanted);
            const bool isSupported = line && (!line->supportEnds.isValid() || input.today <= line->supportEnds);
            made.isUpToDate = isSupported && findReason(made.plan, PlanReason::Kind::NothingToDo) &&
                              !data.mayLackPatches(*wanted, input.today) &&
                              std::ranges::none_of(made.versions, &VersionOffer::isRecommended);
        }
        made.tasks = tasksOf(made.plan, data);
        if (made.stage.values.value(u"driver"_s) == u"mysql")
            std::erase_if(made.tasks, [](const PlanTask &task) { return task.sql.contains("pg_stat_"_L1); });
        rememberTasks(made.stage, made.tasks);
        if (!data.releases.empty())
            addFirstStepValues(made, data, input.facts);
        firstStart::remember(made.stage, state, made.plan.trial,
                             std::ranges::count(made.tasks, u"open-transactions"_s, &PlanTask::id) > 0);
    }

    if (choices.kind().isMaintenance()) {
        made.stage.to = choices.to;
        rememberHosts(made.stage, state);
        // So that no reboot by an earlier procedure counts.
        made.stage.values.insert(u"bootMark"_s, QString::number(state.utc.toSecsSinceEpoch()));
        judgeOwnUpgrade(made.plan, made.stage, state, rules.upgrades ? &rules.upgrades.value().data : nullptr, wording);
    }
    made.checks = preflightOf(choices.procedure, state, request.answers, wording, choices.node);
    if (choices.kind().isRepair())
        std::erase_if(made.checks, isMendedByRepair);
    made.decision = decisionWith(made.plan, made.checks);

    Result<void> safe = refusePendingMigration(made.plan, state);
    if (safe && choices.kind().copiesData() && rules.hasSteps(choices.procedure) && !state.file->kubernetes)
        safe = DataPlan(state, request.answers, input.facts).complete(made, choices.to, wording);
    if (safe && choices.kind().disablesPlugin() && rules.hasSteps(choices.procedure) && !state.file->kubernetes) {
        made.plugins =
            std::make_shared<const PluginSearch>(PluginSearch::of(state, request.hook, request.changes, request.times));
        safe = made.plugins->complete(made.stage, made.plan, state);
    }
    if ((choices.kind().isUpgrade() || choices.kind().change == ProcedureKind::Change::Members) &&
        rules.hasSteps(u"backup"_s))
        DataPlan(state, request.answers, input.facts).addBackupValues(made.stage);
    if (choices.kind().isOfSettings())
        DataPlan(state, request.answers, input.facts).nameSavedSettings(made.stage);
    if (const Result<void> complete = safe ? completeStage(made.stage, state) : safe; !complete) {
        if (choices.kind().copiesData())
            site.judgeServices(made.plan);
        made.decision = Plan::Decision::Refuse;
        made.steps = std::make_shared<const Result<ProcedurePlan>>(complete.error());
        return made;
    }
    if (const Result<void> possible = checkStage(made); !possible)
        made.steps = std::make_shared<const Result<ProcedurePlan>>(possible.error());
    else if (earlier && earlier->file == made.file && earlier->stage == made.stage)
        made.steps = earlier->steps;
    else
        made.steps = std::make_shared<const Result<ProcedurePlan>>(
            rules.book ? rules.book.value().plan(*made.file, made.stage) : rules.book.error());
    if (made.steps->ok()) {
        announce(made.plan, made.steps->value(), rules.book.value(), state);
        if (!made.hasUpgradePlan && !choices.kind().isFailover() && !choices.kind().copiesData() &&
            !choices.kind().disablesPlugin())
            warnOfCriticalProblem(made.plan, state, wording, [&](const Finding &cause) {
                return !(choices.kind().isOfSettings() && isSettingsMismatch(cause.code)) &&
                       takesOutBystander(made.steps->value(), *state.file, cause);
            });
        remarkOnStoppedNodes(made.plan, made.steps->value(), state);
        const auto stops = [](const ProcedureStep &step) {
            return std::ranges::contains(step.exit, GateKind::Stopped, &Gate::kind);
        };
        if (std::ranges::any_of(made.steps->value().steps, stops) &&
            !(request.hook.isEmpty() && PluginSearch::hookIn(state).isEmpty()))
            addReason(made.plan, {PlanReason::Kind::StopWaits, PlanReason::Weight::Remark});
        remarkOnReach(made.plan, made.steps->value(), state);
        site.judge(made.plan, made.steps->value());
        made.pace = Pace::of(made.steps->value(), request.times);
        made.decision = decisionWith(made.plan, made.checks);
    }
    const ProcedureStep *download = made.steps->ok() ? made.steps->value().step(PlanTrait::Downloads) : nullptr;
    if (download && std::ranges::any_of(download->commands,
                                        [](const ProcedureCommand &each) { return each.run.contains("gpgv "_L1); }))
        made.plan.remarks.push_back(
            {PlanReason::Kind::NoChecksum, PlanReason::Weight::Remark, {{u"to"_s, made.stage.to}}});
    return made;
}

} // namespace rollcall
